// @module-tag long
import { expect, test } from 'vitest'
import { answerTo, challengeOf, type Edit, link, set } from '../../../tests/designer/edits.ts'
import { attemptRun } from '../../designer/challenges/attemptRun.ts'
import { compileDesign } from '../../designer/compileDesign.ts'
import { itemsOf } from '../../marking/linkResult.ts'
import { writeLink } from '../../runs/links/link.ts'
import type { Run } from '../../sim/run.ts'
import { runCommand } from '../testing.ts'
import type { VerifyReport } from './verify.ts'

const ID = 'lose-a-server'
const ITEM = `design/${ID}`
const CHALLENGE_LINK = `#/design?challenge=${ID}`
const retryAfter = (timeoutMs: number) => link('balancer', 'api', { timeoutMs, retry: {} })

async function linkOf(edits: readonly Edit[], changes: Partial<Run> = {}, id = ID): Promise<string> {
  const design = answerTo(id, edits)
  return (await writeLink({ ...attemptRun(challengeOf(id), design), ...changes }, compileDesign(design))).hash
}

async function verify(lines: readonly string[], assigned = ITEM): Promise<VerifyReport> {
  const { out } = await runCommand(`verify links.txt --json --challenge ${assigned}`, { 'links.txt': lines.join('\n') })
  return JSON.parse(out)
}

test('marks a design under the challenge’s own faults, and groups identical designs', async () => {
  const { students, identical } = await verify([
    `Student A ${await linkOf([retryAfter(200)])}`,
    `Student B ${await linkOf([retryAfter(200), set('api', { name: 'Mine' })], { seed: 9, interventions: [] })}`,
    `Student C ${await linkOf([retryAfter(150)])}`,
    `Student D ${await linkOf([set('api', { workers: 5 })], { interventions: [] })}`,
    `Student E ${await linkOf([set('clients', { rate: 1 })])}`,
    `Student F ${CHALLENGE_LINK}`,
  ])
  const links = students.flatMap((student) => student.links)
  expect(students.map(({ marks }) => marks[ITEM]).slice(0, 5)).toEqual([1, 1, 1, 0, 0])
  expect(links.slice(3)).toMatchObject([
    { status: 'unsolved', why: { en: expect.stringContaining('Seed 1') }, interventions: ['crash api-1 at 3s'] },
    { status: 'altered', why: { en: expect.stringContaining('traffic') } },
    { status: 'unsolved', isUntouched: true },
  ])
  expect(links.flatMap(itemsOf)).toEqual(students.map(() => ITEM))
  expect(identical).toEqual([{ challenge: ITEM, rows: [1, 2] }])
})

test('an answer of engine 6 counts as current, so one that fails gets 0', async () => {
  const { students } = await verify([
    `Student A ${await linkOf([retryAfter(200)], { engine: '6' })}`,
    `Student B ${await linkOf([set('api', { workers: 5 })], { engine: '6' })}`,
  ])
  expect(students).toMatchObject([
    { marks: { [ITEM]: 1 }, links: [{ status: 'solved' }] },
    { marks: { [ITEM]: 0 }, links: [{ status: 'unsolved' }] },
  ])
})

test('does not flag designs that differ from the start by one setting', async () => {
  const solution = await linkOf([link('api', 'db', { bulkhead: 4 })], {}, 'cold-start')
  const { students, identical } = await verify([`Student A ${solution}`, `Student B ${solution}`], 'design/cold-start')
  expect(students.map(({ solved }) => solved.length)).toEqual([1, 1])
  expect(identical).toEqual([])
})

test('gives no mark to a truncated link, or for a challenge that was not assigned', async () => {
  const solution = await linkOf([retryAfter(200)])
  const { students } = await verify(
    [`Student A ${solution}`, `Student B ${solution.slice(0, -30)}`],
    '#/design?challenge=cold-start',
  )
  expect(students).toMatchObject([{ links: [{ status: 'foreign' }] }, { links: [{ status: 'cut' }] }])
})

test('“--challenge design” assigns all twelve', async () => {
  expect((await verify([`Student A ${CHALLENGE_LINK}`], 'design')).challenges).toHaveLength(12)
})

test('words a design that breaks a rule as the challenge does', async () => {
  const files = { 'links.txt': `Student A ${await linkOf([set('clients', { rate: 1 })])}` }
  const { out } = await runCommand('verify links.txt', files)
  expect(out).toContain('against the rules')
  expect(out).not.toContain('altered')
})
