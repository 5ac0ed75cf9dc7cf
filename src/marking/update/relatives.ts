// Says which other rows are, or may be, a row's student's, before the class is marked. See `people.ts`.
import { looksLikeLink } from '../../runs/links/findLinks.ts'
import { listByKey } from '../identity.ts'
import { findPeople, type Person, splitByName } from '../people.ts'
import { isBlank } from '../reading/columns.ts'
import { keyOfName } from '../reading/names.ts'
import type { Submission } from '../reading/submission.ts'
import type { Rows } from './describeRows.ts'

/** A value that more rows share, such as a group, identifies nobody. */
const MAX_ROWS_OF_STUDENT = 10

export interface Relatives {
  /** The rows of its student, itself included. */
  readonly joined: readonly Submission[]
  /** False if those may be several students' after all. */
  readonly hasOneName: boolean
}

/** Returns the relatives of each row, by its number. */
export function findRelatives(submissions: readonly Submission[]): ReadonlyMap<number, Relatives> {
  const submissionsByRow = new Map(submissions.map((submission) => [submission.row, submission]))
  const rowsOf = (person: Person) => person.flatMap(({ row }) => submissionsByRow.get(row) ?? [])
  const entries = findPeople(submissions)
    .flat()
    .flatMap((person) => {
      const relatives = { joined: rowsOf(person), hasOneName: splitByName(person).length < 2 }
      return person.map(({ row }) => [row, relatives] as const)
    })
  return new Map(entries)
}

/** Returns a function that lists the other rows to which some choice of identifier may have joined a row. */
export function findSharers({ submissions, table }: Rows): (row: Submission) => Submission[] {
  const cellsByRow = new Map(table?.rows.map(({ row, cells }) => [row, cells]))
  const keysOf = ({ row, name }: Submission) =>
    (cellsByRow.get(row) ?? [name]).flatMap((cell, index) =>
      isBlank(cell) || looksLikeLink(cell) ? [] : `${index} ${keyOfName(cell)}`,
    )
  const rowsByKey = listByKey(submissions, keysOf)
  return (row) =>
    keysOf(row)
      .map((key) => rowsByKey.get(key) ?? [])
      .flatMap((rows) => (rows.length > MAX_ROWS_OF_STUDENT ? [] : rows.filter((other) => other !== row)))
}
