import { expect, test } from 'vitest'
import { designOf } from '../../designer/testing.ts'
import type { Losses } from '../damage/outage.ts'
import { describeLosses } from './tradeOffs.ts'

const design = designOf({
  components: [
    { id: 'users', kind: 'client', routes: { read: 1, write: 1 } },
    { id: 'db', kind: 'database' },
  ],
  connections: [{ from: 'users', to: 'db' }],
  objectives: [{ kind: 'success' }],
})

/** Takes the misses among 100 requests of each route. */
function lossesOf(read: number, write: number): Losses {
  const route = { client: 'users', requests: 100, successPercent: null, percent: 99, saved: 0, endedAfterMs: null }
  const routes = Object.entries({ read, write }).map(([name, missed]) => ({ ...route, route: name, missed }))
  const overall = { requests: 200, missed: read + write }
  return { ...overall, overall, routes, outage: null }
}

test.each([
  ['one route, and not the worst', lossesOf(4, 100), '“read” requests', '50% to 4%'],
  ['one route, and the other only by chance', lossesOf(4, 98), '“read” requests', '50% to 4%'],
  ['only the worst route', lossesOf(50, 20), '“write” requests', '100% to 20%'],
  ['every route', lossesOf(4, 20), 'all requests', '75% to 12%'],
])('under one objective, a remedy that helps %s says whose figures it gives', (_, after, requests, figures) => {
  expect(describeLosses(design, ['success'], [lossesOf(50, 100), after], true).map(({ en }) => en)).toEqual([
    `The share of ${requests} that fail or are late goes from ${figures}.`,
  ])
})
