// Hashes a student's answer to one part, so that the teacher's entry for it can tell when the answer has changed.
import { JsonHash } from '../sim/jsonHash.ts'
import { otherAddress } from './doubtTexts.ts'
import { isJudged, itemsOf } from './linkResult.ts'
import { EXPLANATION } from './points.ts'
import { explanationOf } from './reading/explanation.ts'
import { rowsOf, type Student } from './student.ts'

/** Stands for the teacher's comment where the id of a part is expected. */
export const COMMENT = 'comment'

/** Covers all the student's rows. */
export function hashAnswer(student: Student, id: string): string {
  const answers = rowsOf(student).map((row) => hashOf(answerIn(row, id, row.explanation, listUnread(row))))
  return hashOf(answers.toSorted())
}

/** Marking files up to version 3 took an address on the line above a link for the start of that link. */
const FORMER_ADDRESS = /<?(?:https?:\/\/|(?:(?<![\w./~-])[\w./~-]+)?#\/)(?:(?:\S|\n(?:>+ )*)*?&end>?|\S*)/gi

/** Whether a marking file of version 2 or 3 would have this hash for the answer in one row. */
export function isFormerHash(hash: string, row: Student, id: string): boolean {
  const explanation = explanationOf(row.written, FORMER_ADDRESS)
  const unread = listUnread(row)
  const lists = explanation === row.explanation ? [unread] : [unread, unread.filter((why) => why !== otherAddress.en)]
  return lists.some((list) => hashOf(answerIn(row, id, explanation, list)) === hash)
}

/** Returns the reasons for which some of a row's work could not be read. */
export function listUnread({ doubts }: Student): string[] {
  return [...new Set(doubts.filter(({ when, only }) => when === 'unsolved' && !only).map(({ why }) => why.en))].sort()
}

function answerIn(row: Student, id: string, explanation: string, unread: string[]): (string | string[])[] {
  const links = row.links
    .filter((link) => id === COMMENT || itemsOf(link).includes(id) || (id !== EXPLANATION && !isJudged(link)))
    .map(({ answer, link, status }) => answer?.program ?? link ?? status)
  // Moodle's two downloads space and punctuate the same text differently.
  const words = id === EXPLANATION || id === COMMENT ? explanation.replace(/[^\p{L}\p{N}]/gu, '') : ''
  return [links.toSorted(), words, unread]
}

function hashOf(value: (string | string[])[]): string {
  const hash = new JsonHash()
  hash.addValue(value)
  return hash.digest()
}
