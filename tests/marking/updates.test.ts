// Enters points in random classes, and updates each with a newer export whose rows were added, removed, sorted, edited and
// corrected. Every entry names its student, so a test can tell whom it was meant for.
// @module-tag long
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Adjustments } from '../../src/marking/adjustment.ts'
import { COMMENT } from '../../src/marking/hashAnswer.ts'
import { nullIfRefused } from '../../src/marking/inputError.ts'
import { type MarkingWork, readMarkingFile, writeMarkingFile } from '../../src/marking/markingFile.ts'
import { EXPLANATION } from '../../src/marking/points.ts'
import { rowsOf, type Student } from '../../src/marking/student.ts'
import { adjustmentOf, enterForStudent } from '../../src/marking/studentAdjustment.ts'
import { applyUpdate, listLosses, needsConsent, prepareUpdate } from '../../src/marking/update/classUpdate.ts'
import { sampleSize } from '../tools/level.ts'
import { type Format, toSource } from './classFiles.ts'
import { markSource, markSubmissions } from './markSource.ts'
import {
  type Class,
  type NewerRow,
  newerExport,
  type Row,
  type RowChange,
  tidyClass,
  withSeveralRows,
} from './randomClass.ts'

/** A drawn row, and the same row once marked. */
interface Marked<Drawn extends Row> {
  readonly row: Drawn
  readonly student: Student
}

interface DrawnUpdate {
  readonly drawn: Class
  /** Those of the newer export. */
  readonly rows: readonly NewerRow[]
  /** Where the teacher enters something, modulo the numbers of rows and of parts. */
  readonly entries: readonly { readonly row: number; readonly part: number }[]
}

const entry = fc.record({ row: fc.nat(), part: fc.nat() })
const entryFor = ({ student }: Row): string => String(student + 1)
const listParts = ({ items }: Class): string[] => [...items.map(({ id }) => id), EXPLANATION, COMMENT]

async function markRows<Drawn extends Row>(work: MarkingWork, rows: readonly Drawn[]): Promise<Marked<Drawn>[]> {
  const students = await markSource(work.source, work.choice, work.assigned)
  expect(students).toHaveLength(rows.length)
  // Folders are read in the order of their names.
  return rows.map((row, index) => ({
    row,
    student: (work.source.folder ? students.find(({ name }) => name === row.name) : students[index]) as Student,
  }))
}

/** Returns the entries that the student's rows show, by part. */
function entriesOf(student: Student, adjustments: Adjustments): Record<string, string> {
  const { points, comment } = adjustmentOf(student, adjustments)
  return { ...points, ...(comment && { [COMMENT]: comment }) }
}

const runs = { numRuns: sampleSize(20, 400) }

