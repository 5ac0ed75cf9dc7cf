// The monitor of the `backlog` objective: every message that a queue accepts is acknowledged within a limit.
import { HELD, type Monitor, NOT_EXERCISED, withDeadline } from '../../sim/claim.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { DesignTrace } from '../messages.ts'
import { acceptedMessage, messagesIn } from './queueEvents.ts'

export interface Backlog {
  /** When each unacknowledged message was accepted (µs), by the id of that event, and so from the oldest. */
  readonly acceptedAt: SortedMap<number>
  /** The id of that event, by message. */
  readonly acceptances: SortedMap<number>
  readonly isTested: boolean
  /** True if the oldest message has used half of its time. */
  readonly isLate: boolean
  /** The events that show a dead letter, which violates the claim at once because it will never be processed. */
  readonly deadLetter: readonly number[] | null
}

/** `nodes` are the replicas of the queues that the objective is about. */
export function backlogMonitor(nodes: ReadonlySet<string>, withinMs: number): Monitor<Backlog, DesignTrace> {
  const limitUs = Math.round(withinMs * US_PER_MS)
  const { EMPTY } = SortedMap
  return {
    start: { acceptedAt: EMPTY, acceptances: EMPTY, isTested: false, isLate: false, deadLetter: null },
    next: (before, event, id) => {
      const after = followMessages(nodes, before, event, id)
      // New requests are frequent enough to notice that time passes.
      if (after === before && event.type !== 'operation.invoked') return before
      const isLate = event.t - (after.acceptedAt.first()?.value ?? event.t) > limitUs / 2
      return isLate === after.isLate ? after : { ...after, isLate }
    },
    judge: ({ acceptedAt, isTested, isLate, deadLetter }) => {
      if (deadLetter) return { verdict: 'violated', evidence: deadLetter }
      const oldest = acceptedAt.first()
      const deadline = oldest && { due: oldest.value + limitUs, evidence: [oldest.key] }
      if (deadline && isLate) return { verdict: 'pending', ...deadline }
      return withDeadline(isTested ? HELD : NOT_EXERCISED, deadline)
    },
  }
}

function followMessages(
  nodes: ReadonlySet<string>,
  before: Backlog,
  event: TraceEvent<DesignTrace>,
  id: number,
): Backlog {
  switch (event.type) {
    case 'message.sent': {
      const message = acceptedMessage(event)
      if (message === null || !nodes.has(event.from)) return before
      const { acceptedAt, acceptances } = before
      return { ...before, acceptedAt: acceptedAt.set(id, event.t), acceptances: acceptances.set(message, id) }
    }
    case 'disk.erased':
      return nodes.has(event.node) ? messagesIn('message', event).reduce(acknowledge, before) : before
    case 'disk.synced': {
      if (!nodes.has(event.node)) return before
      const [acceptance] = messagesIn('dead', event).flatMap((message) => before.acceptances.get(message) ?? [])
      return acceptance === undefined ? before : { ...before, deadLetter: [acceptance, id] }
    }
    default:
      return before
  }
}

function acknowledge(before: Backlog, message: number): Backlog {
  const acceptance = before.acceptances.get(message)
  if (acceptance === undefined) return before
  const acceptedAt = before.acceptedAt.delete(acceptance)
  return { ...before, acceptedAt, acceptances: before.acceptances.delete(message), isTested: true }
}
