// Enters points in random classes, and updates each with a newer export whose rows were added, removed, sorted, edited and
// corrected. Every entry names its student, so a test can tell whom it was meant for.
// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Adjustments } from '../../src/marking/adjustment.ts'
import { COMMENT } from '../../src/marking/hashAnswer.ts'
import { nullIfRefused } from '../../src/marking/inputError.ts'
import { type MarkingWork, readMarkingFile, writeMarkingFile } from '../../src/marking/markingFile.ts'
import { EXPLANATION } from '../../src/marking/points.ts'
import { rowsOf, type Student } from '../../src/marking/student.ts'
import { adjustmentOf, enterForStudent } from '../../src/marking/studentAdjustment.ts'
import { sampleSize } from '../tools/level.ts'
import { textOf } from './classFiles.ts'
import { markSource } from './markSource.ts'
import { type Export, type FormRow, formerExport, newerExport, ROW_CHANGES, type RowChange } from './randomUpdate.ts'
import { SETTINGS } from './updateFiles.ts'
import { addFromMoodle, isMoodleWork, updateWork } from './updateWork.ts'

/** A drawn row once it is marked, with the entries that it shows. */
interface Marked {
  readonly row: FormRow
  readonly student: Student
  /** The drawn rows that are marked with it. */
  readonly joined: readonly FormRow[]
  /** By part. */
  readonly entries: Readonly<Record<string, string>>
  readonly outdated: readonly string[]
  readonly conflicts: readonly string[]
}

interface DrawnUpdate {
  readonly former: Export
  readonly newer: Export
  /** Where the teacher enters something, modulo the numbers of rows and of parts. */
  readonly entries: readonly { readonly row: number; readonly part: number }[]
  /** Whether the teacher moves a removed row's entries to the row that it has become. */
  readonly moves: boolean
}

const entry = fc.record({ row: fc.nat(), part: fc.nat() })
const entryFor = ({ student }: FormRow): string => String(student + 1)

async function markRows(work: MarkingWork, rows: readonly FormRow[]): Promise<Marked[]> {
  const students = await markSource(work.source, work.choice, work.assigned)
  expect(students).toHaveLength(rows.length)
  // Folders are read in the order of their names.
  const ordered = rows.map(
    (row, index) => (work.source.table ? students[index] : students.find(({ name }) => name === row.name)) as Student,
  )
  return ordered.map((student, index) => {
    const { points, comment, outdated, conflicts } = adjustmentOf(student, work.adjustments)
    return {
      row: rows[index] as FormRow,
      student,
      joined: rows.filter((_, other) => rowsOf(student).some(({ row }) => row === ordered[other]?.row)),
      entries: { ...points, ...(comment && { [COMMENT]: comment }) },
      outdated,
      conflicts: Object.keys(conflicts),
    }
  })
}

const runs = { numRuns: sampleSize(10, 100) }

