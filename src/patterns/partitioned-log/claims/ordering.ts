// The monitor of `order-per-key`. It reads the batches that consumers write to the database.
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { LogTrace } from '../protocol/trace.ts'

/** The batches that a group has processed from one partition, newest first. */
interface History {
  readonly records: readonly number[]
  /** The offset after the highest one in any of them. */
  readonly end: number
  readonly earlier: History | undefined
}

interface Ordering {
  /** By group and partition. */
  readonly histories: Readonly<Record<string, History>>
  /** By group, producer and key: the newest record processed, and the trace event that wrote it. */
  readonly newest: PersistentMap<{ readonly record: number; readonly id: number }>
  /** True once a group has processed two records with the same producer and key. */
  readonly hasPair: boolean
  /** The ids of the first two records that were processed in the wrong order. */
  readonly inversion?: { readonly older: number; readonly newer: number } | undefined
}

/** A replay goes back to offsets that the group has passed, and to records that it has processed. */
function isReplay(history: History | undefined, offset: number, record: number): boolean {
  if (offset >= (history?.end ?? 0)) return false
  for (let batch = history; batch; batch = batch.earlier) if (batch.records.includes(record)) return true
  return false
}

export const orderingMonitor = safetyMonitor<Ordering, LogTrace>(
  { histories: {}, newest: EMPTY, hasPair: false },
  (state, event, id, broken) => {
    if (event.type !== 'message.sent' || event.message.type !== 'WRITE') return state
    const { group, partition, offset, records } = event.message
    const groupPartition = `${group}.${partition}`
    const earlier = state.histories[groupPartition]
    let { newest, hasPair, inversion } = state
    for (const [at, { id: record, from, key }] of records.entries()) {
      if (key === null) continue
      const name = `${group} ${from} ${key}`
      const previous = lookUp(newest, name)
      hasPair ||= previous !== undefined && previous.record !== record
      if (!previous || record > previous.record) newest = put(newest, name, { record, id })
      else if (record < previous.record && !isReplay(earlier, offset + at, record)) {
        inversion ??= { older: record, newer: previous.record }
        broken(previous.id, id)
      }
    }
    const end = Math.max(earlier?.end ?? 0, offset + records.length)
    const history = { records: records.map((record) => record.id), end, earlier }
    return { histories: { ...state.histories, [groupPartition]: history }, newest, hasPair, inversion }
  },
)

export const orderPerKey: Monitor<unknown> = exercisedBy((_, { state }) => state.hasPair, orderingMonitor)
