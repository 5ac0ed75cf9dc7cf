// End-to-end runs of worked examples. The algorithms themselves are tested in rateLimiting.test.ts.
import { expect, test } from 'vitest'
import { simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { decisionsFold } from '../claims/decisions.ts'
import { burstAt, SCRIPTED_ONLY } from '../content/situations.ts'
import pattern from '../pattern.ts'

/** For each request, the time in ms at which it was forwarded, or the retry delay in its rejection. */
function outcomes(variant: string, parameters: object, requests: readonly string[]) {
  const { trace } = simulateSpec(pattern, {
    variant,
    parameters: { ...SCRIPTED_ONLY, ...parameters },
    interventions: requests,
    untilMs: 9000,
  })
  return trace.flatMap((event): readonly (number | string)[] => {
    if (event.type !== 'message.sent' || event.from !== 'limiter' || event.message.type === 'response') return []
    return event.message.type === 'rejected' ? [`retry in ${event.message.retryAfter}`] : [event.t / US_PER_MS]
  })
}

test('a leaky bucket at 10 per second admits one request every 100 ms', () => {
  const requests = [1000, 1099, 1100, 1150, 1200].flatMap((ms) => burstAt(1, ms))
  expect(outcomes('leakyBucket', { burst: 0 }, requests)).toEqual([1000, 'retry in 1', 1100, 'retry in 50', 1200])
})

test('a leaky bucket delays a burst, except for its first `delay` requests', () => {
  expect(outcomes('leakyBucket', { burst: 3 }, burstAt(5, 1000))).toEqual([1000, 'retry in 100', 1100, 1200, 1300])
  expect(outcomes('leakyBucket', { burst: 3, delay: 3 }, burstAt(5, 1000))).toEqual([
    1000,
    1000,
    1000,
    1000,
    'retry in 100',
  ])
})

test('a bucket of 10 tokens refilled at 5 per second admits 10 of 15 requests, then 5 of 6 a second later', () => {
  const requests = [...burstAt(15, 1000), ...burstAt(6, 2000)]
  const passed = outcomes('tokenBucket', { rate: 5, burst: 10 }, requests).filter((one) => typeof one === 'number')
  expect(passed).toEqual([...Array(10).fill(1000), ...Array(5).fill(2000)])
})

test('requests wait for later windows, as in Resilience4j', () => {
  const late = burstAt(5, 900)
  expect(outcomes('fixedWindow', { rate: 2, timeoutDuration: 5000 }, late)).toEqual([900, 900, 1000, 1000, 2000])
  expect(outcomes('fixedWindow', { rate: 2 }, late)).toEqual([900, 900, ...Array(3).fill('retry in 100')])
})

test('a limiter that restarts loses its count', () => {
  const interventions = [...burstAt(10, 300), 'crash limiter at 400ms', 'restart limiter at 500ms', ...burstAt(10, 700)]
  const spec = { variant: 'slidingLog', parameters: SCRIPTED_ONLY, interventions, untilMs: 2000 }
  const { metrics, trace, verdicts } = simulateSpec(pattern, spec)
  expect(metrics.passedMost).toBe(20)
  expect(verdicts['within-limit']).toBe('violated')
  const { admitted, remembered } = foldTrace(decisionsFold(1_000_000), trace)
  expect([admitted, remembered.size]).toEqual([20, 10])
})
