// Draws classes whose marks are known in advance. `classFiles.ts` writes them as a teacher receives them.
import * as fc from 'fast-check'
import { readLink, writeLink } from '../../src/runs/links/link.ts'
import { loadPatternOf } from '../../src/runs/patternOfRun.ts'
import { readAnswer } from '../exercises/answers.ts'

export interface Answer {
  readonly link: string
  /** The faults or the program, as a student would paste them. */
  readonly source: string
  readonly mark: number
}

export interface Item {
  /** As in the results of a marking. */
  readonly id: string
  readonly title: string
  /** The link that the teacher handed out. */
  readonly untouched: string
  readonly answers: readonly Answer[]
  /** The name of an exercise's file. */
  readonly file?: string
}

/** The ways in which people hand in an answer other than as they were asked to. */
export const HIDINGS = ['shortened', 'cut', 'pasted', 'uploaded', 'behind words', 'formula'] as const

export interface Hiding {
  readonly way: (typeof HIDINGS)[number]
  /** The share of the link that a cut leaves. */
  readonly share: number
}

/** What a row has for one item. */
export interface Entry {
  readonly item: Item
  readonly answer: Answer | null
  /** Whether the student also handed back the teacher's link. */
  readonly hasUntouched: boolean
  readonly hiding?: Hiding
}

export interface Row {
  /** The same in all the rows of a student. */
  readonly student: number
  readonly name: string
  readonly email: string
  readonly number: string
  readonly entries: readonly Entry[]
  readonly remark: string
  /** The text of an attached report. */
  readonly report?: string
  /** When it was sent, in minutes since 10:00. */
  readonly sentAt?: number
}

export interface Class {
  readonly items: readonly Item[]
  readonly rows: readonly Row[]
}

async function linkTo(hash: string, program?: string): Promise<string> {
  const read = await readLink(hash)
  const pattern = read.ok && (await loadPatternOf(read.run))
  if (!read.ok || !pattern) throw new Error(`${hash} is no run.`)
  return `https://example.edu/${(await writeLink({ ...read.run, ...(program && { program }) }, pattern)).hash}`
}

async function challenge(id: string, title: string, solution: string, failure: string): Promise<Item> {
  const start = `#/leader-election?challenge=${id}`
  const answer = async (source: string, mark: number): Promise<Answer> => ({
    link: await linkTo(`${start}&do=${encodeURIComponent(source)}`),
    source,
    mark,
  })
  const answers = [await answer(solution, 1), await answer(failure, 0)]
  return { id: `leader-election/${id}`, title, untouched: await linkTo(start), answers }
}

async function exercise(): Promise<Item> {
  const start = '#/rate-limiter?exercise=token-bucket'
  const answer = async (source: string, mark: number): Promise<Answer> => ({
    link: await linkTo(start, source),
    source,
    mark,
  })
  const answers = [await answer(readAnswer('token-bucket'), 1), await answer('export default {}\n', 0)]
  const untouched = await linkTo(start)
  return { id: 'rate-limiter/token-bucket', title: 'Token bucket', untouched, answers, file: 'token-bucket.js' }
}

const ITEMS: readonly Item[] = [
  await challenge('two-leaders', 'Two leaders', 'partition n1,n2 | n3,n4,n5 at 1s', 'cut n1--n2 from 1s'),
  await challenge('tenth-term', 'Tenth term', 'cut n5--* from 0s to 3s', 'crash n2 at 1s'),
  await exercise(),
]

const NAMES: readonly string[] = ['Ann', 'Ali', 'Éloïse', 'Wei', 'Jean-Luc', 'Noor'].flatMap((first) =>
  ['Lee', 'Martin', 'O’Neil', 'da Silva'].map((last) => `${first} ${last}`),
)
const REMARKS = [
  '',
  '',
  'Each side elects its own leader, because nobody hears the other.',
  'Sorry, I ran out of time.',
]

export function entryFor(item: Item): fc.Arbitrary<Entry> {
  return fc.record({
    item: fc.constant(item),
    answer: fc.constantFrom(null, ...item.answers),
    hasUntouched: fc.constantFrom(false, false, false, true),
  })
}

/** A class of students with distinct names, addresses and numbers, each in one row. */
export const tidyClass: fc.Arbitrary<Class> = fc.subarray([...ITEMS], { minLength: 1 }).chain((items) => {
  const student = fc.record({
    name: fc.constantFrom(...NAMES),
    entries: fc.tuple(...items.map(entryFor)),
    remark: fc.constantFrom(...REMARKS),
  })
  return fc
    .uniqueArray(student, { selector: ({ name }) => name, minLength: 2, maxLength: 8 })
    .filter((students) => students.some(({ entries }) => entries.some(({ answer }) => answer)))
    .map((students) => ({
      items,
      rows: students.map((row, student) => ({
        ...row,
        student,
        email: `student${student}@example.edu`,
        number: String(20_270_100 + student),
      })),
    }))
})

/** Has some students send a form once for each item, and spell their name another way the second time. */
export function withSeveralRows({ items, rows }: Class): fc.Arbitrary<Class> {
  const spellings = fc.constantFrom<(name: string) => string>(
    (name) => name,
    (name) => name.toUpperCase(),
    (name) => name.split(' ').reverse().join(' '),
  )
  const split = (row: Row) =>
    spellings.map((respell) =>
      row.entries.map((entry, index) => ({
        ...row,
        name: index === 1 ? respell(row.name) : row.name,
        entries: row.entries.map((other) =>
          other === entry ? entry : { item: other.item, answer: null, hasUntouched: false },
        ),
      })),
    )
  return fc
    .tuple(...rows.map((row) => fc.oneof(fc.constant([row]), split(row))))
    .map((lists) => ({ items, rows: lists.flat() }))
}

