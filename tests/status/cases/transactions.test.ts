// What a student reads after breaking two-phase commit and two-phase locking.
import { expect, test } from 'vitest'
import { createObserver } from '../../../src/impact/observer.ts'
import { createWhyReport } from '../../../src/impact/whyReport.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { defaultRun, situationRun } from '../../../src/pattern-api/initialRuns.ts'
import twoPhaseCommit from '../../../src/patterns/two-phase-commit/pattern.ts'
import twoPhaseLocking from '../../../src/patterns/two-phase-locking/pattern.ts'
import type { Run, Settings } from '../../../src/sim/run.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { healthyRun, parseLines } from '../../recovery/repairedRuns.ts'

function statusAt(pattern: Pattern, run: Run, t: number): string {
  const status = createObserver(run, pattern)(run, t).history.statusAt(t)
  return `${status?.level}: ${status?.says.en}`
}

const crossedTransfers = (parameters: Settings, ...lines: string[]): Run => ({
  ...defaultRun(twoPhaseLocking, 'edgeChasing'),
  parameters: { requestRate: 0, ...parameters },
  until: 30 * US_PER_S,
  interventions: parseLines(['ask ann transfer from=a to=b at 1s', 'ask ben transfer from=b to=a at 1.1s', ...lines]),
})

test('with one bank down, transfers between the others commit', () => {
  const run = { ...healthyRun(twoPhaseCommit, 'presumed-nothing'), interventions: parseLines(['crash p1 at 3s']) }
  expect(statusAt(twoPhaseCommit, run, 8 * US_PER_S)).toMatch(
    /^degraded: Bank A is down.*Others can commit, unless an account is locked/,
  )
})

test('without deadlock handling, the opening ends deadlocked', () => {
  const [opening] = twoPhaseLocking.situations.map((situation) => situationRun(twoPhaseLocking, situation)) as [Run]
  const run = { ...opening, parameters: { ...opening.parameters, handleDeadlocks: false } }
  expect(statusAt(twoPhaseLocking, run, run.until)).toMatch(/^stopped: .*deadlocked/)
})

test('a deadlock lasts until its lost probe is resent, and more traffic is no advice', async () => {
  const run = crossedTransfers({}, 'cut a->ann from 1.5s to 1.8s')
  expect(statusAt(twoPhaseLocking, run, 3 * US_PER_S)).toContain('until its lost probe is resent')
  const { impact } = await createWhyReport(run, twoPhaseLocking)
  expect(impact?.says.en).toBeTruthy()
  expect(impact?.next?.kind).not.toBe('setting')
})

test('the remedy for a deadlock mentions locking in the same order', async () => {
  const report = await createWhyReport(crossedTransfers({ handleDeadlocks: false }), twoPhaseLocking)
  expect(JSON.stringify(report)).toContain('in the same order')
})
