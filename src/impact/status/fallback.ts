// The ruling that every pattern shares, for when its own rules have none. It only names the faults.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../pattern-api/joinClauses.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'

/** `faults` are those in force other than crashes, which the nodes' snapshots give. */
export function fallbackRuling({ nodes }: Present, faults: readonly Intervention[]): Ruling {
  const down = Object.values(nodes).filter(({ status }) => status === 'crashed')
  const says = toSentence(
    describeFaults(
      down.map(({ id }) => id),
      faults,
    ),
  )
  return { level: null, isFallback: true, says }
}

/** Two clauses fit, unless one is about links, which take many words. */
function describeFaults(down: readonly string[], faults: readonly Intervention[]): LocalizedText {
  const count = down.length + faults.length
  if (count === 0) return { en: 'no fault is active', fr: 'aucune panne n’est en cours' }
  const [node = ''] = down
  const crashes =
    down.length > 1
      ? { en: `${down.length} nodes are down`, fr: `${down.length} nœuds sont en panne` }
      : down.length === 1 && describeFault({ kind: 'crash', node, at: 0 })
  const clauseCount = faults.length + (crashes ? 1 : 0)
  const fits = clauseCount === 1 || (clauseCount === 2 && !faults.some((fault) => 'link' in fault))
  if (fits) return joinClauses([crashes, ...faults.map(describeFault)])
  return { en: `${count} faults are active`, fr: `${count} pannes sont en cours` }
}
