// Decides which of the teacher's entries an update outdates.
//
// Invariant: an entry stays live only if all that it may depend on was handed in unchanged, in all the rows of its student.
// It is then based on the new reading. Any other entry is outdated, until the teacher keeps or clears it.
import {
  type Adjustment,
  type Adjustments,
  adjustmentInRow,
  isCurrent,
  listEntered,
  OUTDATED,
  storedAdjustmentOf,
  textOf,
  withEntry,
} from '../adjustment.ts'
import { hashAnswer, linksFor, type MarkedRow } from '../hashAnswer.ts'
import { isAttempt, isJudged, itemsOf } from '../linkResult.ts'
import { EXPLANATION } from '../points.ts'
import type { Submission } from '../reading/submission.ts'
import { type HandedIn, toKey } from './handedIn.ts'
import type { Relatives } from './relatives.ts'

/** Its functions take a row of either file. */
export interface Comparison {
  /** The former row of each newer one that has a partner. */
  readonly formerRows: ReadonlyMap<Submission, Submission>
  /** Where we do not know which rows the teacher had joined, lists the removed ones that may have been a row's student's. */
  removedWith?(former: Submission): readonly Submission[]
  rowOf(row: Submission): HandedIn & Pick<Relatives, 'joined'>
  markedOf(row: Submission): MarkedRow
}

/** `rows` are those of the newer file, and the adjustments already have their keys. */
export function outdateEntries(
  rows: readonly Submission[],
  comparison: Comparison,
  adjustments: Adjustments,
): Adjustments {
  const ids = [...new Set(Object.values(adjustments).flatMap(listEntered))]
  const reviewed = rows.flatMap((row) => {
    const stored = storedAdjustmentOf(row, adjustments)
    const { joined } = comparison.rowOf(row)
    const entries = joined.map((other) => ({ row: other, adjustment: adjustmentInRow(other, joined, adjustments) }))
    let adjustment = stored
    for (const id of ids) {
      const holders = entries.filter((entry) => listEntered(entry.adjustment).includes(id))
      const holderRows = holders.map((holder) => holder.row)
      adjustment =
        hasChanged(id, row, comparison) || isUnseen(id, row, holderRows, comparison)
          ? outdate(adjustment, id, holders[0])
          : rebase(adjustment, id, row, comparison)
    }
    return adjustment === stored ? [] : [[row.keys[0], adjustment]]
  })
  return { ...adjustments, ...Object.fromEntries(reviewed) }
}

/** Whether a row's answer is another than before, or its student has lost one. */
function hasChanged(id: string, row: Submission, comparison: Comparison): boolean {
  const { formerRows, removedWith, rowOf } = comparison
  const former = formerRows.get(row)
  if (!former) return false
  const answerOf = createAnswerOf(id, rowOf(former).joined, comparison)
  const remaining = new Set(['', ...rowOf(row).joined.map(answerOf)])
  const seen = [...rowOf(former).joined, ...(removedWith?.(former) ?? [])]
  return answerOf(former) !== answerOf(row) || seen.some((other) => !remaining.has(answerOf(other)))
}

/** Whether a row has an answer that the teacher had not seen when they made the entries of the `holders`. */
function isUnseen(id: string, row: Submission, holders: readonly Submission[], comparison: Comparison): boolean {
  const { formerRows, rowOf } = comparison
  const students = new Set(
    holders.flatMap((holder) => formerRows.get(holder) ?? []).map((former) => rowOf(former).joined),
  )
  // The teacher may later join a new row to any student, by choosing another identifier.
  if (students.size === 0) return !formerRows.has(row) && rowOf(row).work !== ''
  return [...students].some((seen) => {
    const answerOf = createAnswerOf(id, seen, comparison)
    return !['', ...seen.map(answerOf)].includes(answerOf(row))
  })
}

/**
 * Returns a function that says what an entry may depend on in a row, or '' if nothing. `seen` are the rows for which it was
 * made. Unless we found the part's answer in them, the teacher may have found it anywhere.
 */
function createAnswerOf(id: string, seen: readonly Submission[], comparison: Comparison): (row: Submission) => string {
  const { formerRows, rowOf, markedOf } = comparison
  const isFound = seen
    .map(markedOf)
    .some(({ explanation, links }) =>
      id === EXPLANATION
        ? explanation !== ''
        : links.some((link) => isJudged(link) && isAttempt(link) && itemsOf(link).includes(id)),
    )
  return (row) => {
    const { work, words, unread } = rowOf(row)
    if (!isFound) return work
    if (id === EXPLANATION) return toKey([words, unread])
    // The same cells may now be read otherwise.
    const former = formerRows.get(row)
    const links = linksFor(markedOf(former && rowOf(former).work === work ? former : row), id).filter(isAttempt)
    return toKey([unread, ...links.map(({ answer, source = '' }) => answer?.program ?? source).sort()])
  }
}

/** A row without the entry gets a copy of its student's, which then survives the removal of their other rows. */
function outdate(
  adjustment: Adjustment,
  id: string,
  holder: { readonly row: Submission; readonly adjustment: Adjustment } | undefined,
): Adjustment {
  const isCopied = holder !== undefined && !listEntered(adjustment).includes(id)
  const source = isCopied ? holder.adjustment : adjustment
  const text = textOf(source, id)
  // An entry of version 1 gets its basis when its sheet is first marked.
  const basis = source.bases?.[id] ?? (text.trim() ? null : { maximum: 0, submittedAt: '' })
  if (!basis) return adjustment
  const origin = isCopied && { typedIn: holder.row.keys[0] ?? '' }
  return withEntry(adjustment, id, text, { ...origin, ...basis, answer: OUTDATED })
}

function rebase(adjustment: Adjustment, id: string, row: Submission, { formerRows, markedOf }: Comparison): Adjustment {
  const basis = adjustment.bases?.[id]
  const former = formerRows.get(row)
  if (!basis || !former || !isCurrent(basis, id, markedOf(former))) return adjustment
  // An entry that was made without a date gets none: the student may have submitted again before it was known.
  const submittedAt = basis.submittedAt && (row.submittedAt ?? '')
  return withEntry(adjustment, id, textOf(adjustment, id), {
    ...basis,
    answer: hashAnswer(markedOf(row), id),
    submittedAt,
  })
}
