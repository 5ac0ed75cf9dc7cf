// Decides which rows are one student's, from their names and identifiers alone.
//
// Invariant: the rows of a person are joined by identifiers, and every pair of them agrees. Nothing here depends on the
// order of the rows.
import { normalize } from './reading/headings.ts'
import { haveSameWords, isSameName, type Words, wordsIn } from './reading/names.ts'
import type { Submission } from './reading/submission.ts'

interface Identity {
  readonly row: number
  /** Empty if the row has no name. */
  readonly name: string
  readonly words: Words
  /** By column, in lower case. A value that identifies nobody is empty. */
  readonly identifiers: readonly string[]
}

/** The rows of one student. */
export type Person = readonly Identity[]

/** Returns the people of a class, in groups outside which nobody shares a name or an identifier with them. */
export function findPeople(submissions: readonly Submission[]): Person[][] {
  const identities = withoutCommonValues(submissions.map(identityOf))
  const rowsByKey = listByKey(identities, keysOf)
  // Each list is needed only once, since all its rows then join the group.
  const take = (key: string) => rowsByKey.get(key)?.splice(0) ?? []
  return connect(identities, (identity) => keysOf(identity).flatMap(take)).map((group) =>
    connect(group, (a) => group.filter((b) => areJoined(a, b) && agree(a, b))).flatMap((rows) =>
      rows.every((a) => rows.every((b) => agree(a, b))) ? [rows] : rows.map((row) => [row]),
    ),
  )
}

/** Whether two people may be one student after all, who mistyped something or has two addresses. */
export function areLookalikes(first: Person, second: Person): boolean {
  return first.some((a) =>
    second.some((b) => {
      const areNamed = a.name !== '' && b.name !== ''
      if (!identifiersDiffer(a, b) && areJoined(a, b)) return true
      if (sharedIdentifiers(a, b).length > 0) return areNamed && isSameName(a.words, b.words)
      return areNamed && !identifiersDiffer(a, b) && normalize(a.name) === normalize(b.name)
    }),
  )
}

/** What a spreadsheet leaves of a long number, such as 2.02611E+11. */
const ROUNDED_NUMBER = /^[\d.,]+E\+\d+$/i

/** Moodle's participant number outranks an email address, which two accounts can share. A folder is one student's. */
function identityOf({ row, name, id, identifiers, keys: [key = ''] }: Submission): Identity {
  return {
    row,
    name: name === id ? '' : name,
    words: wordsIn(name),
    identifiers: /^(?:participant|folder) /.test(key)
      ? [key]
      : identifiers.map((value) => (ROUNDED_NUMBER.test(value) ? '' : value.toLowerCase())),
  }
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
  const names = [...new Set(rows.map(({ name }) => name))].filter((name) => name !== '').map(wordsIn)
  const areUnrelated = (a: Words, b: Words) => !a.some((word) => b.includes(word))
  return names.some((first) => {
    const others = names.filter((other) => areUnrelated(first, other))
    return others.some((second) => others.some((third) => areUnrelated(second, third)))
  })
}

function agree(a: Identity, b: Identity): boolean {
  return !identifiersDiffer(a, b) && (a.name === '' || b.name === '' || haveSameWords(a.words, b.words))
}

/** A further column may hold a placeholder or a tutor's address, so it only counts between rows that have names. */
function sharedIdentifiers(a: Identity, b: Identity): string[] {
  const counted = a.name !== '' && b.name !== '' ? a.identifiers : a.identifiers.slice(0, 1)
  return counted.filter((value, column) => value !== '' && value === b.identifiers[column])
}

/** If just one row has an email address, they must share a student number: a tutor's address or "none" is not enough. */
function areJoined(a: Identity, b: Identity): boolean {
  const isNumber = (value: string) => /\d/.test(value) && !value.includes('@')
  return sharedIdentifiers(a, b).some((value) => isNumber(value) || a.identifiers[0] === b.identifiers[0])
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
  return [...identifierKeysOf(identity), ...(identity.name === '' ? [] : [`name ${normalize(identity.name)}`])]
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
