// A mistake in a workflow would otherwise only show on GitHub.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'

interface Job {
  readonly uses?: string
  readonly needs?: readonly string[]
  readonly strategy?: { readonly matrix: { readonly stages?: readonly string[] } }
  readonly steps?: readonly { readonly if?: string; readonly run?: string }[]
}

test.each(['tests', 'exhaustive'])('%s.yml installs ffmpeg and eSpeak NG for the recorder’s tests', (name) => {
  const jobs: Job[] = Object.values(parse(readFileSync(`.github/workflows/${name}.yml`, 'utf8')).jobs)
  const conditions = jobs.flatMap(({ strategy, steps = [] }) =>
    (strategy?.matrix.stages ?? [])
      .flatMap((stages) => stages.match(/\b(long|e2e|slow|all)\b/g) ?? [])
      .map((stage) => ({
        stage,
        condition: steps.find(({ run }) => /install .*ffmpeg espeak-ng/.test(run ?? ''))?.if,
      })),
  )

  expect(conditions).not.toEqual([])
  for (const { stage, condition } of conditions) expect(condition).toContain(`'${stage}'`)
})

test('the site is only built once both of those workflows have passed', () => {
  const jobs: Record<string, Job> = parse(readFileSync('.github/workflows/publish.yml', 'utf8')).jobs
  expect(jobs.build?.needs?.map((id) => jobs[id]?.uses)).toEqual([
    './.github/workflows/tests.yml',
    './.github/workflows/exhaustive.yml',
  ])
})
