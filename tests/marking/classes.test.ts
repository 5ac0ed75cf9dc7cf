// Marks random classes whose marks are known, in each form in which a teacher receives one.
// @module-tag long
import { csvParseRows } from 'd3-dsv'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Adjustments } from '../../src/marking/adjustment.ts'
import { namesAndMarksAsCsv } from '../../src/marking/marksAsCsv.ts'
import { countedMarkOf } from '../../src/marking/missing.ts'
import { scoreOf } from '../../src/marking/score.ts'
import type { Student } from '../../src/marking/student.ts'
import { adjustmentOf, enterForStudent } from '../../src/marking/studentAdjustment.ts'
import { sampleSize } from '../tools/level.ts'
import { FORMATS, type Format, toSource } from './classFiles.ts'
import { markSource } from './markSource.ts'
import {
  type Class,
  knownMarks,
  type Row,
  tidyClass,
  withHiddenAnswers,
  withMistakenIdentifiers,
  withMuddledIdentities,
  withOneIdentifier,
  withSeveralRows,
} from './randomClass.ts'

type Table = (number | null)[][]

async function markRows(drawn: Class, format: Format, ids: readonly string[] = []): Promise<readonly Student[]> {
  return markSource(
    await toSource(drawn, format),
    { ids },
    drawn.items.map(({ id }) => id),
  )
}

/** Returns the marks of each row, by default and once missing answers count as 0. */
async function mark(drawn: Class, format: Format): Promise<{ byDefault: Table; withTick: Table }> {
  const assigned = drawn.items.map(({ id }) => id)
  const students = await markRows(drawn, format)
  // Folders are read in the order of their names.
  const position = (name: string) => drawn.rows.findIndex((row) => row.name === name)
  const ordered = format === 'a folder' ? students.toSorted((a, b) => position(a.name) - position(b.name)) : students
  const marks = (missingAsZero: boolean) =>
    ordered.map((student) => assigned.map((item) => countedMarkOf(student, item, missingAsZero)))
  return { byDefault: marks(false), withTick: marks(true) }
}

const runs = { numRuns: sampleSize(40, 1000) }

describe.each(Object.keys(FORMATS) as Format[])('in %s', (format) => {
  const isForm = format.startsWith('a form')
  const ordinaryClass = isForm ? tidyClass.chain(withSeveralRows) : tidyClass

  test('a tidy class gets every mark, once its missing answers count as 0', async () => {
    // Words without a link are doubtful, since the export may have lost one.
    const withoutLoneRemarks = ({ items, rows }: Class): Class => ({
      items,
      rows: rows.map((row) => (row.entries.some(({ answer }) => answer) ? row : { ...row, remark: '' })),
    })
    const property = fc.property(ordinaryClass.map(withoutLoneRemarks), async (drawn) => {
      const known = knownMarks(drawn)
      const withZeros = known.map((marks) => marks.map((value) => value ?? 0))
      expect(await mark(drawn, format)).toEqual({ byDefault: known, withTick: withZeros })
    })
    await fc.assert(property, runs)
  })

  test('shuffling the rows changes nobody’s mark', async () => {
    const untidy = ordinaryClass.chain(withHiddenAnswers)
    // Two folders cannot have one name.
    const shuffled = (format === 'a folder' ? untidy : untidy.chain(withMuddledIdentities)).chain((drawn) =>
      fc.tuple(fc.constant(drawn), fc.shuffledSubarray([...drawn.rows], { minLength: drawn.rows.length })),
    )
    const property = fc.property(shuffled, async ([drawn, rows]) => {
      const { byDefault, withTick } = await mark(drawn, format)
      const reorder = (table: Table) => rows.map((row) => table[drawn.rows.indexOf(row)])
      expect(await mark({ ...drawn, rows }, format)).toEqual({
        byDefault: reorder(byDefault),
        withTick: reorder(withTick),
      })
    })
    await fc.assert(property, runs)
  })

  test('by default, hiding a student’s only attempt leaves its mark right or empty', async () => {
    const property = fc.property(ordinaryClass.chain(withHiddenAnswers), async (drawn) => {
      const { byDefault } = await mark(drawn, format)
      const rightOrEmpty = knownMarks(drawn).map((marks, row) =>
        marks.map((value, item) => (byDefault[row]?.[item] === null ? null : value)),
      )
      expect(byDefault).toEqual(rightOrEmpty)
    })
    await fc.assert(property, runs)
  })
})

