import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plans, primer } from '../src/app/learn/course/plans.ts'
import rateLimiter from '../src/patterns/rate-limiter/pattern.ts'
import { untranslated } from '../src/runs/plans/plan.ts'
import { writePlanFile } from '../src/runs/plans/planFile.ts'
import { writePlanLink } from '../src/runs/plans/planLink.ts'
import { findFilms } from './films.ts'

const namesOf = async (...subjects: string[]) => (await findFilms(subjects)).map(({ name }) => name)

test.each([
  ['saga/half-done', 'saga-half-done'],
  ['https://example.edu/faultline/#/saga?story=half-done&step=2', 'saga-half-done'],
  ['design/slack-2022', 'design-slack-2022'],
  ['failures', 'failures-plan'],
  ['https://example.edu/#/?plan=failures', 'failures-plan'],
])('records %s as %s', async (subject, name) => {
  expect(await namesOf(subject)).toEqual([name])
})

test('records every story of a pattern, and the four outages', async () => {
  expect(await namesOf('rate-limiter')).toEqual(rateLimiter.walkthroughs?.map(({ id }) => `rate-limiter-${id}`))
  expect(await namesOf('design')).toHaveLength(4)
})

test('records a plan from its file or from its link', async ({ onTestFinished }) => {
  const plan = { title: untranslated('Week 1'), parts: [primer] }
  const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'plan.json')
  writeFileSync(path, writePlanFile(plan))

  for (const subject of [path, (await writePlanLink(plan)).hash])
    expect(await findFilms([subject])).toEqual([{ name: 'week-1-plan', plan }])
})

test('no plan has the id of a pattern, which would hide it', async () => {
  expect(await namesOf(...plans.map(({ id }) => id))).toEqual(plans.map(({ id }) => `${id}-plan`))
})

test('each link to a pattern has its own name, even if they are recorded one after the other', async () => {
  const links = ['#/saga?seed=1', '#/saga?seed=2', '#/saga?seed=2&from=1s', '#/saga?situation=charged-twice']
  const names = (await Promise.all(links.map((link) => namesOf(link)))).flat()
  expect([...new Set(names)]).toEqual(links.map(() => expect.stringMatching(/^saga-run-\w+$/)))
  expect(await namesOf('https://example.edu/#/saga?seed=1')).toEqual([names[0]])
})

test.each([
  ['Did you mean “saga”?', 'sagga'],
  ['Did you mean “half-done”?', 'saga/half-don'],
  ['only works in your own browser', '#/?plan=my-1'],
  ['Give the plan’s file', 'https://example.edu/faultline/#/plan?name=week-3'],
  ['damaged or incomplete', '#/plan?z=abc'],
  ['contains a program', 'tests/compat/files/plan.json'],
])('refuses with “%s”', async (message, subject) => {
  await expect(findFilms([subject])).rejects.toThrow(message)
})
