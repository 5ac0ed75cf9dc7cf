// The leases that will never fill the cache. It grants no other until they expire, so the reads of their keys wait.

import type { Present } from '../../../pattern-api/status.ts'
import { mapValues, ownValue, withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { buildRequest } from '../protocol/client.ts'
import type { CacheTrace, Message } from '../protocol/trace.ts'

/** A lease that has not been used yet. */
interface Lease {
  /** The app that holds it, and its read. */
  readonly app: string
  readonly call: number
  readonly token: number
  /** `queried` while the database has the holder's query. `failed` after an error, a lost `set` or the holder's crash. */
  readonly stage: 'travelling' | 'queried' | 'failed'
  /** True once the cache has told another read to wait for it. */
  readonly isAwaited: boolean
}

interface Leases {
  /** By call, the key of each `get` that the cache has yet to answer, since a `miss` does not repeat it. */
  readonly asked: SortedMap<string>
  readonly byKey: Readonly<Record<string, Lease>>
}

const NO_LEASES: Leases = { asked: SortedMap.EMPTY, byKey: {} }

function change(leases: Leases, applies: (lease: Lease) => boolean, changes: Partial<Lease>): Leases {
  if (!Object.values(leases.byKey).some(applies)) return leases
  return { ...leases, byKey: mapValues(leases.byKey, (lease) => (applies(lease) ? { ...lease, ...changes } : lease)) }
}

const moveOn = (leases: Leases, call: number, from: Lease['stage'], stage: Lease['stage']) =>
  change(leases, (lease) => lease.call === call && lease.stage === from, { stage })

function afterSending(leases: Leases, to: string, message: Message): Leases {
  if (message.type === 'row' || message.type === 'failed') return moveOn(leases, message.call, 'queried', 'travelling')
  if (message.type !== 'hit' && message.type !== 'miss' && message.type !== 'wait') return leases
  const key = leases.asked.get(message.call)
  const answered = { ...leases, asked: leases.asked.delete(message.call) }
  if (message.type === 'miss' && message.token !== undefined && key !== undefined) {
    const lease: Lease = { app: to, call: message.call, token: message.token, stage: 'travelling', isAwaited: false }
    return { ...answered, byKey: withKey(leases.byKey, key, lease) }
  }
  // A read that gets the old value does not wait.
  return message.type === 'wait' && message.value === undefined
    ? change(answered, (lease) => lease === ownValue(leases.byKey, message.key), { isAwaited: true })
    : answered
}

function afterDelivery(leases: Leases, message: Message): Leases {
  if (message.type === 'get') return { ...leases, asked: leases.asked.set(message.call, message.key) }
  if (message.type === 'query') return moveOn(leases, message.call, 'travelling', 'queried')
  if (message.type === 'failed') return moveOn(leases, message.call, 'travelling', 'failed')
  const isUsed = message.type === 'set' && message.token === ownValue(leases.byKey, message.key)?.token
  return isUsed ? { ...leases, byKey: withoutKey(leases.byKey, message.key) } : leases
}

const hasToken = (message: Message, { token }: Lease) => 'token' in message && message.token === token

export const leasesFold: TraceFold<Leases, CacheTrace> = {
  start: NO_LEASES,
  next(leases, event) {
    if (event.type === 'message.sent') return afterSending(leases, event.to, event.message)
    if (event.type === 'message.delivered') return afterDelivery(leases, event.message)
    if (event.type === 'message.dropped' && event.message.type === 'set')
      return change(leases, (lease) => hasToken(event.message, lease), { stage: 'failed' })
    if (event.type !== 'node.crashed') return leases
    if (event.node === 'db') return change(leases, ({ stage }) => stage === 'queried', { stage: 'travelling' })
    if (event.node === 'cache') return NO_LEASES
    return change(leases, ({ app }) => app === event.node, { stage: 'failed', isAwaited: false })
  },
}

/** Returns a lease for which reads wait, although neither the network nor the database has anything left of its load. */
export function findAbandonedLease({ byKey }: Leases, present: Present<unknown, CacheTrace>): Lease | undefined {
  const isCarried = (lease: Lease) =>
    [...present.flights.values()].some(
      ({ message }) => hasToken(message, lease) || ('call' in message && message.call === lease.call),
    )
  const isLoading = (lease: Lease) => lease.stage === 'queried' || (lease.stage === 'travelling' && isCarried(lease))
  const isRead = (key: string) =>
    present
      .openRequests()
      .some(({ operation }) => operation.type === 'get' && buildRequest(operation).message.key === key)
  return Object.entries(byKey).find(([key, lease]) => lease.isAwaited && !isLoading(lease) && isRead(key))?.[1]
}
