// Captions for records that the database stores twice, or mistakes for duplicates.
import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { addWrite, type WrittenRecords } from '../picture/writtenRecords.ts'
import { DATABASE } from '../protocol/config.ts'
import { countDuplicateRows, databaseFields } from '../protocol/consumer/database.ts'
import type { LogTrace } from '../protocol/trace.ts'

interface Writes {
  readonly written: WrittenRecords
  /** True once a group has written a record again. The database's own count also includes reused offsets. */
  readonly hasRepeated: boolean
}

export const duplicateCaptions: Captions<Writes, LogTrace> = {
  start: { written: {}, hasRepeated: false },
  next(writes, event, emit) {
    if (event.type === 'message.delivered' && event.message.type === 'WRITE') {
      const { written, repeated, reused } = addWrite(writes.written, event.message)
      if (reused.length > 0 && event.message.once) emit(DISCARDED)
      return { written, hasRepeated: writes.hasRepeated || repeated.length > 0 }
    }
    const isStored = event.type === 'node.context' && event.node === DATABASE
    if (isStored && writes.hasRepeated && countDuplicateRows(databaseFields.changedBy(event)) > 0) emit(WRITTEN_TWICE)
    return writes
  },
}

const WRITTEN_TWICE: Caption = {
  node: DATABASE,
  once: 'again',
  says: {
    en: 'These records were processed but their offset was not committed, so they are written a second time.',
    fr: 'Ces messages avaient été traités, mais leur offset n’avait pas été validé : ils sont donc écrits une seconde fois.',
  },
}

const DISCARDED: Caption = {
  node: DATABASE,
  once: 'discarded',
  says: {
    en: 'New records have taken the offsets of the lost ones. The database already has those offsets, so it discards the new records as duplicates.',
    fr: 'De nouveaux messages ont repris les offsets des messages perdus. La base connaît déjà ces offsets : elle prend ces messages pour des doublons, et les écarte.',
  },
}
