// What the teacher enters for a student. Each entry remembers what it was based on, so that it can follow a change of
// weights, and never applies unnoticed to an answer that the teacher has not seen.
import { COMMENT, hashAnswer, listUnread } from './hashAnswer.ts'
import type { Points } from './points.ts'
import type { Student } from './student.ts'

/** The state of things when an entry was made. */
export interface Basis {
  /** What the part was worth. */
  readonly maximum: number
  /** A hash of the row's answer to the part. */
  readonly answer: string
  /** Moodle's date of the submission, or '' if it was not known. */
  readonly submittedAt: string
  /** The key of the row in which it was typed, if that has another name or came first. It counts only while the two are joined. */
  readonly typedIn?: string
}

export interface Adjustment {
  /** The points as they were typed, by part. A part without an entry, or with a blank one, keeps its computed points. */
  readonly points: Readonly<Record<string, string>>
  readonly comment: string
  /** By part, and under `COMMENT` for the comment. A marking file of version 1 has none. */
  readonly bases?: Readonly<Record<string, Basis>>
  /** The grade in Moodle's worksheet that the teacher agreed to replace. Another one, in a newer worksheet, is kept. */
  readonly replacedGrade?: string
}

/** The adjustments of a class, each under one of its row's `keys`. See `studentAdjustment.ts` for a student's. */
export type Adjustments = Readonly<Record<string, Adjustment>>

export type Entries = Partial<Pick<Adjustment, 'points' | 'comment'>>

export const NO_ADJUSTMENT: Adjustment = { points: {}, comment: '' }

type Row = Pick<Student, 'keys'>

export function storedAdjustmentOf({ keys }: Row, adjustments: Adjustments): Adjustment {
  return keys.map((key) => adjustments[key]).find(Boolean) ?? NO_ADJUSTMENT
}

/** Returns what counts of the entries in a row. `joined` are all the rows of its student. */
export function adjustmentInRow(row: Row, joined: readonly Row[], adjustments: Adjustments): Adjustment {
  const stored = storedAdjustmentOf(row, adjustments)
  const isJoined = (key: string) => joined.some(({ keys }) => keys.includes(key))
  const foreign = Object.entries(stored.bases ?? {}).filter(([, { typedIn }]) => typedIn && !isJoined(typedIn))
  return foreign.length > 0
    ? clearEntries(
        stored,
        foreign.map(([id]) => id),
      )
    : stored
}

/** Merges new entries into an adjustment, and bases them on the present answer and weights. */
export function enter(
  previous: Adjustment,
  entries: Entries,
  student: Student,
  points: Points,
  typedIn?: string,
): Adjustment {
  const ids = [...Object.keys(entries.points ?? {}), ...(entries.comment === undefined ? [] : [COMMENT])]
  const bases = ids.map((id) => [id, { ...basisOf(student, id, points.get(id) ?? 0), ...(typedIn && { typedIn }) }])
  return {
    ...previous,
    points: { ...previous.points, ...entries.points },
    comment: entries.comment ?? previous.comment,
    bases: { ...previous.bases, ...Object.fromEntries(bases) },
  }
}

/** Returns the parts, and `COMMENT`, whose entries are not blank. */
export function listEntered({ points, comment }: Adjustment): string[] {
  return Object.entries({ ...points, [COMMENT]: comment }).flatMap(([id, text]) => (text.trim() ? [id] : []))
}

/** Returns the parts, and `COMMENT`, whose entries were made for an earlier answer. */
export function findOutdated(adjustment: Adjustment, student: Student): string[] {
  const entered = listEntered(adjustment)
  return Object.entries(adjustment.bases ?? {})
    .filter(([id, basis]) => entered.includes(id) && hasChanged(student, id, basis))
    .map(([id]) => id)
}

/** Keeps every entry for the student's present answer. */
export function confirmOutdated(adjustment: Adjustment, student: Student): Adjustment {
  const bases = Object.entries(adjustment.bases ?? {}).map(([id, basis]) => [
    id,
    { ...basis, ...basisOf(student, id, basis.maximum) },
  ])
  return { ...adjustment, bases: Object.fromEntries(bases) }
}

/** Empties the entries of these parts, and the comment if they include `COMMENT`. */
export function clearEntries(adjustment: Adjustment, ids: readonly string[]): Adjustment {
  return {
    ...adjustment,
    points: Object.fromEntries(Object.entries(adjustment.points).filter(([id]) => !ids.includes(id))),
    comment: ids.includes(COMMENT) ? '' : adjustment.comment,
  }
}

function basisOf(student: Student, id: string, maximum: number): Basis {
  return { maximum, answer: hashAnswer(student, id), submittedAt: student.submittedAt ?? '' }
}

function hasChanged(student: Student, id: string, basis: Basis): boolean {
  const { submittedAt = '' } = student
  // Only the date can tell that a file which we do not read was replaced by another of the same name.
  const isResubmitted = submittedAt !== '' && basis.submittedAt !== '' && submittedAt !== basis.submittedAt
  return hashAnswer(student, id) !== basis.answer || (isResubmitted && listUnread(student).length > 0)
}
