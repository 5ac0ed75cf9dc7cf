// Marks random classes whose marks are known, in each form in which a teacher receives one.
// @module-tag long
import * as fc from 'fast-check'
import { afterAll, describe, expect, test } from 'vitest'
import { createGraderPool } from '../../src/cli/threads/graders.ts'
import type { LinkResult } from '../../src/marking/linkResult.ts'
import { markClass } from '../../src/marking/marks.ts'
import { countedMarkOf } from '../../src/marking/missing.ts'
import { readClass, toClassSource } from '../../src/marking/reading/classSource.ts'
import { type LinkJob, verifyLink } from '../../src/marking/verifyLink.ts'
import type { Grade } from '../../src/runs/grading/gradeResult.ts'
import { sampleSize } from '../tools/level.ts'
import { toInputFile } from '../tools/workbook.ts'
import { FORMATS } from './classFiles.ts'
import {
  type Class,
  knownMarks,
  tidyClass,
  withHiddenAnswers,
  withMuddledIdentities,
  withSeveralRows,
} from './randomClass.ts'

type Format = keyof typeof FORMATS
type Table = (number | null)[][]

// The classes share a few answers, and each is judged only once.
const knownGrades = new Map<string, Grade>()
const knownResults = new Map<string, Promise<LinkResult>>()

const graders = createGraderPool()
afterAll(() => graders.close())

function verifyOnce(job: LinkJob): Promise<LinkResult> {
  const key = JSON.stringify(job)
  const result = knownResults.get(key) ?? verifyLink(job)
  knownResults.set(key, result)
  return result
}

/** Returns the marks of each row, by default and once missing answers count as 0. */
async function mark(drawn: Class, format: Format): Promise<{ byDefault: Table; withTick: Table }> {
  const assigned = drawn.items.map(({ id }) => id)
  const inputs = Object.entries(FORMATS[format](drawn)).map(([name, content]) => toInputFile(name, content))
  const { submissions } = await readClass(await toClassSource(inputs), {}, assigned)
  const { students } = await markClass(submissions, {
    assigned,
    knownGrades,
    startWorkers: () => ({ run: verifyOnce, close: () => {} }),
    startGraders: () => ({ ...graders, close: () => {} }),
  })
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
