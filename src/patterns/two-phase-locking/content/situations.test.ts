// The checks that every pattern must pass, and what the situations' summaries say.
import { expect, test } from 'vitest'
import { testSituations } from '../../../../tests/patterns/situations.ts'
import { simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'

const getSituation = testSituations(pattern)

test('a transaction starves if it takes a new timestamp at each retry, and commits if it keeps its own', () => {
  const spec = situationSpec(pattern, 'starvation')
  const kept = simulateSpec(pattern, { ...spec, parameters: { ...spec.parameters, keepTimestamp: true } })
  expect(getSituation('starvation').verdicts['all-commit']).toBe('violated')
  expect(kept.verdicts['all-commit']).not.toBe('violated')
})

test('the phantom deadlock aborts a transaction that was on no cycle', () => {
  expect(getSituation('phantom-deadlock').verdicts['victims-deadlocked']).toBe('violated')
})

test('the arrow that Ben’s cancelled transaction takes does not only say that it commits', () => {
  const { run, settings, trace } = getSituation('phantom-deadlock')
  const change = trace.find((event) => event.type === 'node.state' && event.node === 'ben' && event.t === 630_000)
  expect(change).toMatchObject({ previous: 'waiting', state: 'idle' })
  const wordsWith = (lines: typeof run.interventions) =>
    pattern.roles.client?.arrows?.(settings, run.variant, lines)['waiting -> idle']?.en
  expect(wordsWith(run.interventions)).toContain('or is cancelled')
  expect(wordsWith([])).not.toContain('cancelled')
})
