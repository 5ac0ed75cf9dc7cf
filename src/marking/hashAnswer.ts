// Hashes the answer to one part in one row as we read it, so that the teacher's entry for it is outdated if other columns
// are chosen. The hash is saved, so it covers neither our wording, nor our engine, nor the student's other rows. It is too
// coarse to compare two files: see `update/outdateEntries.ts`.
import { JsonHash } from '../sim/jsonHash.ts'
import { isJudged, itemsOf, type LinkResult } from './linkResult.ts'
import { EXPLANATION } from './points.ts'
import type { Student } from './student.ts'

/** Stands for the teacher's comment where the id of a part is expected. */
export const COMMENT = 'comment'

export type MarkedRow = Pick<Student, 'links' | 'explanation' | 'doubts' | 'submittedAt'>

export function hashAnswer(row: MarkedRow, id: string): string {
  const links = linksFor(row, id).map(({ answer, source = '' }) => answer?.program ?? source)
  return hashOf([links.toSorted(), wordsFor(row.explanation, id), listUnread(row)])
}

/** Returns the ids of the pieces of a row's work that could not be read. */
export function listUnread({ doubts }: Pick<Student, 'doubts'>): string[] {
  return [...new Set(doubts.flatMap(({ unread }) => unread ?? []))].sort()
}

/** Returns the links that a part's points, or the comment, may depend on. */
export function linksFor({ links }: MarkedRow, id: string): LinkResult[] {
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
