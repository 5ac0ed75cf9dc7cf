// Updates a class that does not come from Moodle with a newer or corrected table, list or folder. Preparing an update
// changes nothing and needs no entry of the open sheet, so the teacher can go on marking, and then be asked about it.
import { type Adjustments, adjustmentInRow, listEntered } from '../adjustment.ts'
import { InputError, nullIfRefused } from '../inputError.ts'
import type { MarkingWork } from '../markingFile.ts'
import type { Marks } from '../marks.ts'
import { keyPrefixOf } from '../reading/classFile.ts'
import { type ClassSource, readClass } from '../reading/classSource.ts'
import type { Submission, Submissions } from '../reading/submission.ts'
import * as texts from '../texts.ts'
import { areEntriesIn, copyToUnseen, moveEntries, type UnseenRow } from './carryEntries.ts'
import { hasAnswer, listPairs, type Pair, type Pairing, pairRows } from './pairRows.ts'
import { type NewerReading, readNewer } from './readNewer.ts'
import { findRelatives, type Relatives } from './relatives.ts'

export interface ClassUpdate extends NewerReading {
  readonly source: ClassSource
  /** True if fewer than half of the former rows with an answer keep it. */
  readonly mayBeNextHomework: boolean
  /** The sheets that the former file did not have, and that are not read. */
  readonly newSheets: readonly string[]
  readonly openSheet: SheetUpdate
  /** Those in which the teacher has entered something too. */
  readonly otherSheets: readonly SheetUpdate[]
}

interface SheetUpdate extends Pairing {
  readonly sheet: string | null
  /** Those of the former rows. */
  readonly relatives: ReadonlyMap<number, Relatives>
  readonly newRelatives: ReadonlyMap<number, Relatives>
  readonly unseen: readonly UnseenRow[]
}

export interface RemovedRow {
  readonly submission: Submission
  /** Null for the open sheet. */
  readonly sheet: string | null
  /** They are `kept` if they all stay in other rows of its student. */
  readonly entries: 'none' | 'kept' | 'deleted'
  /** The new row to which its entries can be moved. */
  readonly partner: Submission | undefined
}

/** What the teacher must agree to. */
export interface Losses {
  readonly removed: readonly RemovedRow[]
  /** True if some entries belong to no row, because they were made while the file was read in another way. */
  readonly hasStrayEntries: boolean
}

export type RowCounts = Readonly<Record<'added' | 'changed' | 'removed' | 'unchanged', number>>

type Rows = Pick<Submissions, 'submissions' | 'table'>
type MarkRows = (submissions: readonly Submission[], assigned: readonly string[] | null) => Promise<Marks>

const NO_ROWS: Rows = { submissions: [], table: null }

/** Rejects with an InputError if the source cannot be read, or is another class. */
export async function prepareUpdate(work: MarkingWork, source: ClassSource, markRows: MarkRows): Promise<ClassUpdate> {
  const assigned = work.assigned?.length ? work.assigned : null
  const former = await readClass(work.source, work.choice, assigned)
  const newer = await readNewer({ file: former, choice: work.choice }, source, assigned)
  const mark = (rows: readonly Submission[]) => markRows(rows, assigned)
  const openSheet = await prepareSheet(former.sheet, former, newer.file, mark)
  if (listPairs(openSheet).length === 0) throw new InputError(texts.otherClass)

  const otherSheets: SheetUpdate[] = []
  const keys = Object.keys(work.adjustments)
  for (const sheet of former.sheets) {
    if (sheet === former.sheet || !keys.some((key) => key.startsWith(keyPrefixOf(sheet)))) continue
    const read = async (from: ClassSource) => (await readClass(from, { sheet }).catch(nullIfRefused)) ?? NO_ROWS
    const newerRows = sheet === newer.file.sheet ? NO_ROWS : await read(source)
    otherSheets.push(await prepareSheet(sheet, await read(work.source), newerRows, mark))
  }

  const kept = [...openSheet.unchanged, ...openSheet.corrected].filter((pair) => hasAnswer(pair.former))
  return {
    ...newer,
    source,
    mayBeNextHomework: kept.length < former.submissions.filter(hasAnswer).length / 2,
    newSheets: newer.file.sheets.filter((sheet) => sheet !== newer.file.sheet && !former.sheets.includes(sheet)),
    openSheet,
    otherSheets,
  }
}

