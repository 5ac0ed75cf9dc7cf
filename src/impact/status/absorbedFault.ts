// While a system keeps working, its status answers the latest fault with the reason why it does no harm.
import { describeFault } from '../../pattern-api/faultClauses.ts'
import { joinClauses } from '../../pattern-api/joinClauses.ts'
import { tolerating } from '../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../pattern-api/status.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { BLOCKING } from '../../sim/interventionCategory.ts'
import { ownerOf, shownKindOf } from '../../sim/interventions/nodeLinks.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toSentence } from '../../text/sentences.ts'
import { describeCrashes } from './fallback.ts'

const targetOf = (line: Intervention): string | undefined => ('node' in line ? line.node : ownerOf(line))

export function findReason(rules: StatusRules, line: Intervention, present: Present): LocalizedText | undefined {
  return rules.absorbs?.(shownKindOf(line), targetOf(line), present)
}

/**
 * Explains the latest of the `lines` in force, and then names the earlier crashes, pauses, partitions and cuts. Returns
 * nothing if one of those is as recent, or has stopped the fault's node, since the rules' own sentence is then the answer.
 */
export function explainAbsorbed(
  rules: StatusRules,
  lines: readonly Intervention[],
  present: Present,
): Ruling | undefined {
  const latest = lines.reduce((last, line) => (startTime(line) >= startTime(last) ? line : last))
  const reason = findReason(rules, latest, present)
  if (!reason) return undefined
  const answer = tolerating(describeFault(latest), reason)
  const down = Object.values(present.nodes).filter(({ status }) => status === 'crashed')
  const blocking = lines.filter((line) => BLOCKING.includes(line.kind) && !down.some(({ id }) => id === targetOf(line)))
  const blockedAt = [...blocking.map(startTime), ...down.map(({ since }) => since)]
  if (blockedAt.length === 0) return answer
  const target = targetOf(latest)
  if (Math.max(...blockedAt) >= startTime(latest) || (target && !present.isRunning(target))) return undefined
  return { ...answer, mechanism: toSentence(joinClauses([describeCrashes(down), ...blocking.map(describeFault)])) }
}
