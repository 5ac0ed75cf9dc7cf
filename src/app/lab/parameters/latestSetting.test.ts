import { expect, test } from 'vitest'
import { describeNewSetting } from '../../../impact/whatIf.ts'
import type { Pattern, Situation } from '../../../pattern-api/definePattern.ts'
import { type RunSpec, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { setParameter } from '../../../session/edits.ts'
import type { ParameterValue } from '../../../sim/run.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { findSettingChange } from './latestSetting.ts'

const pattern = (await loadPattern('two-phase-commit')) as Pattern

function answer(id: string, value: ParameterValue, spec: Partial<RunSpec> = {}) {
  const { run } = simulateSpec(pattern, { ...situationSpec(pattern, 'your-turn'), ...spec })
  const change = findSettingChange(run, setParameter(pattern, id, value)(run), pattern)
  if (!change) throw new Error(`${id} has not changed.`)
  return {
    ...change,
    ...describeNewSetting(change.job.story, change.job.run, pattern, change.job.setting as LocalizedText),
  }
}

test('a setting is answered with what it did, in both languages', () => {
  const { says, formerValue } = answer('voteTimeout', 100)
  expect(formerValue).toBe(800)
  expect(says.en).toMatch(/^With 100\sms instead of 800\sms, \d+ requests fail instead of none\.$/)
  expect(says.fr).toMatch(/^Avec 100\sms au lieu de 800\sms, \d+ requêtes échouent au lieu d’aucune\.$/)
})

test('a setting that alters no message says so', () => {
  expect(answer('voteTimeout', 900)).toMatchObject({
    says: { en: expect.stringMatching(/^No message changes up to \d+\ss\.$/) },
    isIdle: true,
  })
})

test('a setting that cures a stale read is not said to have no effect', async () => {
  const cqrs = (await loadPattern('cqrs')) as Pattern
  const { id, showMe } = cqrs.situations[0] as Situation
  expect(showMe?.parameters).toEqual({ seeOwnOrders: true })
  const { run } = simulateSpec(cqrs, situationSpec(cqrs, id))
  const outcome = describeNewSetting(run, setParameter(cqrs, 'seeOwnOrders', true)(run), cqrs, {
    en: 'on',
    fr: 'activé',
  })
  expect(outcome).toEqual({ says: { en: 'The run changes.', fr: 'L’exécution change.' }, until: run.until })
})

test('only the first 30 s are compared, and a later fault is noted', () => {
  const late = answer('voteTimeout', 900, { untilMs: 40_000, interventions: ['crash p1 at 35s'] })
  expect(late).toMatchObject({ leavesOutFault: true, isIdle: true, job: { run: { until: 30_000_000 } } })
  expect(answer('voteTimeout', 900, { untilMs: 40_000, interventions: ['crash p1 at 25s'] }).leavesOutFault).toBe(false)
})
