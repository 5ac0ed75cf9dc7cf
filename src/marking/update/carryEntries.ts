// Gives the teacher's entries the keys of a newer file, so that a saved marking needs nothing but that file.
import {
  type Adjustment,
  type Adjustments,
  adjustmentInRow,
  type Basis,
  listEntered,
  storedAdjustmentOf,
} from '../adjustment.ts'
import { COMMENT, hasAnswerTo, hashAnswer } from '../hashAnswer.ts'
import { keyOfName } from '../reading/names.ts'
import type { Submission } from '../reading/submission.ts'
import type { Student } from '../student.ts'
import type { Pair } from './pairRows.ts'
import type { Relatives } from './relatives.ts'

/** A new or edited row, for whose student the teacher may have entered points in another row. */
export interface UnseenRow {
  readonly row: Student
  /** The row before it was edited. */
  readonly former: Student | undefined
  /** The rows of its student, then those of each lookalike. */
  readonly people: readonly (readonly Submission[])[]
}

/** One entry, or the comment. */
interface Entry {
  readonly id: string
  readonly text: string
  readonly basis: Basis
}

/** Returns the entries of the paired rows, under their new keys. `relatives` are those of the former rows. */
export function moveEntries(
  pairs: readonly Pair[],
  relatives: ReadonlyMap<number, Relatives>,
  adjustments: Adjustments,
): Adjustments {
  const newKeys = new Map(pairs.map(({ former, newer }) => [former.keys[0], newer.keys[0]]))
  const moved = pairs.flatMap(({ former, newer }) => {
    if (!former.keys.some((key) => key in adjustments)) return []
    const { joined = [], hasOneName = true } = relatives.get(former.row) ?? {}
    let adjustment = storedAdjustmentOf(former, adjustments)
    for (const [id, { typedIn, ...basis }] of Object.entries(adjustment.bases ?? {})) {
      if (typedIn === undefined) continue
      const text = textOf(adjustment, id)
      const newKey = newKeys.get(typedIn)
      // The key of a removed row may now be anyone's. What was typed there stays only with the same student.
      const isOwn = hasOneName && joined.some(({ keys }) => keys.includes(typedIn))
      const entry = newKey ? { id, text, basis: { ...basis, typedIn: newKey } } : { id, text: isOwn ? text : '', basis }
      adjustment = withEntry(adjustment, entry)
    }
    return [[newer.keys[0], adjustment]]
  })
  return Object.fromEntries(moved)
}

/**
 * Copies a student's entries to their unseen row, for each part that it answers differently. A copy has the basis of
 * another answer, so it is outdated as soon as the two rows are joined.
 */
export function copyToUnseen(unseen: readonly UnseenRow[], adjustments: Adjustments): Adjustments {
  const copies = unseen.flatMap(({ row, former, people }) => {
    const own = listEntered(adjustmentInRow(row, people[0] ?? [], adjustments))
    const entries = people.flatMap((rows) => listCopies(row, former, rows, adjustments))
    const firsts = entries.filter(
      ({ id }, index) => !own.includes(id) && entries.findIndex((other) => other.id === id) === index,
    )
    return firsts.length > 0 ? [[row.keys[0], firsts.reduce(withEntry, storedAdjustmentOf(row, adjustments))]] : []
  })
  return { ...adjustments, ...Object.fromEntries(copies) }
}

/** Returns those of one student's entries that were not made for this row's answer. */
function listCopies(
  row: Student,
  former: Student | undefined,
  rows: readonly Submission[],
  adjustments: Adjustments,
): Entry[] {
  const entries = closestFirst(rows, row).flatMap((other) => {
    const adjustment = adjustmentInRow(other, rows, adjustments)
    return listEntered(adjustment).flatMap((id) => {
      const basis = adjustment.bases?.[id]
      return basis ? { id, text: textOf(adjustment, id), basis: { typedIn: other.keys[0] ?? '', ...basis } } : []
    })
  })
  return entries.flatMap((entry) => {
    const { id, basis } = entry
    const answer = hashAnswer(row, id)
    // An edit may also have removed the answer.
    if (former) {
      const formerAnswer = hashAnswer(former, id)
      return formerAnswer === answer ? [] : { ...entry, basis: { ...basis, answer: formerAnswer } }
    }
    const isSeen = entries.some((other) => other.id === id && other.basis.answer === answer)
    return hasAnswerTo(row, id) && !isSeen ? entry : []
  })
}

/** A copy names the row that another choice of identifier is least likely to separate from its own. */
function closestFirst(rows: readonly Submission[], row: Student): Submission[] {
  const valuesOf = ({ name, id, otherIds }: Submission | Student) =>
    [keyOfName(name), id, ...otherIds].filter(Boolean).map((value) => value.toLowerCase())
  const own = valuesOf(row)
  const countShared = (other: Submission) => valuesOf(other).filter((value) => own.includes(value)).length
  return rows.toSorted((a, b) => countShared(b) - countShared(a))
}

/** True if each of a row's entries is in one of the others, as it was typed. */
export function areEntriesIn(others: readonly Adjustment[], own: Adjustment): boolean {
  return listEntered(own).every((id) => others.some((other) => textOf(other, id) === textOf(own, id)))
}

function textOf({ points, comment }: Adjustment, id: string): string {
  return id === COMMENT ? comment : (points[id] ?? '')
}

function withEntry(adjustment: Adjustment, { id, text, basis }: Entry): Adjustment {
  return {
    ...adjustment,
    ...(id === COMMENT ? { comment: text } : { points: { ...adjustment.points, [id]: text } }),
    bases: { ...adjustment.bases, [id]: basis },
  }
}
