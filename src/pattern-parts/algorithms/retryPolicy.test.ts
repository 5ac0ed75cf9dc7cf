import { describe, expect, test } from 'vitest'
import {
  type Attempts,
  type Backoff,
  type Budget,
  backoffMs,
  depositForRequest,
  FIRST_ATTEMPT,
  nextAttempt,
  type RetryPolicy,
  recordOutcome,
} from './retryPolicy.ts'

const MIDPOINT_RANDOM = 0x8000_0000

describe('backoff', () => {
  const delays = (jitter: Backoff['jitter'], count: number, capMs = 10_000) => {
    const delaysMs: number[] = []
    for (let retry = 1; retry <= count; retry++)
      delaysMs.push(backoffMs({ baseMs: 100, capMs, jitter }, retry, delaysMs.at(-1) ?? 0, MIDPOINT_RANDOM))
    return delaysMs
  }

  test('doubles up to the cap', () => {
    expect(delays('none', 9)).toEqual([100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000])
    // These are the delays of gRPC's proposal A6 without its ± 20% jitter: initially 100 ms, at most 1 s.
    expect(delays('none', 5, 1000)).toEqual([100, 200, 400, 800, 1000])
  })

  // Every random number is in the middle of its range.
  test('supports full, equal and decorrelated jitter', () => {
    expect(delays('full', 5)).toEqual([50, 100, 200, 400, 800])
    expect(delays('equal', 5)).toEqual([75, 150, 300, 600, 1200])
    expect(delays('decorrelated', 6)).toEqual([200, 350, 575, 912.5, 1418.75, 2178.125])
  })
})

describe('retries', () => {
  const policy: RetryPolicy = { maxAttempts: 4, backoff: null, budget: null }
  const clock = { elapsed: 0, random: MIDPOINT_RANDOM }

  test('stop at the maximum number of attempts', () => {
    let attempts: Attempts = FIRST_ATTEMPT
    for (;;) {
      const retry = nextAttempt(policy, attempts, [], clock)
      if (!retry) break
      attempts = retry.next
    }
    expect(attempts.attempt).toBe(4)
  })

  test('multiply across layers, so three layers of four attempts make 64 calls', () => {
    const countCalls = (layers: number): number => {
      if (layers === 0) return 1
      let calls = countCalls(layers - 1)
      let attempts = FIRST_ATTEMPT
      for (
        let retry = nextAttempt(policy, attempts, [], clock);
        retry;
        retry = nextAttempt(policy, attempts, [], clock)
      ) {
        attempts = retry.next
        calls += countCalls(layers - 1)
      }
      return calls
    }
    expect(countCalls(3)).toBe(64)
  })

  // Finagle's defaults: 20% of the requests of the last ten seconds, plus ten retries per second.
  test('stop when the budget is spent, and resume when its window has passed', () => {
    const finagle: RetryPolicy = { ...policy, budget: { percent: 20, reserve: 100, seconds: 10 } }
    let budget: Budget = []
    for (let call = 0; call < 1000; call++) budget = depositForRequest(budget, finagle, 0)
    const retriesAt = (elapsed: number) => {
      for (let retries = 0; ; retries++) {
        const retry = nextAttempt(finagle, FIRST_ATTEMPT, budget, { elapsed, random: 0 })
        if (!retry) return retries
        budget = retry.budget
      }
    }
    expect(retriesAt(0)).toBe(300)
    expect(retriesAt(9999)).toBe(0)
    expect(retriesAt(10_000)).toBe(100)
  })

  test('stop when half of the gRPC budget’s tokens are spent', () => {
    const grpc: RetryPolicy = { ...policy, budget: { percent: 10, tokens: 10 } }
    let budget: Budget = []
    const tokens = () => 10 + (budget[0]?.sum ?? 0) / 100
    const failUntilGivenUp = () => {
      for (let attempts = FIRST_ATTEMPT; ;) {
        budget = recordOutcome(budget, grpc, true)
        const retry = nextAttempt(grpc, attempts, budget, clock)
        if (!retry) return [attempts.attempt, tokens()]
        attempts = retry.next
      }
    }
    expect([failUntilGivenUp(), failUntilGivenUp(), failUntilGivenUp(), failUntilGivenUp()]).toEqual([
      [4, 6],
      [1, 5],
      [1, 4],
      [1, 3],
    ])
    for (let success = 0; success < 21; success++) budget = recordOutcome(budget, grpc, false)
    expect(tokens()).toBeCloseTo(5.1)
    expect(failUntilGivenUp()).toEqual([1, 4.1])
  })

  test('resume after 51 successes under the gRPC budget, however long the outage was', () => {
    const grpc: RetryPolicy = { ...policy, budget: { percent: 10, tokens: 10 } }
    let budget: Budget = []
    for (let failure = 0; failure < 1000; failure++) budget = recordOutcome(budget, grpc, true)
    for (let success = 0; success < 50; success++) budget = recordOutcome(budget, grpc, false)
    expect(nextAttempt(grpc, FIRST_ATTEMPT, budget, clock)).toBeNull()
    expect(nextAttempt(grpc, FIRST_ATTEMPT, recordOutcome(budget, grpc, false), clock)).not.toBeNull()
  })
})
