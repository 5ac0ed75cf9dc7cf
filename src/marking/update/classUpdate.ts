// Updates a class that does not come from Moodle with a newer or corrected table, list or folder. Preparing an update
// changes nothing, marks nothing and needs no entry of the open sheet, so the teacher can be asked about it first.
import type { Adjustments } from '../adjustment.ts'
import { listUnread } from '../hashAnswer.ts'
import { InputError, nullIfRefused } from '../inputError.ts'
import type { MarkingWork } from '../markingFile.ts'
import { keyPrefixOf } from '../reading/classFile.ts'
import { type ClassSource, readClass } from '../reading/classSource.ts'
import type { Submission } from '../reading/submission.ts'
import * as texts from '../texts.ts'
import type { Rows } from './describeRows.ts'
import { type Marker, markLinks } from './markLinks.ts'
import { moveEntries } from './moveEntries.ts'
import { outdateEntries } from './outdateEntries.ts'
import { type Pair, type Pairing, pairRows } from './pairRows.ts'
import { type NewerReading, readNewer } from './readNewer.ts'
import { findSharers } from './relatives.ts'

export interface ClassUpdate extends NewerReading {
  readonly source: ClassSource
  /** True if fewer than half of the former rows with an answer keep it. */
  readonly mayBeNextHomework: boolean
  /** The sheets that the former file did not have, and that are not read. */
  readonly newSheets: readonly string[]
  /** The open sheet, then the others in which the teacher has entered something. */
  readonly sheets: readonly [SheetUpdate, ...SheetUpdate[]]
}

export interface SheetUpdate extends Pairing {
  /** Null for the open sheet. */
  readonly closedSheet: string | null
  readonly former: Rows
  readonly newer: Rows
}

export type RowCounts = Readonly<Record<'added' | 'changed' | 'removed' | 'unchanged', number>>

/** Takes the teacher's entries as they are at that moment, and returns those of the updated class. */
export type CarryEntries = (adjustments: Adjustments) => Adjustments

const NO_ROWS: Rows = { submissions: [], table: null, columns: null }

/** Rejects with an InputError if the source cannot be read, or is another class. */
export async function prepareUpdate(work: MarkingWork, source: ClassSource): Promise<ClassUpdate> {
  const assigned = work.assigned?.length ? work.assigned : null
  const former = await readClass(work.source, work.choice, assigned)
  const newer = await readNewer({ file: former, choice: work.choice }, source, assigned)
  const open = pairSheet(null, former, newer.file)
  if (open.pairs.length === 0) throw new InputError(texts.otherClass)

  const closed: SheetUpdate[] = []
  for (const sheet of former.sheets) {
    const keys = Object.keys(work.adjustments).filter((key) => key.startsWith(keyPrefixOf(sheet)))
    if (sheet === former.sheet || keys.length === 0) continue
    const isTable = keys.some((key) => key.startsWith(`${keyPrefixOf(sheet)}row `))
    const newerRows = sheet === newer.file.sheet ? NO_ROWS : await readClosedSheet(source, sheet, isTable)
    closed.push(pairSheet(sheet, await readClosedSheet(work.source, sheet, isTable), newerRows))
  }

  const kept = open.pairs.filter((pair) => hasAnswer(pair.former) && haveSame('work', pair, open))
  return {
    ...newer,
    source,
    mayBeNextHomework: kept.length < former.submissions.filter(hasAnswer).length / 2,
    newSheets: newer.file.sheets.filter((sheet) => sheet !== newer.file.sheet && !former.sheets.includes(sheet)),
    sheets: [open, ...closed],
  }
}

function pairSheet(closedSheet: string | null, former: Rows, newer: Rows): SheetUpdate {
  return { ...pairRows(former, newer, closedSheet === null), closedSheet, former, newer }
}

/** The columns that were chosen in it are not known. A table without usual headings is recognised once any is chosen. */
async function readClosedSheet(source: ClassSource, sheet: string, isTable: boolean): Promise<Rows> {
  const read = (names: readonly string[]) => readClass(source, { sheet, names }).catch(nullIfRefused)
  const guessed = await read([])
  return (isTable && !guessed?.table ? await read(['A']) : guessed) ?? NO_ROWS
}

function hasAnswer(submission: Submission): boolean {
  return submission.links.length > 0 || submission.explanation !== '' || listUnread(submission).length > 0
}

function haveSame(key: 'work' | 'cells', { former, newer }: Pair, { rowOf }: Pairing): boolean {
  return rowOf(former)[key] === rowOf(newer)[key]
}

/** `moves` are the removed rows that the teacher has paired with added ones. */
export async function prepareToCarry(
  { sheets }: ClassUpdate,
  moves: readonly Pair[],
  marker: Marker,
): Promise<CarryEntries> {
  const comparisons = sheets.map((sheet) => {
    const pairs = [...sheet.pairs, ...movesIn(sheet, moves)]
    return { ...sheet, pairs, formerRows: new Map(pairs.map(({ former, newer }) => [newer, former])) }
  })
  // The links of a late student are compared with nothing.
  const files = comparisons.flatMap(({ former, newer, formerRows, rowOf }) => [
    former.submissions,
    newer.submissions.filter((row) => rowOf(row).joined.some((other) => formerRows.has(other))),
  ])
  const markedOf = await markLinks(sheets[0].former.submissions, files, marker)
  return (adjustments) => {
    const carried = comparisons.flatMap((sheet) => {
      const { newer, pairs, formerRows, rowOf } = sheet
      const comparison = {
        formerRows,
        rowOf,
        markedOf,
        ...(sheet.closedSheet !== null && { removedWith: findRemovedWith(sheet) }),
      }
      return Object.entries(outdateEntries(newer.submissions, comparison, moveEntries(pairs, rowOf, adjustments)))
    })
    return Object.fromEntries(carried)
  }
}

function findRemovedWith({ former, removed }: SheetUpdate): (row: Submission) => Submission[] {
  const sharersOf = findSharers(former)
  return (row) => sharersOf(row).filter((other) => removed.includes(other))
}

/** Counts the rows of the open sheet. */
export function countRows({ sheets: [open] }: ClassUpdate, moves: readonly Pair[]): RowCounts {
  const moved = movesIn(open, moves).length
  const unchanged = open.pairs.filter((pair) => haveSame('cells', pair, open) && haveSame('work', pair, open)).length
  return {
    added: open.added.length - moved,
    changed: open.pairs.length - unchanged + moved,
    removed: open.removed.length - moved,
    unchanged,
  }
}

function movesIn({ removed }: Pairing, moves: readonly Pair[]): Pair[] {
  return moves.filter(({ former }) => removed.includes(former))
}
