// What the lesson says about its figures, and about the runs that its answers link to.
import type { AnswerChecks, FigureChecks } from '../../../pattern-api/lessonChecks.ts'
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
