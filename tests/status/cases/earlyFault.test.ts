// A system that is still starting is `stopped` for a moment, and a harmless fault must not hold it there.
// @module-tag long
import { expect, test } from 'vitest'
import { patterns } from '../../../src/api/index.ts'
import type { RunDescription } from '../../../src/api/simulate.ts'
import { why } from '../../../src/api/why.ts'
import { createObserver } from '../../../src/impact/observer.ts'
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { parseLines } from '../../recovery/repairedRuns.ts'

/** Returns the sentences of the `stopped` statuses in a variant's first seconds. */
function stopsOf(pattern: Pattern, variant: string, lines: readonly string[]): string[] {
  const run = { ...defaultRun(pattern, variant), until: 4 * US_PER_S, interventions: parseLines(lines) }
  const { changes } = createObserver(run, pattern)(run, run.until).history
  return changes.filter(({ level }) => level === 'stopped').map(({ says }) => says.en)
}

test.each(patterns.map(({ id }) => id))('an early delay of 1 ms adds no stop to any variant of %s', async (id) => {
  const pattern = (await loadPattern(id)) as Pattern
  for (const { id: variant } of pattern.variants)
    expect(stopsOf(pattern, variant, ['delay +1ms on * from 50ms']), variant).toEqual(stopsOf(pattern, variant, []))
})

async function statusAtEnd(description: RunDescription): Promise<string> {
  const { status } = await why(description)
  return `${status?.level}: ${status?.says.en}`.replace(/\s/g, ' ')
}

const HASTY_VOTE = { pattern: 'two-phase-commit', parameters: { voteTimeout: 20 }, until: '8s' }
const HASTY_CALL = { pattern: 'timeout', variant: 'fixed', parameters: { serverTimeout: 10 }, until: '14s' }

test.each([
  [HASTY_VOTE, 'crash p1 at 1s', /^stopped: A vote takes about 45 ms to arrive/],
  [HASTY_CALL, 'delay +1ms on bank->* from 1s', /^stopped: A call typically takes 340 ms/],
  [{ pattern: 'quorum-store', parameters: { N: 7 }, until: '6s' }, 'delay +2s on * from 0s', /^stopped: All links add/],
  [{ pattern: 'quorum-store', parameters: { N: 7 }, until: '5s' }, 'delay +2s on * from 0s to 4s', /^degraded: /],
  [HASTY_VOTE, 'drop 30% on * from 1s', /^null: 30% of messages are lost/],
  [{ ...HASTY_VOTE, parameters: {} }, 'crash p1 at 1s', /^degraded: Bank A is down/],
])('an early fault hides no setting that cannot work: %j, %s', async (run, line, status) => {
  expect(await statusAtEnd({ ...run, interventions: [line] })).toMatch(status)
})

test('one lucky request after such a stop does not make the system `working`', async () => {
  const parameters = { requestRate: 4, arrivals: 'regular', latency: 1000, jitter: 0, timeout: 200, stabilize: false }
  const run = { pattern: 'chord', variant: 'fingerTable', seed: 480294, parameters, until: '6s' }
  expect(await statusAtEnd({ ...run, interventions: ['cut n42->n26 from 423ms'] })).toMatch(/^degraded: A round trip/)
})

test.each([
  [
    { pattern: 'circuit-breaker', variant: 'rate', parameters: { slidingWindowSize: 5 }, until: '6.5s' },
    5,
    /still open/,
  ],
  [{ pattern: 'retry', variant: 'exponential', parameters: { backoffCap: 50 }, until: '8.1s' }, 8, /^working: /],
])('a harmless warning is not blamed for an outage: %j', async (run, seconds, status) => {
  const interventions = ['crash service at 0s', `restart service at ${seconds}s`]
  expect(await statusAtEnd({ ...run, interventions })).toMatch(status)
})
