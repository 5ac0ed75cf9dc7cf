// A plan, a saved marking and a progress file from the release at commit b1056470 must keep opening.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { readMarkingFile } from '../../src/marking/markingFile.ts'
import { readRunFile } from '../../src/runs/files/runFile.ts'
import { parsePlanFile } from '../../src/runs/plans/planFile.ts'
import { parseProgressFile } from '../../src/runs/progress/progressFile.ts'

const read = (name: string) => readFileSync(join(import.meta.dirname, 'files', name))

test('a plan file opens with every kind of part', () => {
  const parts = [4, 5, 5, 5, 20, 10].map((minutes) => ({ minutes }))
  expect(parsePlanFile(read('plan.json').toString())).toMatchObject({
    plan: { title: { en: 'Week 3: transactions' }, parts },
  })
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

test('a progress file keeps every record', () => {
  const text = read('progress.json').toString()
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