describe.each(['a form’s table', 'a form’s workbook'] as const)('with a chosen identifier, in %s', (format) => {
  const identifiedClass = tidyClass.chain(withSeveralRows).chain(withOneIdentifier)
  const entry = fc.record({
    row: fc.nat(),
    item: fc.nat(),
    typed: fc.constantFrom('0', '1', '2', ''),
    isBeforeChoice: fc.boolean(),
  })

  test('each student gets the marks of their own attempts, unless another column suggests a classmate', async () => {
    const property = fc.property(identifiedClass, async ({ items, rows, identifier }) => {
      const drawn = { items, rows: rows.map((row) => ({ ...row, remark: '' })) }
      const expected = rows.map(({ student }) =>
        items.map((item) => {
          const entries = rows.filter((row) => row.student === student).flatMap((row) => row.entries)
          const marks = new Set(entries.flatMap((entry) => (entry.item === item ? (entry.answer?.mark ?? []) : [])))
          return marks.size > 1 ? null : ([...marks][0] ?? 0)
        }),
      )
      const students = await markRows(drawn, format, [identifier])
      const marks = students.map((student) => items.map(({ id }) => countedMarkOf(student, id, true)))
      const isShared = (row: Row, column: 'email' | 'number') =>
        row[column] !== '' && rows.some((other) => other.student !== row.student && other[column] === row[column])
      const differ = (a: string, b: string) => a !== '' && b !== '' && a !== b
      // Two rows that only their name joins may be namesakes, such as Hùng and Hưng.
      const areNamesakes = (a: Row, b: Row) =>
        differ(a.number, b.number) || (differ(a.email, b.email) && a.name.toLowerCase() !== b.name.toLowerCase())
      const hasNamesake = (row: Row) =>
        identifier === 'Name' && rows.some((other) => other.student === row.student && areNamesakes(row, other))
      const doubted = rows.filter((row) => isShared(row, 'email') || isShared(row, 'number') || hasNamesake(row))
      const mayBeEmpty = (index: number) => doubted.some(({ student }) => student === rows[index]?.student)
      expect(marks).toEqual(
        expected.map((own, row) =>
          own.map((mark, item) => (mayBeEmpty(row) && marks[row]?.[item] === null ? null : mark)),
        ),
      )
    })
    await fc.assert(property, runs)
  })

  test('each student has one line and one total, whatever the teacher entered before or after', async () => {
    const untidy = identifiedClass.chain((drawn) => withHiddenAnswers(drawn).map((hidden) => ({ ...drawn, ...hidden })))
    const property = fc.property(untidy, fc.array(entry), fc.boolean(), async (drawn, entries, missingAsZero) => {
      const [before, students] = [await markRows(drawn, format), await markRows(drawn, format, [drawn.identifier])]
      const points = new Map(drawn.items.map(({ id }) => [id, 2]))
      let adjustments: Adjustments = {}
      for (const { row, item, typed, isBeforeChoice } of entries) {
        const student = (isBeforeChoice ? before : students)[row % students.length] as Student
        const entered = { points: { [drawn.items[item % points.size]?.id ?? '']: typed } }
        adjustments = enterForStudent(student, adjustments, entered, points)
      }

      const scores = students.map((row) => scoreOf(row, points, missingAsZero, adjustmentOf(row, adjustments)))
      const totals = new Map(drawn.rows.map(({ student }, index) => [student, scores[index]?.earned]))
      expect(scores.map(({ earned }) => earned)).toEqual(drawn.rows.map(({ student }) => totals.get(student)))
      expect(scores.filter(({ isOutdated }) => isOutdated)).toEqual([])
      const [, ...lines] = csvParseRows(namesAndMarksAsCsv(students, 'en', { points, missingAsZero, adjustments }))
      expect(lines.map(([, total]) => total)).toEqual([...totals.values()].map((total) => String(total ?? '')))
    })
    await fc.assert(property, runs)
  })
})

