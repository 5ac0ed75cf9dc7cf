import { expect, test } from 'vitest'
import type { Settings } from '../run.ts'
import { eventsOfType, simulateLines } from '../testing.ts'

const SECOND = 1_000_000

function requestTimes(settings: Settings, untilMs: number, ...lines: string[]): number[] {
  return eventsOfType(simulateLines(lines, { intervalMs: 10_000, ...settings }, untilMs), 'operation.invoked').map(
    ({ t }) => t,
  )
}

function gaps(times: readonly number[]): number[] {
  return times.slice(1).map((t, index) => t - (times[index] as number))
}

test('"spread" arrivals are 0.5 to 1.5 mean intervals apart', () => {
  const intervals = gaps(requestTimes({ requestRate: 50 }, 20_000))
  expect(Math.min(...intervals)).toBeGreaterThanOrEqual(10_000)
  expect(Math.max(...intervals)).toBeLessThanOrEqual(30_000)
})

test('regular arrivals are exactly one interval apart, with no accumulated rounding error', () => {
  const times = requestTimes({ requestRate: 3, arrivals: 'regular' }, 60_000)
  expect(times.slice(0, 4)).toEqual([333_333, 666_667, SECOND, 1_333_333])
  expect(times.at(-1)).toBe(60 * SECOND)
  expect(times).toHaveLength(180)
  const spike = requestTimes({ requestRate: 2, arrivals: 'regular' }, 3000, 'traffic x5 from 1s to 1.5s')
  expect(spike.map((t) => t / 1000)).toEqual([500, 1000, 1100, 1200, 1300, 1400, 1500, 2000, 2500, 3000])
})

// After s seconds of the ramp, the rate is 10 + 20·s requests per second, so 10·s + 10·s² requests have arrived.
test('a rising traffic ramp shortens the gaps between requests', () => {
  const times = requestTimes({ requestRate: 10, arrivals: 'regular' }, 3000, 'traffic x1 to x3 from 1s to 2s')
  const secondsIntoRamp = times.map((t) => t / SECOND - 1).filter((s) => s >= 0 && s < 1)
  expect(secondsIntoRamp).toHaveLength(20)
  for (const [count, s] of secondsIntoRamp.entries()) expect(10 * s + 10 * s * s).toBeCloseTo(count, 3)
  expect(times.filter((t) => t < SECOND)).toHaveLength(9)
  expect(times.filter((t) => t >= 2 * SECOND).map((t) => t / 1000)).toEqual([
    2000, 2100, 2200, 2300, 2400, 2500, 2600, 2700, 2800, 2900, 3000,
  ])
})

test.each(['spread', 'regular', 'poisson'])(
  'the number of requests is the area under the rate curve: %s',
  { tags: 'long' },
  (arrivals) => {
    const count = (...lines: string[]) => requestTimes({ requestRate: 20, arrivals }, 20_000, ...lines).length
    const tolerance = { spread: 40, regular: 3, poisson: 140 }[arrivals] ?? 0
    expect(Math.abs(count('traffic x1 to x5 from 0s to 20s') - 1200)).toBeLessThan(tolerance)
    expect(Math.abs(count('traffic x5 to x1 from 0s to 20s') - 1200)).toBeLessThan(tolerance)
    // When a ramp starts from almost zero, the first gap must account for the rising rate. At the initial rate alone,
    // it would be longer than the run.
    expect(Math.abs(count('traffic x0.001 to x5 from 0s to 20s') - 1000)).toBeLessThan(tolerance)
  },
)

// For exponential gaps, the standard deviation equals the mean, and a fraction 1/e of them exceed it.
test('Poisson arrivals have exponentially distributed gaps', () => {
  const intervals = gaps(requestTimes({ requestRate: 100, arrivals: 'poisson' }, 60_000))
  const mean = intervals.reduce((sum, gap) => sum + gap, 0) / intervals.length
  const deviation = Math.sqrt(intervals.reduce((sum, gap) => sum + (gap - mean) * (gap - mean), 0) / intervals.length)
  expect(mean / 10_000).toBeCloseTo(1, 1)
  expect(deviation / mean).toBeCloseTo(1, 1)
  expect(intervals.filter((gap) => gap > mean).length / intervals.length).toBeCloseTo(1 / Math.E, 1)
})
