// Builds monitors from a reference model: a fold that works out, from the messages, what a correct node would know.
import { type Deadline, exercisedBy, HELD, type Monitor, safetyMonitor } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'

/** How far the timing of an answer may be off, in µs. It allows for delays that are rounded to whole milliseconds. */
export const TOLERANCE_US = 2 * US_PER_MS

/** The deadline for something that is due `delayMs` after an event, plus the tolerance. */
export function dueAfter({ id, t }: EventRef, delayMs = 0): Deadline {
  return { due: t + delayMs * US_PER_MS + TOLERANCE_US, evidence: [id] }
}

/** The deadline of a backlog whose items each have `limitUs`, with no tolerance. An empty backlog has none. */
export function backlogDeadlines(oldest: EventRef | undefined, limitUs: number): readonly Deadline[] {
  return oldest ? [{ due: oldest.t + limitUs, evidence: [oldest.id] }] : []
}

/**
 * A safety rule. `isAllowed` judges each event that `appliesTo` selects, given the model just before that event. It
 * returns null if the rule has nothing to say in that state, and the event then does not count as a test of it.
 */
export function ruleMonitor<Model, T extends TraceTypes, Event extends TraceEvent<T>>(
  fold: TraceFold<Model, T>,
  appliesTo: (event: TraceEvent<T>) => event is Event,
  isAllowed: (event: Event, model: Model) => boolean | null,
): Monitor<unknown> {
  const start = { model: fold.start, isTested: false }
  const monitor = safetyMonitor<typeof start, T>(start, (before, event, id, reportViolation) => {
    const verdict = appliesTo(event) ? isAllowed(event, before.model) : null
    if (verdict === false) reportViolation(id)
    const model = fold.next(before.model, event, id)
    const isTested = before.isTested || verdict !== null
    return model === before.model && isTested === before.isTested ? before : { model, isTested }
  })
  return exercisedBy((_, { state }) => state.isTested, monitor)
}

/** A liveness rule. It is violated when one of the model's deadlines passes. */
export function deadlineMonitor<Model, T extends TraceTypes = TraceTypes>(
  fold: TraceFold<Model, T>,
  isExercisedBy: (event: TraceEvent<T>, after: Model) => boolean,
  deadlinesOf: (model: Model) => readonly Deadline[],
): Monitor<unknown> {
  return exercisedBy<Model, T>(isExercisedBy, {
    ...fold,
    judge: (model: Model) => {
      const [deadline] = deadlinesOf(model).toSorted((a, b) => a.due - b.due)
      return deadline ? { verdict: 'held', deadline } : HELD
    },
  })
}
