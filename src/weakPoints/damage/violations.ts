// The violations of one case as plain data, with the part that its fault played in each.
import type { TracedViolation } from '../../designer/causes/cause.ts'
import { nameComponents } from '../../designer/causes/componentNames.ts'
import { findCause } from '../../designer/causes/findCause.ts'
import type { Design, Objective } from '../../designer/design.ts'
import { arrivalsAwaitedBy, arrivalsOfMessages } from '../../designer/document/arrivals.ts'
import type { Severity } from '../../designer/measurements/measurements.ts'
import type { Failure } from '../../designer/messages.ts'
import { objectivesById, outlastedIds } from '../../designer/objectives/claimsOf.ts'
import { zonesOfReplicas } from '../../designer/zones.ts'
import type { ClaimVerdict } from '../../sim/simulation.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinSentences } from '../../text/sentences.ts'
import { FAULT_FROM_US, type Fault } from '../cases/faults.ts'
import * as texts from '../report/tableTexts.ts'
import type { ObjectiveViolation, ViolationCause } from '../weakPoints.ts'
import { exceedsChance } from './figures.ts'
import { isAboutData, isRate } from './severity.ts'

export function explainViolation(
  design: Design,
  { id, at = 0, evidence: cited = [] }: ClaimVerdict,
  run: Omit<TracedViolation, 'event' | 'evidence'>,
): ObjectiveViolation {
  const evidence: TracedViolation['event'][] = []
  let index = 0
  for (const event of run.trace) {
    if (cited.includes(index)) evidence[cited.indexOf(index)] = event
    index += 1
    if (event.type !== 'claim.violated' || event.claim !== id) continue
    const cause = findCause(design, objectivesById(design).get(id) as Objective, { ...run, event, evidence })
    const { what, main, details, severity, bottleneck = null, failures = [], time = [], spentBudget = null } = cause
    const { mainClient = null, failover = null } = cause
    const text = nameComponents(joinSentences([what, details ?? main]), design)
    const summary = nameComponents(joinSentences([what, main ?? details]), design)
    const steps = [...(cause.holdUp ? [cause.holdUp] : []), ...cause.steps]
      .map((step) => ({ at: step.event.t / US_PER_MS, says: nameComponents(step.says, design) }))
      .sort((a, b) => a.at - b.at)
    return {
      objective: id,
      at: at / US_PER_MS,
      severity,
      needsFault: false,
      cause: { text, summary, steps, bottleneck, mainClient, failover, failures, time, spentBudget },
    }
  }
  throw new Error('A violation has no event.')
}

/** Marks a count that messages can still raise after the end of the run. */
export function asLowerBound(violation: ObjectiveViolation): ObjectiveViolation {
  const { severity } = violation
  const canGrow = severity.unit === 'dead-letters' || severity.unit === 'duplicates'
  return canGrow ? { ...violation, severity: { ...severity, isLowerBound: true } } : violation
}

/** A difference in success of fewer points may be chance. */
export const CLEAR_POINTS = 5

/** True if the harm is clearly greater than the `normal` one. What piles up had `scale` times as long to do so. */
export function isWorse(severity: Severity, normal: Severity, scale: number): boolean {
  const { unit, value } = severity
  if (unit !== normal.unit) return unit === 'dead-letters'
  if (isRate(severity)) return value < normal.value - CLEAR_POINTS
  if (isAboutData(severity) || unit === 'dead-letters') return exceedsChance(value, scale * normal.value)
  return value > 1.5 * normal.value * (normal.isLowerBound ? scale : 1)
}

/** A fault is only blamed for what the run without it does not show. `normal` is the same violation in that run. */
export function withFault(
  design: Design,
  fault: Fault,
  violation: ObjectiveViolation,
  normal: ObjectiveViolation | undefined,
  isSame: boolean,
): ObjectiveViolation {
  const { cause } = violation
  const says = nameComponents(texts.faultStrikes(design, fault), design)
  const isToBlame = !normal && !outlastedIds(design).includes(violation.objective)
  const step = { at: FAULT_FROM_US / US_PER_MS, says, ...(isToBlame && { note: texts.NEEDS_FAULT }) }
  const steps = [step, ...cause.steps].sort((a, b) => a.at - b.at)
  const own = startingWith(describeLostComponents(design, fault, violation), { ...cause, steps })
  if (!normal) return { ...violation, needsFault: true, cause: own }
  if (isSame) return { ...violation, cause: startingWith(texts.SAME_WITHOUT_FAULT, { ...normal.cause, steps: [] }) }
  return { ...violation, cause: startingWith(texts.WORSE_WITH_FAULT, own) }
}

function startingWith(sentence: LocalizedText | null, cause: ViolationCause): ViolationCause {
  return { ...cause, text: joinSentences([sentence, cause.text]), summary: joinSentences([sentence, cause.summary]) }
}

/** Names the components that the objective uses, and that the loss of a zone takes down whole. */
function describeLostComponents(design: Design, fault: Fault, violation: ObjectiveViolation): LocalizedText | null {
  const objective = objectivesById(design).get(violation.objective) as Objective
  if (fault.kind !== 'zone') return null
  const messages = objective.kind === 'backlog' ? arrivalsOfMessages(design, objective.queue) : []
  const work = 'percent' in objective ? arrivalsAwaitedBy(design, objective) : messages
  const lost = design.components
    .filter(({ id }) => work.some(({ at }) => at === id))
    .filter((component) => zonesOfReplicas(design, component).every((zone) => zone === fault.zone))
    .map(({ id }) => id)
  return lost.length > 0 ? nameComponents(texts.allInZone(lost, fault.zone), design) : null
}

/** The pools in which the requests lost much of their time, as if they had refused them. */
export function fullPools({ connections }: Design, { time }: Pick<ViolationCause, 'time'>): Failure[] {
  return connections
    .filter(
      ({ to, bulkheadWaitMs }) => bulkheadWaitMs && time.some(({ at, activity }) => at === to && activity === 'pool'),
    )
    .map(({ from, to }) => ({ cause: 'bulkhead', at: to, caller: from }))
}
