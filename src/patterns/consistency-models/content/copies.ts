// Follows the writes that each replica has yet to receive, and counts the updates that were lost.
import { type Copies, copiesFold } from '../../../pattern-parts/status/missingWrites.ts'
import { isBehind } from '../../../sim/history/dependencies.ts'
import { lookUp, EMPTY as NONE, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { storeRecord } from '../protocol/replica.ts'
import { type Data, EMPTY } from '../protocol/store.ts'
import type { ConsistencyTrace } from '../protocol/trace.ts'

export interface Replicas {
  readonly copies: Copies<Data>
  /** By key and operation, the versions that a transaction has read and then replaced. */
  readonly replaced: PersistentMap<true>
  /** If two transactions replace the same version, one overwrites the other. */
  readonly lostUpdates: number
}

const copies = copiesFold<Data, ConsistencyTrace>({
  empty: EMPTY,
  contentAfter: (event) => storeRecord.writtenBy(event)?.data,
  writeSentBy: (event) =>
    event.type === 'message.sent' && event.message.type === 'update'
      ? { to: event.to, stream: Object.keys(event.message.writes).join(), write: event.message.writes }
      : undefined,
  has: (data, writes) => !isBehind(data, writes),
})

export const replicasFold: TraceFold<Replicas, ConsistencyTrace> = {
  start: { copies: copies.start, replaced: NONE, lostUpdates: 0 },
  next(before, event, id) {
    if (event.type !== 'operation.completed' || typeof event.value !== 'object' || !event.value)
      return { ...before, copies: copies.next(before.copies, event, id) }
    const [key = ''] = Object.keys(event.value.writes)
    const read = event.value.reads[key]
    if (!read) return before
    const version = `${key} ${read.op}`
    return lookUp(before.replaced, version)
      ? { ...before, lostUpdates: before.lostUpdates + 1 }
      : { ...before, replaced: put(before.replaced, version, true) }
  },
}
