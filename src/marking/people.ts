// Decides which rows are one student's, from their names and identifiers alone.
//
// Invariant: the rows of a person have the same value of the identifier that the teacher chose. Without that choice, they
// are joined by identifiers, and every pair of them agrees. Nothing here depends on the order of the rows.
import { haveSameWords, isSameName, keyOfName, type Words, wordsIn } from './reading/names.ts'
import type { Submission } from './reading/submission.ts'

interface Identity {
  readonly row: number
  /** Empty if the row has no name. */
  readonly name: string
  readonly words: Words
  readonly nameKey: string
  /** By column, in lower case. A value that identifies nobody is empty. */
  readonly identifiers: readonly string[]
}

/** The rows of one student. */
export type Person = readonly Identity[]

/** Returns the people of a class, in groups outside which nobody shares a name or an identifier with them. */
export function findPeople(submissions: readonly Submission[]): Person[][] {
  const identities = withoutCommonValues(submissions.map(identityOf))
  // A chosen identifier decides alone, so each person is a group, and is compared with nobody.
  const isChosen = submissions.some(({ chosenIds }) => chosenIds)
  const listKeys = isChosen ? identifierKeysOf : keysOf
  const rowsByKey = listByKey(identities, listKeys)
  // Each list is needed only once, since all its rows then join the group.
  const take = (key: string) => rowsByKey.get(key)?.splice(0) ?? []
  const groups = connect(identities, (identity) => listKeys(identity).flatMap(take))
  return groups.map((group) => (isChosen ? [group] : splitIntoPeople(group)))
}

function splitIntoPeople(group: readonly Identity[]): Person[] {
  return connect(group, (a) => group.filter((b) => areJoined(a, b) && agree(a, b))).flatMap((rows) =>
    rows.every((a) => rows.every((b) => agree(a, b))) ? [rows] : rows.map((row) => [row]),
  )
}

/** Whether a row that was not joined to a person may be theirs after all, with a typing mistake or a second address. */
export function isLookalike(person: Person, b: Identity): boolean {
  return person.some((a) => {
    const areNamed = a.name !== '' && b.name !== ''
    const differ = identifiersDiffer(a, b)
    if (!differ && areJoined(a, b)) return true
    if (sharesIdentifier(a, b, () => true)) return areNamed && isSameName(a.words, b.words)
    return areNamed && !differ && a.nameKey === b.nameKey
  })
}

/** Whether some rows may be one student's, but are not joined. */
export function hasLookalikes(submissions: readonly Submission[]): boolean {
  return findPeople(submissions).some((people) =>
    people.some((person) => people.some((other) => other !== person && other.some((row) => isLookalike(person, row)))),
  )
}

/** What a spreadsheet leaves of a long number, such as 2.02611E+11. */
const ROUNDED_NUMBER = /^[\d.,]+E\+\d+$/i

function identityOf(submission: Submission): Identity {
  const { row, name, id } = submission
  return {
    row,
    name: name === id ? '' : name,
    words: wordsIn(name),
    nameKey: keyOfName(name),
    identifiers: identifiersOf(submission),
  }
}

/** Moodle's participant number outranks an email address, which two accounts can share. A folder is one student's. */
function identifiersOf({ identifiers, chosenIds, keys: [key = ''] }: Submission): string[] {
  if (/^(?:participant|folder) /.test(key)) return [key]
  if (!chosenIds) return identifiers.map((value) => (ROUNDED_NUMBER.test(value) ? '' : value.toLowerCase()))
  // The chosen columns must all match, so they make one identifier.
  const values = chosenIds.map(normalizeChosenId)
  return [values.includes('') ? '' : values.join('\n')]
}

function normalizeChosenId(value: string): string {
  if (ROUNDED_NUMBER.test(value)) return ''
  return /[@\d]/.test(value) ? value.toLowerCase().replace(/\s/g, '') : keyOfName(value)
}

/** Blanks a value that three unrelated names share, such as a tutor's address or "n/a". */
function withoutCommonValues(identities: readonly Identity[]): Identity[] {
  const sharers = [...listByKey(identities, identifierKeysOf)]
  const common = new Set(sharers.flatMap(([key, rows]) => (hasThreeUnrelatedNames(rows) ? [key] : [])))
  return identities.map((identity) => ({
    ...identity,
    identifiers: identity.identifiers.map((value, column) => (common.has(keyOf(value, column)) ? '' : value)),
  }))
}

function hasThreeUnrelatedNames(rows: readonly Identity[]): boolean {
  const names = new Map(rows.filter(({ name }) => name !== '').map(({ name, words }) => [name, words]))
  return hasUnrelatedNames([...names.values()], 3)
}

/** Whether `count` of these names have no word in common with one another. */
function hasUnrelatedNames(names: readonly Words[], count: number): boolean {
  if (count === 1 || names.length === 0) return names.length > 0
  // This saves trying every pair in a class that has only one or two surnames.
  if (names[0]?.some((word) => names.every((name) => name.includes(word)))) return false
  return names.some((first, index) => {
    const unrelated = names.slice(index + 1).filter((other) => !first.some((word) => other.includes(word)))
    return hasUnrelatedNames(unrelated, count - 1)
  })
}

function agree(a: Identity, b: Identity): boolean {
  return !identifiersDiffer(a, b) && (a.name === '' || b.name === '' || haveSameWords(a.words, b.words))
}

/** A further column may hold a placeholder or a tutor's address, so it only counts between rows that have names. */
function sharesIdentifier(a: Identity, b: Identity, counts: (value: string) => boolean): boolean {
  const areNamed = a.name !== '' && b.name !== ''
  return a.identifiers.some(
    (value, column) => (areNamed || column === 0) && value !== '' && value === b.identifiers[column] && counts(value),
  )
}

/** If just one row has an email address, they must share a student number: a tutor's address or "none" is not enough. */
function areJoined(a: Identity, b: Identity): boolean {
  const isNumber = (value: string) => /\d/.test(value) && !value.includes('@')
  return sharesIdentifier(a, b, (value) => a.identifiers[0] === b.identifiers[0] || isNumber(value))
}

/** A cell that one of the rows leaves blank is no difference. */
function identifiersDiffer(a: Identity, b: Identity): boolean {
  return a.identifiers.some((value, column) => value !== '' && ![value, ''].includes(b.identifiers[column] ?? ''))
}

function keyOf(value: string, column: number): string {
  return `${column} ${value}`
}

function identifierKeysOf({ identifiers }: Identity): string[] {
  return identifiers.flatMap((value, column) => (value === '' ? [] : [keyOf(value, column)]))
}

function keysOf(identity: Identity): string[] {
  return [...identifierKeysOf(identity), ...(identity.name === '' ? [] : [`name ${identity.nameKey}`])]
}

function listByKey(rows: readonly Identity[], listKeys: (row: Identity) => string[]): Map<string, Identity[]> {
  const lists = new Map<string, Identity[]>()
  for (const row of rows)
    for (const key of listKeys(row)) {
      const list = lists.get(key) ?? []
      list.push(row)
      lists.set(key, list)
    }
  return lists
}

/** Returns the sets of rows that are neighbours, directly or through other rows. Each is in the order of the file. */
function connect(rows: readonly Identity[], neighboursOf: (row: Identity) => readonly Identity[]): Identity[][] {
  const remaining = new Set(rows)
  const sets: Identity[][] = []
  for (const first of remaining) {
    const set = new Set([first])
    for (const row of set) {
      remaining.delete(row)
      for (const neighbour of neighboursOf(row)) set.add(neighbour)
    }
    sets.push([...set].sort((a, b) => a.row - b.row))
  }
  return sets
}
