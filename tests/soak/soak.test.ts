// The soak test is too long for `npm test`. These tests check that it would detect each kind of failure.
import { afterEach, describe, expect, test, vi } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import timeout from '../../src/patterns/timeout/pattern.ts'
import { readRunFile } from '../../src/runs/files/readRunFile.ts'
import { writeRunFile } from '../../src/runs/files/runFile.ts'
import { type Claim, safetyMonitor } from '../../src/sim/claim.ts'
import type { Run } from '../../src/sim/run.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { findExceededLimits } from './costs.ts'
import { buildSchedule } from './schedule.ts'
import { soak } from './soak.ts'

// Runs a two-minute soak test and returns its failures. Memory failures are ignored, because the heap size is
// meaningless without a forced garbage collection.
const failuresOf = (pattern: Pattern) =>
  soak(pattern, 'fixed', 1, 2).failures.filter((failure) => !failure.startsWith('retains'))

function withClaim(onEvent: (violate: () => void, t: number) => void, isPromised = true): Pattern {
  const monitor = () => safetyMonitor<unknown>(null, (_state, { t }, _id, violate) => onEvent(violate, t))
  const claim = {
    ...(timeout.claims[0] as Claim),
    id: 'fake',
    variants: ['fixed'],
    promised: () => isPromised,
    monitor,
  }
  return { ...timeout, claims: [claim] }
}

test('an hour of faults fits in a valid run file', async () => {
  const run = buildSchedule(timeout, 'fixed', 1, 60).at(-1) as Run
  expect(run.interventions.length).toBeGreaterThan(200)
  expect(await readRunFile(writeRunFile(run))).toMatchObject({ run })
})

test('fails on a violated claim only if its assumptions hold', () => {
  expect(failuresOf(withClaim((violate) => violate()))).toEqual([
    'fake was violated at 0 s although its assumptions hold',
  ])
  expect(failuresOf(withClaim((violate) => violate(), false))).toEqual([])
})

test('fails on console output', () => {
  expect(failuresOf(withClaim(() => console.warn('oh')))).toEqual(['wrote to the console: oh'])
})

test('fails when a machine throws', () => {
  const show = () => {
    throw new Error('oh')
  }
  const roles = Object.fromEntries(Object.entries(timeout.roles).map(([id, role]) => [id, { ...role, show }]))
  expect(failuresOf({ ...timeout, roles })).toEqual([
    expect.stringMatching(/^stopped at 0 s: machine, client, .*“Error: oh”/),
  ])
})

test('fails on excessive memory use or slowdown', () => {
  expect(findExceededLimits({ megabytes: 20, slowdown: 1.5 })).toEqual([])
  expect(findExceededLimits({ megabytes: 200, slowdown: 11 })).toHaveLength(2)
})

describe('with a fake CPU clock', () => {
  afterEach(() => vi.restoreAllMocks())

  /** Soaks for 11 minutes. An event takes 1 ms, or 10 ms in the last minute while `isSlow` says so. */
  function slowdownOf(isSlow: (simulationsStarted: number) => boolean): number {
    let cpuUs = 0
    let simulationsStarted = 0
    let previousT = Number.POSITIVE_INFINITY
    vi.spyOn(process, 'cpuUsage').mockImplementation((since) => ({ user: cpuUs - (since?.user ?? 0), system: 0 }))
    const pattern = withClaim((_, t) => {
      if (t < previousT) simulationsStarted += 1
      previousT = t
      cpuUs += t > 600 * US_PER_S && isSlow(simulationsStarted) ? 10_000 : 1000
    })
    return soak(pattern, 'fixed', 1, 11).slowdown
  }

  test('reports a slowdown that repeats', () => {
    expect(slowdownOf(() => true)).toBeCloseTo(10, 1)
  })

  test('ignores a slowdown that does not repeat', () => {
    // The first simulation is the warm-up.
    expect(slowdownOf((simulationsStarted) => simulationsStarted === 2)).toBeCloseTo(1, 1)
  })
})
