// Hashes the answer to one part in one row, so that the teacher's entry for it can tell when the answer has changed. The
// hash is saved, so it covers only what the student handed in: not our wording, our engine or the student's other rows.
import { JsonHash } from '../sim/jsonHash.ts'
import { isAttempt, isJudged, itemsOf, type LinkResult } from './linkResult.ts'
import { EXPLANATION } from './points.ts'
import type { Student } from './student.ts'

/** Stands for the teacher's comment where the id of a part is expected. */
export const COMMENT = 'comment'

export function hashAnswer(row: Student, id: string): string {
  const links = linksFor(row, id).map(({ answer, source = '' }) => answer?.program ?? source)
  return hashOf([links.toSorted(), wordsFor(row.explanation, id), listUnread(row)])
}

/** Whether the row has anything that a part's points, or the comment, may depend on. */
export function hasAnswerTo(row: Student, id: string): boolean {
  const hasAttempt = linksFor(row, id).some((link) => link.source !== undefined && isAttempt(link))
  return hasAttempt || wordsFor(row.explanation, id) !== '' || listUnread(row).length > 0
}

/** Returns the ids of the pieces of a row's work that could not be read. */
export function listUnread({ doubts }: Pick<Student, 'doubts'>): string[] {
  return [...new Set(doubts.flatMap(({ unread }) => unread ?? []))].sort()
}

/** Returns the links that a part's points, or the comment, may depend on. */
export function linksFor({ links }: Student, id: string): LinkResult[] {
  return links.filter((link) => id === COMMENT || itemsOf(link).includes(id) || (id !== EXPLANATION && !isJudged(link)))
}

/** Moodle's two downloads space and punctuate the same text differently. */
export function wordsFor(explanation: string, id: string): string {
  return id === EXPLANATION || id === COMMENT ? explanation.replace(/[^\p{L}\p{N}]/gu, '') : ''
}

export function hashOf(value: (string | string[])[]): string {
  const hash = new JsonHash()
  hash.addValue(value)
  return hash.digest()
}
