// For an account whose steps are also its diagram and its marks.
import { isSending, type MessageDelivered, type MessageDropped, type TraceTypes } from '../../sim/trace.ts'
import type { Account, AccountStep, Labelled, LanesDiagram, Mark, Violation } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { arrowOf, deadlineAt } from './diagrams.ts'
import { required } from './events.ts'
import { lostMessageStep } from './lostMessage.ts'

/** A step that is drawn as a point on the lane of `node` or, without one, as the arrow of its event's message. */
export interface Milestone extends AccountStep, Labelled {
  readonly node?: string
}

type Timeline = Pick<Account, 'steps' | 'marks'> & { readonly diagram: LanesDiagram }

const MAX_MARKS = 3

/** `last` is the violation, which is drawn in red. Milestones that a run does not have can be left undefined. */
export function timelineOf(
  violation: Violation,
  earlier: readonly (Milestone | undefined)[],
  last: Milestone & Mark,
): Timeline {
  const steps: Milestone[] = [...earlier.filter((step) => step !== undefined), { ...last, isWrong: true }]
  const points = steps.flatMap(({ event, node, label, isWrong = false }) =>
    node ? { node, label, isWrong, t: event.t } : [],
  )
  const arrows = steps.flatMap(({ event, node, label }) =>
    !node && 'message' in event ? arrowOf(violation, event, { label }) : [],
  )
  const marks = points.filter((point) => point === points.findLast(({ node }) => node === point.node)).toReversed()
  return {
    steps,
    marks: marks.slice(0, MAX_MARKS).map(({ t: _, ...mark }) => mark),
    diagram: { kind: 'lanes', points, arrows },
  }
}

/** For work that was still outstanding at its deadline. The wait is drawn as a bar, from `since` (µs). */
export function overdueTimelineOf(
  violation: Violation,
  earlier: readonly (Milestone | undefined)[],
  { since, ...last }: Omit<Milestone, 'event'> & Mark & { readonly since: number },
): Timeline {
  const { event } = violation
  const { diagram, ...timeline } = timelineOf(violation, earlier, { ...last, event })
  const bars = [{ node: last.node, label: last.label, isWrong: true, from: since, to: null }]
  const line = deadlineAt(event.t)
  return { ...timeline, diagram: { ...diagram, points: diagram.points?.slice(0, -1) ?? [], bars, line } }
}

/** `name` is the subject of the sentence, as in `lostMessageStep`. */
export function lossMilestone(
  event: MessageDropped<TraceTypes> | undefined,
  name: LocalizedText,
  label: Labelled['label'],
) {
  return event && { ...lostMessageStep(event, name), label }
}

/**
 * Says where a second copy of a message came from: the network, or its sender. `deliveries` are the arrivals of the
 * copies, and `name` is the object of the sentence, such as "the event".
 */
export function repeatMilestone(
  { trace }: Violation,
  deliveries: readonly MessageDelivered<TraceTypes>[],
  name: LocalizedText,
): Milestone | undefined {
  const ids = new Set(deliveries.map(({ id }) => id))
  if (ids.size < 2) return undefined
  const event = required(trace.filter(isSending).findLast(({ id }) => ids.has(id)))
  const { from, to, cause = -1 } = event
  if (event.type === 'message.duplicated')
    return {
      event,
      label: { en: 'duplicate', fr: 'doublon' },
      says: {
        en: `The network duplicates ${name.en} that @${from} sends to @${to}.`,
        fr: `Le réseau duplique ${name.fr} que @${from} envoie à @${to}.`,
      },
    }
  const says =
    trace[cause]?.type === 'timer.fired'
      ? {
          en: `With no confirmation so far, @${from} sends ${name.en} to @${to} again.`,
          fr: `Faute de confirmation, @${from} renvoie ${name.fr} à @${to}.`,
        }
      : { en: `@${from} sends ${name.en} to @${to} again.`, fr: `@${from} renvoie ${name.fr} à @${to}.` }
  return { event, label: { en: 'resent', fr: 'renvoi' }, says }
}
