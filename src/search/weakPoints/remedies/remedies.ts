// The standard remedies, and which of them are worth trying for a failure. Only a simulation says whether one works.
// Sources: Nygard, "Release It!" (2018), chapter 5; Beyer et al., "Site Reliability Engineering" (2016), chapter 22.
import type { Component, Design, Objective } from '../../../designer/design.ts'
import { readDesign } from '../../../designer/document/readDesign.ts'
import { findComponent, targetsOf } from '../../../designer/document/wiring.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { objectivesById } from '../../../designer/objectives/claimsOf.ts'
import { type Fault, isSystemFault } from '../faults.ts'
import type { Case, ViolationCause } from '../weakPoints.ts'
import { type Arrival, arrivalsAwaitedBy, arrivalsOfMessages } from './arrivals.ts'
import { avoidFailure } from './avoidFailure.ts'
import { type Change, isProvided, kindOf, ROUNDS, serverOf } from './change.ts'
import { fitInnerCalls } from './fitInnerCalls.ts'
import { loosenLimits } from './loosenLimits.ts'
import { idempotencyKeys, lengthenLease, outlastFailure, redeliverSooner, replicateWorker } from './protectMessages.ts'
import { relieveOverload } from './relieveOverload.ts'
import { replicateSynchronously, serveStale, surviveRestarts, surviveZoneLoss, withFailover } from './survive.ts'

export interface Candidate extends Change {
  /** The violated objectives for which it may get the credit. */
  readonly targets: readonly string[]
}

/**
 * Returns the remedies of each round. Loosening the design's own limits comes first, and capacity last. Remedies that
 * would change nothing, change a third party, or exceed the limits of a design, are left out.
 */
export function remediesFor(
  design: Design,
  fault: Fault | null,
  { violations, recovers }: Pick<Case, 'violations' | 'recovers'>,
): Candidate[][] {
  const objectives = objectivesById(design)
  const objectiveOf = (id: string) => objectives.get(id) as Objective
  const known = new Set([JSON.stringify(writeDesign(design))])
  const isNewAndValid = (change: Change): boolean => {
    const written = writeDesign(change.design)
    const key = JSON.stringify(written)
    if (known.has(key)) return false
    known.add(key)
    return thirdPartiesOf(change.design) === thirdPartiesOf(design) && 'design' in readDesign(written)
  }
  const violated = violations.map(({ objective }) => objective)
  // A replica that cannot take over an objective's work could only fix that objective by luck.
  const replicable = violated.filter((id) => canTakeOver(design, fault, objectiveOf(id)))
  const candidates = [
    ...violations.flatMap(({ cause }) => [...loosenLimits(design, cause)]),
    ...violations.flatMap(({ objective, cause }) => [
      ...changesFor(design, fault, objectiveOf(objective), cause, recovers === false),
    ]),
  ]
    .map((change) => ({ ...change, design: fitInnerCalls(change.design, design) }))
    .filter(isNewAndValid)
    .map((change) => ({ ...change, targets: change.id === 'replica' ? replicable : violated }))
  return ROUNDS.map((wanted) => candidates.filter(({ round = 'policy' }) => round === wanted))
}

const thirdPartiesOf = ({ components }: Design): string =>
  JSON.stringify(components.filter(({ kind }) => kind === 'third-party'))

function* changesFor(
  design: Design,
  fault: Fault | null,
  objective: Objective,
  cause: ViolationCause,
  staysDown: boolean,
): Generator<Change> {
  if (objective.kind === 'no-lost-message') return
  if (objective.kind === 'no-duplicate-write') return yield idempotencyKeys(design)
  if (objective.kind === 'no-lost-write' || objective.kind === 'fresh-reads')
    return yield replicateSynchronously(design)
  if (fault?.kind === 'zone') yield* surviveZoneLoss(design, fault.zone)
  if (fault?.kind === 'rolling-restart') yield* surviveRestarts(design)
  const suspect = serverOf(design, fault ? fault.component : cause.bottleneck ? null : cause.failures[0]?.at)
  if (suspect) yield serveStale(design, [suspect.id])
  if (suspect && fault && !fault.kind.endsWith('slow'))
    yield { id: 'failover', design: withFailover(design, suspect), round: 'capacity' }
  const bottleneck = serverOf(design, cause.bottleneck ?? cause.time.find(({ activity }) => activity === 'queue')?.at)
  const triesReplica = canTakeOver(design, fault, objective)
  if (suspect && suspect.kind !== 'worker') yield* avoidFailure(design, suspect, triesReplica, fault?.kind === 'kill')
  else if (suspect && triesReplica) yield replicateWorker(design, suspect, objective)
  if (bottleneck) yield* relieveOverload(design, bottleneck, staysDown)
  if (objective.kind !== 'backlog') return
  if (suspect) yield* outlastFailure(design, suspect, objective.withinMs)
  for (const queue of design.components.filter((component) => component.kind === 'queue')) {
    // Another delivery only helps if one was lost or failed.
    if (suspect) yield redeliverSooner(design, queue, objective.withinMs)
    const job = cause.time.find(({ at, meanMs }) => meanMs > queue.leaseMs && targetsOf(design, queue.id).includes(at))
    if (job) yield* lengthenLease(design, queue, job.meanMs, objective.withinMs)
  }
}

/** False if another replica could serve nothing of what the objective waits for. */
function canTakeOver(design: Design, fault: Fault | null, objective: Objective): boolean {
  if (!fault || fault.kind === 'all-slow') return false
  if (isSystemFault(fault)) return true
  const id = fault.component
  const kind = kindOf(design, id)
  if (isProvided(design, findComponent(design, id) as Component)) return false
  // Only the first replica of a database takes writes, and no replica of a queue has the messages of another.
  const isServed = ({ at, write }: Arrival) => at === id && !(kind === 'database' && write)
  if (objective.kind === 'backlog')
    return kind !== 'queue' && arrivalsOfMessages(design, objective.queue).some(isServed)
  if (!('percent' in objective)) return true
  return arrivalsAwaitedBy(design, objective).some(isServed)
}
