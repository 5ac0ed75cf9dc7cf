// Compares the job counts of `serverJobsFold` with the server's own counters, under overload, retries and duplicated
// messages.
// @module-tag long
import { expect, test } from 'vitest'
import { definePattern } from '../../pattern-api/definePattern.ts'
import { commonParameters, dropExpired, serverParameters } from '../parameters.ts'
import { createClientRole } from '../roles/client.ts'
import { createServerRole } from '../roles/server.ts'
import { simulateSpec } from '../testing/simulate.ts'
import { toyPattern } from '../testing/toyPattern.ts'
import { inColumns } from '../topologies.ts'
import { isAwaited, jobOf, loadOf, serverJobsFold } from './serverJobs.ts'

const pattern = definePattern({
  card: toyPattern.card,
  claims: [],
  situations: [],
  untilMs: 20_000,
  speed: 1,
  variants: [{ id: 'only', title: toyPattern.card.title, summary: toyPattern.card.summary }],
  roles: {
    client: createClientRole({
      buildRequest: () => ({ to: 'server', message: { type: 'request' } }),
      timeoutMs: () => 200,
      retryPolicy: () => ({ maxAttempts: 3, backoff: null, budget: null }),
    }),
    server: createServerRole({
      parameters: [dropExpired, ...serverParameters({ serviceTimeMs: 50, workers: 3, queue: 20 })],
      clientTimeoutMs: () => 200,
    }),
  },
  parameters: commonParameters({ requestRate: 50, latency: 10, jitter: 2 }),
  topology: (settings) => inColumns(settings, { client: ['client'], server: ['server'] }),
})

const simulateOverload = (dropExpired: boolean, interventions: readonly string[] = []) =>
  simulateSpec(pattern, { parameters: { requestRate: 90, jitter: 0, dropExpired }, interventions, untilMs: 20_000 })
    .trace

test.each([
  ['errors', simulateOverload(false, ['fail 30% at server from 2s to 9s'])],
  ['a crash and expired requests', simulateOverload(true, ['crash server at 5s', 'restart server at 6s'])],
  ['duplicated messages', simulateOverload(true, ['duplicate 50% on client-server from 2s to 9s'])],
])('counts the same jobs as the server, with %s', (_, trace) => {
  const { start, next } = serverJobsFold('server')
  let jobs = start
  for (const [id, event] of trace.entries()) {
    jobs = next(jobs, event, id)
    const { running, queue, shown } = loadOf(jobs, 'server')
    // The counts need only agree after the last event of each instant.
    if (trace[id + 1]?.t !== event.t) expect({ working: running.length, queue: queue.length }).toEqual(shown)
  }
  expect(loadOf(jobs, 'server').queue.length).toBeGreaterThan(10)
})

test('a job is awaited only until its attempt times out', () => {
  const trace = simulateOverload(false)
  const { start, next } = serverJobsFold('server')
  const jobs = trace.reduce(next, start)
  // The attempts sent in the last 200 ms of the run, which have not timed out yet.
  const recent = trace.flatMap((event) =>
    event.type === 'message.sent' && event.from === 'client' && event.t > 19.8e6 ? [jobOf(event.message)] : [],
  )
  const { queue } = loadOf(jobs, 'server')
  const awaited = queue.filter((job) => isAwaited(jobs, job))
  expect(awaited).toEqual(
    queue.filter(({ call, attempt }) => recent.some((job) => job.call === call && job.attempt === attempt)),
  )
  expect(awaited.length).toBeLessThan(queue.length)
})
