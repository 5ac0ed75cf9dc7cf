// Draws a class and a newer export of it. Each new row says which former one it was, so the right update is known.
import * as fc from 'fast-check'
import { type Class, entryFor, type Row, tidyClass, withSeveralRows } from './randomClass.ts'

export interface FormRow extends Row {
  readonly sentAt: number
  /** An answer of a word or two, which is not read as an explanation. */
  readonly short: string
  /** An address that is not a run. */
  readonly address: string
  /** The answer to “Anything else?”. */
  readonly aside: string
  /** The answer to a question that only a newer form may have. */
  readonly extra: string
  /** In a newer export, the index of the former row. */
  readonly origin?: number
}

/** What happens to a whole table between two exports. None of it changes an answer. */
export interface Rewriting {
  /** In Windows-1252, with other spaces and dates, and without leading zeros. */
  readonly isSavedAgain?: boolean
  readonly hasNotes?: boolean
  readonly hasSplitNames?: boolean
  readonly hasOtherOrder?: boolean
}

export interface Export extends Class, Rewriting {
  readonly rows: readonly FormRow[]
  /** Set if a form that had no identifier now has the student numbers. */
  readonly gainsNumbers?: boolean
}

export interface Population {
  /** True if an address or a number tells namesakes apart. */
  readonly hasIdentifiers?: boolean
  readonly hasOneRowEach?: boolean
}

/** What can happen to a row between two exports. Unlike an edited row, a retouched or corrected one keeps its date. */
export const ROW_CHANGES = ['kept', 'removed', 'edited', 'retouched', 'corrected', 'sent again', 'replaced'] as const

export type RowChange = (typeof ROW_CHANGES)[number]

/** The first two of each kind are twins: they differ by a symbol or a digit, or have the same size. */
const PIECES = {
  remark: [
    'Safe only if the votes are < n/2, after 1.5 s',
    'Safe only if the votes are > n/2, after 15 s',
    'Both sides have ≥ 2 nodes, so each elects a leader.',
    '',
  ],
  short: ['<', '>', 'split brain', 'quorum', '3', ''],
  address: ['https://drive.example/file/1', 'https://drive.example/file/2', '', '', '', ''],
  report: ['first', 'other', 'a longer one', '', '', ''],
} as const
const LATE_NAMES = ['Omar Diaz', 'Zoé Lee', 'Ann Roy']
/** The last two change the guess about their column. */
const LATE_ASIDES = ['No', 'I am sorry that this is late because I was ill', 'https://example.edu/#/saga?seed=3&end']

const pieces = fc.record({
  remark: fc.constantFrom(...PIECES.remark),
  short: fc.constantFrom(...PIECES.short),
  address: fc.constantFrom(...PIECES.address),
  report: fc.constantFrom(...PIECES.report),
})
const onePiece = fc.oneof(
  ...Object.entries(PIECES).map(([key, values]) => fc.constantFrom(...values).map((value) => ({ [key]: value }))),
)
const rewriting = fc.record({
  isSavedAgain: fc.boolean(),
  hasNotes: fc.boolean(),
  hasSplitNames: fc.boolean(),
  hasOtherOrder: fc.boolean(),
})

const workFor = ({ items }: Class) =>
  fc.tuple(fc.tuple(...items.map(entryFor)), pieces).map(([entries, others]) => ({ entries, ...others }))

export function formerExport({ hasOneRowEach }: Population): fc.Arbitrary<Export> {
  const complete = (row: Row, sentAt: number) =>
    fc
      .tuple(pieces, fc.constantFrom('', 'No', 'Thanks'))
      .map(([own, aside]): FormRow => ({ ...row, ...own, number: `0${row.number}`, sentAt, aside, extra: '' }))
  return (hasOneRowEach ? tidyClass : tidyClass.chain(withSeveralRows)).chain(({ items, rows }) =>
    fc.tuple(...rows.map(complete)).map((completed) => ({ items, rows: completed })),
  )
}

