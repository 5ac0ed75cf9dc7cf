// The teacher's entries belong to a student, and are stored by row: a change is written to all the student's rows, and
// their entries are combined when they are read. Rows can differ in an older marking, or after other columns were chosen.
import { type Adjustment, type Adjustments, findOutdated, NO_ADJUSTMENT } from './adjustment.ts'
import { COMMENT, hashAnswer, isFormerHash } from './hashAnswer.ts'
import { parsePoints } from './points.ts'
import { rowsOf, type Student } from './student.ts'

export interface StudentAdjustment extends Adjustment {
  /** The parts for which the student's rows have different points, with each row's, as in "3 / 4". */
  readonly conflicts?: Readonly<Record<string, readonly { readonly row: number; readonly points: string }[]>>
}

export function storedAdjustmentOf({ keys }: Pick<Student, 'keys'>, adjustments: Adjustments): Adjustment {
  return keys.map((key) => adjustments[key]).find(Boolean) ?? NO_ADJUSTMENT
}

export function changeAdjustment(
  student: Student,
  adjustments: Adjustments,
  change: (adjustment: Adjustment) => Adjustment,
): Adjustments {
  const changed = rowsOf(student).map((row) => [row.keys[0], change(readRow(row, student, adjustments))])
  return { ...adjustments, ...Object.fromEntries(changed) }
}

export function adjustmentOf(student: Student, adjustments: Adjustments): StudentAdjustment {
  if (!student.sameStudent) return readRow(student, student, adjustments)
  const rows = student.sameStudent.rows.map((row) => ({ row: row.row, ...readRow(row, student, adjustments) }))
  const commented = rows.filter(({ comment }) => comment !== '')
  const parts = [...new Set(rows.flatMap(({ points }) => Object.keys(points)))].map((id) => {
    const entered = rows.filter(({ points }) => points[id]?.trim())
    return { id, entered, isConflict: new Set(entered.map((row) => shareOf(row, id))).size > 1 }
  })
  // If one of the rows' entries is outdated, the student's is.
  const choose = (id: string, entered: readonly Adjustment[]) =>
    entered.find((row) => findOutdated(row, student).includes(id)) ?? entered[0]
  const agreed = parts
    .filter(({ isConflict }) => !isConflict)
    .map(({ id, entered }) => ({ id, row: choose(id, entered) }))
  const bases = [...agreed, { id: COMMENT, row: choose(COMMENT, commented) }].flatMap(({ id, row }) =>
    row?.bases?.[id] ? [[id, row.bases[id]]] : [],
  )
  const conflicts = parts
    .filter(({ isConflict }) => isConflict)
    .map(({ id, entered }) => [id, entered.map((row) => ({ row: row.row, points: describePoints(row, id) }))])
  const replacedGrade = rows.find((row) => row.replacedGrade)?.replacedGrade
  return {
    points: Object.fromEntries(agreed.map(({ id, row }) => [id, row?.points[id] ?? ''])),
    comment: [...new Set(commented.map(({ comment }) => comment))].join('\n\n'),
    bases: Object.fromEntries(bases),
    conflicts: Object.fromEntries(conflicts),
    ...(replacedGrade && { replacedGrade }),
  }
}

/** An entry of an older marking that was current for its row becomes current for the student. */
function readRow(row: Student, student: Student, adjustments: Adjustments): Adjustment {
  const stored = storedAdjustmentOf(row, adjustments)
  if (!stored.bases) return stored
  const bases = Object.entries(stored.bases).map(([id, basis]) => {
    const answer = hashAnswer(student, id)
    return [id, basis.answer === answer || isFormerHash(basis.answer, row, id) ? { ...basis, answer } : basis]
  })
  return { ...stored, bases: Object.fromEntries(bases) }
}

/** Returns the share of a part's points that a row was given, or the text that was typed if it is not a number. */
function shareOf({ points, bases }: Adjustment, id: string): number | string | undefined {
  const parsed = parsePoints(points[id] ?? '')
  return parsed === null ? points[id] : parsed / (bases?.[id]?.maximum || 1)
}

function describePoints({ points, bases }: Adjustment, id: string): string {
  return [points[id]?.trim(), bases?.[id]?.maximum].filter((value) => value !== undefined).join(' / ')
}
