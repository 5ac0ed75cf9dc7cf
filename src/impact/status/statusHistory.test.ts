import { expect, test } from 'vitest'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { simulateSpec } from '../../pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { createObserver } from '../observer.ts'
import { countMarks, countSent } from './requestLog.ts'
import type { StatusHistory } from './statusHistory.ts'

const pattern = (await loadPattern('message-queue')) as Pattern
const runWith = (interventions: readonly string[], untilMs = 20_000) => ({
  ...simulateSpec(pattern, { interventions, untilMs: 0 }).run,
  until: untilMs * US_PER_MS,
})
const historyOf = (...spec: Parameters<typeof runWith>) => {
  const run = runWith(...spec)
  return createObserver(run, pattern)(run, run.until).history
}
const marksAt = ({ requests }: StatusHistory, t: number) => countMarks(requests, 0, countSent(requests, t), t)

test('the status changes at the very instant of a fault', () => {
  const history = historyOf(['crash queue at 3.21s'])
  expect(history.statusAt(3_209_999)?.level).toBe('working')
  expect(history.statusAt(3_210_000)).toMatchObject({
    level: 'stopped',
    says: { en: expect.stringContaining('The queue is down') },
  })
  expect(history.changes.at(-1)).toMatchObject({ t: 3_210_000, level: 'stopped' })
})

test('a status that may lag comes from the samples, which have the instant of each fault', () => {
  const history = historyOf(['crash queue at 3.21s', 'restart queue at 5s'])
  const levelsAround = (t: number) => [t - 1, t].map((at) => history.statusAt(at, US_PER_S)?.level)
  expect(levelsAround(3_210_000)).toEqual(['working', 'stopped'])
  for (const change of history.changes)
    expect(history.statusAt(change.t, US_PER_S)?.says).toEqual(history.statusAt(change.t)?.says)
})

test('a mark does not give away how its request will end', () => {
  const history = historyOf(['crash queue at 3s'])
  expect(marksAt(history, 3.9 * US_PER_S)).toMatchObject({
    unknown: 0,
    waiting: expect.toSatisfy((count) => count > 0),
  })
  expect(marksAt(history, 5 * US_PER_S).unknown).toBeGreaterThan(0)
})

test('after an edit, the statuses and the marks are those of the edited run simulated from the start', () => {
  const before = ['crash c1 at 2s', 'crash queue at 40s']
  const after = ['crash c1 at 2s', 'restart c1 at 35s', 'pause queue from 50s to 52s']
  const observe = createObserver(runWith(before, 60_000), pattern)
  observe(runWith(before, 60_000), 60 * US_PER_S)
  const edited = observe(runWith(after, 60_000), 60 * US_PER_S).history
  const fresh = historyOf(after, 60_000)
  expect(edited.changes).toEqual(fresh.changes)
  expect(edited.requests).toEqual(fresh.requests)
})

test('a fault that the pattern has not examined gets no level, and hides no crash', () => {
  const { level, says } =
    historyOf(['disk slow queue x2 from 2s', 'crash c1 at 0s', 'traffic x0.2 from 0s']).statusAt(20 * US_PER_S) ?? {}
  expect(level).toBeNull()
  expect(says?.en).toMatch(/^3 faults are active\. The last 10 requests succeeded/)
  expect(historyOf(['disk slow queue x2 from 2s']).statusAt(2 * US_PER_S)?.says.en).toMatch(
    /^The disk on the queue is 2 times slower\./,
  )
})

test('there is no level while the only client is down', () => {
  expect(historyOf(['crash producer at 2s']).statusAt(3 * US_PER_S)).toMatchObject({
    level: null,
    says: { en: 'The producer is down, so no request reaches the system.' },
  })
})

test('an hour later, the status still counts what happened at the start', { tags: 'long' }, () => {
  const history = historyOf(
    ['ask producer send poison=true at 1s', 'crash queue at 59min', 'restart queue at 3541s'],
    3_600_000,
  )
  expect(history.statusAt(3530 * US_PER_S)?.says.en).toContain('1 message is in the dead-letter queue')
  expect(history.statusAt(3540.5 * US_PER_S)?.level).toBe('stopped')
  // The start of the trace is no longer in memory.
  expect(history.statusAt(0.5 * US_PER_S)?.level).toBe('working')
})