describe.each([[[]], [['Name']], [['Email']], [['Student number']], [['Student number', 'Name']]])(
  'with mistaken identifiers, and the choice %j',
  (ids: string[]) => {
    const mistakenClass = tidyClass.chain(withSeveralRows).chain(withMistakenIdentifiers)
    const markForm = (drawn: Class) => markRows(drawn, 'a form’s table', ids)
    const marksOf = (students: readonly Student[], { items }: Class, missingAsZero: boolean) =>
      students.map((student) => items.map(({ id }) => countedMarkOf(student, id, missingAsZero)))
    const sortWords = (name: string) => name.toLowerCase().split(' ').sort().join(' ')

    test('no name vanishes, or gets a mark that only another name earned', async () => {
      const property = fc.property(mistakenClass, async (drawn) => {
        const students = await markForm(drawn)
        const points = new Map(drawn.items.map(({ id }) => [id, 1]))
        const [, ...lines] = csvParseRows(namesAndMarksAsCsv(students, 'en', { points, missingAsZero: true }))
        const listed = lines.flatMap(([names = '']) => names.replace(/ \(.*?\)/g, '').split(' / ')).map(sortWords)
        expect(new Set(listed)).toEqual(new Set(drawn.rows.map(({ name }) => sortWords(name))))

        const [byDefault, withTick] = [marksOf(students, drawn, false), marksOf(students, drawn, true)]
        for (const [index, { name }] of drawn.rows.entries()) {
          const sameName = drawn.rows.filter((row) => sortWords(row.name) === sortWords(name))
          for (const item of drawn.items.keys()) {
            const earned = sameName.flatMap(({ entries }) => entries[item]?.answer?.mark ?? [])
            expect([null, ...earned]).toContain(byDefault[index]?.[item])
            expect([null, 0, ...earned]).toContain(withTick[index]?.[item])
          }
        }
      })
      await fc.assert(property, runs)
    })

    test('a student has two different marks only if two chosen values, or both two addresses and two numbers, tell their rows apart', async () => {
      const columns =
        ids.length === 0 ? (['email', 'number'] as const) : ([ids.includes('Email') ? 'email' : 'number'] as const)
      const identifies = (value: string) => !['', '2.03E+07'].includes(value)
      const areToldApart = (a: Row, b: Row) =>
        String(ids) !== 'Name' &&
        columns.every((column) => a[column] !== b[column] && identifies(a[column]) && identifies(b[column]))
      const property = fc.property(mistakenClass, async (drawn) => {
        const marks = marksOf(await markForm(drawn), drawn, true)
        const rows = drawn.rows.map((row, index) => ({ ...row, marks: marks[index] ?? [] }))
        for (const student of new Set(rows.map((row) => row.student))) {
          const own = rows.filter((row) => row.student === student)
          if (own.some((a) => own.some((b) => areToldApart(a, b)))) continue
          for (const item of drawn.items.keys())
            expect(new Set(own.flatMap((row) => row.marks[item] ?? [])).size).toBeLessThan(2)
        }
      })
      await fc.assert(property, runs)
    })

    test('shuffling the rows changes nobody’s mark', async () => {
      const shuffled = mistakenClass.chain((drawn) =>
        fc.tuple(fc.constant(drawn), fc.shuffledSubarray([...drawn.rows], { minLength: drawn.rows.length })),
      )
      const property = fc.property(shuffled, async ([drawn, rows]) => {
        const marks = marksOf(await markForm(drawn), drawn, true)
        const reordered = rows.map((row) => marks[drawn.rows.indexOf(row)])
        expect(marksOf(await markForm({ ...drawn, rows }), drawn, true)).toEqual(reordered)
      })
      await fc.assert(property, runs)
    })
  },
)
