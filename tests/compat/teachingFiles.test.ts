// The plans, plan links, saved markings and progress files of releases b1056470, 1.1.0 and 1.8.0 onwards must keep opening.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { BUILT_INS } from '../../src/app/learn/course/builtIns.ts'
import { isPartDone, partKey } from '../../src/app/learn/course/planProgress.ts'
import { loadBrief } from '../../src/app/teach/projector/brief.ts'
import { createGraderPool } from '../../src/cli/threads/graders.ts'
import { applyConversions, findConversions } from '../../src/marking/formerHashes.ts'
import { readMarkingFile } from '../../src/marking/markingFile.ts'
import { markClass } from '../../src/marking/marks.ts'
import type { FileChoice } from '../../src/marking/reading/classFile.ts'
import { readClass } from '../../src/marking/reading/classSource.ts'
import { scoreOf } from '../../src/marking/score.ts'
import { adjustmentOf } from '../../src/marking/studentAdjustment.ts'
import { verifyLink } from '../../src/marking/verifyLink.ts'
import { readRunFile } from '../../src/runs/files/readRunFile.ts'
import { isLinked } from '../../src/runs/plans/plan.ts'
import { parsePlanFile } from '../../src/runs/plans/planFile.ts'
import { readPlanLink } from '../../src/runs/plans/planLink.ts'
import { readPlanFile } from '../../src/runs/plans/readPlan.ts'
import { parseProgressFile } from '../../src/runs/progress/progressFile.ts'
import { readFiles } from '../marking/classFiles.ts'
import { markSource } from '../marking/markSource.ts'
import { addFromMoodle } from '../marking/updateWork.ts'
import { buildArchive } from '../tools/archive.ts'

const read = (name: string) => readFileSync(join(import.meta.dirname, 'files', name))

test('a plan file opens with every kind of part', () => {
  const parts = [4, 5, 5, 5, 20, 10].map((minutes) => ({ minutes }))
  expect(parsePlanFile(read('plan.json').toString())).toMatchObject({
    plan: { title: { en: 'Week 3: transactions' }, parts },
  })
})

test('a plan file of format 2 keeps its objectives, its checked task and its practice', () => {
  expect(parsePlanFile(read('plan-2.json').toString())).toMatchObject({
    plan: {
      objectives: { en: 'Explain a retry storm.', fr: 'Expliquer une tempête de retries.' },
      parts: [
        { kind: 'story', id: 'half-done' },
        { kind: 'task', instructions: { en: 'Turn the outbox off. What changes?' } },
        { kind: 'checkedTask', id: 'calm-the-storm', notes: { en: 'Due on Friday.' } },
        { kind: 'practice', id: 'vote', minutes: 12 },
        { kind: 'exercise', id: 'token-bucket' },
      ],
    },
  })
})

test.each([
  ['file', () => readPlanFile(read('plan-3.json').toString())],
  ['link', () => readPlanLink(read('plan-link-3.txt').toString(), BUILT_INS)],
])('the %s of a plan of format 3 keeps its slides, its lessons, its step and its situation', async (_, open) => {
  const result = await open()
  const parts = 'plan' in result ? result.plan.parts : []
  expect(parts).toMatchObject([
    { kind: 'slide', points: { fr: 'A saga is a series of <local> transactions.\nChacune a sa **compensation**.' } },
    { kind: 'story', id: 'half-done', step: 'stuck' },
    { kind: 'lesson', id: 'choosing-messaging', minutes: 15 },
    { kind: 'lesson', id: 'retry', section: 'in-short' },
    { kind: 'run', title: { en: 'Records deleted before they are read' } },
    { kind: 'slide', title: { en: 'Questions?' } },
  ])
  expect(await loadBrief(parts[4] ?? expect.unreachable(), 'en')).toHaveProperty('explanation')
})

test('a short plan link leads to the same parts, with the teacher’s own texts', async () => {
  expect(await readPlanLink(read('plan-link-short.txt').toString(), BUILT_INS)).toMatchObject({
    plan: {
      title: { en: 'Week 4: retries and votes' },
      objectives: { en: 'Explain a retry storm. Élire un leader.' },
      parts: [{ id: 'half-done' }, { id: 'calm-the-storm', title: { en: 'Homework 1' } }, { id: 'vote' }],
    },
  })
})

test('a short link to a renamed class gets the built-in texts that it refers to', async () => {
  const { objectives, notes } = BUILT_INS.plans.find(({ id }) => id === 'resilience-class') ?? {}
  expect(await readPlanLink(read('plan-link-class.txt').toString(), BUILT_INS)).toMatchObject({
    plan: { title: { en: 'Monday: containing a failure' }, objectives, notes, parts: { length: 10 } },
  })
})

