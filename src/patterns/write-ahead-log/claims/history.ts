// A fold that tracks each log record: whether it was acknowledged, synced, torn or lost. The claims, captions, charts
// and picture all derive from it.

import { EMPTY, lookUp, put, without } from '../../../sim/persistentMap.ts'
import { sharedFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { DiskWritten } from '../../../sim/trace.ts'
import { decode } from '../protocol/changes.ts'
import { BLOCK, pieceOf } from '../protocol/files.ts'
import { bytesOf, readLog } from '../protocol/frames.ts'
import type { WalTrace } from '../protocol/trace.ts'
import type { Entry, LogHistory, Snapshot } from './historyState.ts'
import { afterRecovery, tableAt } from './recovery.ts'

/** The minimum number of entries kept for the picture. */
const KEPT_ENTRIES = 12

const NO_SNAPSHOT: Snapshot = { last: 0, table: {} }

export const historyFold = sharedFold<LogHistory, WalTrace>({
  start: {
    entries: SortedMap.EMPTY,
    log: EMPTY,
    acknowledged: SortedMap.EMPTY,
    atRisk: SortedMap.EMPTY,
    base: NO_SNAPSHOT,
    checkpoint: NO_SNAPSHOT,
    last: 0,
    unsyncedTable: null,
    isStarting: false,
    isDamaged: false,
    badKeys: [],
    restart: null,
    unrepaired: null,
  },
  next: (history, event, id) => {
    if (event.type === 'message.sent')
      return event.message.type === 'saved' ? afterAcknowledgement(history, event.message.record, id) : history
    if (!('node' in event) || event.node !== 'store') return history
    switch (event.type) {
      case 'disk.written':
        return pieceOf(event.key) ? afterLogWrite(history, event) : afterTableWrite(history, event)
      case 'disk.synced':
        return event.keys.reduce(afterSync, history)
      case 'disk.lost': {
        const wiped: LogHistory = {
          ...history,
          atRisk: history.acknowledged,
          checkpoint: NO_SNAPSHOT,
          badKeys: [],
          unrepaired: null,
        }
        return event.keys.reduce((before, key) => afterRemoval(before, key, true), wiped)
      }
      case 'disk.corrupted':
        return { ...history, badKeys: [...history.badKeys, ...event.keys] }
      case 'disk.erased':
        return event.keys.reduce((before, key) => afterRemoval(before, key, false), history)
      case 'node.restarted':
        return { ...history, isStarting: true, unsyncedTable: null }
      case 'node.state':
        return {
          ...history,
          isDamaged: event.state === 'damaged',
          unrepaired: history.isStarting ? history.unrepaired : null,
        }
      case 'node.context':
        return history.isStarting ? afterRecovery(history, event, id) : history
      default:
        return history
    }
  },
})

function findEntry({ log, entries }: LogHistory, key: string): readonly [index: number, entry: Entry | undefined] {
  const index = lookUp(log, key) ?? -1
  return [index, entries.get(index)]
}

function afterAcknowledgement(history: LogHistory, record: number, id: number): LogHistory {
  const { entries, acknowledged, atRisk, last } = history
  // Records written since the last recovery have consecutive numbers, and no earlier one is acknowledged.
  const index = (entries.last()?.key ?? 0) - (last - record)
  const entry = entries.get(index)
  return {
    ...history,
    entries: entry ? entries.set(index, { ...entry, ackId: id }) : entries,
    acknowledged: acknowledged.set(record, id),
    atRisk: entry?.isOnDisk ? atRisk : atRisk.set(record, id),
  }
}

/** A second write to an unsynced key is the simulator recording what a crash left of it. */
function afterLogWrite(history: LogHistory, { key, value }: DiskWritten): LogHistory {
  const [index, earlier] = findEntry(history, key)
  if (earlier?.status === 'kept' && !earlier.isOnDisk) {
    const entries = history.entries.set(index, { ...earlier, status: 'torn' })
    return { ...history, entries, badKeys: [...history.badKeys, key] }
  }
  const { records } = readLog(bytesOf(value), { block: BLOCK, verifiesChecksums: false, from: pieceOf(key)?.at ?? 0 })
  const number = history.last + 1
  const change = records.map(decode).join()
  const entries = history.entries.push({
    key,
    number,
    change,
    ackId: null,
    isOnDisk: false,
    status: 'kept',
  })
  return { ...history, last: number, entries, log: put(history.log, key, entries.last()?.key ?? 0) }
}

/** A crash can tear a table file, just like a log record. */
function afterTableWrite(history: LogHistory, { key }: DiskWritten): LogHistory {
  if (key !== history.unsyncedTable) return { ...history, unsyncedTable: key }
  return { ...history, unsyncedTable: null, badKeys: [...history.badKeys, key] }
}

function afterSync(history: LogHistory, key: string): LogHistory {
  if (key === history.unsyncedTable) return afterCheckpoint(history)
  const [index, entry] = findEntry(history, key)
  if (entry?.status !== 'kept') return history
  const entries = history.entries.set(index, { ...entry, isOnDisk: true })
  return { ...history, entries, atRisk: history.atRisk.delete(entry.number) }
}

/** A table file holds every change that was recovered or acknowledged before it was written. */
function afterCheckpoint(history: LogHistory): LogHistory {
  const last = Math.max(history.base.last, history.acknowledged.last()?.key ?? 0)
  const checkpoint = { last, table: tableAt(history, last) }
  return { ...history, base: checkpoint, checkpoint, unsyncedTable: null, atRisk: SortedMap.EMPTY }
}

/** A record that the store erases after a checkpoint is still on the disk, in the table file. A wiped one is not. */
function afterRemoval(history: LogHistory, key: string, isWiped: boolean): LogHistory {
  const [index, entry] = findEntry(history, key)
  const log = without(history.log, key)
  let { entries } = history
  if (entry && (isWiped || entry.status === 'lost')) entries = entries.set(index, { ...entry, isOnDisk: false })
  for (let oldest = entries.first(); oldest && entries.size > KEPT_ENTRIES; oldest = entries.first()) {
    const { key: place, number, status } = oldest.value
    if (status !== 'lost' && (number > history.base.last || lookUp(log, place) === oldest.key)) break
    entries = entries.shift()
  }
  return { ...history, entries, log, badKeys: history.badKeys.filter((other) => other !== key) }
}