describe.each(Object.entries(SETTINGS))('in %s', (_, setting) => {
  const { holds, choice = {}, otherSheet, laterIds } = setting
  const held = (row: FormRow, ...keys: typeof holds) => keys.map((key) => (holds.includes(key) && row[key]) || '')
  const wordsIn = (row: FormRow) => held(row, 'remark', 'short', 'aside', 'extra')

  /** Returns what the rows hand in for a part. An item without a link may be answered in words. */
  function listAnswers(part: string, rows: readonly FormRow[], seen: readonly FormRow[]): string[] {
    const linksIn = ({ entries }: FormRow) =>
      entries.flatMap(({ item, answer }) => ([item.id, COMMENT].includes(part) && answer?.link) || [])
    const hasWords = part === COMMENT || !seen.some((row) => linksIn(row).length > 0)
    const answers = rows.map((row) => [
      ...linksIn(row),
      ...held(row, 'address', 'report'),
      ...(hasWords ? wordsIn(row) : []),
    ])
    return [...new Set(answers.map((pieces) => pieces.filter(Boolean).join(' ')))].filter(Boolean).sort()
  }

  /** Without identifiers or dates, two students can have the same line. */
  function mayBeOne(a: FormRow, b: FormRow): boolean {
    const lineOf = (row: FormRow) => {
      const links = row.entries.map(textOf).filter(Boolean).join(' ') || row.entries[0]?.item.untouched
      return String([links, held(row, ...holds)])
    }
    return a.student === b.student || (!setting.hasIdentifiers && lineOf(a) === lineOf(b))
  }

  function drawUpdate(changes: readonly RowChange[]): fc.Arbitrary<DrawnUpdate> {
    const hasNamesakes = ({ rows }: Export) => new Set(rows.map(({ name }) => name)).size < rows.length
    return formerExport(setting).chain((former) =>
      fc.record({
        former: fc.constant(former),
        // Two folders cannot have one name.
        newer: newerExport(former, setting, changes).filter(
          (newer) => setting.hasIdentifiers || !setting.hasOneRowEach || !hasNamesakes(newer),
        ),
        entries: fc.array(entry, { minLength: 8, maxLength: 30 }),
        moves: fc.boolean(),
      }),
    )
  }

  async function enterInClass({ former, entries }: DrawnUpdate): Promise<MarkingWork> {
    const assigned = former.items.map(({ id }) => id)
    const parts = [...assigned, EXPLANATION, COMMENT]
    const points = new Map(parts.map((part) => [part, 1000]))
    const source = await setting.write(former, false)
    const opened = { source, choice, assigned, typedPoints: {}, missingAsZero: false, adjustments: {} }
    const marked = await markRows(opened, former.rows)
    let adjustments: Adjustments = {}
    for (const { row: index, part } of entries) {
      const { row, student } = marked[index % marked.length] as Marked
      const id = parts[part % parts.length] ?? ''
      const entered = id === COMMENT ? { comment: entryFor(row) } : { points: { [id]: entryFor(row) } }
      adjustments = enterForStudent(student, adjustments, entered, points)
    }
    return { ...opened, adjustments }
  }

  /** Returns null if the update is refused. Otherwise the teacher agrees to it, saves the marking and opens it again. */
  async function update(drawn: DrawnUpdate) {
    const work = await enterInClass(drawn)
    const before = await markRows(work, drawn.former.rows)
    const source = await setting.write(drawn.newer, true)
    const newRows = await markRows({ ...work, source, adjustments: {} }, drawn.newer.rows)
    const targetOf = (former: number) =>
      newRows.find(({ row }) => drawn.moves && before[row.origin ?? -1]?.student.row === former)?.student.row
    const result = (await isMoodleWork(work))
      ? { work: await addFromMoodle(work, source) }
      : await updateWork({ ...work, choice: otherSheet ?? choice }, source, ({ submission }) =>
          targetOf(submission.row),
        ).catch(nullIfRefused)
    if (!result) return null
    const saved = writeMarkingFile({ ...result.work, ...(otherSheet && { choice }) })
    const reopened = readMarkingFile(new TextEncoder().encode(saved))
    const question = 'removed' in result ? result : null
    return { before, question, work: reopened, after: await markRows(reopened, drawn.newer.rows) }
  }

  test('no entry is lost without a question, reaches another student, or stays live on a changed answer', async () => {
    const property = fc.property(drawUpdate(setting.changes ?? ROW_CHANGES), async (drawn) => {
      const { former, newer } = drawn
      const result = await update(drawn)
      if (!result) {
        const isUntouched = ({ origin = -1, ...row }: FormRow) =>
          JSON.stringify(row) === JSON.stringify(former.rows[origin])
        const isComparable = (row: FormRow) =>
          !(setting.lacksSizes && row.report) && newer.rows.every((other) => other === row || !mayBeOne(row, other))
        expect(newer.rows.filter(isUntouched).filter(isComparable)).toEqual([])
        return
      }
      const { before, question, work, after } = result

      for (const { row, student, entries } of before) {
        const own = after.filter((other) => mayBeOne(row, other.row))
        const isMoved = question?.moves.some((move) => move.former.row === student.row)
        const isNamed = question?.removed.some((one) => one.entries === 'deleted' && one.submission.row === student.row)
        // A conflict shows its entries too, and asks which one counts.
        const kept = own.flatMap((other) => [...Object.keys(other.entries), ...other.conflicts])
        if (!question && own.length === 0)
          expect(work.adjustments[student.keys[0] ?? '']?.points ?? {}).toMatchObject(withoutComment(entries))
        else if (isNamed && !isMoved) expect(question?.isAsked).toBe(true)
        else expect(kept).toEqual(expect.arrayContaining(Object.keys(entries)))
      }

      for (const { row, joined, entries, outdated } of after)
        for (const [part, typed] of Object.entries(entries)) {
          const origins = before.filter((other) => other.entries[part] === typed && mayBeOne(other.row, row))
          expect(origins).not.toEqual([])
          const seen = origins.map((origin) => listAnswers(part, origin.joined, origin.joined))
          const isSame = origins.some(
            (origin, index) => String(seen[index]) === String(listAnswers(part, joined, origin.joined)),
          )
          expect(isSame || outdated.includes(part), `${part} of ${row.name}`).toBe(true)
        }

      // The teacher has seen all the former rows that this choice may join, but not the new ones.
      const afterChoice = laterIds
        ? await markRows({ ...work, choice: { ...work.choice, ids: laterIds } }, newer.rows)
        : []
      for (const { joined, entries, outdated } of afterChoice) {
        const seen = former.rows.filter((other) => joined.some((row) => mayBeOne(other, row)))
        for (const typed of Object.values(entries))
          expect(seen.map(entryFor)).toEqual(expect.arrayContaining(typed.split('\n\n')))
        for (const part of Object.keys(entries).filter((id) => !outdated.includes(id)))
          expect(listAnswers(part, seen, seen)).toEqual(expect.arrayContaining(listAnswers(part, joined, seen)))
      }
    })
    await fc.assert(property, runs)
  })

  test.skipIf(setting.lacksSizes)(
    'late students, notes, sorting and saving again ask nothing, and leave every entry as it was',
    async () => {
      const property = fc.property(drawUpdate([]), async (drawn) => {
        const { before, question, after } = (await update(drawn)) ?? expect.unreachable()
        const added = otherSheet ? 0 : after.length - before.length
        const counts = { added, changed: 0, removed: 0, unchanged: otherSheet ? 1 : before.length }
        if (question) expect(question).toMatchObject({ isAsked: false, counts })
        const listEntries = (marked: readonly Marked[]) =>
          marked
            .filter(({ entries }) => Object.keys(entries).length > 0)
            .map(({ row, entries, outdated }) =>
              JSON.stringify([holds.length > 0 && row.student, Object.entries(entries).sort(), outdated]),
            )
            .sort()
        expect(listEntries(after)).toEqual(listEntries(before))
      })
      await fc.assert(property, runs)
    },
  )
})

function withoutComment({ [COMMENT]: _, ...points }: Marked['entries']): Marked['entries'] {
  return points
}