// In 1.8.0, a teacher shared a copy of “Distributed transactions”, and a learner finished its parts in order.
const finishedTopic = read('progress-topic.json').toString()
const releasedKeys = Object.keys(JSON.parse(finishedTopic).done)

test('a short link to a copy of a plan keeps its parts and their order, although the plan has gained a story', async () => {
  const opened = await readPlanLink(read('plan-link-topic.txt').toString(), BUILT_INS)
  expect('plan' in opened && opened.plan.parts.filter(isLinked).map(partKey)).toEqual(releasedKeys)
})

test('in a plan that has gained a story, every finished part is still done', () => {
  const parsed = parseProgressFile(finishedTopic)
  const { parts = [] } = BUILT_INS.plans.find(({ id }) => id === 'orders') ?? {}
  const done = parts.filter((part) => 'progress' in parsed && isPartDone(part, parsed.progress))
  expect(done.map(partKey).sort()).toEqual(releasedKeys.toSorted())
  expect(parts.filter((part) => !done.includes(part))).toMatchObject([{ id: 'no-orchestrator' }])
})

test('a saved marking keeps the worksheet, and the teacher’s points and comment', () => {
  const file = read('marking.json')
  const { points, adjustments, table } = JSON.parse(file.toString())
  const marking = readMarkingFile(file)
  expect(marking).toMatchObject({ typedPoints: points, adjustments, choice: { noAttachments: true } })
  expect(marking.source).toMatchObject({
    table: { name: table.name, bytes: new Uint8Array(Buffer.from(table.base64, 'base64')) },
  })
})

test('a saved marking keeps the grade that the teacher chose to replace', () => {
  expect(readMarkingFile(read('marking-replaced.json'))).toMatchObject({
    adjustments: { 'participant 2': { replacedGrade: '15.00' } },
  })
})

/** Marks again the class of a saved marking, whose challenge is worth `worth` points. The teacher then chooses `ids`. */
async function reopenMarking(name: string, worth: number, ids: readonly string[] = []) {
  const { source, choice, assigned, missingAsZero, adjustments: saved } = readMarkingFile(read(name))

  async function mark(fileChoice: FileChoice) {
    const { sheet, submissions } = await readClass(source, fileChoice, assigned)
    const { students } = await markClass(submissions, {
      assigned,
      startWorkers: () => ({ run: verifyLink, close: () => {} }),
      startGraders: () => createGraderPool(),
    })
    return { sheet, students }
  }

  const opened = await mark(choice)
  const conversions = await Promise.all(opened.students.map((student) => findConversions(student, saved)))
  const adjustments = applyConversions(saved, new Map(conversions.flat()))
  const { sheet, students } = ids.length > 0 ? await mark({ ...choice, ids }) : opened
  const item = 'leader-election/two-leaders'
  const points = new Map((assigned ?? [item]).map((id) => [id, worth]))
  const rows = students.map((student) => {
    const adjustment = adjustmentOf(student, adjustments)
    const { earned, comment, isOutdated } = scoreOf(student, points, missingAsZero, adjustment)
    return { earned, comment, isOutdated, conflict: adjustment.conflicts[item]?.entries.map((entry) => entry.points) }
  })
  return { sheet, rows }
}

test('a marking of 1.9.0 keeps its sheet, its zeros and its entries, which now belong to students', async () => {
  const { sheet, rows } = await reopenMarking('marking-rows.json', 4)
  const agreed = { earned: 2, comment: 'Close.', isOutdated: false }
  const disputed = {
    earned: null,
    comment: 'First try.\n\nSecond try.',
    isOutdated: false,
    conflict: ['1 / 4', '3 / 4'],
  }
  expect(sheet).toBe('Answers')
  expect(rows).toEqual([
    // This answer has an address on the line above its link, which 1.9.0 did not see.
    { earned: 1, comment: 'Try a partition.', isOutdated: false },
    ...[agreed, agreed],
    ...[disputed, disputed],
    { earned: 0, comment: '', isOutdated: false },
    { earned: null, comment: '', isOutdated: true },
  ])
})

test('a marking of 1.10.0 keeps the entries of a student with two rows, and a missing answer stays empty', async () => {
  const adjusted = { earned: 0.5, comment: 'Try a partition.', isOutdated: false }
  expect((await reopenMarking('marking-missing.json', 1)).rows).toEqual([
    { earned: 1, comment: '', isOutdated: false },
    ...[adjusted, adjusted],
    { earned: null, comment: '', isOutdated: false },
  ])
})

