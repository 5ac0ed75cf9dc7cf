// The monitor of `acked-not-lost`. Every leader must have each acknowledged record, even a leader that started before the
// acknowledgement arrived. A record is identified by its offset and leader epoch. A log that has a record has all the earlier
// ones, so the monitor keeps only the last record of each epoch.
import { HELD, type Monitor, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import type { MessageDelivered, MessageSent, NodeContext, NodeCrashed, TraceEvent } from '../../../sim/trace.ts'
import type { LogSettings } from '../parameters.ts'
import { brokerFields, type Leadership, leaderLogIn, leaderLogsIn, leadershipsIn } from '../protocol/broker/fields.ts'
import { epochAt } from '../protocol/broker/log.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { addCopy, loseCopy, NO_SPARE_COPIES, type SpareCopies } from './spareCopies.ts'

interface Acked {
  readonly epoch: number
  readonly offset: number
  /** The trace event that acknowledged it. */
  readonly id: number
}

/** A leader at the start of its epoch, and the trace event that showed it. */
interface EpochLeader extends Pick<Leadership, 'epoch' | 'from' | 'epochs'> {
  readonly node: string
  readonly id: number
}

/** A batch that has reached a broker but has not been appended yet. */
interface Delivered {
  readonly node: string
  readonly partition: string
  readonly count: number
  /** The id of the message that carried it. */
  readonly message: number
  /** The trace event that delivered the batch, and the later deliveries to the same broker. */
  readonly id: number
  readonly later: readonly number[]
}

/** An acknowledged record that a leader lacks. If `isStartMissing`, it lacks the start of its log instead. */
export interface Loss {
  readonly partition: string
  readonly acked: Acked
  readonly leader: EpochLeader
  readonly isStartMissing: boolean
}

interface Durability {
  /** By partition, the last record acknowledged in each epoch. */
  readonly acked: Readonly<Record<string, readonly Acked[]>>
  /** By partition, the latest leader and its log end offset. */
  readonly leaders: Readonly<Record<string, EpochLeader>>
  readonly ends: Readonly<Record<string, number>>
  /** By partition, the offset before which leaders have deleted records for retention. */
  readonly retained: Readonly<Record<string, number>>
  /** Brokers whose disk was lost or damaged, so that the start of a log may be missing. */
  readonly damaged: readonly string[]
  /** True once a partition with an acknowledged record has had a new leader. */
  readonly isTested: boolean
  /** Used only with acks=0. */
  readonly delivered: readonly Delivered[]
  readonly spares: SpareCopies
  readonly evidence: readonly number[] | null
  /** Absent if the evidence is about a batch that was never appended. */
  readonly loss?: Loss
}

function withAcked(state: Durability, partition: string, one: Acked): Durability {
  const known = state.acked[partition] ?? []
  const before = known.find(({ epoch }) => epoch === one.epoch)
  if (before && before.offset >= one.offset) return state
  const leader = state.leaders[partition]
  // This acknowledgement comes from a leader that has already been replaced.
  if (leader && leader.epoch > one.epoch && findLost([one], leader))
    return { ...state, evidence: [leader.id, one.id], loss: { partition, acked: one, leader, isStartMissing: false } }
  const others = known.filter((other) => other !== before)
  return { ...state, acked: { ...state.acked, [partition]: [...others, one] } }
}

/** An acknowledged record that is missing from a new leader's log, or was overwritten in it. */
function findLost(acked: readonly Acked[], { from, epochs }: Pick<Leadership, 'from' | 'epochs'>): Acked | undefined {
  const oldest = epochs[0]?.[1] ?? 0
  return acked.find(({ epoch, offset }) => offset >= from || (offset >= oldest && epochAt(epochs, offset) !== epoch))
}

function afterRoles(state: Durability, event: NodeContext, id: number): Durability {
  const changes = brokerFields.changedBy(event)
  let next = state
  for (const [partition, { epoch, from, epochs }] of leadershipsIn(changes)) {
    if (epoch <= (next.leaders[partition]?.epoch ?? -1)) continue
    const elected: EpochLeader = { node: event.node, epoch, from, epochs, id }
    const acked = next.acked[partition] ?? []
    const retained = next.retained[partition] ?? 0
    const isStartMissing =
      next.damaged.includes(event.node) && (leaderLogIn(changes, Number(partition))?.start ?? 0) > retained
    const lost = findLost(acked, elected)
    const missing = lost ?? acked.find(({ offset }) => isStartMissing && offset >= retained)
    if (missing)
      return {
        ...next,
        evidence: [missing.id, id],
        loss: { partition, acked: missing, leader: elected, isStartMissing: !lost },
      }
    next = {
      ...next,
      leaders: { ...next.leaders, [partition]: elected },
      ends: { ...next.ends, [partition]: from },
      isTested: next.isTested || acked.length > 0,
    }
  }
  for (const [partition, { start }] of leaderLogsIn(changes)) {
    if (start > (next.retained[partition] ?? 0)) next = { ...next, retained: { ...next.retained, [partition]: start } }
  }
  return next
}

// With acks=0, a record counts as acknowledged once the leader has appended it.
function afterLogs(state: Durability, event: NodeContext, id: number): Durability {
  let next = state
  for (const [partition, { end }] of leaderLogsIn(brokerFields.changedBy(event))) {
    const leader = next.leaders[partition]
    if (leader?.node !== event.node) continue
    const batch = next.delivered.find((one) => one.id === event.cause && one.partition === partition)
    const isFullyAppended = batch !== undefined && end - (next.ends[partition] ?? 0) >= batch.count
    next = {
      ...(end > 0 ? withAcked(next, partition, { epoch: leader.epoch, offset: end - 1, id }) : next),
      ends: { ...next.ends, [partition]: end },
      delivered: isFullyAppended ? next.delivered.filter((one) => one !== batch) : next.delivered,
    }
  }
  return next
}

// With acks=0, a record is also lost if it never reaches a leader, or if a broker receives it and does not append it.
function afterEventWithoutAcks(state: Durability, event: TraceEvent<LogTrace>, id: number): Durability {
  switch (event.type) {
    case 'message.duplicated':
      return event.message.type === 'PRODUCE' ? { ...state, spares: addCopy(state.spares, event) } : state
    case 'message.dropped':
      return event.message.type === 'PRODUCE' ? afterLostCopy(state, event.id, [id]) : state
    case 'message.delivered':
      return afterDelivery(state, event, id)
    case 'message.sent':
    case 'node.crashed':
      return checkUnappended(state, event, id)
    case 'node.context':
      return checkUnappended(afterLogs(state, event, id), event, id)
    default:
      return state
  }
}

function afterLostCopy(state: Durability, message: number, evidence: readonly number[]): Durability {
  const spares = loseCopy(state.spares, message)
  return spares ? { ...state, spares } : { ...state, evidence }
}

function afterDelivery(state: Durability, event: MessageDelivered<LogTrace>, id: number): Durability {
  const { message, to } = event
  if (state.delivered.length === 0 && message.type !== 'PRODUCE') return state
  const delivered = state.delivered.map((one) => (one.node === to ? { ...one, later: [...one.later, id] } : one))
  if (message.type !== 'PRODUCE') return { ...state, delivered }
  const { partition, records } = message
  const batch = { node: to, partition: String(partition), count: records.length, message: event.id, id, later: [] }
  return { ...state, delivered: [...delivered, batch] }
}

// A node handles messages in delivery order. If it handles a later message or crashes, it will never append this batch.
function checkUnappended(
  state: Durability,
  event: MessageSent<LogTrace> | NodeContext | NodeCrashed,
  id: number,
): Durability {
  const node = event.type === 'message.sent' ? event.from : event.node
  const unappended = state.delivered.find((one) => {
    return one.node === node && (event.type === 'node.crashed' || one.later.includes(event.cause ?? -1))
  })
  if (!unappended) return state
  const delivered = state.delivered.filter((one) => one !== unappended)
  const next = afterLostCopy({ ...state, delivered }, unappended.message, [unappended.id, id])
  return next.evidence ? next : checkUnappended(next, event, id)
}

export function ackedNotLost(settings: LogSettings): Monitor<Durability, LogTrace> {
  const hasAcks = settings.acks !== '0'
  return {
    start: {
      acked: {},
      leaders: {},
      ends: {},
      retained: {},
      damaged: [],
      isTested: false,
      delivered: [],
      spares: NO_SPARE_COPIES,
      evidence: null,
    },
    next: (before, event, id) => {
      if (event.type === 'disk.lost' || event.type === 'disk.corrupted')
        return { ...before, damaged: [...before.damaged, event.node] }
      const state = event.type === 'node.context' ? afterRoles(before, event, id) : before
      if (state.evidence) return state
      if (!hasAcks) return afterEventWithoutAcks(state, event, id)
      if (event.type !== 'message.delivered' || event.message.type !== 'PRODUCE_ACK' || event.message.error)
        return state
      const { partition, offset, count, epoch } = event.message
      if (offset < 0) return state
      const last = offset + count - 1
      return withAcked(state, String(partition), { epoch, offset: last, id })
    },
    judge: ({ evidence, isTested }) => (evidence ? violatedBy(evidence) : isTested ? HELD : NOT_EXERCISED),
  }
}
