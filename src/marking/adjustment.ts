// What the teacher enters for a student. Each entry remembers what it was based on, so that it can follow a change of
// weights, and never applies unnoticed to an answer that the teacher has not seen.
import { COMMENT, hashAnswer, listUnread, type MarkedRow } from './hashAnswer.ts'
import type { Points } from './points.ts'
import type { Student } from './student.ts'

/** The state of things when an entry was made. */
export interface Basis {
  /** What the part was worth. */
  readonly maximum: number
  /** A hash of the row's answer to the part, or `OUTDATED`. */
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

/** Says that an update brought the row another answer. It also outdates the entries of the rows that are joined to it. */
export const OUTDATED = 'outdated'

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

export function textOf({ points, comment }: Adjustment, id: string): string {
  return id === COMMENT ? comment : (points[id] ?? '')
}

/** Sets the entry for one part, or the comment. */
export function withEntry(adjustment: Adjustment, id: string, text: string, basis: Basis): Adjustment {
  return {
    ...adjustment,
    ...(id === COMMENT ? { comment: text } : { points: { ...adjustment.points, [id]: text } }),
    bases: { ...adjustment.bases, [id]: basis },
  }
}

/** Returns the parts, and `COMMENT`, whose answer in this row is not the one that was marked. */
export function findOutdated(adjustment: Adjustment, student: Student): string[] {
  const entered = listEntered(adjustment)
  return Object.entries(adjustment.bases ?? {})
    .filter(([id, basis]) => basis.answer === OUTDATED || (entered.includes(id) && !isCurrent(basis, id, student)))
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

export function isCurrent(basis: Basis, id: string, row: MarkedRow): boolean {
  const { submittedAt = '' } = row
  // Up to version 6 of a saved marking, this is how it says that work which we do not read was replaced.
  const isResubmitted = submittedAt !== '' && basis.submittedAt !== '' && submittedAt !== basis.submittedAt
  return hashAnswer(row, id) === basis.answer && !(isResubmitted && listUnread(row).length > 0)
}
