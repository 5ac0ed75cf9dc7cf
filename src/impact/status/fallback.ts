// The ruling that every pattern shares, for when its own rules have none. It only names the faults.

import { describeFault } from '../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../pattern-api/joinClauses.ts'
import type { Present, Ruling } from '../../pattern-api/status.ts'
import type { Intervention } from '../../sim/intervention.ts'
import type { NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'

/**
 * Returns the ruling that only names the faults. `faults` are those in force other than crashes, which the nodes'
 * snapshots give.
 */
export function fallbackRuling({ nodes }: Present, faults: readonly Intervention[]): Ruling {
  const down = Object.values(nodes).filter(({ status }) => status === 'crashed')
  return { level: null, isFallback: true, says: toSentence(describeFaults(down, faults)) }
}

export function describeCrashes(down: readonly NodeSnapshot[]): LocalizedText | undefined {
  if (down.length > 1) return { en: `${down.length} nodes are down`, fr: `${down.length} nœuds sont en panne` }
  return down[0] && describeFault({ kind: 'crash', node: down[0].id, at: 0 })
}

/** Names the faults, or counts them. Two clauses fit, unless one is about links, which take many words. */
function describeFaults(down: readonly NodeSnapshot[], faults: readonly Intervention[]): LocalizedText {
  const count = down.length + faults.length
  if (count === 0) return { en: 'no fault is active', fr: 'aucune panne n’est en cours' }
  const crashes = describeCrashes(down)
  const clauseCount = faults.length + (crashes ? 1 : 0)
  const fits = clauseCount === 1 || (clauseCount === 2 && !faults.some((fault) => 'link' in fault))
  if (fits) return joinClauses([crashes, ...faults.map(describeFault)])
  return { en: `${count} faults are active`, fr: `${count} pannes sont en cours` }
}
