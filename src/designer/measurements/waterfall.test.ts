import { expect, test } from 'vitest'
import { asksAt, runDesign, type TestDesign } from '../testRuns.ts'
import { listRequests, type TracedRequest } from './requestList.ts'
import { spansOfRequest } from './spans.ts'
import { tallyResults } from './tallyResults.ts'
import { type Bar, waterfallOf } from './waterfall.ts'

const shop = (toDatabase: object, toApi: object = {}): TestDesign => ({
  components: [
    { id: 'users', kind: 'client', rate: 0 },
    { id: 'api', kind: 'service', timeMs: 10, shape: 'fixed', routes: { read: [{ call: 'db' }] } },
    { id: 'db', kind: 'database', workers: 1, timeMs: 100, shape: 'fixed' },
  ],
  connections: [
    { from: 'users', to: 'api', ...toApi },
    { from: 'api', to: 'db', ...toDatabase },
  ],
})

/** Lays out the last request from the part of the trace that starts with it. */
function rowsOf(written: TestDesign, interventions: readonly string[]) {
  const { design, trace } = runDesign(written, { interventions, untilMs: 1000 })
  const request = listRequests(trace).at(-1) as TracedRequest
  const spans = spansOfRequest(design, trace.slice(trace.indexOf(request.invoked)), request.invoked.id)
  return waterfallOf(request, spans).rows
}

/** Abandoned bars are in parentheses. */
function draw(written: TestDesign, interventions: readonly string[]): string[] {
  const print = ({ activity, fromUs, untilUs, isAbandoned }: Bar) => {
    const ms = Math.round((untilUs - fromUs) / 1000)
    if (ms === 0) return []
    return isAbandoned ? `(${activity} ${ms})` : `${activity} ${ms}`
  }
  return rowsOf(written, interventions).map(
    ({ depth, node, attempt, outcome, bars }) =>
      `${' '.repeat(depth)}${node} #${attempt} ${outcome}: ${bars.flatMap(print).join(', ')}`,
  )
}

test('shows retries, their timeouts, and the work that went on afterwards', () => {
  expect(draw(shop({ timeoutMs: 60, retry: { attempts: 2, backoffMs: 0 } }), asksAt([0]))).toEqual([
    'api #1 timeout: work 10, waiting 120',
    ' db #1 timeout: work 60, (work 40)',
    ' db #2 timeout: queue 40, work 20, (work 80)',
  ])
})

test('marks the work downstream of a client that left, and leaves out other requests', () => {
  expect(draw(shop({}, { timeoutMs: 50 }), asksAt([0, 20]))).toEqual([
    'api #1 timeout: work 10, waiting 40, (waiting 140)',
    ' db #1 done: queue 40, (queue 40), (work 100)',
  ])
})

test('does not mistake a crash of the caller for its timeout', () => {
  expect(draw(shop({}, { timeoutMs: 200 }), [...asksAt([0]), 'crash api at 30ms'])).toEqual([
    'api #1 timeout: work 10, waiting 20, unanswered 170',
    ' db #1 unanswered: work 20, (work 80)',
  ])
})

test('draws a request that hangs up to the end of the trace', () => {
  expect(draw(shop({}), [...asksAt([0]), 'crash db at 5ms', 'restart db at 900ms'])).toEqual([
    'api #1 unanswered: work 10, waiting 890',
    ' db #1 unanswered: unanswered 890',
  ])
})

test('follows a message through its queue, after the client has had its response', () => {
  const orders: TestDesign = {
    components: [
      { id: 'users', kind: 'client', rate: 0 },
      { id: 'orders', kind: 'queue', shape: 'fixed' },
      { id: 'packer', kind: 'worker', workers: 1, timeMs: 100, shape: 'fixed' },
    ],
    connections: [
      { from: 'users', to: 'orders' },
      { from: 'orders', to: 'packer' },
    ],
  }
  expect(draw(orders, asksAt([10, 30]))).toEqual(['orders #1 done: work 1', ' packer #1 done: queue 80, work 100'])
  expect(rowsOf(orders, asksAt([10, 30]))[1]?.durationUs).toBeCloseTo(180_000, -3)
})

test('tallies the failures of a server and of a client by cause', () => {
  const { trace } = runDesign(shop({ bulkhead: 1 }), { interventions: asksAt([0, 1, 2]), untilMs: 1000 })
  const failures = [{ cause: 'bulkhead', at: 'db', caller: 'api', count: 2 }]
  for (const node of ['users', 'api'])
    expect(tallyResults(trace, [node])).toEqual({ total: 3, hitPercent: null, stale: 0, failures })
  expect(tallyResults(trace, ['db'])).toMatchObject({ total: 1, failures: [] })
})

test('shows a call that a kill interrupts, and the refusal of its retry', () => {
  const design = { ...shop({ retry: { attempts: 2, backoffMs: 0 } }), network: { latencyMs: 1 } }
  expect(draw(design, [...asksAt([0]), 'kill db at 52ms']).slice(1)).toEqual([
    ' db #1 refused: network 1, work 40, network 1',
    ' db #2 refused: network 2',
  ])
})

test('shows the wait for a pool', () => {
  expect(draw(shop({ bulkhead: 1, bulkheadWaitMs: 500 }), asksAt([0, 30]))[1]).toBe(' db #1 done: pool 70, work 100')
})

test('ends the work of a cancelled call', () => {
  const design = shop({}, { timeoutMs: 50 })
  const components = design.components.map((one) => (one.kind === 'client' ? one : { ...one, cancelsAbandoned: true }))
  expect(draw({ ...design, components }, asksAt([0]))).toEqual([
    'api #1 timeout: work 10, waiting 40',
    ' db #1 cancelled: work 40',
  ])
})

test('tells the hit, the miss and the stale answer of a CDN from a degraded response of its origin', () => {
  const site: TestDesign = {
    components: [
      { id: 'users', kind: 'client', rate: 0, keys: 1 },
      { id: 'cdn', kind: 'cdn', ttlMs: 300, warm: false, staleIfErrorMs: 5000 },
      { id: 'api', kind: 'service', routes: { read: [{ call: 'db', optional: true }] } },
      { id: 'db', kind: 'database' },
    ],
    connections: [
      { from: 'users', to: 'cdn' },
      { from: 'cdn', to: 'api' },
      { from: 'api', to: 'db' },
    ],
  }
  const runs = [
    asksAt([0]),
    asksAt([0, 250]),
    [...asksAt([0, 700]), 'kill api at 600ms'],
    [...asksAt([0, 700]), 'kill db at 600ms'],
  ]
  expect(runs.map((lines) => rowsOf(site, lines)[0]?.outcome)).toEqual(['miss', 'hit', 'stale', 'degraded'])
})
