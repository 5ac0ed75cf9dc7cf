// Finds the faults that a violation needs, by simulating the run without them. Following the events' causes would not
// find them, because most faults act by making something not happen.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { isFaultIn } from '../../pattern-api/faultActions.ts'
import type { Claim } from '../../sim/claim.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import type { Run } from '../../sim/run.ts'
import { isSending } from '../../sim/trace.ts'
import type { EventOf } from '../../sim/violation.ts'
import { withValidInterventions } from '../scripts/validInterventions.ts'
import type { Replayer } from './replay.ts'
import { happensAnyway, isSameViolation, type Outline, outlineOf } from './sameViolation.ts'

/** What the whole run has without one fault: no violation, the same one, or another at this time (µs). */
export type Otherwise = 'holds' | 'same' | { readonly at: number }

export interface NeededFault {
  /** It can be an operator's action, since some of those stand for a failure, such as a worker that gets stuck. */
  readonly fault: Intervention
  readonly otherwise: Otherwise
  /** True if it only shifts the timing. It is needed to reproduce this run, but is no cause. */
  readonly isIncidental?: boolean
  /** For a fault on a single message: the event that sent it, or that made this copy. */
  readonly sent?: EventOf<'message.sent' | 'message.duplicated'> | undefined
}

export interface Causes {
  readonly needed: readonly NeededFault[]
  /** The violation that the needed faults make alone, if it is only of the same kind. */
  readonly alone: Pick<Outline, 'at' | 'what'> | null
}

/** Each action takes a run to test, and the latest are the likeliest causes. */
const ACTIONS_MAX = 8

/**
 * Returns as few faults as make this same violation, and the operator's actions without which they violate nothing.
 * Returns null if the budget ran out. `at` is the time of the violation (µs).
 */
export function findNeededFaults(
  run: Run,
  pattern: Pattern,
  claim: Claim,
  at: number,
  replayer: Replayer,
): Causes | null {
  const trace = replayer.replay(run)?.trace ?? []
  const original = outlineOf(run, pattern, trace, claim)
  if (!original) return null
  const outlines = new Map<string, Outline | undefined>()

  function violationWithout(removed: readonly Intervention[]): Outline | undefined {
    const variation = withoutLines(run, pattern, removed)
    const key = JSON.stringify(variation.interventions)
    if (!outlines.has(key) && replayer.isComplete())
      outlines.set(key, outlineOf(variation, pattern, replayer.replay(variation)?.trace ?? [], claim))
    return outlines.get(key)
  }

  const otherwiseOf = (line: Intervention): Otherwise => {
    const violation = violationWithout([line])
    if (!violation) return 'holds'
    return isSameViolation(original, violation) ? 'same' : { at: violation.at }
  }

  const faults = run.interventions.filter((line) => isFaultIn(pattern, line))
  const removed = happensAnyway(original, violationWithout(faults), faults)
    ? [...faults]
    : faults.filter((fault) => startTime(fault) > at)
  const removeEach = (isUnchanged: (violation: Outline | undefined, fault: Intervention) => boolean) => {
    for (const fault of faults.toReversed())
      if (
        !removed.includes(fault) &&
        otherwiseOf(fault) !== 'holds' &&
        isUnchanged(violationWithout([...removed, fault]), fault)
      )
        removed.push(fault)
  }
  // If either of two faults is enough, the one that changes nothing goes first, so that the one that acted stays.
  removeEach((violation) => violation?.at === at && isSameViolation(original, violation))
  for (let count = -1; count < removed.length;) {
    count = removed.length
    removeEach((violation) => isSameViolation(original, violation))
  }
  // This comes last, or a fault with a story of its own could take the place of the cause.
  removeEach((violation, fault) => happensAnyway(original, violation, [fault]))

  const actions = run.interventions
    .filter((line) => line.kind === 'do' && !faults.includes(line) && startTime(line) <= at)
    .slice(-ACTIONS_MAX)
    .filter((action) => !violationWithout([...removed, action]))
  const needed = run.interventions
    .filter((line) => actions.includes(line) || (faults.includes(line) && !removed.includes(line)))
    .map((fault) => ({
      fault,
      otherwise: otherwiseOf(fault),
      sent: isOnMessage(fault) ? trace.filter(isSending).find(({ id }) => id === fault.message) : undefined,
    }))
  const left = removed.length > 0 ? violationWithout(removed) : undefined
  const differs = left && left.what.en !== original.what.en && !isSameViolation(original, left)
  const alone = differs ? { at: left.at, what: left.what } : null
  return replayer.isComplete() ? { needed, alone } : null
}

const isOnMessage = (fault: Intervention) => fault.kind === 'dropMessage' || fault.kind === 'delayMessage'

/** The run with no faults but these. It keeps its requests and the operator's actions. */
export function withOnlyFaults(run: Run, pattern: Pattern, kept: readonly Intervention[]): Run {
  const removed = run.interventions.filter((line) => isFaultIn(pattern, line) && !kept.includes(line))
  return withoutLines(run, pattern, removed)
}

/** A fault takes its repair with it. */
function withoutLines(run: Run, pattern: Pattern, removed: readonly Intervention[]): Run {
  if (removed.length === 0) return run
  const kept = run.interventions.filter((line) => !removed.includes(line))
  const isLinkBrokenBy = (t: number) =>
    kept.some((line) => (line.kind === 'partition' || line.kind === 'cut') && startTime(line) <= t)
  const interventions = kept.filter((line) => line.kind !== 'heal' || isLinkBrokenBy(line.at))
  return withValidInterventions({ ...run, interventions }, pattern)
}
