// An assigned item at which a student has no attempt is missing. What we failed to find is not a zero, so its mark stays
// empty until the teacher says otherwise.
import type { Language } from '../text/localizedText.ts'
import { trustedMarkOf } from './doubts.ts'
import { isAttempt, itemsOf } from './linkResult.ts'
import { hasAttempt, listAttachments, rowsOf, type Student } from './student.ts'
import { unchangedAssignment } from './texts.ts'

/** A doubtful mark is not missing: it stays empty whatever the teacher says of the missing ones. */
export function isMissing(student: Student, item: string): boolean {
  return !rowsOf(student).some((row) => hasAttempt(row, item)) && trustedMarkOf(student, item) !== null
}

/** Returns the mark that counts for an item, from 0 to 1, or null if the teacher must decide. */
export function countedMarkOf(student: Student, item: string, missingAsZero: boolean): number | null {
  return !missingAsZero && isMissing(student, item) ? null : trustedMarkOf(student, item)
}

const MAX_EXCERPT_LENGTH = 120

/** Returns whatever a student handed in besides their attempts, each piece shortened to one line. */
export function listOtherWork(student: Student, language: Language): string[] {
  const pieces = rowsOf(student).flatMap((row) => [
    ...row.links
      .filter((link) => link.link !== null && !(isAttempt(link) && itemsOf(link).length > 0))
      .map(({ file, why, isUntouched }) => [file, (isUntouched ? unchangedAssignment : why)?.[language]])
      .map((parts) => parts.filter(Boolean).join(' · ')),
    ...listAttachments(row),
    ...row.otherCells,
    ...row.explanation.split('\n\n'),
  ])
  return [...new Set(pieces)].filter((piece) => piece !== '').map(shorten)
}

function shorten(text: string): string {
  const characters = [...text.replace(/\s+/g, ' ')]
  const excerpt = characters.slice(0, MAX_EXCERPT_LENGTH).join('')
  return characters.length > MAX_EXCERPT_LENGTH ? `${excerpt}…` : excerpt
}
