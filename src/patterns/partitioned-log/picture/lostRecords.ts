// A fold that counts the acknowledged records that a later leader lacks. With acks=0, every record that is sent counts as
// acknowledged, so it is also lost if it never reaches the leader.
import { mapValues } from '../../../pattern-parts/node/records.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { LogSettings } from '../parameters.ts'
import { brokerFields, type Leadership, leadershipsIn } from '../protocol/broker/fields.ts'
import { epochAt } from '../protocol/broker/log.ts'
import type { ProduceAck } from '../protocol/messages.ts'
import type { LogTrace } from '../protocol/trace.ts'

export interface LostRecords {
  readonly count: number
  /** By partition, the latest leader at the start of its epoch. Its `leader` is null once it has crashed. */
  readonly leaders: Readonly<Record<string, Leadership>>
  /** By partition and offset, the epoch of each acknowledged record that is not lost. */
  readonly kept: Readonly<Record<string, SortedMap<number>>>
  /** The partition, offset and epoch of each lost record, since an acknowledgement can arrive twice. */
  readonly lost: PersistentMap<true>
}

export function lostRecordsFold({ acks }: Pick<LogSettings, 'acks'>): TraceFold<LostRecords, LogTrace> {
  return {
    start: { count: 0, leaders: {}, kept: {}, lost: EMPTY },
    next(state, event) {
      if (event.type === 'node.context') return leadershipsIn(brokerFields.changedBy(event)).reduce(elect, state)
      if (acks === '0') return nextWithoutAcks(state, event)
      if (event.type !== 'message.delivered' || event.message.type !== 'PRODUCE_ACK') return state
      return event.message.error || event.message.offset < 0 ? state : acknowledge(state, event.message)
    },
  }
}

function nextWithoutAcks(state: LostRecords, event: TraceEvent<LogTrace>): LostRecords {
  if (event.type === 'node.crashed') {
    const leaders = mapValues(state.leaders, (one) => (one.leader === event.node ? { ...one, leader: null } : one))
    return { ...state, leaders }
  }
  if ((event.type !== 'message.delivered' && event.type !== 'message.dropped') || event.message.type !== 'PRODUCE')
    return state
  const { partition, records } = event.message
  const { leader, epoch = 0 } = state.leaders[partition] ?? {}
  if (event.type === 'message.dropped' || event.to !== leader) return { ...state, count: state.count + records.length }
  return acknowledge(state, { partition, epoch, offset: state.kept[partition]?.nextKey() ?? 0, count: records.length })
}

function isKept(offset: number, epoch: number, { from, epochs }: Leadership): boolean {
  return offset < from && (offset < (epochs[0]?.[1] ?? 0) || epochAt(epochs, offset) === epoch)
}

function lose(state: LostRecords, partition: number | string, offset: number, epoch: number): LostRecords {
  const key = `${partition} ${offset} ${epoch}`
  return lookUp(state.lost, key) ? state : { ...state, count: state.count + 1, lost: put(state.lost, key, true) }
}

function acknowledge(
  before: LostRecords,
  batch: Pick<ProduceAck, 'partition' | 'offset' | 'count' | 'epoch'>,
): LostRecords {
  const { partition, epoch } = batch
  const leader = before.leaders[partition]
  let [state, kept] = [before, before.kept[partition] ?? SortedMap.EMPTY]
  for (let offset = batch.offset; offset < batch.offset + batch.count; offset++) {
    if (leader && leader.epoch > epoch && !isKept(offset, epoch, leader)) state = lose(state, partition, offset, epoch)
    else kept = kept.set(offset, epoch)
  }
  return { ...state, kept: { ...state.kept, [partition]: kept } }
}

/** A log that has a record has all the earlier ones, so only its end can be missing. */
function elect(before: LostRecords, [partition, leader]: readonly [string, Leadership]): LostRecords {
  if (leader.epoch <= (before.leaders[partition]?.epoch ?? -1)) return before
  let [state, kept] = [before, before.kept[partition] ?? SortedMap.EMPTY]
  for (let last = kept.last(); last && !isKept(last.key, last.value, leader); last = kept.last()) {
    state = lose(state, partition, last.key, last.value)
    kept = kept.delete(last.key)
  }
  return { ...state, leaders: { ...state.leaders, [partition]: leader }, kept: { ...state.kept, [partition]: kept } }
}
