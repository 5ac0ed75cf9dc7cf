// Finds the component that ran out of workers, and says what kept them busy.
import type { AccountStep } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design } from '../design.ts'
import { callsWithoutTimeout } from '../document/warnings.ts'
import { clientsOf, stepsOf, targetsOf } from '../document/wiring.ts'
import { reaches } from '../editing/reach.ts'
import type { ComponentMeasurements, Measurements } from '../measurements/measurements.ts'
import * as texts from './causeTexts.ts'

/** A replica whose workers were taken for this share of the time has run out of them. */
const SATURATED_PERCENT = 85
/** A callee is named if the workers of its caller spent this share of their busy time waiting for it. */
const WAITING_PERCENT = 33
/** Of several clients, one is named if its requests took this share of a component's busy time. */
const MAIN_CLIENT_PERCENT = 60

/**
 * A caller runs out of workers when its callee does, so the bottleneck is a saturated component that calls no other.
 * With `behind`, it must be one that this component leads to.
 */
export function findBottleneck(design: Design, { components }: Measurements, behind?: string): string | null {
  const isSaturated = (id: string) => (components[id]?.busiestReplicaPercent ?? 0) >= SATURATED_PERCENT
  const waitsForSaturated = (id: string): boolean =>
    !components[id]?.backlog && targetsOf(design, id).some((target) => isSaturated(target) || waitsForSaturated(target))
  const isOnPath = (id: string) => behind === undefined || reaches(design, behind, id, 'calls-and-messages')
  return design.components.find(({ id }) => isSaturated(id) && !waitsForSaturated(id) && isOnPath(id))?.id ?? null
}

/** Of the saturated components whose workers wait for a call, takes the one that is furthest downstream. */
export function findHoldUp(
  design: Design,
  measured: Measurements,
  event: AccountStep['event'],
  behind?: string,
): AccountStep | undefined {
  const waits = design.components
    .filter(({ id }) => (measured.components[id]?.busiestReplicaPercent ?? 0) >= SATURATED_PERCENT)
    .filter(({ id }) => behind === undefined || reaches(design, behind, id, 'calls-and-messages'))
    .flatMap(({ id }) => followWaits(design, id, measured).slice(0, 1))
  const wait = waits.find(({ callee }) => !waits.some(({ caller }) => caller === callee))
  return wait && { event, says: texts.holdsWorkers(wait) }
}

function waitsForStandby(id: string, { components }: Measurements): boolean {
  return (components[id]?.replicationPercent ?? 0) >= WAITING_PERCENT
}

export function summarizeBottleneck(design: Design, id: string, measured: Measurements): LocalizedText {
  if (waitsForStandby(id, measured)) return texts.blockedByStandby(id)
  const last = followWaits(design, id, measured).at(-1)
  return last ? texts.blockedBy(id, last.callee) : texts.saturated(id, measured.components[id] as ComponentMeasurements)
}

/** Also says what its workers waited for, who sent its load, and the hit rate of the caches that protect it. */
export function describeBottleneck(design: Design, id: string, measured: Measurements): LocalizedText[] {
  const { components } = measured
  const load = components[id] as ComponentMeasurements
  const mainClient = findMainClient(design, id, measured)
  const waits = followWaits(design, id, measured)
  const caches = design.components
    .flatMap(stepsOf)
    .flatMap(({ step }) => ('call' in step && step.call === id && step.cache !== undefined ? [step.cache] : []))
  const hitRates = [...new Set(caches)].flatMap((cache) => {
    const hitPercent = components[cache]?.hitPercent ?? null
    return hitPercent === null ? [] : [texts.hitRate(cache, hitPercent)]
  })
  return [
    texts.saturated(id, load),
    ...(waitsForStandby(id, measured) ? [texts.blockedByStandby(id)] : []),
    ...waits.map((wait, index) => texts.waited(wait, index === 0)),
    ...(mainClient ? [texts.mainClient(id, mainClient)] : []),
    ...hitRates,
  ]
}

/** Returns the call for which a component's workers waited longest, then the same for that callee, and so on. */
export function followWaits(design: Design, caller: string, measured: Measurements): texts.Wait[] {
  const [longest] = measured.components[caller]?.waits ?? []
  if (!longest || longest.percent < WAITING_PERCENT) return []
  const isUnanswered = longest.unansweredPercent > longest.percent / 2
  const hasTimeout = !callsWithoutTimeout(design).some(({ from, to }) => from === caller && to === longest.callee)
  const further = isUnanswered ? [] : followWaits(design, longest.callee, measured)
  return [{ ...longest, caller, isUnanswered, hasTimeout }, ...further]
}

/** A few slow requests can hold more workers than many quick ones, so clients are compared by time, not by count. */
export function findMainClient(design: Design, id: string, measured: Measurements): texts.MainClient | undefined {
  if (clientsOf(design).length === 1) return undefined
  // No client is to blame for workers that wait for lost calls.
  if (followWaits(design, id, measured).some(({ isUnanswered }) => isUnanswered)) return undefined
  return Object.entries(measured.components[id]?.heldPercentByClient ?? {})
    .map(([client, percent]) => ({ client, percent }))
    .find(({ percent }) => percent >= MAIN_CLIENT_PERCENT)
}