/** Only marking tells which parts a row answers, so the few rows that may need a copy of an entry are marked. */
async function prepareSheet(
  sheet: string | null,
  former: Rows,
  newer: Rows,
  markRows: (rows: readonly Submission[]) => Promise<Marks>,
): Promise<SheetUpdate> {
  const pairing = pairRows(former, newer)
  const newRelatives = findRelatives(newer.submissions)
  const changes: { readonly former?: Submission; readonly newer: Submission }[] = [
    ...pairing.edited,
    ...pairing.added.map((row) => ({ newer: row })),
  ]
  const mayHaveEntries = new Set([...listPairs(pairing), ...pairing.possible].map((pair) => pair.newer))
  const related = changes.flatMap((change) => {
    const relatives = newRelatives.get(change.newer.row)
    const people = relatives ? [relatives.joined, ...relatives.listLookalikes()] : []
    return people.flat().some((row) => row !== change.newer && mayHaveEntries.has(row)) ? { ...change, people } : []
  })
  const mark = async (rows: readonly Submission[]) =>
    new Map((rows.length > 0 ? (await markRows(rows)).students : []).map((student) => [student.row, student]))
  const newStudents = await mark(related.map((change) => change.newer))
  const formerStudents = await mark(related.flatMap((change) => change.former ?? []))
  const unseen = related.flatMap((change) => {
    const row = newStudents.get(change.newer.row)
    return row ? { row, former: change.former && formerStudents.get(change.former.row), people: change.people } : []
  })
  return { ...pairing, sheet, relatives: findRelatives(former.submissions), newRelatives, unseen }
}

export function listLosses({ openSheet, otherSheets }: ClassUpdate, adjustments: Adjustments): Losses {
  const sheets = [openSheet, ...otherSheets]
  const removed = sheets.flatMap((update) => {
    const partners = new Map(update.possible.map(({ former, newer }) => [former, newer]))
    const predictEntries = createPrediction(update, adjustments)
    return update.removed.flatMap((submission) => {
      const entries = predictEntries(submission)
      const hasEntries = entries !== 'none'
      const sheet = update === openSheet ? null : update.sheet
      if (sheet !== null && !hasEntries) return []
      return { submission, sheet, entries, partner: hasEntries ? partners.get(submission) : undefined }
    })
  })
  const formerRows = sheets.flatMap((update) => [...update.removed, ...listPairs(update).map(({ former }) => former)])
  const knownKeys = new Set(formerRows.flatMap(({ keys }) => keys))
  const strays = Object.entries(adjustments).filter(([key]) => !knownKeys.has(key))
  return { removed, hasStrayEntries: strays.some(([, adjustment]) => listEntered(adjustment).length > 0) }
}

/** Returns a function that says what the update does with the entries of a removed row. */
function createPrediction(update: SheetUpdate, adjustments: Adjustments): (row: Submission) => RemovedRow['entries'] {
  const pairs = listPairs(update)
  const newerRows = new Map(pairs.map(({ former, newer }) => [former, newer]))
  const carried = moveEntries(pairs, update.relatives, adjustments)
  return (row) => {
    const { joined = [], hasOneName = true } = update.relatives.get(row.row) ?? {}
    const own = adjustmentInRow(row, joined, adjustments)
    if (listEntered(own).length === 0) return 'none'
    const remaining = joined
      .flatMap((other) => newerRows.get(other) ?? [])
      .map((newer) => adjustmentInRow(newer, update.newRelatives.get(newer.row)?.joined ?? [], carried))
    return hasOneName && areEntriesIn(remaining, own) ? 'kept' : 'deleted'
  }
}

export function needsConsent({ goneColumns, mayBeNextHomework }: ClassUpdate, losses: Losses): boolean {
  return goneColumns.length > 0 || mayBeNextHomework || losses.removed.length > 0 || losses.hasStrayEntries
}

/** `moved` are the removed rows whose entries go to their partners. The counts are those of the open sheet. */
export function applyUpdate(
  { openSheet, otherSheets }: ClassUpdate,
  adjustments: Adjustments,
  moved: readonly Submission[] = [],
): { readonly adjustments: Adjustments; readonly counts: RowCounts } {
  const movesIn = ({ possible }: SheetUpdate): Pair[] => possible.filter(({ former }) => moved.includes(former))
  const entries = [openSheet, ...otherSheets].flatMap((update) => {
    const moves = movesIn(update)
    const unseen = update.unseen.filter(({ row }) => !moves.some(({ newer }) => newer.row === row.row))
    const carried = moveEntries([...listPairs(update), ...moves], update.relatives, adjustments)
    return Object.entries(copyToUnseen(unseen, carried))
  })
  const { added, edited, corrected, removed, unchanged } = openSheet
  const moveCount = movesIn(openSheet).length
  const counts = {
    added: added.length - moveCount,
    changed: edited.length + corrected.length + moveCount,
    removed: removed.length - moveCount,
    unchanged: unchanged.length,
  }
  return { adjustments: Object.fromEntries(entries), counts }
}
