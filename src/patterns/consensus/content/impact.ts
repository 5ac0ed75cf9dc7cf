// The impact of faults follows Raft's shared rules.
import type { ImpactRules } from '../../../pattern-api/impact.ts'
import { raftImpact } from '../../../pattern-parts/raft/impact.ts'
import type { ConsensusSettings } from '../parameters.ts'
import { serverFields } from '../protocol/fields.ts'

export function impact({ requestRate }: ConsensusSettings): ImpactRules {
  return raftImpact({
    noun: { en: 'servers', fr: 'serveurs' },
    requestRate,
    randomizedTimeouts: true,
    lastIndexOf(node) {
      const { compacted = 0, log = [] } = serverFields.of(node)
      return compacted + log.length
    },
  })
}
