// The teacher's entries belong to a student, and are stored by row: a change is written to all the student's rows, and
// their entries are combined when they are read. Rows can differ in an older marking, or after other columns were chosen.
import {
  type Adjustment,
  type Adjustments,
  adjustmentInRow,
  type Entries,
  enter,
  findOutdated,
  listEntered,
  storedAdjustmentOf,
} from './adjustment.ts'
import { type Conflict, findConflicts } from './conflict.ts'
import type { Points } from './points.ts'
import { rowsOf, type Student } from './student.ts'

export interface StudentAdjustment extends Adjustment {
  /** By part. Such a part has no `points`. */
  readonly conflicts: Readonly<Record<string, Conflict>>
  /** The parts, and `COMMENT`, whose entry in one of the student's rows was made for an earlier answer. */
  readonly outdated: readonly string[]
}

export function changeAdjustment(
  student: Student,
  adjustments: Adjustments,
  change: (adjustment: Adjustment, row: Student) => Adjustment,
): Adjustments {
  const changed = rowsOf(student).map((row) => [row.keys[0], change(storedAdjustmentOf(row, adjustments), row)])
  return { ...adjustments, ...Object.fromEntries(changed) }
}

/** `student` is the row in which the teacher typed. Rows under another name lose the entries if they are separated from it. */
export function enterForStudent(
  student: Student,
  adjustments: Adjustments,
  entries: Entries,
  points: Points,
): Adjustments {
  const names = student.sameStudent?.rowsByName ?? []
  const ownName = names.find((rows) => rows.some(({ row }) => row === student.row))
  const hasOtherName = (other: Student) => names.length > 1 && other.row !== student.row && !ownName?.includes(other)
  return changeAdjustment(student, adjustments, (adjustment, row) =>
    enter(adjustment, entries, row, points, hasOtherName(row) ? student.keys[0] : undefined),
  )
}

export function adjustmentOf(student: Student, adjustments: Adjustments): StudentAdjustment {
  const stored = rowsOf(student).map((row) => adjustmentInRow(row, rowsOf(student), adjustments))
  const conflicts = findConflicts(student, adjustments)
  // The entries that remain for a part are all the same share of it, so any of them will do.
  const agreed = stored.flatMap(({ points, bases }) =>
    Object.entries(points).flatMap(([id, typed]) =>
      typed.trim() && !conflicts[id] ? [{ id, typed, basis: bases?.[id] }] : [],
    ),
  )
  const entered = stored.flatMap(listEntered)
  const outdated = rowsOf(student).flatMap((row) =>
    findOutdated(adjustmentInRow(row, rowsOf(student), adjustments), row),
  )
  const replacedGrade = stored.find((row) => row.replacedGrade)?.replacedGrade
  return {
    points: Object.fromEntries(agreed.map(({ id, typed }) => [id, typed])),
    comment: [...new Set(stored.map(({ comment }) => comment))].filter((comment) => comment !== '').join('\n\n'),
    bases: Object.fromEntries(agreed.flatMap(({ id, basis }) => (basis ? [[id, basis]] : []))),
    conflicts,
    outdated: [...new Set(outdated)].filter((id) => entered.includes(id)),
    ...(replacedGrade && { replacedGrade }),
  }
}
