// Decides which rows are one student's, and which others may be, from their names and identifiers alone.
//
// Invariant: the rows of a person have the same value of the identifier that the teacher chose. Without that choice, they
// are joined by identifiers, and every pair of them agrees. Nothing here depends on the order of the rows.
import {
  chosenKeysOf,
  digitsOf,
  type Identity,
  isAddress,
  isFullNumber,
  isNumber,
  listByKey,
  listKeys,
  readIdentities,
} from './identity.ts'
import { areRelated, haveSameWords, isSameName } from './reading/names.ts'
import type { Submission } from './reading/submission.ts'

/** The rows of one student. */
export type Person = readonly Identity[]

/** Returns the people of a class, in groups outside which nobody shares a name or an identifier with them. */
export function findPeople(submissions: readonly Submission[]): Person[][] {
  return connectByKeys(readIdentities(submissions), listKeys).map((group) =>
    group[0]?.isChosen ? connectByKeys(group, chosenKeysOf) : splitIntoPeople(group),
  )
}

function splitIntoPeople(group: readonly Identity[]): Person[] {
  return connect(group, (a) => group.filter((b) => areJoined(a, b) && agree(a, b))).flatMap((rows) =>
    holdsForAllPairs(rows, agree) ? [rows] : rows.map((row) => [row]),
  )
}

/**
 * Returns a person's named rows, by name. A chosen identifier can join several names: a nickname, or a classmate who
 * mistyped their number. “A. Lee” is a name of its own if it could stand for two others, and so is each namesake's.
 */
export function splitByName(person: Person): Person[] {
  const named = person.filter(({ name }) => name !== '')
  const areOne = (a: Identity, b: Identity) => haveOneName(a, b) && !areNamesakes(a, b)
  return connect(named, (a) => named.filter((b) => areOne(a, b))).flatMap((rows) =>
    holdsForAllPairs(rows, areOne)
      ? [rows]
      : connectByKeys(rows, ({ nameKeys, identifiers }) => [String([nameKeys[0], identifiers])]),
  )
}

/** Whether only a chosen name joins two rows that differ in their student numbers, or in both spelling and identifiers. */
function areNamesakes(a: Identity, b: Identity): boolean {
  if (a.chosen?.kind !== 'words' || sharesIdentifier(a, b, () => true)) return false
  const spellingOf = ({ name }: Identity) => name.toLowerCase().replace(/\s/g, '')
  return numbersDiffer(a, b) || (identifiersDiffer(a, b) && spellingOf(a) !== spellingOf(b))
}

/** A student may have a second address or mistype their number, so it takes both to tell one name's rows apart. */
function areToldApart(a: Identity, b: Identity): boolean {
  return identifiersDiffer(a, b, isAddress) && numbersDiffer(a, b)
}

/** Whether a row that was not joined to a person may be theirs after all, with a typing mistake or a second address. */
export function isLookalike(person: Person, b: Identity): boolean {
  return person.some((a) => {
    // The teacher who chose both a shared number and the name, or the numbers beside a shared address, has told two names
    // apart. Another pair of rows may have been the reason for that choice, so a misspelling or a nickname is still compared.
    const settled = a.chosen && b.chosen && !areRelated(a.words, b.words) ? a.chosen.values : undefined
    const hasOneAddress = !settled && a.name !== '' && b.name !== '' && sharesIdentifier(a, b, isAddress)
    const differ = hasOneAddress ? identifiersDiffer(a, b, isAddress) : identifiersDiffer(a, b)
    if (!differ && areJoined(a, b, settled)) return true
    if (sharesIdentifier(a, b, () => true) && haveOneName(a, b)) return true
    // A word in place of a number or an address, such as "unknown", tells nobody apart.
    const kinds = [a.chosen?.kind, b.chosen?.kind]
    const hasPlaceholder = kinds.includes('words') && kinds.includes('formal')
    if (a.chosen && b.chosen && !hasPlaceholder) return overlap(a.chosen.looseKeys, b.chosen.looseKeys)
    return overlap(a.nameKeys, b.nameKeys) && (a.isChosen || !areToldApart(a, b))
  })
}

/** Whether some rows may be one student's, but are not joined. */
export function hasLookalikes(submissions: readonly Submission[]): boolean {
  return findPeople(submissions).some((people) =>
    people.some((person) => people.some((other) => other !== person && other.some((row) => isLookalike(person, row)))),
  )
}

function agree(a: Identity, b: Identity): boolean {
  return !identifiersDiffer(a, b) && (a.name === '' || b.name === '' || haveSameWords(a.words, b.words))
}

function haveOneName(a: Identity, b: Identity): boolean {
  return a.name !== '' && b.name !== '' && (overlap(a.nameKeys, b.nameKeys) || isSameName(a.words, b.words))
}

/** A further column may hold a placeholder or a tutor's address, so it only counts between rows that have names. */
function sharesIdentifier(a: Identity, b: Identity, counts: (value: string) => boolean): boolean {
  const areNamed = a.name !== '' && b.name !== ''
  return a.identifiers.some(
    (value, column) => (areNamed || column === 0) && value !== '' && value === b.identifiers[column] && counts(value),
  )
}

/** If just one row has an email address, they must share a student number: a tutor's address or "none" is not enough. */
function areJoined(a: Identity, b: Identity, ignored: readonly string[] = []): boolean {
  const isEnough = (value: string) => a.identifiers[0] === b.identifiers[0] || isNumber(value)
  return sharesIdentifier(a, b, (value) => isEnough(value) && !ignored.includes(value))
}

/** A cell that one of the rows leaves blank is no difference. */
function identifiersDiffer(a: Identity, b: Identity, counts = (value: string) => value !== ''): boolean {
  return a.identifiers.some((value, column) => {
    const other = b.identifiers[column] ?? ''
    return value !== other && counts(value) && counts(other)
  })
}

function numbersDiffer(a: Identity, b: Identity): boolean {
  return a.identifiers.some((value, column) => {
    const other = b.identifiers[column] ?? ''
    return value !== other && isFullNumber(value) && isFullNumber(other) && digitsOf(value) !== digitsOf(other)
  })
}

function overlap(a: readonly string[], b: readonly string[]): boolean {
  return a.some((key) => b.includes(key))
}

function holdsForAllPairs(rows: readonly Identity[], test: (a: Identity, b: Identity) => boolean): boolean {
  return rows.every((a) => rows.every((b) => test(a, b)))
}

function connectByKeys(rows: readonly Identity[], keysOf: (row: Identity) => string[]): Identity[][] {
  const rowsByKey = listByKey(rows, keysOf)
  // Each list is needed only once, since all its rows then join the set.
  const take = (key: string) => rowsByKey.get(key)?.splice(0) ?? []
  return connect(rows, (row) => keysOf(row).flatMap(take))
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
