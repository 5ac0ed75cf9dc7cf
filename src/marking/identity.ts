// What each row of a class says about who its student is, in a form that can be compared. See `people.ts`.
import { keyOfName, listNameKeys, type Words, wordsIn } from './reading/names.ts'
import type { Submission } from './reading/submission.ts'

export interface Identity {
  readonly row: number
  /** Empty if the row has no name. */
  readonly name: string
  readonly words: Words
  /** None if the row has no name, or if Moodle or a folder says who it is. */
  readonly nameKeys: readonly string[]
  /** The address and the student number, by column and in lower case. A value that identifies nobody is empty. */
  readonly identifiers: readonly string[]
  /** Whether the teacher chose the class's identifier. */
  readonly isChosen: boolean
  /** Null without that choice, or if its value in this row identifies nobody. */
  readonly chosen: ChosenIdentifier | null
}

interface ChosenIdentifier {
  /** The chosen columns must all match, so they make one key. */
  readonly key: string
  /** Like `nameKeys`, for all the chosen cells together, and with each number as `digitsOf` gives it. */
  readonly looseKeys: readonly string[]
  /** `words` if no cell has a digit or an address, and `formal` if one is an address or a full student number. */
  readonly kind: 'words' | 'formal' | 'other'
  /** The cells, as in `identifiers`. */
  readonly values: readonly string[]
}

/** A value that three unrelated names share, such as a tutor's address or "n/a", identifies nobody. */
export function readIdentities(submissions: readonly Submission[]): Identity[] {
  const identities = submissions.map(identityOf)
  const sharers = [...listByKey(identities, (identity) => [...identifierKeysOf(identity), ...chosenKeysOf(identity)])]
  const common = new Set(sharers.flatMap(([key, rows]) => (hasThreeUnrelatedNames(rows) ? [key] : [])))
  return identities.map((identity) => ({
    ...identity,
    identifiers: identity.identifiers.map((value, column) => (common.has(keyOf(value, column)) ? '' : value)),
    chosen: chosenKeysOf(identity).some((key) => common.has(key)) ? null : identity.chosen,
  }))
}

/** What a spreadsheet leaves of a long number, such as 2.02611E+11. */
const ROUNDED_NUMBER = /^[\d.,]+E\+\d+$/i

function identityOf({ row, name, id, identifiers, chosenIds, keys: [key = ''] }: Submission): Identity {
  const ownName = name === id ? '' : name
  const chosen = chosenIds ? readChosen(chosenIds) : null
  const identity = { row, name: ownName, words: wordsIn(name), isChosen: chosenIds !== undefined, chosen }
  // Moodle's participant number outranks an email address, which two accounts can share. A folder is one student's.
  if (/^(?:participant|folder) /.test(key)) return { ...identity, nameKeys: [], identifiers: [key] }
  return { ...identity, nameKeys: listNameKeys(ownName), identifiers: identifiers.map(normalizeIdentifier) }
}

function normalizeIdentifier(value: string): string {
  return ROUNDED_NUMBER.test(value) ? '' : value.toLowerCase()
}

function readChosen(cells: readonly string[]): ChosenIdentifier | null {
  const values = cells.map(normalizeIdentifier)
  const isName = (value: string) => !/[@\d]/.test(value)
  const keys = values.map((value) => (isName(value) ? keyOfName(value) : value.replace(/\s/g, '')))
  if (keys.includes('')) return null
  const codes = keys.filter((key) => !isName(key)).map((code) => (isNumber(code) ? digitsOf(code) : code))
  const [nameKey = '', ...otherKeys] = listNameKeys(values.filter(isName).join(' '))
  const looseKeys = [nameKey, ...otherKeys].map((key) => [key, ...codes].join('\n'))
  const isFormal = keys.some((key) => isAddress(key) || isFullNumber(key))
  return { key: keys.join('\n'), looseKeys, kind: isFormal ? 'formal' : codes.length > 0 ? 'other' : 'words', values }
}

export function isAddress(value: string): boolean {
  return value.includes('@')
}

export function isNumber(value: string): boolean {
  return !isAddress(value) && /\d/.test(value)
}

/** False for a form's count of its responses, and for a login such as "areed2". */
export function isFullNumber(value: string): boolean {
  return isNumber(value) && /\d{4}/.test(value)
}

/** Returns a student number without its separators, and the leading zeros that a spreadsheet may drop. */
export function digitsOf(number: string): string {
  return number.replace(/^0+|[^\p{L}\p{N}]/gu, '')
}

function hasThreeUnrelatedNames(rows: readonly Identity[]): boolean {
  const names = new Map(rows.filter(({ name }) => name !== '').map(({ name, words }) => [name, words]))
  // In an anonymous class, the chosen identifier stands for the name.
  if (names.size === 0) return new Set(rows.flatMap(({ chosen }) => chosen?.key ?? [])).size >= 3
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

/** Two rows that have none of these keys in common are neither joined nor compared. */
export function listKeys(identity: Identity): string[] {
  return [
    ...identifierKeysOf(identity),
    ...chosenKeysOf(identity),
    ...identity.nameKeys.map((key) => `name ${key}`),
    ...(identity.chosen?.looseKeys.map((key) => `loose ${key}`) ?? []),
  ]
}

function keyOf(value: string, column: number): string {
  return `${column} ${value}`
}

function identifierKeysOf({ identifiers }: Identity): string[] {
  return identifiers.flatMap((value, column) => (value === '' ? [] : [keyOf(value, column)]))
}

export function chosenKeysOf({ chosen }: Identity): string[] {
  return chosen ? [`chosen ${chosen.key}`] : []
}

export function listByKey<Row>(rows: readonly Row[], keysOf: (row: Row) => string[]): Map<string, Row[]> {
  const lists = new Map<string, Row[]>()
  for (const row of rows)
    for (const key of keysOf(row)) {
      const list = lists.get(key) ?? []
      list.push(row)
      lists.set(key, list)
    }
  return lists
}
