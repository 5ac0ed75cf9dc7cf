// Simulates random designs, with every kind of component and policy, under random faults of every kind.
// @module-tag long
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { defaultRun } from '../pattern-api/initialRuns.ts'
import { finalStates } from '../pattern-parts/testing/simulate.ts'
import { RANDOM_DESIGN_KINDS, randomInterventions } from '../sim/check/randomInterventions.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { pick, type Random, randomStream } from '../sim/random.ts'
import { createSimulation } from '../sim/simulation.ts'
import { eventsOfType } from '../sim/testing.ts'
import { US_PER_MS, US_PER_S } from '../sim/time.ts'
import type { TraceEvent } from '../sim/trace.ts'
import { traceHash } from '../sim/traceHash.ts'
import { compileDesign } from './compileDesign.ts'
import type { Design } from './design.ts'
import { measureDesign } from './measurements/measureDesign.ts'
import { asDesignEvents, type DesignMessage, idIn } from './messages.ts'
import { designOf } from './testing.ts'

/** Faults and traffic last this long. The rest of a run lets the system drain. */
const BUSY_US = 1.5 * US_PER_S
const UNTIL_US = 40 * US_PER_S

function randomDesign(random: Random, hasTimeouts: boolean): Design {
  const maybe = <Fields>(fields: Fields) => (random.chance(40) ? fields : {})
  const server = () => ({
    replicas: random.int(1, 2),
    workers: random.int(1, 6),
    queue: pick(random, [0, 3, 30]),
    timeMs: pick(random, [0, 2, 15]),
    shape: pick(random, ['fixed', 'exponential', 'skewed'] as const),
    errorPercent: pick(random, [0, 0, 0, 15]),
    ...maybe({ cancelsAbandoned: true }),
    ...maybe({ maxWaitMs: random.int(5, 100) }),
  })
  const policies = () => ({
    ...(hasTimeouts ? { timeoutMs: random.int(20, 200) } : maybe({ timeoutMs: 100 })),
    ...maybe({ deadlineMs: random.int(30, 400) }),
    ...maybe({
      retry: {
        attempts: random.int(1, 3),
        backoffMs: pick(random, [0, 20]),
        idempotencyKey: random.chance(50),
        ...maybe({ budgetPercent: 30 }),
      },
    }),
    ...maybe({ breaker: { window: 6, openMs: 200, ...maybe({ perReplica: true }), ...maybe({ windowMs: 300 }) } }),
    ...maybe({ rateLimit: { rate: random.int(30, 100), perClient: random.chance(50) } }),
    ...maybe({ bulkhead: random.int(1, 8), ...maybe({ bulkheadWaitMs: random.int(5, 200) }) }),
  })
  const options = () => ({ optional: random.chance(30), percent: pick(random, [100, 100, 50]) })
  const cached = () => ({
    call: 'db',
    cache: 'cache',
    coalesce: random.chance(50),
    ...maybe({ lateFill: true }),
    ...options(),
  })
  const publish = () => ({ publish: 'jobs', ...options() })
  const entry = random.chance(50) ? 'lb' : 'api'
  const autoscale = () =>
    maybe({ autoscale: { max: 3, targetPercent: 10, periodMs: 2000, startMs: 100, stabilizeMs: 0 } })
  const calls = [
    ['users', 'edge'],
    ['bot', 'cdn'],
    ['cdn', 'edge'],
    ['edge', entry],
    ['lb', 'api'],
    ...['stock', 'cache', 'db', 'jobs', 'pay'].map((target) => ['api', target]),
    ...['cache', 'db'].map((target) => ['stock', target]),
    ['packer', 'db'],
  ] as [string, string][]
  return designOf({
    network: { latencyMs: pick(random, [0, 1, 4]), jitterMs: pick(random, [0, 2]) },
    ...maybe({ zones: 2 }),
    ...maybe({ rollout: {} }),
    components: [
      { id: 'users', kind: 'client', rate: 50, keys: 12, routes: { read: 2, write: 1 } },
      { id: 'bot', kind: 'client', rate: 20, keys: 5, hotKeyPercent: 50, routes: { read: 1 } },
      { id: 'cdn', kind: 'cdn', ...server(), ttlMs: 100, ...maybe({ staleIfErrorMs: 500 }) },
      { id: 'pay', kind: 'third-party', ...server(), replicas: 1, ...maybe({ rateLimit: 5 }) },
      { id: 'edge', kind: 'gateway', ...server(), workers: 20 },
      {
        id: 'lb',
        kind: 'load-balancer',
        ...server(),
        workers: 20,
        algorithm: pick(random, ['round-robin', 'least-connections', 'two-choices', 'hash'] as const),
        ...maybe({ healthCheck: { intervalMs: 700, timeoutMs: 50, failures: 1 } }),
      },
      {
        id: 'api',
        kind: 'service',
        ...server(),
        ...autoscale(),
        routes: {
          read: [{ parallel: [cached(), { call: 'stock', ...options() }], ...options() }],
          write: random.chance(50)
            ? [{ call: 'pay' }, { call: 'db' }, publish()]
            : [{ parallel: [publish(), { call: 'pay' }, { call: 'db' }] }],
        },
      },
      { id: 'stock', kind: 'service', ...server(), routes: { read: [cached()] } },
      { id: 'cache', kind: 'cache', ...server(), ttlMs: 300, capacity: random.int(2, 20), warm: random.chance(50) },
      {
        id: 'db',
        kind: 'database',
        ...server(),
        ...maybe({ replicas: 2, lagMs: 50 }),
        ...maybe({ replicas: 3, failover: { detectMs: 1000, promoteMs: 100 } }),
      },
      { id: 'jobs', kind: 'queue', ...server(), capacity: random.int(3, 50), leaseMs: 300, maxDeliveries: 3 },
      { id: 'packer', kind: 'worker', ...server(), ...autoscale(), steps: [{ call: 'db', ...options() }] },
    ],
    connections: [...calls.map(([from, to]) => ({ from, to, ...policies() })), { from: 'jobs', to: 'packer' }],
    objectives: [
      { kind: 'success' },
      { kind: 'backlog' },
      { kind: 'no-duplicate-write' },
      { kind: 'no-lost-message' },
      { kind: 'no-lost-write' },
      { kind: 'fresh-reads' },
    ],
  })
}

