// Reconciles the marks of the rows that are, or may be, one student's, as when a form is sent twice or once for each
// challenge.
//
// Invariant: an item has the same mark in all the rows of a person, and no row ever gains a mark from another person's.
// The mark is empty if the person's attempts disagree, if they have several names and one has not earned it, or if a
// lookalike has attempted it and has another one.
import { trustedMarkOf } from './doubts.ts'
import * as texts from './doubtTexts.ts'
import { itemsOf } from './linkResult.ts'
import { isLookalike, type Person, splitByName } from './people.ts'
import type { Doubt } from './reading/submission.ts'
import { hasAttempt, type JoinedRows, markOf, type Student } from './student.ts'

/** A person's mark for one item or, if it is null, the rows that the teacher should read and why. */
type Verdict =
  | { readonly mark: number }
  | { readonly mark: null; readonly rows: readonly Student[]; explain(rows: readonly number[]): Doubt['why'] }

/** Completes the marks of the rows of a group of people. `assigned` is null if any item counts. */
export function reconcile(
  people: readonly Person[],
  students: readonly Student[],
  assigned: readonly string[] | null,
): readonly Student[] {
  const items = assigned ?? [...new Set(students.flatMap(({ links }) => links.flatMap(itemsOf)))]
  const studentsByRow = new Map(students.map((student) => [student.row, student]))
  const rowsOf = (person: Person) => person.flatMap(({ row }) => studentsByRow.get(row) ?? [])
  const judged = people.map((person) => {
    const joined = { rows: rowsOf(person), rowsByName: splitByName(person).map(rowsOf) }
    const verdicts = items.map((item): [string, Verdict] => [item, judgePerson(joined, item)])
    const marksOf = (item: string) => joined.rows.flatMap((row) => (hasAttempt(row, item) ? markOf(row, item) : []))
    return {
      person,
      joined,
      verdicts,
      attemptedMarks: new Map(items.map((item) => [item, [...new Set(marksOf(item))]])),
    }
  })
  const candidates = judged
    .flatMap(({ person, joined, verdicts, attemptedMarks }) =>
      person.flatMap((identity) => {
        const row = studentsByRow.get(identity.row)
        return row ? [{ person, identity, attemptedMarks, student: applyVerdicts(row, joined, verdicts) }] : []
      }),
    )
    .sort((a, b) => a.identity.row - b.identity.row)
  return judged.flatMap(({ person, joined, verdicts }) => {
    const lookalikes = candidates.filter((other) => other.person !== person && isLookalike(person, other.identity))
    const compared = verdicts.map(([item, verdict]): [string, Verdict] => {
      const differing = lookalikes.filter((other) =>
        other.attemptedMarks.get(item)?.some((mark) => mark !== verdict.mark),
      )
      if (verdict.mark === null || differing.length === 0) return [item, verdict]
      return [item, { mark: null, rows: differing.map(({ student }) => student), explain: texts.lookalikeDiffers }]
    })
    const remarks: Partial<Student> = {
      ...(lookalikes.length > 0 && { lookalikes: lookalikes.map(({ student }) => student) }),
      ...(person.some(({ isChosen, chosen }) => isChosen && !chosen) && { lacksIdentifier: true }),
    }
    return joined.rows.map((student) => ({ ...applyVerdicts(student, joined, compared), ...remarks }))
  })
}

/** Several names, or namesakes, may be several students, so none of them gets a mark that only another has earned. */
function judgePerson({ rows, rowsByName }: JoinedRows, item: string): Verdict {
  const verdict = judgeRows(rows, item)
  if (rowsByName.length < 2 || !rows.some((row) => hasAttempt(row, item))) return verdict
  const hasEarned = (own: readonly Student[]) =>
    own.some((row) => hasAttempt(row, item)) && judgeRows(own, item).mark === verdict.mark
  return verdict.mark !== null && rowsByName.every(hasEarned)
    ? verdict
    : { mark: null, rows, explain: texts.namesDiffer }
}

/** An item has the mark of its attempts in a person's rows, if they agree. */
function judgeRows(rows: readonly Student[], item: string): Verdict {
  const markIn = (row: Student) => trustedMarkOf({ ...row, sameStudent: { rows, rowsByName: [], marks: {} } }, item)
  const attempts = rows.filter((row) => hasAttempt(row, item))
  const [mark = 0, ...otherMarks] = new Set(attempts.flatMap((row) => markIn(row) ?? []))
  if (otherMarks.length > 0) return { mark: null, rows: attempts, explain: texts.otherAttempt }
  // A row that could not be read in full may hold a better attempt, and a draft's attempt may not count.
  const unsure = (mark === 1 ? attempts : rows).filter((row) => markIn(row) === null)
  return unsure.length > 0 ? { mark: null, rows: unsure, explain: texts.otherRowDoubtful } : { mark }
}

function applyVerdicts(student: Student, joined: JoinedRows, verdicts: readonly [string, Verdict][]): Student {
  const doubts = verdicts.flatMap(([item, verdict]): Doubt[] => {
    if (verdict.mark !== null) return []
    // If this is the only row to read, it already has its own reason.
    const others = verdict.rows.filter((other) => other !== student).map(({ row }) => row)
    return others.length > 0 ? [{ when: 'always', only: item, why: verdict.explain(others) }] : []
  })
  const marks = Object.fromEntries(verdicts.flatMap(([item, { mark }]) => (mark === null ? [] : [[item, mark]])))
  return {
    ...student,
    doubts: [...student.doubts, ...doubts],
    ...(joined.rows.length > 1 && { sameStudent: { ...joined, marks } }),
  }
}
