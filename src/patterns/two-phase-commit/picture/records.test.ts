import { expect, test } from 'vitest'
import { type RunSpec, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { advanceSnapshot, initialSnapshot } from '../../../sim/replay/runSnapshot.ts'
import { TRANSFER, TWO_BANKS } from '../content/situations.ts'
import pattern from '../pattern.ts'
import { discrepancyOf, featuredTransfer, loggedDecision } from './records.ts'
import { transfersFold } from './transfers.ts'

function recordsOf(spec: RunSpec) {
  const { run, settings, trace } = simulateSpec(pattern, spec)
  const { nodes } = pattern.topology(settings, run.variant, 1)
  const snapshot = advanceSnapshot(initialSnapshot(nodes.map(({ id }) => id)), trace, trace.length)
  const transfers = foldTrace(transfersFold, trace)
  return {
    featured: featuredTransfer(snapshot, transfers),
    discrepancy: discrepancyOf(snapshot, transfers),
    firstDecision: loggedDecision(snapshot, 1),
  }
}

const CHAIN = ['from=a to=b at 100ms', 'from=b to=c at 110ms', 'from=c to=d at 120ms']

const chain = (...faults: string[]): RunSpec => ({
  parameters: { requestRate: 0, participants: 4, lockTimeout: 10_000 },
  untilMs: 1200,
  interventions: [...CHAIN.map((transfer) => `ask client transfer ${transfer}`), ...faults],
})

test('after a coordinator crash, the oldest blocked transfer is featured', () => {
  expect(recordsOf(chain('crash coordinator at 167ms')).featured?.tx).toBe(1)
})

test('without a crash, the latest transfer is featured and no money is lost', () => {
  expect(recordsOf(chain())).toMatchObject({ featured: { tx: 3 }, discrepancy: 0 })
})

test('a transfer whose decision cannot reach a crashed bank gives way to a later one', () => {
  const transfers = ['from=a to=b at 100ms', 'from=c to=d at 2s'].map((line) => `ask client transfer ${line}`)
  const featuredAt = (untilMs: number) =>
    recordsOf({ ...chain(), untilMs, interventions: ['crash p2 at 50ms', ...transfers] }).featured?.tx
  expect([1900, 4000].map(featuredAt)).toEqual([1, 2])
})

test('a commit appears in the log only once it is on the disk', () => {
  const decisionAt = (untilMs: number) => recordsOf({ ...situationSpec(pattern, 'one-commit'), untilMs }).firstDecision
  expect([167, 171].map(decisionAt)).toEqual([undefined, 'commit'])
})

test('a vote that arrives after the timeout is not counted', () => {
  const interventions = [TRANSFER, 'delay +400ms on p2->coordinator from 0s']
  const { featured, firstDecision } = recordsOf({ parameters: TWO_BANKS, untilMs: 600, interventions })
  expect([featured?.votes, firstDecision]).toEqual([{ p1: 'yes' }, 'abort'])
})

test('a transfer that only the paying bank commits loses its amount', () => {
  expect(recordsOf(situationSpec(pattern, 'forgotten-decision')).discrepancy).toBe(-100)
})
