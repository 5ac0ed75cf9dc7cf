// A mistake in a workflow would otherwise only show on GitHub.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'

interface Job {
  readonly needs?: string
  readonly strategy?: { readonly matrix: { readonly stages?: readonly string[] } }
  readonly steps?: readonly { readonly if?: string; readonly run?: string }[]
}

test.each(['tests', 'exhaustive'])('%s.yml installs the programs that the tests of films and printouts run', (name) => {
  const jobs: Job[] = Object.values(parse(readFileSync(`.github/workflows/${name}.yml`, 'utf8')).jobs)
  const conditions = jobs.flatMap(({ strategy, steps = [] }) =>
    (strategy?.matrix.stages ?? [])
      .flatMap((stages) => stages.match(/\b(long|e2e|slow|all)\b/g) ?? [])
      .map((stage) => ({
        stage,
        condition: steps.find(({ run }) => /install .*ffmpeg espeak-ng poppler-utils/.test(run ?? ''))?.if,
      })),
  )

  expect(conditions).not.toEqual([])
  for (const { stage, condition } of conditions) expect(condition).toContain(`'${stage}'`)
})

test('the site is published after the quick stages and the package’s test, and waits for no other', () => {
  const jobs: Record<string, Job> = parse(readFileSync('.github/workflows/publish.yml', 'utf8')).jobs
  expect(jobs[jobs.build?.needs ?? '']?.strategy?.matrix.stages).toEqual(['quick', 'package'])
})

test('the exhaustive tests run each week, and for each release even once GitHub has disabled that schedule', () => {
  const read = (name: string) => parse(readFileSync(`.github/workflows/${name}.yml`, 'utf8'))
  expect(read('exhaustive').on).toEqual({ push: { tags: ['v*'] }, workflow_call: null, workflow_dispatch: null })
  expect(read('weekly')).toMatchObject({
    on: { schedule: [{ cron: expect.any(String) }] },
    jobs: { exhaustive: { uses: './.github/workflows/exhaustive.yml' } },
  })
})