function randomCase(seed: number, hasTimeouts: boolean) {
  const random = randomStream(seed, 'design')
  const design = randomDesign(random, hasTimeouts)
  const pattern = compileDesign(design)
  const topology = pattern.topology({}, 'design', seed)
  const randomFaults = (fromUs: number): Intervention[] => [
    ...randomInterventions(random, topology, pattern, RANDOM_DESIGN_KINDS, { fromUs, toUs: BUSY_US }, 8),
    { kind: 'slowCall', node: pick(random, topology.nodes).id, byUs: 300 * US_PER_MS, calls: 2, at: fromUs },
    { kind: 'ask', client: 'bot', operation: 'request', arguments: [['route', 'write']], at: fromUs },
    { kind: 'traffic', factor: 0, from: BUSY_US },
  ]
  const simulate = (interventions: readonly Intervention[], until: number) => {
    const simulation = createSimulation({ ...defaultRun(pattern), seed, until, interventions }, pattern, {})
    simulation.advance(until)
    return simulation
  }
  return { design, randomFaults, simulate }
}

const SEED = fc.noShrink(fc.nat())

const messagesOf = (trace: readonly TraceEvent[], type: 'message.sent' | 'message.delivered') =>
  eventsOfType(trace, type).map((event) => ({ ...event, message: event.message as DesignMessage }))

/** Every request is either a success or a counted failure, and its time is attributed exactly once. */
function expectMeasurementsToAddUp(design: Design, trace: readonly TraceEvent[]): void {
  const { requests, failures, time } = measureDesign(design, asDesignEvents(trace), { untilUs: UNTIL_US })
  const endedAt = new Map(eventsOfType(trace, 'operation.completed').map(({ id, t }) => [id, t]))
  const waitsUs = eventsOfType(trace, 'operation.invoked').map(({ id, t }) => (endedAt.get(id) ?? UNTIL_US) - t)
  expect(requests.started).toBe(waitsUs.length)
  expect(failures.reduce((sum, { count }) => sum + count, requests.ok)).toBe(requests.started)
  const attributedMs = time.reduce((sum, { meanMs }) => sum + meanMs * requests.started, 0)
  expect(attributedMs).toBeCloseTo(waitsUs.reduce((sum, us) => sum + us, 0) / US_PER_MS, 3)
}

/** A request succeeds only on a response to an attempt that had not timed out. */
function expectSuccessesToBeAnswered(trace: readonly TraceEvent[]): void {
  const timedOut = new Set<string>()
  const answered = new Set<number>()
  const unanswered = trace.filter((event) => {
    if (event.type === 'timer.fired') timedOut.add(`${event.node} ${idIn('timeout', event.timer)}`)
    if (event.type === 'message.delivered' && event.message.type === 'response' && /^(users|bot)$/.test(event.to))
      if (!timedOut.has(`${event.to} ${event.message.call}`)) answered.add(Number(event.message.request))
    return event.type === 'operation.completed' && event.outcome === 'ok' && !answered.has(event.id)
  })
  expect(unanswered).toEqual([])
}

