import type { Monitor } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageDelivered, MessageSent, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { backlogDeadlines, deadlineMonitor } from './ruleMonitor.ts'

/** The time allowed for an immediate reply, which may have to wait for several disk syncs. */
export const REPLY_MS = 100

interface Exchange<History, T extends TraceTypes> {
  isServer(node: string): boolean
  readonly withinMs: number
  /** Computes the history that `requestKey` receives, for requests whose need for a reply depends on the past. */
  readonly fold?: TraceFold<History, T>
  /** Identifies a request among those of its server. Returns null for a message that needs no reply. */
  requestKey(event: MessageDelivered<T>, before: History): string | null
  /** The key of the request that a message answers, or null if it answers none. */
  replyKey(event: MessageSent<T>): string | null
}

interface Requests<History> {
  readonly history: History
  /** Oldest first. */
  readonly unanswered: readonly (EventRef & { readonly server: string; readonly key: string })[]
}

/**
 * A monitor that requires a server to reply in time to every request that reaches it, unless it crashes first. One
 * reply is enough for all the copies of a request that have arrived so far.
 */
export function answersRequests<History = undefined, T extends TraceTypes = TraceTypes>(
  exchange: Exchange<History, T>,
): Monitor<unknown> {
  const { fold, withinMs, isServer, replyKey } = exchange
  const requestsFold: TraceFold<Requests<History>, T> = {
    start: { history: fold?.start as History, unanswered: [] },
    next: (before, event, id) => {
      const after = trackRequests(exchange, before, event, id)
      const history = fold ? fold.next(before.history, event, id) : before.history
      return history === before.history ? after : { ...after, history }
    },
  }
  return deadlineMonitor(
    requestsFold,
    (event) => event.type === 'message.sent' && isServer(event.from) && replyKey(event) !== null,
    ({ unanswered }) => backlogDeadlines(unanswered[0], withinMs * US_PER_MS),
  )
}

function trackRequests<History, T extends TraceTypes>(
  { isServer, requestKey, replyKey }: Exchange<History, T>,
  state: Requests<History>,
  event: TraceEvent<T>,
  id: number,
): Requests<History> {
  const { history, unanswered } = state
  if (event.type === 'node.crashed')
    return { ...state, unanswered: unanswered.filter(({ server }) => server !== event.node) }
  if (event.type === 'message.delivered' && isServer(event.to)) {
    const key = requestKey(event, history)
    return key === null ? state : { ...state, unanswered: [...unanswered, { server: event.to, key, id, t: event.t }] }
  }
  if (event.type !== 'message.sent' || !isServer(event.from)) return state
  const answered = replyKey(event)
  if (answered === null) return state
  const others = unanswered.filter(({ server, key }) => server !== event.from || key !== answered)
  return { history, unanswered: others }
}
