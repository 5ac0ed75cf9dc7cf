// Says which other rows are, or may be, a row's student's, before the class is marked. See `people.ts`.
import { findPeople, isLookalike, type Person, splitByName } from '../people.ts'
import type { Submission } from '../reading/submission.ts'

export interface Relatives {
  /** The rows of its student, itself included. */
  readonly joined: readonly Submission[]
  /** False if those may be several students' after all. */
  readonly hasOneName: boolean
  /** The rows of each student who may be the same. */
  listLookalikes(): (readonly Submission[])[]
}

/** Returns the relatives of each row, by its number. */
export function findRelatives(submissions: readonly Submission[]): ReadonlyMap<number, Relatives> {
  const submissionsByRow = new Map(submissions.map((submission) => [submission.row, submission]))
  const rowsOf = (person: Person) => person.flatMap(({ row }) => submissionsByRow.get(row) ?? [])
  const entries = findPeople(submissions).flatMap((people) =>
    people.flatMap((person) => {
      const relatives: Relatives = {
        joined: rowsOf(person),
        hasOneName: splitByName(person).length < 2,
        listLookalikes: () =>
          people.filter((other) => other !== person && other.some((row) => isLookalike(person, row))).map(rowsOf),
      }
      return person.map(({ row }) => [row, relatives] as const)
    }),
  )
  return new Map(entries)
}
