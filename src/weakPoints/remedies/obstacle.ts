// Says why no standard remedy can fix a violation, where the design shows it, and what to try instead.

import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design, SuccessTarget } from '../../designer/design.ts'
import { arrivalsAwaitedBy, mayWrite } from '../../designer/document/arrivals.ts'
import { stepsOf } from '../../designer/document/wiring.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { obstacleToFreshReads } from '../../designer/objectives/freshness.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Fault } from '../cases/faults.ts'
import type { ObjectiveViolation } from '../weakPoints.ts'
import * as texts from './remedyTexts.ts'
import { isSlowdown, type Server, serverOf } from './symptom.ts'

export function findObstacle(
  design: Design,
  fault: Fault | null,
  unfixed: readonly ObjectiveViolation[],
): LocalizedText | null {
  const [text] = unfixed.flatMap((violation) => obstacleTo(design, fault, violation) ?? [])
  return text ? nameComponents(text, design) : null
}

function obstacleTo(design: Design, fault: Fault | null, violation: ObjectiveViolation): LocalizedText | null {
  const objective = objectivesById(design).get(violation.objective)
  // A fault is not to blame for what is also missed without it.
  const faulty = violation.needsFault ? serverOf(design, fault?.component) : undefined
  const down = isSlowdown(fault) ? undefined : faulty
  if (objective?.kind === 'backlog') return obstacleToBacklog(objective.withinMs, violation, down)
  if (objective?.kind === 'fresh-reads') return obstacleToFreshReads(design, objective.staleMs)
  if (objective?.kind !== 'success') return null

  const isStandby = fault !== null && 'isStandby' in fault && fault.isStandby
  const primary = violation.cause.failover ?? (!isStandby && isWrittenTo(design, objective, down) ? down?.id : null)
  if (primary) return texts.onePrimary(primary)
  // The model has no replicated queue for a remedy to propose.
  if (down?.kind === 'queue') return texts.unreplicatedQueue(down.id)
  const culprit = faulty ?? serverOf(design, violation.cause.failures[0]?.at)
  if (culprit?.kind === 'third-party') return describeProvider(culprit.id, fault, violation)
  return faulty?.kind === 'service' && couldBeOptional(design, faulty.id) ? texts.mayBeOptional(faulty.id) : null
}

/** `down` is the component that the fault stops, and does not just slow. */
function obstacleToBacklog(
  withinMs: number,
  { cause, severity, needsFault }: ObjectiveViolation,
  down: Server | undefined,
): LocalizedText | null {
  // Neither workers nor leases shorten a job that uses up most of the time allowed, unless the fault made it that long.
  const [longJob] = cause.time
  if (longJob) return !needsFault && longJob.meanMs > withinMs / 2 ? texts.jobsTooLong(longJob.at) : null
  if (down?.kind === 'queue') return texts.strandedMessages(down.id)
  // Dead letters have a remedy, more deliveries. A wait for a third party has none.
  if (down?.kind === 'third-party' && severity.unit === 'wait-ms')
    return texts.waitsForProvider(down.id, down.rateLimit !== undefined)
  return null
}

/** Other replicas can serve the reads of a database, but its writes have only the primary. */
function isWrittenTo(design: Design, requests: SuccessTarget, server: Server | undefined): boolean {
  return (
    server?.kind === 'database' &&
    arrivalsAwaitedBy(design, requests).some(({ at, write }) => at === server.id && write)
  )
}

/** No remedy changes a third party. If it is only slow, the errors may be the doing of its caller's timeout. */
function describeProvider(id: string, fault: Fault | null, { cause }: ObjectiveViolation): LocalizedText {
  const [failure] = cause.failures
  const impatientCaller = isSlowdown(fault) && failure?.cause === 'timeout' && failure.at === id && failure.caller
  return impatientCaller ? texts.slowProvider(id, impatientCaller) : texts.outOfReach(id)
}

/** No remedy makes a call optional, since only the user knows whether a request can do without it. */
function couldBeOptional(design: Design, id: string): boolean {
  const calls = design.components.flatMap(stepsOf).filter(({ step }) => 'call' in step && step.call === id)
  return (
    calls.length > 0 &&
    calls.every(({ isOptional, isEssential }) => !isOptional && !isEssential) &&
    !design.connections.some((connection) => connection.to === id && mayWrite(design, connection))
  )
}
