// Finds the faults that a violation needs, by simulating the run without them. Following the events' causes would not
// find them, because most faults act by making something not happen.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Claim } from '../../sim/claim.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { isFault } from '../../sim/interventionCategory.ts'
import type { Run } from '../../sim/run.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { EventOf } from '../../sim/violation.ts'
import { withValidInterventions } from '../validInterventions.ts'
import { accountIn } from './account.ts'
import type { Replayer } from './replay.ts'

export interface NeededFault {
  readonly fault: Intervention
  /** True if the run without this one fault has no violation. Otherwise, other faults can take its place. */
  readonly isDecisive: boolean
  /** For a fault on a single message: the event that sent it. */
  readonly sent?: EventOf<'message.sent'> | undefined
}

/**
 * Returns faults that are enough to violate the claim, and of which none can be left out. The list is empty if the claim
 * is violated without any fault, and null if the budget ran out. `at` is the time of the violation (µs).
 */
export function findNeededFaults(
  run: Run,
  pattern: Pattern,
  claim: Claim,
  at: number,
  replayer: Replayer,
): NeededFault[] | null {
  const allFaults = run.interventions.filter(isFault)
  const violationTimes = new Map<string, number | undefined>()

  /** When the claim is violated if only these faults occur, less one. A crash takes its restart with it. */
  function violatedWithout(fault: Intervention, faults: readonly Intervention[]): number | undefined {
    const kept = run.interventions.filter((line) => !isFault(line) || (line !== fault && faults.includes(line)))
    const key = JSON.stringify(kept)
    if (!violationTimes.has(key) && replayer.isComplete())
      violationTimes.set(
        key,
        replayer.replay(withValidInterventions({ ...run, interventions: kept }, pattern))?.verdict.at,
      )
    return violationTimes.get(key)
  }

  let needed = allFaults.filter((fault) => startTime(fault) <= at).toReversed()
  if (needed.length === 0) return []
  const removeEach = (isRemovable: (violatedAt: number | undefined) => boolean) => {
    for (const fault of needed)
      if (isRemovable(violatedWithout(fault, needed))) needed = needed.filter((other) => other !== fault)
  }
  // Other faults may violate the claim too, in their own way. To keep those of this violation, first remove the faults
  // that change nothing, then those on nodes that play no part in it, and the latest first.
  removeEach((violatedAt) => violatedAt === at)
  if (needed.length > 1) {
    const involved = findInvolvedNodes(run, pattern, claim, replayer)
    const isInvolved = (fault: Intervention) => targetsOf(fault).every((node) => involved.includes(node))
    needed = needed.toSorted((a, b) => Number(isInvolved(a)) - Number(isInvolved(b)))
  }
  for (let count = Number.POSITIVE_INFINITY; needed.length < count; ) {
    count = needed.length
    removeEach((violatedAt) => violatedAt !== undefined)
  }
  const trace = needed.some(isOnMessage) ? (replayer.replay(run)?.trace ?? []) : []
  const sendings = trace.filter((event) => event.type === 'message.sent')
  const result = allFaults
    .filter((fault) => needed.includes(fault))
    .map((fault) => ({
      fault,
      isDecisive: violatedWithout(fault, allFaults) === undefined,
      sent: isOnMessage(fault) ? sendings.find(({ id }) => id === fault.message) : undefined,
    }))
  return replayer.isComplete() ? result : null
}

const isOnMessage = (fault: Intervention) => fault.kind === 'dropMessage' || fault.kind === 'delayMessage'

function findInvolvedNodes(run: Run, pattern: Pattern, claim: Claim, { replay }: Replayer): string[] {
  const { marks, steps } = accountIn(run, pattern, replay(run)?.trace ?? [], claim)
  return [...marks.map(({ node }) => node), ...steps.flatMap(({ event }) => nodesOf(event))]
}

function nodesOf(event: TraceEvent): string[] {
  if ('from' in event) return [event.from, event.to]
  if ('client' in event) return [event.client]
  return 'node' in event && event.node !== undefined ? [event.node] : []
}

/** Empty for a fault that can affect any node. */
function targetsOf(fault: Intervention): string[] {
  if ('link' in fault) return [fault.link.a, fault.link.b].filter((end) => end !== '*')
  return 'node' in fault ? [fault.node] : []
}