test.each(['marking-rows.json', 'marking-missing.json'])(
  'choosing an identifier outdates nothing in %s',
  async (name) => {
    const listOutdated = async (ids: readonly string[]) =>
      (await reopenMarking(name, 4, ids)).rows.map(({ isOutdated }) => isOutdated)
    // The links tell apart the rows that their addresses had joined.
    for (const ids of [['Name'], ['Link']]) expect(await listOutdated(ids)).toEqual(await listOutdated([]))
  },
)

test('a marking of 1.10.0 keeps its entries for a design, a link with no engine or a newer one, and each kind of unread work', async () => {
  const adjusted = { earned: 0.75, comment: 'Seen.', isOutdated: false }
  expect((await reopenMarking('marking-unread.json', 1)).rows).toEqual(Array(9).fill(adjusted))
})

test('a marking of 2.0.0 keeps its identifier and every entry', async () => {
  const { rows } = await reopenMarking('marking-identifier.json', 1)
  expect(readMarkingFile(read('marking-identifier.json')).choice).toEqual({ ids: ['B'] })
  expect(rows.filter(({ isOutdated }) => isOutdated)).toEqual([])
  expect(rows.slice(0, 5).map(({ earned, comment }) => [earned, comment])).toEqual([
    [0.75, 'The first one counts.'],
    [0.75, 'The first one counts.'],
    [0.5, ''],
    [0.5, ''],
    [0.25, 'Try a partition.'],
  ])
  // 2.0.0 gave a point to a second row of that student, and to two names with one number, of which one had no answer.
  expect(rows.slice(5).map(({ earned }) => earned)).toEqual([null, null, null])
})

test('a marking of 2.1.0 keeps the points of a line with two names, and the row in which they were typed', async () => {
  const lastTwo = async (ids: readonly string[]) =>
    (await reopenMarking('marking-two-names.json', 1, ids)).rows.slice(-2).map(({ earned }) => earned)
  expect(await lastTwo([])).toEqual([0.9, 0.9])
  expect(await lastTwo(['A', 'B'])).toEqual([0.9, null])
})

// In both, three students attached a report, and Cy replaced his after it was marked.
describe.each([
  ['marking-reports.json', 6, [true, true, true]],
  ['marking-checksums.json', 7, [false, true, true]],
])('%s, of version %i,', (name, version, outdatedByArchive) => {
  async function listOutdatedAfter(reports: readonly string[], hasWorksheet: boolean): Promise<boolean[]> {
    const saved = readMarkingFile(read(name))
    const files = saved.source.folder?.files.map(({ path }, index) => [path, `%PDF-1.7 ${reports[index]}`]) ?? []
    const added = await readFiles({
      'class.zip': await buildArchive(Object.fromEntries(files)),
      ...(hasWorksheet && { 'Grades.csv': saved.source.table?.bytes ?? '' }),
    })
    const { source, choice, assigned, adjustments } = await addFromMoodle(saved, added)
    const students = await markSource(source, choice, assigned)
    return students.map((student) => adjustmentOf(student, adjustments).outdated.length > 0)
  }

  test('opens with its live entries and its outdated one', async () => {
    expect(JSON.parse(read(name).toString()).faultlineMarking).toBe(version)
    expect((await reopenMarking(name, 1)).rows).toMatchObject([
      { earned: 0.75, isOutdated: false },
      { earned: 0.5, isOutdated: false },
      { earned: null, isOutdated: true },
    ])
  })

  test('keeps no entry on a report that a newer archive may have replaced', async () => {
    expect(await listOutdatedAfter(['first', 'later', 'other'], false)).toEqual(outdatedByArchive)
  })

  test('keeps its live entries if a newer worksheet has the same dates', async () => {
    expect(await listOutdatedAfter(['first', 'first', 'other'], true)).toEqual([false, false, true])
  })
})

test.each([
  ['marking.json', 1.5],
  ['marking-unlisted.json', 1.5],
])('%s, of version 2, keeps its entries', async (name, earned) => {
  const { rows } = await reopenMarking(name, 3)
  expect(rows[1]).toMatchObject({ earned })
  expect(rows.filter(({ isOutdated }) => isOutdated)).toEqual([])
})

test.each(['progress.json', 'progress-practice.json'])('%s keeps every record', (name) => {
  const text = read(name).toString()
  const { done, places, answers } = JSON.parse(text)
  expect(parseProgressFile(text)).toMatchObject({ progress: { done, places, answers } })
})

test.each([
  ['plan.json', 'This is a course plan'],
  ['marking.json', 'Open it in Faultline’s “Mark homework” page'],
  ['progress.json', 'This is a learner’s progress'],
])('where a run is expected, the message says where %s opens', async (name, message) => {
  expect(await readRunFile(read(name).toString())).toMatchObject({ why: { en: expect.stringContaining(message) } })
})