/** Gives some rows another row's name, address or number, a placeholder or nothing. The marks are then no longer known. */
export function withMuddledIdentities({ items, rows }: Class): fc.Arbitrary<Class> {
  const muddle = (row: Row) => {
    const either = (own: string, others: readonly string[]) => fc.oneof(fc.constant(own), fc.constantFrom(...others))
    const names = rows.flatMap(({ name }) => [name, name.replace(/(?<=^.)\S+/, '.')])
    return fc
      .record({
        name: either(row.name, names),
        email: either(row.email, ['', 'n/a', 'tutor@example.edu', ...rows.slice(0, 2).map(({ email }) => email)]),
        number: either(row.number, ['', '', ...rows.slice(0, 2).map(({ number }) => number)]),
      })
      .map((identity) => ({ ...row, ...identity }))
  }
  return fc.tuple(...rows.map(muddle)).map((muddled) => ({ items, rows: muddled }))
}

/**
 * Has some students send the form again, and share their name with a classmate. Any address or number may then be mistyped,
 * blank, a classmate's or a placeholder, and an address may be a second one. Each row keeps its student's name.
 */
export function withMistakenIdentifiers(drawn: Class): fc.Arbitrary<Class> {
  const mistake = (row: Row) => {
    const either = (own: string, others: readonly string[]) => fc.oneof(fc.constant(own), fc.constantFrom(...others))
    const classmates = drawn.rows.slice(0, 3)
    const emails = [row.email.replace('example', 'exmaple'), `home${row.student}@example.org`, '', 'none']
    const numbers = [row.number.replace('27', '72'), '2.03E+07', '', 'none']
    return fc
      .record({
        email: either(row.email, [...emails, ...classmates.map(({ email }) => email)]),
        number: either(row.number, [...numbers, ...classmates.map(({ number }) => number)]),
      })
      .map((identity) => ({ ...row, ...identity, remark: '' }))
  }
  const namesake = fc.constantFrom(...drawn.rows.map(({ student }) => student))
  return fc
    .tuple(withRowsSentAgain(drawn), namesake)
    .map(([rows, student]) =>
      rows.map((row) => (row.student === student ? { ...row, name: drawn.rows[0]?.name ?? '' } : row)),
    )
    .chain((rows) => fc.tuple(...rows.map(mistake)))
    .map((rows) => ({ items: drawn.items, rows }))
}

/** Has up to two rows sent again with other answers, and shuffles them all. */
function withRowsSentAgain({ items, rows }: Class): fc.Arbitrary<Row[]> {
  const sentAgain = (row: Row) =>
    fc.tuple(...items.map(entryFor)).map((entries) => ({ ...row, name: row.name.toLowerCase(), entries }))
  return fc
    .subarray([...rows], { maxLength: 2 })
    .chain((again) => fc.tuple(...again.map(sentAgain)))
    .chain((again) => fc.shuffledSubarray([...rows, ...again], { minLength: rows.length + again.length }))
}

/** A class whose rows, in any order, only one column can tell apart. */
export interface IdentifiedClass extends Class {
  /** The heading of that column. */
  readonly identifier: string
}

/** Muddles all the identities but one, which stays recognisable, and has some students send the same item twice. */
export function withOneIdentifier(drawn: Class): fc.Arbitrary<IdentifiedClass> {
  const identifiers: Readonly<Record<string, (row: Row, isRespelt: boolean) => Partial<Row>>> = {
    Name: ({ name }, isRespelt) => ({ name: isRespelt ? name.normalize('NFD').replace(/\p{M}/gu, '') : name }),
    Email: ({ email }, isRespelt) => ({ email: isRespelt ? ` ${email.toUpperCase()}` : email }),
    'Student number': ({ number }, isRespelt) => ({ number: isRespelt ? number.replace('0', '0 ') : number }),
  }
  return withRowsSentAgain(drawn).chain((rows) =>
    fc
      .tuple(
        withMuddledIdentities({ ...drawn, rows }),
        fc.constantFrom(...Object.entries(identifiers)),
        fc.tuple(...rows.map(() => fc.boolean())),
      )
      .map(([muddled, [identifier, keep], areRespelt]) => ({
        ...drawn,
        identifier,
        rows: rows.map((row, index) => {
          const { name = '', ...others } = muddled.rows[index] ?? {}
          // The nickname is the first name, since unrelated names with one identifier leave their marks to the teacher.
          const [firstName = ''] = drawn.rows.find(({ student }) => student === row.student)?.name.split(' ') ?? []
          const nickname = name === row.name ? name : firstName
          return { ...row, ...others, name: nickname, ...keep(row, areRespelt[index] === true) }
        }),
      })),
  )
}

/** Hides about half of the answers. */
export function withHiddenAnswers({ items, rows }: Class): fc.Arbitrary<Class> {
  const hiding = fc.record({
    way: fc.constantFrom(...HIDINGS),
    share: fc.integer({ min: 10, max: 99 }).map((percent) => percent / 100),
  })
  const hide = (entry: Entry) =>
    fc.option(hiding, { freq: 2 }).map((drawn) => (drawn && entry.answer ? { ...entry, hiding: drawn } : entry))
  return fc
    .tuple(...rows.map((row) => fc.tuple(...row.entries.map(hide)).map((entries) => ({ ...row, entries }))))
    .map((hidden) => ({ items, rows: hidden }))
}

/** Returns each row's true marks, with null where its student attempted nothing. */
export function knownMarks({ items, rows }: Class): (number | null)[][] {
  return rows.map(({ student }) => {
    const entries = rows.filter((row) => row.student === student).flatMap((row) => row.entries)
    return items.map((item) => entries.find((entry) => entry.item === item && entry.answer)?.answer?.mark ?? null)
  })
}
