import { expect, test } from 'vitest'
import { describeWhatIf } from '../../../impact/whatIf.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { type RunSpec, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { setParameter } from '../../../session/edits.ts'
import type { ParameterValue } from '../../../sim/run.ts'
import { findSettingChange } from './latestSetting.ts'

const pattern = (await loadPattern('two-phase-commit')) as Pattern

function answer(id: string, value: ParameterValue, spec: Partial<RunSpec> = {}) {
  const { run } = simulateSpec(pattern, { ...situationSpec(pattern, 'your-turn'), ...spec })
  const change = findSettingChange(run, setParameter(pattern, id, value)(run), pattern)
  if (!change) throw new Error(`${id} has not changed.`)
  return { ...change, ...describeWhatIf(change.job.story, change.job.run, pattern, change.job.setting) }
}

test('a setting is answered with what it did, in both languages', () => {
  const { says, formerValue } = answer('voteTimeout', 100)
  expect(formerValue).toBe(800)
  expect(says.en).toMatch(/^With 100\sms instead of 800\sms, \d+ requests fail instead of none\.$/)
  expect(says.fr).toMatch(/^Avec 100\sms au lieu de 800\sms, \d+ requêtes échouent au lieu d’aucune\.$/)
})

test('a setting that alters no message says so', () => {
  expect(answer('voteTimeout', 900)).toMatchObject({ says: { en: 'No effect in this run.' }, isIdle: true })
})

test('only the first 30 s are compared, and a later fault is noted', () => {
  const late = answer('voteTimeout', 900, { untilMs: 40_000, interventions: ['crash p1 at 35s'] })
  expect(late).toMatchObject({ leavesOutFault: true, isIdle: true, job: { run: { until: 30_000_000 } } })
  expect(answer('voteTimeout', 900, { untilMs: 40_000, interventions: ['crash p1 at 25s'] }).leavesOutFault).toBe(false)
})
