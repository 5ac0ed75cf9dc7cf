// A fold over the trace: the record at each offset of each replica, and the acknowledgements that the producers received.
// A record is identified by the id of the operation that sent it.

import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { brokerFields, type LeaderLog, logsIn } from '../protocol/broker/fields.ts'
import type { NewRecord } from '../protocol/messages.ts'
import type { LogTrace } from '../protocol/trace.ts'

/** The tail of a replica's log: `records` are the last ones before `end`. */
export interface Copy {
  readonly end: number
  readonly records: readonly number[]
}

export interface Acknowledgement {
  readonly record: number
  readonly offset: number
}

export interface Copies {
  /** By broker and partition: `b1 0`. */
  readonly copies: Readonly<Record<string, Copy>>
  /** The last records that each broker received for a partition, from a producer or from its leader. */
  readonly received: Readonly<Record<string, readonly number[]>>
  /** By partition, the latest acknowledgements. */
  readonly acknowledgements: Readonly<Record<string, readonly Acknowledgement[]>>
  /** By producer and partition (`p1 0`), the broker that the last batch was sent to. */
  readonly targets: Readonly<Record<string, string>>
  /** The partition of the last batch sent. */
  readonly latestPartition: number
  /** By partition, the last broker that acted as its leader. */
  readonly leaders: Readonly<Record<string, string>>
  /** By partition, the high watermark. */
  readonly committed: Readonly<Record<string, number>>
}

const MAX_TRACKED = 64

export const copiesFold: TraceFold<Copies, LogTrace> = {
  start: {
    copies: {},
    received: {},
    acknowledgements: {},
    targets: {},
    latestPartition: 0,
    leaders: {},
    committed: {},
  },
  next,
}

function next(state: Copies, event: TraceEvent<LogTrace>): Copies {
  switch (event.type) {
    case 'message.sent': {
      if (event.message.type !== 'PRODUCE') return state
      const { partition } = event.message
      const targets = { ...state.targets, [`${event.from} ${partition}`]: event.to }
      return { ...state, targets, latestPartition: partition }
    }
    case 'message.delivered': {
      const { to, message } = event
      if (message.type === 'PRODUCE') return recordReceived(state, `${to} ${message.partition}`, message.records)
      if (message.type !== 'FETCH_RESPONSE') return state
      return Object.entries(message.partitions).reduce(
        (next, [partition, { records }]) => recordReceived(next, `${to} ${partition}`, records),
        state,
      )
    }
    case 'node.context':
      return applyLogChanges(state, event)
    case 'operation.completed': {
      const { id: record, outcome, value } = event
      if (outcome !== 'ok' || value?.offset === undefined) return state
      const { partition, offset } = value
      const latest = [...(state.acknowledgements[partition] ?? []), { record, offset }].slice(-MAX_TRACKED)
      return {
        ...state,
        acknowledgements: { ...state.acknowledgements, [partition]: latest },
      }
    }
    default:
      return state
  }
}

function recordReceived(state: Copies, copy: string, records: readonly NewRecord[]): Copies {
  if (records.length === 0) return state
  const ids = records.map(({ id }) => id)
  return { ...state, received: { ...state.received, [copy]: ids } }
}

/** A new leader's high watermark starts low, so this keeps the highest one seen. */
export const nextWatermark = (before: number | undefined, { end, hw }: LeaderLog): number =>
  Math.min(end, Math.max(before ?? 0, hw))

function applyLogChanges(state: Copies, event: NodeContext): Copies {
  const { node } = event
  let { copies, committed, leaders } = state
  for (const [partition, log] of logsIn(brokerFields.changedBy(event))) {
    const name = `${node} ${partition}`
    const copy = copies[name] ?? { end: 0, records: [] }
    const { end } = log
    if ('hw' in log) {
      const hw = nextWatermark(committed[partition], log)
      if (hw !== committed[partition]) committed = { ...committed, [partition]: hw }
      if (node !== leaders[partition]) leaders = { ...leaders, [partition]: node }
    }
    if (end === copy.end) continue
    const appended = end > copy.end ? (state.received[name] ?? []).slice(copy.end - end) : []
    const kept =
      end > copy.end ? copy.records : copy.records.slice(0, Math.max(0, copy.records.length + end - copy.end))
    copies = { ...copies, [name]: { end, records: [...kept, ...appended].slice(-MAX_TRACKED) } }
  }
  return { ...state, copies, committed, leaders }
}

/** The record at an offset. Undefined if there is none, or if it is too old to be tracked. */
export function recordAt(copy: Copy | undefined, offset: number): number | undefined {
  return copy && offset < copy.end ? copy.records[copy.records.length + offset - copy.end] : undefined
}

/** The acknowledged records that are missing from the leader's log. */
export function lostFrom(
  acknowledgements: readonly Acknowledgement[],
  leader: Copy | undefined,
): readonly Acknowledgement[] {
  if (!leader) return []
  const first = leader.end - leader.records.length
  return acknowledgements.filter((one) => one.offset >= first && recordAt(leader, one.offset) !== one.record)
}
