// What was written to the log, what of it was answered, and what a crash has left of it: a pure fold over the trace, from the
// bytes that went to the disk. What is claimed, told, counted and drawn follows from it.
import type { Past } from '../../sim/picture/past.ts'
import type { DiskWritten, NodeContext } from '../../sim/trace.ts'
import { changed, changesOf, decoded, type Table } from './changes.ts'
import { BLOCK, pieceOf } from './files.ts'
import { bytesOf, readLog } from './frames.ts'

export interface Entry {
  /** Its place on the disk. */
  readonly key: string
  readonly number: number
  readonly change: string
  /** The trace event with which the store said “saved”. */
  readonly answered: number | null
  readonly isOnDisk: boolean
  /**
   * `torn`: a crash has left a part of it; `lost`: the store has started again without it; `misread`: or with something else,
   * which stands as its change then.
   */
  readonly fate: 'kept' | 'torn' | 'lost' | 'misread'
}

/** What came of it when the store started again. */
interface Restart {
  /** Trace event of it. */
  readonly id: number
  readonly isDamaged: boolean
  /** Changes that were answered and are gone. */
  readonly lost: readonly Entry[]
  /** Its table is not what was written; `isTouched`: a record or a table file had been damaged or torn. */
  readonly isWrong: boolean
  readonly isTouched: boolean
}

export interface Journal {
  /** In the order in which they were written: those that no table file has yet, and some before them. */
  readonly entries: readonly Entry[]
  /** The table up to some record, from which the later ones follow. */
  readonly base: { readonly last: number; readonly table: Table }
  /** The number of the last record that counts or may count. */
  readonly last: number
  /** When the log is to be forced to the disk next, or was when the power failed (µs). */
  readonly due: number | null
  /** The table file that is being forced to the disk. */
  readonly unforced: string | null
  readonly isStarting: boolean
  readonly isDamaged: boolean
  readonly isTouched: boolean
  readonly restart: Restart | null
  /** As it was before the store refused to open: until somebody repairs the log, the next start may read all of it again. */
  readonly unrepaired: Journal | null
}

/** So many entries are kept for pictures, however old. */
const SEEN = 12

/** A crash would take it now, or has, though the store has said “saved”. */
export const isAtRisk = ({ answered, isOnDisk, fate }: Entry) => answered !== null && !isOnDisk && fate !== 'lost'

export const journalBefore: Past<Journal> = {
  start: {
    entries: [],
    base: { last: 0, table: {} },
    last: 0,
    due: null,
    unforced: null,
    isStarting: false,
    isDamaged: false,
    isTouched: false,
    restart: null,
    unrepaired: null,
  },
  next: (journal, event, id) => {
    if (event.type === 'message.sent')
      return event.message.type === 'saved' ? answered(journal, Number(event.message.record), id) : journal
    if (!('node' in event) || event.node !== 'store') return journal
    switch (event.type) {
      case 'disk.written':
        return pieceOf(event.key) ? written(journal, event) : tableWritten(journal, event)
      case 'disk.synced':
        return { ...onDisk(journal, event.keys, true), unforced: null }
      case 'disk.lost':
        return { ...onDisk(journal, event.keys, false), isTouched: true }
      case 'disk.corrupted':
        return { ...journal, isTouched: true }
      case 'disk.erased':
        return { ...journal, entries: withoutLost(journal, event.keys) }
      case 'timer.set':
        return event.timer === 'flush' ? { ...journal, due: event.due } : journal
      case 'node.restarted':
        return { ...journal, isStarting: true, unforced: null }
      case 'node.state':
        return {
          ...journal,
          isDamaged: event.state === 'damaged',
          unrepaired: journal.isStarting ? journal.unrepaired : null,
        }
      case 'node.context':
        return journal.isStarting ? restarted(journal, event, id) : checkpointed(journal, event)
      default:
        return journal
    }
  },
}

const changing = (journal: Journal, which: (entry: Entry) => boolean, change: Partial<Entry>): Journal => ({
  ...journal,
  entries: journal.entries.map((one) => (one.fate !== 'lost' && which(one) ? { ...one, ...change } : one)),
})

