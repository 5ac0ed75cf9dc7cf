// What the lesson says about its figures, and about the runs that its answers link to.
import type { AnswerChecks, FigureChecks, LinkChecks, ShowMeChecks } from '../../../pattern-api/lessonChecks.ts'
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { openInstancesAt } from '../../../pattern-parts/testing/instances.ts'
import { outcomesSince, requestsSince } from '../../../pattern-parts/views/endedRequests.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { cachedPrice, queries, staleReads } from './walkthroughs/measurements.ts'

export const figureChecks: FigureChecks = [
  [
    {
      says: 'only the first read reaches the database',
      holds: ({ metrics }) => metrics.ok === 3 && metrics.queries === 1,
    },
  ],
  [{ says: 'the next read loads the new one', holds: (end) => cachedPrice(end) === 12 && end.metrics.queries === 2 }],
  [
    {
      says: 'land in the cache after the invalidation',
      holds: (end) => cachedPrice(end) === 10 && staleReads(end) > 0,
    },
    { says: 'the cache serves no stale price', set: { variant: 'leases' }, holds: (end) => staleReads(end) === 0 },
  ],
  [
    { says: 'the database fill up when the TTL runs out', holds: (end) => queries(end) > 80 },
    {
      says: 'the database receives just one more query',
      set: { variant: 'leases' },
      holds: (end) => queries(end) === 1,
    },
  ],
  [
    {
      says: 'go straight from the database to the cache',
      holds: (end) => cachedPrice(end) === 12 && end.metrics.queries === 0,
    },
    {
      says: 'the cache keeps serving the old price',
      press: 'cut db->cache from 2s',
      holds: (end) => cachedPrice(end) === 10,
    },
  ],
]

export const answerChecks: AnswerChecks = [
  [],
  [{ says: 'The cache still serves €10', holds: (end) => cachedPrice(end) === 10 && staleReads(end) > 0 }],
  [{ says: 'three keys that miss together cause three queries', holds: ({ metrics }) => metrics.queries === 3 }],
]

export const showMeChecks: ShowMeChecks = {
  'time-saved': [
    {
      says: '410 ms instead of 60 ms',
      holds: (end, unedited) =>
        requestsSince(815, end)[0]?.latencyMs === 410 && requestsSince(815, unedited)[0]?.latencyMs === 60,
    },
    { says: 'waits 200 ms for the cache', holds: (end) => firstQueryMs(815, end) === 1000 + 15 + 200 },
  ],
  'miss-then-hit': [
    {
      says: 'To the database, once the app has waited 200 ms',
      holds: (end) => firstQueryMs(920, end) === 1000 + 40 + 200,
    },
    { says: 'They still succeed', holds: (end) => outcomesSince(920, end) === 'ok' },
    {
      says: '410 ms instead of 160 ms',
      holds: (end, unedited) =>
        requestsSince(920, end)[0]?.latencyMs === 410 && requestsSince(920, unedited)[0]?.latencyMs === 160,
    },
  ],
}

/** When the database is first queried after the time `ms`. */
function firstQueryMs(ms: number, { trace }: RunInstant): number {
  const query = [...trace].find(
    (event) => event.type === 'message.sent' && event.to === 'db' && event.t > ms * US_PER_MS,
  )
  return (query?.t ?? Number.NaN) / US_PER_MS
}

export const linkChecks: LinkChecks = {
  'Open that run while the value is loading': (now) =>
    /^\d+: loading,.*: waiting/.test(String(openInstancesAt(now, 'app1', 'served'))),
}
