// Decides when a mark cannot be trusted. A doubtful mark is left empty for the teacher, because a wrong mark that looks
// right would never be checked.
import { isJudged } from './linkResult.ts'
import type { Doubt } from './reading/submission.ts'
import { hasAttempt, markOf, rowsOf, type Student } from './student.ts'
import type { Advice } from './texts.ts'

type Work = Pick<Student, 'solved' | 'links' | 'doubts' | 'sameStudent'>

/** Returns the mark of what was found for an item, from 0 to 1, or null if it is doubtful. See also `countedMarkOf`. */
export function trustedMarkOf(student: Work, item: string): number | null {
  const mark = markOf(student, item)
  return (mayBeSolved(student, item) && mark < 1) || describeDoubts(student, [item]).length > 0 ? null : mark
}

/** A link that could not be judged may be a solution. Unless it holds a program, it could be a solution to any item. */
function mayBeSolved({ links }: Pick<Work, 'links'>, item: string): boolean {
  return links.some((link) => !isJudged(link) && (link.answer?.item ?? item) === item)
}

export function hasUnjudgedAnswer({ links }: Work): boolean {
  return !links.every(isJudged)
}

/** Counts the students whose answer to an item could not be judged, and who have not solved it otherwise. */
export function countUnjudged(students: readonly Pick<Work, 'solved' | 'links'>[], item: string): number {
  return students.filter((student) => !student.solved.includes(item) && mayBeSolved(student, item)).length
}

export function needsMarkingByHand(student: Work, items: readonly string[]): boolean {
  return describeDoubts(student, items).length > 0 || items.some((item) => trustedMarkOf(student, item) === null)
}

/**
 * Returns the student's doubts that affect one of these items or, if there are none, the whole row. The reason for an
 * unjudged link is with that link.
 */
export function describeDoubts(student: Work, items: readonly string[]): Advice[] {
  const hasNoRun = student.links.every(({ link }) => link === null)
  const unsettled = items.filter((item) => student.sameStudent?.marks[item] === undefined)
  const affecting = student.doubts.filter(({ when, only }) => {
    if (items.length === 0) return !only && (when === 'always' || hasNoRun)
    const covered = unsettled.filter((item) => !only || item === only || item.startsWith(`${only}/`))
    return covered.some((item) => isAffected(student, item, when))
  })
  return [...new Map(affecting.map(({ why }) => [why.en, why])).values()]
}

function isAffected(student: Work, item: string, when: Doubt['when']): boolean {
  const programMarks = student.links.flatMap(({ answer, grade }) =>
    answer?.item === item && grade && !grade.error ? [grade.mark] : [],
  )
  switch (when) {
    case 'always':
      return true
    case 'unsolved':
      return markOf(student, item) < 1
    case 'unattempted':
      return !hasAttempt(student, item)
    case 'missing':
      return !rowsOf(student).some((row) => hasAttempt(row, item))
    case 'program-fails':
      return programMarks.length > 0 && markOf(student, item) < 1
    case 'marks-differ':
      return new Set(programMarks).size > 1
  }
}