/** The rows undergo these changes, late students are added, and the file is sorted anew and perhaps rewritten. */
export function newerExport(
  former: Export,
  population: Population,
  changes: readonly RowChange[],
): fc.Arbitrary<Export> {
  const changed = former.rows.map((row, origin) => changeRow({ ...row, origin }, former, population, changes))
  const late = LATE_NAMES.map((name, index) => {
    const names = [name, ...(population.hasIdentifiers ? former.rows.slice(0, 1).map((row) => row.name) : [])]
    return fc.array(
      fc.constantFrom(...names).chain((own) => lateRow(former, own, 100 + index)),
      { maxLength: 1 },
    )
  })
  const rows = fc
    .tuple(fc.tuple(...changed, ...late), fc.nat(8))
    .map(([lists, student]) =>
      // One student's name is corrected in all their rows.
      lists
        .flat()
        .map((row) =>
          changes.includes('corrected') && row.student === student ? { ...row, name: `Dr ${row.name}` } : row,
        ),
    )
    .filter((newer) => newer.length > 1 && newer.some(({ entries }) => entries.some(({ answer }) => answer)))
    .chain((newer) => fc.shuffledSubarray(newer, { minLength: newer.length }))
  const gainsNumbers = fc.constantFrom(false, changes.includes('sent again'))
  return fc.tuple(rows, rewriting, gainsNumbers).map(([newer, rewritten, hasNumbers]) => ({
    ...rewritten,
    items: former.items,
    rows: newer,
    gainsNumbers: hasNumbers,
  }))
}

/** A late student often hands in the same work as a classmate. */
function lateRow(former: Export, name: string, student: number): fc.Arbitrary<FormRow> {
  const copies = former.rows.map(({ entries, remark, short, address, report = '' }) => ({
    entries,
    remark,
    short,
    address,
    report,
  }))
  const identity = { student, name, email: `late${student}@example.edu`, number: `0${20_270_100 + student}` }
  return fc
    .tuple(fc.oneof(workFor(former), fc.constantFrom(...copies)), fc.constantFrom(...LATE_ASIDES))
    .map(([work, aside]) => ({ ...identity, ...work, aside, extra: '', sentAt: 200 + student }))
}

function changeRow(
  row: FormRow,
  former: Export,
  { hasIdentifiers, hasOneRowEach }: Population,
  changes: readonly RowChange[],
): fc.Arbitrary<FormRow[]> {
  const { origin = 0, ...sameStudent } = row
  const later = { sentAt: 100 + origin }
  const renamed = { ...row, name: `${row.name} Jr` }
  const correction = fc.constantFrom<Partial<FormRow>>(
    { name: renamed.name },
    { name: row.name.replace(/(?<=^.)./, 'x') },
    { name: row.name.toLowerCase() },
    { email: row.email.replace('example', 'exmaple') },
    { number: row.number.replace('27', '72') },
  )
  const twins = Object.entries(PIECES).flatMap(([key, [a, b]]): Partial<FormRow> | [] => {
    const own = row[key as keyof typeof PIECES]
    return own === a ? { [key]: b } : own === b ? { [key]: a } : []
  })
  const edit = fc.oneof(workFor(former), onePiece, fc.constantFrom<Partial<FormRow>>(...twins, { extra: 'a majority' }))
  // Without identifiers, nothing tells a namesake who takes a student's place from that student.
  const namesake = lateRow(former, row.name, 110 + origin)
  const results: Record<RowChange, fc.Arbitrary<FormRow[]>> = {
    kept: fc.constant([row]),
    removed: fc.constant([]),
    edited: edit.map((edited) => [{ ...row, ...edited, ...later }]),
    retouched: edit.map((edited) => [{ ...row, ...edited }]),
    corrected: fc
      .tuple(correction, fc.oneof(fc.constant({}), edit))
      .map(([who, what]) => [{ ...row, ...who, ...what }]),
    'sent again': workFor(former).map((work) => (hasOneRowEach ? [row] : [row, { ...sameStudent, ...work, ...later }])),
    replaced: namesake.map((other) => (hasIdentifiers ? [other] : [renamed, other])),
  }
  return fc.oneof(results.kept, ...changes.map((name) => results[name]))
}