/** Every job gets exactly one reply, unless its node crashes first. Then it gets none. A dropped request may be refused. */
function expectOneReplyPerJob(trace: readonly TraceEvent[]): void {
  const open = new Map<number, string>()
  const unexpected = trace.filter((event) => {
    if (event.type === 'message.delivered' && ['request', 'delivery'].includes(event.message.type))
      open.set(event.id, event.to)
    if (event.type === 'node.crashed') for (const [job, node] of open) if (node === event.node) open.delete(job)
    const isReply = event.type === 'message.sent' && 'job' in event.message && event.message.type !== 'health'
    const isRefusal = trace[event.cause ?? -1]?.type === 'message.dropped'
    return isReply && !isRefusal && !open.delete(Number(event.message.job))
  })
  expect([unexpected, [...open]]).toEqual([[], []])
}

/** Every accepted message is acknowledged or becomes a dead letter, once, unless a fault destroyed its record. */
function expectMessagesToBeSettled(trace: readonly TraceEvent[]): void {
  const idsIn = (kind: 'message' | 'dead', type: 'disk.erased' | 'disk.synced' | 'disk.lost' | 'disk.corrupted') =>
    eventsOfType(trace, type).flatMap(({ keys }) => keys.flatMap((key) => idIn(kind, key) ?? []))
  const destroyed = [...idsIn('message', 'disk.lost'), ...idsIn('message', 'disk.corrupted')]
  const intact = (ids: readonly number[]) => ids.filter((id) => !destroyed.includes(id)).sort((a, b) => a - b)
  const accepted = messagesOf(trace, 'message.sent').flatMap(({ message }) =>
    message.type === 'stored' ? [message.job] : [],
  )
  expect(intact([...idsIn('message', 'disk.erased'), ...idsIn('dead', 'disk.synced')])).toEqual(intact(accepted))
}

test('with timeouts, every request, job and message is accounted for, and the system drains', async () => {
  const property = fc.property(SEED, (seed) => {
    const { design, randomFaults, simulate } = randomCase(seed, true)
    const { trace } = simulate(randomFaults(0), UNTIL_US)
    expect(eventsOfType(trace, 'limit')).toEqual([])
    expect(eventsOfType(trace, 'operation.completed').length).toBe(eventsOfType(trace, 'operation.invoked').length)
    expectSuccessesToBeAnswered(trace)
    expectOneReplyPerJob(trace)
    expectMessagesToBeSettled(trace)
    expectMeasurementsToAddUp(design, trace)
    const leftovers = Object.entries(finalStates(trace)).filter(
      // A health check can hold a worker, but only for an instant.
      ([, node]) => node.pending || node.busy || node.queued || node.messages,
    )
    expect(leftovers).toEqual([])
  })
  await fc.assert(property, { numRuns: 30 })
})

test('without timeouts, a request that hangs is accounted for as a failure', async () => {
  const property = fc.property(SEED, (seed) => {
    const { design, randomFaults, simulate } = randomCase(seed, false)
    const { trace } = simulate(randomFaults(0), UNTIL_US)
    expect(eventsOfType(trace, 'limit')).toEqual([])
    expectSuccessesToBeAnswered(trace)
    expectMeasurementsToAddUp(design, trace)
  })
  await fc.assert(property, { numRuns: 10 })
})

test('an edited run equals a fresh one', async () => {
  const untilUs = 2 * BUSY_US
  const property = fc.property(SEED, fc.boolean(), fc.integer({ min: 300, max: 1300 }), (seed, hasTimeouts, editMs) => {
    const { randomFaults, simulate } = randomCase(seed, hasTimeouts)
    const before = randomFaults(0)
    const editUs = editMs * US_PER_MS
    const after = [...before.filter((fault) => startTime(fault) < editUs), ...randomFaults(editUs)]
    const edited = simulate(before, untilUs)
    edited.edit(after, untilUs)
    edited.advance(untilUs)
    const fresh = simulate(after, untilUs)
    expect(traceHash(edited.trace)).toBe(traceHash(fresh.trace))
    expect(edited.verdicts()).toEqual(fresh.verdicts())
  })
  await fc.assert(property, { numRuns: 20 })
})
