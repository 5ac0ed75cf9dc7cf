import { expect, test } from 'vitest'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { simulateSpec } from '../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import type { Settings } from '../sim/run.ts'
import { US_PER_S } from '../sim/time.ts'
import { createWhyReport, reportImpact } from './whyReport.ts'

async function runOf(id: string, interventions: readonly string[], untilS: number, parameters: Settings = {}) {
  const pattern = (await loadPattern(id)) as Pattern
  const { run } = simulateSpec(pattern, { interventions, parameters, untilMs: 0 })
  return [{ ...run, until: untilS * US_PER_S }, pattern] as const
}

test.each([20, 60])('an interruption is still reported after %i s', { tags: 'long' }, async (untilS) => {
  const impact = await reportImpact(
    ...(await runOf('partitioned-log', ['delay +400ms on b2--* from 3s'], untilS, { groups: 1 })),
  )
  expect(impact?.kind).toBe('interrupted')
  expect(impact?.says.en).not.toContain('is back')
})

test('service is said to be back once it is', async () => {
  const impact = await reportImpact(...(await runOf('retry', ['crash service at 2s', 'restart service at 4s'], 12)))
  expect(impact?.says.en).toContain('Service was interrupted, and is back.')
})

test('a skipped record is a failure, which committing after processing prevents', async () => {
  const settings = { groups: 1, partitions: 1, commit: 'before', requestRate: 0, processingTime: 1000 }
  const lines = ['ask p1 send value=1 at 1s', 'crash c1 at 1.7s']
  const { impact } = await createWhyReport(...(await runOf('partitioned-log', lines, 12, settings)))
  expect(impact).toMatchObject({ kind: 'some-failed', status: { level: 'degraded' }, next: { kind: 'setting' } })
  expect(impact?.says.en).toMatch(/skipped 1 record.*“After processing”/)
})
