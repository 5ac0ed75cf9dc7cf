// Finds the teacher's entries that could give a student two totals, a classmate's points, or a zero that was meant for
// a duplicate row. The part then stays empty, until the teacher enters its points for that student.
import { type Adjustment, type Adjustments, adjustmentInRow } from './adjustment.ts'
import { trustedMarkOf } from './doubts.ts'
import { DEFAULT_POINTS, parsePoints, toHundredths } from './points.ts'
import { hasAttempt, markOf, rowsOf, type Student } from './student.ts'

export interface Conflict {
  /**
   * - `differing`: the student's rows have different points;
   * - `partial-zero`: only some of them have an entry, which is 0, although the answer earns more;
   * - `other-name`: they have several names, and one has no entry;
   * - `lookalike`: they have none, and a row that may be this student's has other points than those computed here.
   */
  readonly cause: 'differing' | 'partial-zero' | 'other-name' | 'lookalike'
  /** The points are as in "3 / 4". */
  readonly entries: readonly { readonly row: number; readonly points: string }[]
}

/** The points that were typed for one part in one row. */
interface Entry {
  readonly row: Student
  readonly id: string
  readonly typed: string
  readonly maximum: number | undefined
}

/** Returns a student's conflicts, by part. */
export function findConflicts(student: Student, adjustments: Adjustments): Record<string, Conflict> {
  const entriesIn = (row: Student, owner: Student) => listEntries(row, adjustmentInRow(row, rowsOf(owner), adjustments))
  const own = rowsOf(student).flatMap((row) => entriesIn(row, student))
  const adjusted = student.lookalikes?.filter(({ keys }) => keys.some((key) => key in adjustments)) ?? []
  const others = adjusted.flatMap((row) => entriesIn(row, row))
  const conflicts = [...new Set([...own, ...others].map(({ id }) => id))].flatMap((id) => {
    const isForPart = (entry: Entry) => entry.id === id
    const conflict = own.some(isForPart)
      ? compareOwnEntries(student, id, own.filter(isForPart))
      : compareWithLookalikes(student, id, others.filter(isForPart))
    return conflict ? [[id, conflict]] : []
  })
  return Object.fromEntries(conflicts)
}

function listEntries(row: Student, { points, bases }: Adjustment): Entry[] {
  return Object.entries(points)
    .map(([id, typed]) => ({ row, id, typed: typed.trim(), maximum: bases?.[id]?.maximum }))
    .filter(({ typed }) => typed !== '')
}

function compareOwnEntries(student: Student, id: string, entries: readonly Entry[]): Conflict | null {
  const shares = new Set(entries.map(shareOf))
  if (shares.size > 1) return toConflict('differing', entries)
  const names = student.sameStudent?.rowsByName ?? []
  const hasEntry = (own: readonly Student[]) => entries.some(({ row }) => own.includes(row))
  if (names.length > 1 && !names.every(hasEntry)) return toConflict('other-name', entries)
  const rows = rowsOf(student)
  const isPartialZero = shares.has(0) && entries.length < rows.length && rows.some((row) => markOf(row, id) > 0)
  return isPartialZero ? toConflict('partial-zero', entries) : null
}

/** Both must have attempted the part, which leaves out the explanation. */
function compareWithLookalikes(student: Student, id: string, entries: readonly Entry[]): Conflict | null {
  const hasAttempted = (one: Student) => rowsOf(one).some((row) => hasAttempt(row, id))
  const mark = hasAttempted(student) ? trustedMarkOf(student, id) : null
  if (mark === null) return null
  const differing = entries.filter(({ row, typed, maximum = DEFAULT_POINTS }) => {
    const points = parsePoints(typed)
    return hasAttempted(row) && points !== null && toHundredths(points) !== toHundredths(mark * maximum)
  })
  return differing.length > 0 ? toConflict('lookalike', differing) : null
}

/** Returns the share of a part's points that a row was given, or the text that was typed if it is not a number. */
function shareOf({ typed, maximum }: Entry): number | string {
  const points = parsePoints(typed)
  return points === null ? typed : points / (maximum || 1)
}

function toConflict(cause: Conflict['cause'], entries: readonly Entry[]): Conflict {
  const describe = ({ row: { row }, typed, maximum }: Entry) => ({
    row,
    points: maximum === undefined ? typed : `${typed} / ${maximum}`,
  })
  return { cause, entries: entries.map(describe) }
}
