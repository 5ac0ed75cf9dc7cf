// The picture infers each server's jobs from its messages, so they must agree with the counts that the server reports.
import { expect, test } from 'vitest'
import type { Situation } from '../../../pattern-api/definePattern.ts'
import { type RunSpec, simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { createRecording } from '../../../sim/replay/recording.ts'
import { createFoldCache } from '../../../sim/replay/traceFold.ts'
import pattern from '../pattern.ts'
import { countWaiting, loadFold } from './load.ts'

const SERVERS = ['s1', 's2', 's3', 's4']

test.each<[string, Omit<RunSpec, 'untilMs'>]>([
  ['a queue overflows', { parameters: { requestRate: 130, serviceTime: 400, queue: 4 } }],
  ['a server crashes and restarts', { interventions: ['crash s2 at 500ms', 'restart s2 at 1500ms'] }],
  ['a server is paused for a while', { interventions: ['pause s2 from 500ms to 1500ms'] }],
  ['requests are duplicated', { interventions: ['duplicate 50% on balancer--s1 from 0s'] }],
  [
    'requests wait for a database that is cut off',
    { parameters: { databaseShare: 50, deepChecks: true, workers: 1 }, interventions: ['cut s2--db from 500ms'] },
  ],
])('the busy workers and the queues are right when %s', (_, spec) => {
  const { trace } = simulateSpec(pattern, { ...spec, untilMs: 3000 })
  const recording = createRecording(SERVERS)
  recording.append(0, trace)
  const foldUpTo = createFoldCache(loadFold(SERVERS))
  for (let t = 100_000; t <= 3_000_000; t += 100_000) {
    const { nodes, index } = recording.snapshotAt(t)
    const { servers } = foldUpTo(recording.events, index)
    // The picture also queues the requests in a paused server's inbox, which the server has not counted yet.
    for (const id of SERVERS.filter((server) => nodes[server]?.status !== 'paused')) {
      const jobs = servers[id]?.jobs ?? []
      const working = new Set(jobs.flatMap(({ worker }) => worker ?? [])).size
      const queue = jobs.filter(({ worker, query }) => worker === null && query === null).length
      expect({ working, queue }, `${id} at ${t} µs`).toEqual({ working: 0, queue: 0, ...nodes[id]?.context })
    }
  }
})

test('the figure of waiting requests answers the opening situation’s question', () => {
  const { parameters, interventions } = pattern.situations[0] as Situation
  const waitingWith = (variant: string) => {
    const { trace } = simulateSpec(pattern, { variant, parameters, interventions, untilMs: 3000 })
    return countWaiting(foldTrace(loadFold(SERVERS), trace))
  }
  expect(waitingWith('roundRobin')).toBeGreaterThan(10)
  expect(waitingWith('leastConnections')).toBeLessThan(3)
})

test('a request is followed until its response arrives', () => {
  const followedAt = (untilMs: number) =>
    foldTrace(loadFold(SERVERS), simulateSpec(pattern, { ...(pattern.situations[0] as Situation), untilMs }).trace)
      .followed
  expect([100, 300, 350].map(followedAt)).toEqual([1, 1, null])
})

// By 8 s, Server 3 is out of rotation, and 4 health checks wait with its last 6 requests.
test.each([
  [300, 0],
  [1500, 8],
  [8000, 10],
])('at %i ms, the figure counts the %i tokens in the queues', (untilMs, count) => {
  const { trace } = simulateSpec(pattern, { ...(pattern.situations[0] as Situation), untilMs })
  expect(countWaiting(foldTrace(loadFold(SERVERS), trace))).toBe(count)
})
