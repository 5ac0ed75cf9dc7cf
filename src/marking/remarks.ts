// What a row tells the teacher besides its marks. A doubt that they have decided asks for nothing more.
import { describeDoubts, needsMarkingByHand } from './doubts.ts'
import type { Score } from './score.ts'
import { hasNamesakes, listNames, type Student } from './student.ts'
import * as texts from './texts.ts'

/** Returns the items for which the teacher has not entered points that count. */
function listUndecided(items: readonly string[], score: Score | null): string[] {
  return items.filter(
    (item) => !score?.parts.some(({ id, isAdjusted, earned }) => id === item && isAdjusted && earned !== null),
  )
}

/** Like `describeDoubts`, without those that the teacher's points have settled. */
export function describeOpenDoubts(student: Student, items: readonly string[], score: Score | null): texts.Advice[] {
  const undecided = listUndecided(items, score)
  return items.length > 0 && undecided.length === 0 ? [] : describeDoubts(student, undecided)
}

/** Returns the remarks on the other rows that are, or may be, this student's. */
export function describeOtherRows(student: Student, items: readonly string[], score: Score | null): texts.Advice[] {
  const { sameStudent, lookalikes, lacksIdentifier, chosenIds } = student
  const undecided = listUndecided(items, score)
  const isDecided =
    undecided.length < items.length && (undecided.length === 0 || !needsMarkingByHand(student, undecided))
  const advise = (fact: texts.Advice, advice: texts.Advice): texts.Advice =>
    isDecided ? fact : { ...advice, en: `${fact.en} ${advice.en}`, fr: `${fact.fr} ${advice.fr}` }
  const names = listNames(student)
  const remarks: texts.Advice[] = []
  if (sameStudent && hasNamesakes(student))
    remarks.push(advise(texts.namesakesIn(sameStudent.rows), texts.chooseNumberOrAddress))
  else if (sameStudent && names.length > 1)
    remarks.push(advise(texts.severalNamesIn(sameStudent.rows, names), texts.addNameToIdentifier))
  else if (sameStudent) remarks.push(texts.sameStudentIn(sameStudent.rows))
  if (lookalikes)
    remarks.push(advise(texts.mayBeSameStudent(lookalikes), chosenIds ? texts.correctFile : texts.chooseIdentifier))
  if (lacksIdentifier) remarks.push(texts.noUsableIdentifier)
  return remarks
}