const answered = (journal: Journal, record: number, id: number) =>
  changing(journal, ({ number }) => number === record, { answered: id })

const onDisk = (journal: Journal, keys: readonly string[], isOnDisk: boolean) =>
  changing(journal, ({ key, fate }) => fate === 'kept' && keys.includes(key), { isOnDisk })

/** What the store has started without may still be on the disk, until it is removed there. */
const withoutLost = ({ entries }: Journal, keys: readonly string[]) =>
  entries.map((one) => (one.fate === 'lost' && keys.includes(one.key) ? { ...one, isOnDisk: false } : one))

/** What is written a second time is what a crash has left of it. */
function written(journal: Journal, { key, value }: DiskWritten): Journal {
  const isTorn = (one: Entry) => one.key === key && one.fate === 'kept' && !one.isOnDisk
  if (journal.entries.some(isTorn)) return { ...changing(journal, isTorn, { fate: 'torn' }), isTouched: true }
  const { records } = readLog(bytesOf(value), { block: BLOCK, checks: true, from: pieceOf(key)?.at ?? 0 })
  const number = journal.last + 1
  const change = records.map(decoded).join()
  const entry: Entry = { key, number, change, answered: null, isOnDisk: false, fate: 'kept' }
  return { ...journal, last: number, entries: [...journal.entries, entry] }
}

/** A crash tears a table file as it does a record of the log. */
function tableWritten(journal: Journal, { key }: DiskWritten): Journal {
  return key === journal.unforced ? { ...journal, isTouched: true } : { ...journal, unforced: key }
}

/** The table up to this record, as it was written. */
function tableAt({ entries, base }: Journal, last: number): Table {
  return entries
    .filter(({ number, fate }) => fate === 'kept' && number > base.last && number <= last)
    .reduce((table, { change }) => changed(table, change), base.table)
}

/** What the store has read in place of what was written: the last value of each key tells. */
function asRead(entries: readonly Entry[], found: readonly string[]): readonly Entry[] {
  const counts = ({ fate }: Entry) => fate !== 'lost'
  return entries.map((one, at) => {
    const start = /^[^+=]+=/.exec(one.change)?.[0]
    const read = start && found.find((value) => value.startsWith(start))
    if (!read || !counts(one) || entries.slice(at + 1).some((next) => counts(next) && next.change.startsWith(start)))
      return one
    return read === one.change ? one : { ...one, change: read, fate: 'misread', isOnDisk: true }
  })
}

function restarted(now: Journal, { changes }: NodeContext, id: number): Journal {
  const { isDamaged, isTouched } = now
  const journal = now.unrepaired ?? now
  const { base } = journal
  const last = Number(changes.records)
  const found = changes.table as readonly string[]
  const isGone = ({ number, fate }: Entry) => fate !== 'lost' && number > last
  const lost = journal.entries.filter((one) => isGone(one) && one.answered !== null)
  // Of what is missing or said to be damaged nothing wrong is told.
  const isJudged = !isDamaged && last >= base.last
  const isWrong = isJudged && changesOf(tableAt(journal, last)).join() !== found.join()
  const entries = isWrong ? asRead(journal.entries, found) : journal.entries
  return {
    ...changing({ ...journal, entries }, isGone, { fate: 'lost' }),
    ...{ base: { last, table: found.reduce(changed, {}) }, last, isStarting: false, isTouched: false },
    ...{ isDamaged, unrepaired: isDamaged ? journal : null },
    restart: { id, isDamaged, lost, isWrong, isTouched },
  }
}

/** What a table file holds is not followed any more. */
function checkpointed(journal: Journal, { changes: { mark } }: NodeContext): Journal {
  if (mark === undefined) return journal
  const last = Number(mark)
  const { entries } = journal
  return {
    ...journal,
    base: { last, table: tableAt(journal, last) },
    entries: entries.filter(({ number }, at) => number > last || at >= entries.length - SEEN),
  }
}
