// The lessons' curves, by the id that follows `curve:`. After a change to their runs, record them with `npm run curves`.
import { pluralize } from '../../src/text/pluralize.ts'
import type { Curve } from './curve.ts'

const FAILED = { metric: 'failedPercent', unit: '%' } as const
const P50 = { metric: 'latencyP50Ms', title: { en: 'Median latency', fr: 'Latence médiane' }, unit: 'ms' } as const
const P99 = { metric: 'latencyP99Ms', title: { en: 'p99 latency', fr: 'Latence p99' }, unit: 'ms' } as const

export const curves: Readonly<Record<string, Curve>> = {
  utilization: {
    run: {
      pattern: 'load-balancing',
      variant: 'roundRobin',
      parameters: {
        servers: 1,
        workers: 1,
        queue: 1000,
        serviceTime: 50,
        jitter: 0,
        latency: 0,
        arrivals: 'poisson',
        healthChecks: false,
        callTimeout: 10_000,
      },
      until: '60s',
    },
    seeds: 3,
    x: {
      parameter: 'requestRate',
      title: { en: 'Load, as a share of capacity', fr: 'Taux d’utilisation' },
      unit: '%',
      values: [10, 30, 50, 60, 70, 80, 85, 90, 95],
      toSetting: (percent) => percent / 5,
      ticks: [0, 25, 50, 75, 100],
      featured: 70,
    },
    y: [P50, P99],
  },
  'call-timeout': {
    run: {
      pattern: 'timeout',
      variant: 'deadline',
      parameters: { requestRate: 5, workers: 4, workBank: 200, arrivals: 'poisson' },
      interventions: ['drop 10% on payment->bank from 0s'],
      until: '60s',
    },
    seeds: 5,
    x: {
      parameter: 'callTimeout',
      title: { en: 'Timeout', fr: 'Timeout' },
      unit: 'ms',
      values: [200, 300, 400, 600, 1000, 2000, 4000, 7000, 10_000],
      ticks: [200, 600, 1000, 4000, 10_000],
      isLog: true,
      featured: 1000,
    },
    y: [{ ...FAILED, title: { en: 'Failed calls', fr: 'Appels en échec' } }],
  },
  'election-spread': {
    run: {
      pattern: 'leader-election',
      variant: 'raft',
      parameters: { requestRate: 0, latency: 8, jitter: 2 },
      until: '4s',
    },
    seeds: 5,
    x: {
      parameter: 'electionTimeoutMax',
      title: { en: 'Spread of the timeouts', fr: 'Dispersion des timeouts' },
      unit: 'ms',
      values: [5, 10, 25, 50, 150, 450, 1050, 2250],
      toSetting: (spread) => 150 + spread,
      ticks: [5, 25, 150, 450, 2250],
      isLog: true,
      featured: 150,
    },
    y: [{ metric: 'timeWithoutLeaderMs', title: { en: 'Time without a leader', fr: 'Temps sans leader' }, unit: 'ms' }],
  },
  'hedging-delay': {
    run: {
      pattern: 'scatter-gather',
      variant: 'hedged',
      parameters: { requestRate: 10, slowPercent: 2, workers: 8 },
      until: '20s',
    },
    seeds: 3,
    x: {
      parameter: 'hedgingDelay',
      title: { en: 'Hedging delay', fr: 'Délai de hedging' },
      unit: 'ms',
      values: [10, 15, 20, 25, 30, 50, 100, 200],
      ticks: [10, 20, 30, 50, 100, 200],
      isLog: true,
      featured: 30,
    },
    y: [
      { metric: 'latencyP95Ms', title: { en: 'p95 latency', fr: 'Latence p95' }, unit: 'ms' },
      { metric: 'extraCallsPercent', title: { en: 'Extra calls', fr: 'Appels supplémentaires' }, unit: '%' },
    ],
  },
  'heartbeat-timeout': {
    run: {
      pattern: 'heartbeat',
      variant: 'fixed',
      parameters: { nodes: 6, interval: 500, latency: 20, jitter: 4 },
      interventions: ['drop 30% on *->n1 from 0s to 50s', 'crash n2 at 55250ms'],
      until: '62s',
    },
    seeds: 5,
    playsFrom: '55s',
    x: {
      parameter: 'timeout',
      title: { en: 'Timeout', fr: 'Timeout' },
      unit: 'ms',
      values: [700, 1200, 1700, 2200, 2700, 3200, 3700, 4200],
      ticks: [0, 1000, 2000, 3000, 4000],
      featured: 2700,
    },
    y: [
      { metric: 'falseSuspicions', title: { en: 'False positives', fr: 'Faux positifs' } },
      { metric: 'detectionMs', title: { en: 'Detection time', fr: 'Temps de détection' }, unit: 'ms' },
    ],
  },
  'queue-length': {
    run: {
      pattern: 'load-shedding',
      variant: 'bounded',
      parameters: { requestRate: 10, arrivals: 'poisson', criticalShare: 0, callTimeout: 2000 },
      until: '60s',
    },
    seeds: 5,
    x: {
      parameter: 'queue',
      title: { en: 'Slots in the queue', fr: 'Places dans la file' },
      count: (n) => ({
        en: `${n} ${pluralize('en', n, 'slot', 'slots')}`,
        fr: `${n} ${pluralize('fr', n, 'place', 'places')}`,
      }),
      values: [1, 2, 3, 4, 6, 8, 10, 12],
      ticks: [0, 2, 4, 6, 8, 10, 12],
      featured: 8,
    },
    y: [{ ...FAILED, title: { en: 'Refused requests', fr: 'Requêtes refusées' } }, P99],
  },
  backoff: {
    run: {
      pattern: 'retry',
      variant: 'exponential',
      parameters: { retryBudget: false, requestRate: 0, queue: 1, maxAttempts: 10, jitter: 0 },
      interventions: Array.from({ length: 30 }, (_, index) => `ask client request at ${100 + index}ms`),
      until: '60s',
    },
    seeds: 5,
    x: {
      parameter: 'backoffBase',
      title: { en: 'Initial backoff', fr: 'Backoff initial' },
      unit: 'ms',
      values: [20, 50, 100, 200, 500, 1000, 2000, 4000],
      ticks: [20, 100, 1000, 4000],
      isLog: true,
      featured: 1000,
    },
    y: [{ metric: 'attempts', title: { en: 'Total attempts', fr: 'Total des tentatives' } }, P50],
  },
  'commit-delay': {
    run: {
      pattern: 'write-ahead-log',
      variant: 'group',
      parameters: { requestRate: 200, arrivals: 'poisson' },
      until: '3s',
    },
    seeds: 3,
    x: {
      parameter: 'commitDelay',
      title: { en: 'Commit delay', fr: 'Délai de commit' },
      unit: 'ms',
      values: [0, 5, 10, 20, 40, 70, 100],
      ticks: [0, 20, 40, 60, 80, 100],
      featured: 10,
    },
    y: [{ metric: 'forcedWrites', title: { en: 'Calls to fsync', fr: 'Appels à fsync' } }, P50],
  },
}
