// The safety claims of the retry pattern. Its liveness claim is in recovers.ts.
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { RetrySettings } from '../parameters.ts'
import { isPermanentError, type RetryTrace } from '../protocol/trace.ts'
import { explainDuplicateOrder, explainPointlessRetry } from './accounts.ts'
import { recovers } from './recovers.ts'

interface PlacedOrders {
  readonly crashes: number
  /** By request, its first order and the trace event that confirmed it. */
  readonly first: SortedMap<{ readonly order: string; readonly id: number }>
  /** True once the service has processed some request a second time. */
  readonly hasRepeated: boolean
}

const NO_ORDERS: PlacedOrders = { crashes: 0, first: SortedMap.EMPTY, hasRepeated: false }

const oneOrderEach = exercisedBy(
  (_, { state }) => state.hasRepeated,
  safetyMonitor<PlacedOrders, RetryTrace>(NO_ORDERS, (state, event, id, violate) => {
    if (event.type === 'node.crashed' && event.node === 'service') return { ...state, crashes: state.crashes + 1 }
    if (event.type !== 'message.sent' || event.message.type !== 'response') return state
    // Order numbers start again after a crash, so the number alone does not identify an order.
    const order = `${state.crashes}.${event.message.order}`
    const { call } = event.message
    const first = state.first.get(call)
    if (!first) return { ...state, first: state.first.set(call, { order, id }) }
    if (first.order !== order) violate(first.id, id)
    return state.hasRepeated ? state : { ...state, hasRepeated: true }
  }),
)

const noDoubleEffect: Claim<RetrySettings> = {
  id: 'no-double-effect',
  kind: 'safety',
  title: { en: 'At-most-once effect', fr: 'Effet au plus une fois' },
  sentence: {
    en: 'However many times a request is retried, the service places at most one order for it.',
    fr: 'Quel que soit le nombre de tentatives, le service crée au plus une commande par requête.',
  },
  assumes: {
    en: 'Every request carries an idempotency key, and the service doesn’t crash, since it keeps the keys in memory.',
    fr: 'Chaque requête porte une clé d’idempotence, et le service ne plante pas, car il garde les clés en mémoire.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  counterexample: 'ordered-twice',
  explain: explainDuplicateOrder,
  promised: ({ idempotencyKey }, _, interventions) =>
    idempotencyKey && !interventions.some((fault) => fault.kind === 'crash' && fault.node === 'service'),
  monitor: () => oneOrderEach,
}

interface PermanentErrors {
  /** By open request, the delivery of a permanent error that the client has read; null if there is none. */
  readonly open: SortedMap<number | null>
  /** True once the client has been paused or slowed. A delivered message may then wait unread behind a timeout. */
  readonly mayLag: boolean
  /** By delivery, the request of each permanent error that a lagging client has not acted on yet. */
  readonly unread: SortedMap<number>
  /** True once the client has read a permanent error for an open request. */
  readonly hasRead: boolean
}

function markRead(state: PermanentErrors, call: number, delivery: number): PermanentErrors {
  if (!state.open.has(call)) return state
  return { ...state, open: state.open.set(call, delivery), unread: state.unread.delete(delivery), hasRead: true }
}

function trackErrors(before: PermanentErrors, event: TraceEvent<RetryTrace>, id: number): PermanentErrors {
  const { cause = -1 } = event
  const actedOn = before.unread.get(cause)
  const state = actedOn === undefined ? before : markRead(before, actedOn, cause)
  if (event.type === 'intervention' && /^(pause|slow) client /.test(event.text)) return { ...state, mayLag: true }
  if (event.type === 'operation.invoked') return { ...state, open: state.open.set(event.id, null) }
  if (event.type === 'operation.completed') return { ...state, open: state.open.delete(event.id) }
  if (event.type !== 'message.delivered' || !isPermanentError(event.message)) return state
  const { call } = event.message
  return state.mayLag ? { ...state, unread: state.unread.set(id, call) } : markRead(state, call, id)
}

const NO_ERRORS: PermanentErrors = { open: SortedMap.EMPTY, mayLag: false, unread: SortedMap.EMPTY, hasRead: false }

const noRetryAfterPermanentError = exercisedBy(
  (_, { state }) => state.hasRead,
  safetyMonitor<PermanentErrors, RetryTrace>(NO_ERRORS, (before, event, id, violate) => {
    const state = trackErrors(before, event, id)
    if (event.type !== 'message.sent' || event.message.type !== 'request') return state
    const delivery = state.open.get(event.message.call)
    if (typeof delivery === 'number') violate(delivery, id)
    return state
  }),
)

const permanentErrorsNotRetried: Claim<RetrySettings> = {
  id: 'permanent-errors-not-retried',
  kind: 'safety',
  title: { en: 'No retries of permanent errors', fr: 'Aucun retry sur erreur permanente' },
  sentence: {
    en: 'The client never retries a request after receiving a permanent error for it.',
    fr: 'Le client ne réessaie jamais une requête qui lui a valu une erreur permanente.',
  },
  assumes: {
    en: 'The client retries only transient errors.',
    fr: 'Le client ne réessaie qu’après une erreur transitoire.',
  },
  tolerates: ALL_BUT_DISK_LOSS,
  counterexample: 'tried-in-vain',
  explain: explainPointlessRetry,
  promised: ({ tellErrorsApart }) => tellErrorsApart,
  monitor: () => noRetryAfterPermanentError,
}

export const claims: readonly Claim<RetrySettings>[] = [recovers, noDoubleEffect, permanentErrorsNotRetried]
