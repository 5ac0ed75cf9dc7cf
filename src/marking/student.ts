// One marked row of a class.
import { isAttempt, itemsOf, type LinkResult } from './linkResult.ts'
import { keyOfName } from './reading/names.ts'
import type { Submission } from './reading/submission.ts'

export interface Student extends Omit<Submission, 'links' | 'hashes' | 'hasAddress' | 'identifiers' | 'raw'> {
  readonly solved: readonly string[]
  /** The result for each link. Never empty, because a student without a link gets a placeholder result that says so. */
  readonly links: readonly LinkResult[]
  /** Set if the student has several rows. `marks` are those that count in each. */
  readonly sameStudent?: JoinedRows & { readonly marks: Readonly<Record<string, number>> }
  /** Set if other rows may be this student's, but were not joined. */
  readonly lookalikes?: readonly Student[]
  /** Set if the identifier that the teacher chose can join this row to no other. */
  readonly lacksIdentifier?: true
}

/** All the rows of one student, each as it is on its own. */
export interface JoinedRows {
  readonly rows: readonly Student[]
  /** Those that have a name. Only a chosen identifier can join more than one name. */
  readonly rowsByName: readonly (readonly Student[])[]
}

/** Returns a student's mark from 0 to 1. A challenge is solved or not, and an exercise earns the mark of the best program. */
export function markOf(
  { solved, links, sameStudent }: Pick<Student, 'solved' | 'links' | 'sameStudent'>,
  item: string,
): number {
  const marks = links.map(({ answer, grade }) => (answer?.item === item ? (grade?.mark ?? 0) : 0))
  return Math.max(Number(solved.includes(item)), sameStudent?.marks[item] ?? 0, ...marks)
}

/** Whether this row has an attempt at the item. */
export function hasAttempt({ links }: Pick<Student, 'links'>, item: string): boolean {
  return links.some((link) => isAttempt(link) && itemsOf(link).includes(item))
}

export function rowsOf<Row extends Pick<Student, 'sameStudent'>>(student: Row): readonly (Row | Student)[] {
  return student.sameStudent?.rows ?? [student]
}

export function isFirstRow(student: Student): boolean {
  return rowsOf(student)[0]?.row === student.row
}

/** Someone who submitted twice is one person. Unless the teacher chose the identifier, so are namesakes with the same id. */
export function personOf({ row, name, id, chosenIds, sameStudent }: Student): string | number {
  return sameStudent?.rows[0]?.row ?? ((!chosenIds && name + id) || row)
}

/** Returns each name under which a student's rows were joined, in its longest spelling. */
export function listNames({ sameStudent }: Student): string[] {
  const longestIn = (rows: readonly Student[]) => rows.reduce((a, b) => (b.name.length > a.name.length ? b : a)).name
  return sameStudent?.rowsByName.map(longestIn) ?? []
}

/** Whether a chosen name has joined rows that their identifiers tell apart. */
export function hasNamesakes(student: Student): boolean {
  const names = listNames(student)
  return new Set(names.map(keyOfName)).size < names.length
}

/** Names a student in a list that has one line for each. A row without a name has its identifier instead, or ''. */
export function fullNameOf(student: Student): string {
  const ids = hasNamesakes(student)
    ? student.sameStudent?.rowsByName.map(([first]) => first?.id || first?.otherIds[0])
    : undefined
  const names = listNames(student).map((name, index) => (ids?.[index] ? `${name} (${ids[index]})` : name))
  return names.join(' / ') || student.name
}

/** The file in which Moodle's archive keeps what the student typed. */
export const ONLINE_TEXT = 'onlinetext.html'

/** Returns the names of the files that hold neither a run nor a program that was marked. */
export function listAttachments({ files, links }: Student): string[] {
  return files
    .map(({ name }) => name)
    .filter((name) => name !== ONLINE_TEXT && !links.some(({ file }) => file === name))
}