describe.each<[Format, string[], string[]]>([
  ['a form’s table', [], ['Email']],
  ['a form’s table', ['Student number'], ['Email']],
  ['a form’s workbook', ['Email'], ['Student number']],
  ['a list', [], ['name']],
  ['a folder', [], []],
])('in %s, with the identifier %j and then %j', (format, ids, laterIds) => {
  const isForm = format.startsWith('a form')

  /** Returns what a row hands in for a part, or '' if nothing. A list has no room for a remark. */
  function answerTo(part: string, { entries, remark }: Row): string {
    const links = entries.filter(({ item }) => [item.id, COMMENT].includes(part)).map(({ answer }) => answer?.link)
    const hasWords = format !== 'a list' && [EXPLANATION, COMMENT].includes(part)
    return [...links, hasWords ? remark : ''].join('')
  }

  function drawUpdate(changes?: readonly RowChange[]): fc.Arbitrary<DrawnUpdate> {
    const former = format === 'a folder' ? tidyClass : tidyClass.chain(withSeveralRows)
    return (
      former
        .chain((drawn) =>
          fc.tuple(
            fc.constant(drawn),
            newerExport(drawn, isForm, changes),
            fc.array(entry, { minLength: 8, maxLength: 30 }),
          ),
        )
        // Two folders cannot have one name.
        .map(([drawn, rows, entries]) => ({
          drawn,
          entries,
          rows: format === 'a folder' ? [...new Map(rows.map((row) => [row.name, row])).values()] : rows,
        }))
        .filter(({ rows }) => rows.length > 1)
    )
  }

  /** Returns null if the update is refused. Otherwise the teacher agrees to it, saves the marking and opens it again. */
  async function update({ drawn, rows, entries }: DrawnUpdate) {
    const parts = listParts(drawn)
    const points = new Map(parts.map((part) => [part, 1000]))
    const source = await toSource(drawn, format)
    const assigned = drawn.items.map(({ id }) => id)
    const opened = { source, choice: { ids }, assigned, typedPoints: {}, missingAsZero: false, adjustments: {} }
    const before = await markRows(opened, drawn.rows)
    let adjustments: Adjustments = {}
    for (const { row: index, part } of entries) {
      const { row, student } = before[index % before.length] as Marked<Row>
      const id = parts[part % parts.length] ?? ''
      const entered = id === COMMENT ? { comment: entryFor(row) } : { points: { [id]: entryFor(row) } }
      adjustments = enterForStudent(student, adjustments, entered, points)
    }

    const newer = await toSource({ ...drawn, rows }, format)
    const prepared = await prepareUpdate({ ...opened, adjustments }, newer, markSubmissions).catch(nullIfRefused)
    if (!prepared) return null
    const losses = listLosses(prepared, adjustments)
    const { counts, ...updated } = applyUpdate(prepared, adjustments)
    const saved = writeMarkingFile({ ...opened, source: newer, choice: prepared.choice, ...updated })
    const work = readMarkingFile(new TextEncoder().encode(saved))
    const after = await markRows<NewerRow>(work, rows)
    return { before, adjustments, isAsked: needsConsent(prepared, losses), losses, counts, work, after }
  }

  test('no entry is lost without a question, reaches another student, or applies unnoticed to another answer', async () => {
    const property = fc.property(drawUpdate(), async (change) => {
      const result = await update(change)
      if (!result) {
        const unchanged = change.rows.filter(({ origin = -1, ...row }) =>
          isDeepStrictEqual(row, change.drawn.rows[origin]),
        )
        expect(unchanged).toEqual([])
        return
      }
      const { before, adjustments, isAsked, losses, work, after } = result

      for (const { row, student } of before) {
        const isNamed = losses.removed.some(
          ({ submission, entries }) => entries === 'deleted' && submission.row === student.row,
        )
        const own = after.filter((newer) => newer.row.student === row.student)
        // A conflict shows its entries too, and asks which one counts.
        const kept = own.flatMap(({ student: newer }) =>
          Object.keys({ ...entriesOf(newer, work.adjustments), ...adjustmentOf(newer, work.adjustments).conflicts }),
        )
        if (isNamed) expect(isAsked).toBe(true)
        else expect(kept).toEqual(expect.arrayContaining(Object.keys(entriesOf(student, adjustments))))
      }

      const afterChoice = await markRows({ ...work, choice: { ...work.choice, ids: laterIds } }, change.rows)
      for (const marked of [after, afterChoice])
        for (const { row, student } of marked) {
          const entries = entriesOf(student, work.adjustments)
          for (const typed of Object.values(entries)) expect(typed).toBe(entryFor(row))

          const { outdated } = adjustmentOf(student, work.adjustments)
          const joined = marked.filter((other) => rowsOf(student).some((own) => own.row === other.student.row))
          const formerRows = change.drawn.rows.filter((former) => former.student === row.student)
          for (const part of Object.keys(entries).filter((id) => !outdated.includes(id))) {
            const seen = formerRows.map((former) => answerTo(part, former))
            const answers = joined.map((other) => answerTo(part, other.row))
            for (const answer of answers) expect(['', ...seen]).toContain(answer)
            if (formerRows.length === 1 && row.origin !== undefined) expect(answers).toContain(seen[0])
          }
        }
    })
    await fc.assert(property, runs)
  })

  test('late students and another order ask nothing, and leave every entry as it was', async () => {
    const property = fc.property(drawUpdate(['kept']), async (drawn) => {
      const result = await update(drawn)
      if (!result) return expect.unreachable()
      const { before, adjustments, isAsked, counts, work, after } = result
      expect(isAsked).toBe(false)
      expect(counts).toEqual({ added: after.length - before.length, changed: 0, removed: 0, unchanged: before.length })
      const listEntries = (marked: readonly Marked<Row>[], entered: Adjustments) =>
        marked
          .map(({ row, student }) => ({ row, entries: entriesOf(student, entered), ...adjustmentOf(student, entered) }))
          .filter(({ entries }) => Object.keys(entries).length > 0)
          .map(({ row, entries, outdated }) => JSON.stringify([row.student, Object.entries(entries).sort(), outdated]))
          .sort()
      expect(listEntries(after, work.adjustments)).toEqual(listEntries(before, adjustments))
    })
    await fc.assert(property, runs)
  })
})
