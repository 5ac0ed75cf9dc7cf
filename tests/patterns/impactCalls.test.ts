// The reasons given by the patterns that pass calls along a chain, in the cases that their snapshots do not reach.
// @module-tag long

import { expect, test } from 'vitest'
import { readInput } from '../../src/api/simulate.ts'
import { createComparer } from '../../src/impact/comparer.ts'
import { impactAt } from '../../src/impact/impact.ts'
import type { ImpactKind } from '../../src/pattern-api/impact.ts'

interface Case {
  readonly pattern: string
  readonly variant: string
  readonly parameters?: Readonly<Record<string, number | string | boolean>>
  readonly interventions: readonly string[]
  readonly until?: string
  readonly kind: ImpactKind
  readonly why: string | RegExp
}

const CASES: readonly Case[] = [
  {
    pattern: 'circuit-breaker',
    variant: 'rate',
    parameters: {
      requestRate: 4,
      arrivals: 'regular',
      callTimeout: 700,
      slidingWindowSize: 8,
      minimumNumberOfCalls: 8,
    },
    interventions: ['crash breaker at 2s', 'pause service from 4s', 'restart breaker at 6s'],
    kind: 'down',
    why: 'has not yet recorded the minimum of 8 calls',
  },
  {
    pattern: 'circuit-breaker',
    variant: 'rate',
    interventions: ['crash service at 2s', 'restart service at 5s'],
    kind: 'down',
    why: 'although that is over, the breaker rejects every call',
  },
  {
    pattern: 'circuit-breaker',
    variant: 'rate',
    interventions: ['drop 10% on service--* from 2s'],
    kind: 'some-failed',
    why: 'have not reached the threshold',
  },
  {
    pattern: 'retry',
    variant: 'immediate',
    parameters: { retryBudget: false },
    interventions: ['traffic x5 from 2s to 5s'],
    kind: 'down',
    why: 'a retry storm keeps',
  },
  {
    pattern: 'retry',
    variant: 'fixed',
    interventions: ['drop 10% on * from 2s to 4s'],
    kind: 'slower',
    why: '4 requests succeeded on a retry',
  },
  {
    pattern: 'rate-limiter',
    variant: 'tokenBucket',
    interventions: ['traffic x5 from 2s to 7s'],
    kind: 'some-failed',
    why: 'the limiter rejected 136 requests',
  },
  {
    pattern: 'rate-limiter',
    variant: 'tokenBucket',
    interventions: ['pause service from 1s to 6s'],
    kind: 'interrupted',
    why: 'During the outage, the service was paused',
  },
  {
    pattern: 'load-shedding',
    variant: 'priority',
    interventions: ['traffic x3 from 2s'],
    kind: 'some-failed',
    why: 'gave priority to the critical ones, and shed none of them',
  },
  {
    pattern: 'bulkhead',
    variant: 'shared',
    interventions: ['crash b at 2s'],
    kind: 'partly-down',
    why: 'filled the shared pool',
  },
  { pattern: 'timeout', variant: 'fixed', interventions: ['slow bank x10 from 2s'], kind: 'down', why: 'for nothing' },
  {
    pattern: 'load-balancing',
    variant: 'roundRobin',
    parameters: { standby: true },
    interventions: ['crash balancer at 2s'],
    kind: 'interrupted',
    why: 'took over its address 2.6 s later',
  },
  {
    pattern: 'api-composition',
    variant: 'parallel',
    interventions: ['crash reviews at 2s', 'restart reviews at 6s'],
    kind: 'interrupted',
    why: 'responded with the parts that it had',
  },
  {
    pattern: 'sidecar',
    variant: 'logShipper',
    parameters: { diskSize: 100 },
    interventions: ['crash sidecar at 2s'],
    kind: 'down',
    why: 'the shared volume filled up',
  },
  {
    pattern: 'sidecar',
    variant: 'logShipper',
    interventions: ['slow sidecar x2 from 2s'],
    kind: 'slower',
    why: 'slows down the app too',
  },
  {
    pattern: 'monolith-to-microservices',
    variant: 'cache',
    interventions: ['crash gateway at 2s'],
    kind: 'partly-down',
    why: 'public pages on its own',
  },
  // Each cause is said with its own effect.
  {
    pattern: 'api-gateway',
    variant: 'gateway',
    interventions: ['traffic x5 from 6s to 11s', 'crash products at 7s', 'restart products at 10s'],
    until: '15s',
    kind: 'some-failed',
    why: /^Traffic was 5 times its normal rate, so the rate limit rejected .*\. The Products service was down, so .* 503/,
  },
  {
    pattern: 'monolith-to-microservices',
    variant: 'copies',
    interventions: ['pause p5 from 1s to 6s', 'slow p4 x10 from 4s'],
    until: '15s',
    kind: 'slower',
    why: 'Products 4 runs 10 times slower and Products 5 was paused, but without health checks',
  },
  {
    pattern: 'backend-for-frontend',
    variant: 'bff',
    parameters: {
      requestRate: 3,
      arrivals: 'regular',
      latency: 120,
      roundTrip: 300,
      priceTimeout: 400,
      patience: 1000,
    },
    interventions: ['crash bffWeb at 1.657s', 'crash bffIot at 7.085s'],
    until: '9.585s',
    kind: 'partly-down',
    why: /IoT BFF is down.* only the web app and the IoT display/,
  },
  {
    pattern: 'service-registry',
    variant: 'clientSide',
    parameters: {
      arrivals: 'regular',
      jitter: 0,
      requestRate: 3,
      latency: 300,
      serviceTime: 200,
      renewInterval: 1500,
      lease: 3000,
      sweepInterval: 1000,
      fetchInterval: 2000,
    },
    interventions: ['crash registry at 2.624s', 'restart registry at 6.468s', 'crash s4 at 11.728s'],
    until: '14.228s',
    kind: 'some-failed',
    why: 'the registry went into self-preservation and evicted nothing',
  },
  {
    pattern: 'backend-for-frontend',
    variant: 'bff',
    interventions: ['crash bffIot at 1s', 'crash bffPhone at 4s'],
    until: '12s',
    kind: 'partly-down',
    why: 'this affects only the mobile app and the IoT display',
  },
  {
    pattern: 'circuit-breaker',
    variant: 'rate',
    interventions: ['crash breaker at 2s', 'crash client at 5s'],
    kind: 'down',
    why: 'The breaker is down, and every request depends on this single point of failure. In addition, the client is down.',
  },
  {
    pattern: 'rate-limiter',
    variant: 'tokenBucket',
    interventions: ['crash limiter at 1s', 'restart limiter at 4s'],
    kind: 'interrupted',
    why: 'During the outage, the limiter was down, and every request depended on this single point of failure.',
  },
]

test.each(CASES)('$pattern after $interventions', async ({ kind, why, ...input }) => {
  const { run, pattern } = await readInput({ until: '8s', ...input })
  const impact = impactAt(createComparer(run, pattern), run, run.until)
  expect(impact?.kind).toBe(kind)
  expect(impact?.why?.en).toMatch(why)
})
