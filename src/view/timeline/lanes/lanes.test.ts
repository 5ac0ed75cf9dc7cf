import { describe, expect, test } from 'vitest'
import { SEGMENT_SIZE } from '../../../sim/limits.ts'
import { createTraceBuffer } from '../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { createLanesTracker, EMPTY_LANES, foldLanes, lastIndexAt } from './lanes.ts'

const state = (t: number, node: string, name: string): TraceEvent => ({
  t,
  type: 'node.state',
  node,
  state: name,
  previous: null,
})
const lifecycle = (t: number, node: string, type: 'node.restarted' | 'node.paused' | 'node.resumed'): TraceEvent => ({
  t,
  type,
  node,
})
const invoked = (t: number, id: number): TraceEvent => ({
  t,
  type: 'operation.invoked',
  client: 'client',
  id,
  operation: { type: 'put' },
})
const completed = (t: number, id: number): TraceEvent => ({
  t,
  type: 'operation.completed',
  client: 'client',
  id,
  outcome: 'fail',
  value: null,
})
const violated = (t: number): TraceEvent => ({ t, type: 'claim.violated', claim: 'one-leader', evidence: [0] })
const sent = (t: number): TraceEvent => ({
  t,
  type: 'message.sent',
  id: t,
  from: 'n1',
  to: 'n2',
  message: { type: 'PING' },
  due: t + 5,
})

const sampleTrace: readonly TraceEvent[] = [
  state(0, 'n1', 'follower'),
  state(0, 'n2', 'follower'),
  invoked(5, 1),
  state(10, 'n1', 'leader'),
  lifecycle(20, 'n1', 'node.paused'),
  invoked(22, 2),
  completed(25, 1),
  lifecycle(30, 'n1', 'node.resumed'),
  violated(35),
  { t: 40, type: 'node.crashed', node: 'n1' },
  lifecycle(50, 'n1', 'node.restarted'),
  state(50, 'n1', 'follower'),
  { t: 60, type: 'limit', limit: 'events' },
]

describe('foldLanes', () => {
  test('turns a node’s states into bands, distinguishing pauses from crashes', () => {
    const { bands } = foldLanes(sampleTrace, 0, EMPTY_LANES)
    expect(bands.n1?.map(({ t, state, status }) => `${t} ${state} ${status}`)).toEqual([
      '0 follower up',
      '10 leader up',
      '20 leader paused',
      '30 leader up',
      '40 crashed crashed',
      '50  up',
      '50 follower up',
    ])
    expect(bands.n2).toEqual([{ index: 1, t: 0, state: 'follower', status: 'up' }])
  })

  test('records operations, violations and the limit with their trace indices', () => {
    const { operations, violations, limit } = foldLanes(sampleTrace, 0, EMPTY_LANES)
    expect(operations.client).toEqual([
      { index: 2, t: 5, id: 1, type: 'put', end: { index: 6, t: 25, outcome: 'fail' } },
      { index: 5, t: 22, id: 2, type: 'put', end: null },
    ])
    expect(violations).toEqual([{ index: 8, t: 35, claim: 'one-leader' }])
    expect(limit).toEqual({ index: 12, t: 60, limit: 'events' })
  })

  test.each(sampleTrace.map((_, cut) => cut))(
    'gives the same result when folded in two parts, split at event %i',
    (cut) => {
      const first = foldLanes(sampleTrace.slice(0, cut), 0, EMPTY_LANES)
      const original = structuredClone(first)
      expect(foldLanes(sampleTrace, cut, first)).toEqual(foldLanes(sampleTrace, 0, EMPTY_LANES))
      expect(first).toEqual(original)
    },
  )

  test.each(sampleTrace.map((_, cut) => cut))('discards the old branch after a fork at event %i', (cut) => {
    const old = foldLanes(sampleTrace, 0, EMPTY_LANES)
    const branch = [...sampleTrace.slice(0, cut), state(70, 'n2', 'leader'), completed(71, 2)]
    expect(foldLanes(branch, cut, old)).toEqual(withEmptyLists(foldLanes(branch, 0, EMPTY_LANES), old))
  })
})

// Adds an empty list for each node that is in `old` but not in `lanes`. A fork before a node's first event leaves such
// a list, which draws nothing.
function withEmptyLists(lanes: ReturnType<typeof foldLanes>, old: ReturnType<typeof foldLanes>) {
  const fill = <T>(lists: Readonly<Record<string, readonly T[]>>, ids: string[]) =>
    Object.fromEntries(ids.map((id) => [id, lists[id] ?? []]))
  return {
    ...lanes,
    bands: fill(lanes.bands, Object.keys(old.bands)),
    operations: fill(lanes.operations, Object.keys(old.operations)),
  }
}

describe('createLanesTracker', () => {
  test('folds appended events, and returns the same object if there are none', () => {
    const trace = createTraceBuffer(sampleTrace.slice(0, 4))
    const track = createLanesTracker()
    const first = track(trace)
    expect(track(trace)).toBe(first)
    trace.append(sampleTrace.slice(4))
    expect(track(trace)).toEqual(foldLanes(sampleTrace, 0, EMPTY_LANES))
  })

  test('detects a fork even if the trace has since grown past its old length', () => {
    const trace = createTraceBuffer()
    const track = createLanesTracker()
    for (const event of sampleTrace) {
      trace.append([event])
      track(trace)
    }
    trace.truncate(9)
    trace.append(Array.from({ length: 20 }, (_, i) => state(41 + i, 'n2', `s${i}`)))
    expect(track(trace)).toEqual(foldLanes(trace, 0, EMPTY_LANES))
  })

  test('starts over when given another run’s trace', () => {
    const track = createLanesTracker()
    track(createTraceBuffer(sampleTrace))
    expect(track(createTraceBuffer([state(0, 'n1', 'idle')]))).toEqual(
      withEmptyLists(foldLanes([state(0, 'n1', 'idle')], 0, EMPTY_LANES), foldLanes(sampleTrace, 0, EMPTY_LANES)),
    )
  })

  test('reads each event once, however many batches arrive', () => {
    const buffer = createTraceBuffer()
    let reads = 0
    const trace = new Proxy(buffer, {
      get(target, name: keyof typeof buffer) {
        if (name === 'at') reads += 1
        return target[name]
      },
    })
    const track = createLanesTracker()
    for (let batch = 0; batch < 40; batch++) {
      const events: TraceEvent[] = []
      for (let i = 0; i < 900; i++) {
        const t = batch * 900 + i
        events.push(i % 10 === 0 ? state(t, `n${i % 3}`, `s${i % 7}`) : i % 10 === 1 ? invoked(t, t) : sent(t))
      }
      trace.append(events)
      track(trace)
    }
    expect(reads).toBe(buffer.length)
  })
})

test('downsamples the trace segments evicted from memory without losing rare states, and still handles a fork inside them', () => {
  const count = 3 * SEGMENT_SIZE
  const events = Array.from({ length: count }, (_, t) =>
    t % 4 === 0 ? state(t, 'n1', t % 1000 === 0 ? 'rare' : `s${(t / 4) % 2}`) : invoked(t, t),
  )
  const complete = foldLanes(events, 0, EMPTY_LANES)
  const trace = createTraceBuffer(events)
  const track = createLanesTracker()
  track(trace)
  trace.evictBefore(2 * SEGMENT_SIZE)
  const downsampled = track(trace)

  const bandsOf = (lanes: typeof complete) => lanes.bands.n1 ?? []
  expect(bandsOf(downsampled).length).toBeLessThan(bandsOf(complete).length / 2)
  expect(bandsOf(downsampled).filter(({ index }) => index >= 2 * SEGMENT_SIZE)).toEqual(
    bandsOf(complete).filter(({ index }) => index >= 2 * SEGMENT_SIZE),
  )
  expect(bandsOf(downsampled).filter((band) => band.state === 'rare')).toEqual(
    bandsOf(complete).filter((band) => band.state === 'rare'),
  )
  trace.truncate(SEGMENT_SIZE + 5)
  trace.append([state(count, 'n1', 'after')])
  expect(bandsOf(track(trace)).at(-1)?.state).toBe('after')
})

test('bounds the size of the downsampled part by doubling the bucket size', { tags: 'long' }, () => {
  const trace = createTraceBuffer()
  const track = createLanesTracker()
  const segments = 140
  const filler = sent(0)
  for (let segment = 0; segment < segments; segment++) {
    const from = segment * SEGMENT_SIZE
    trace.append(
      Array.from({ length: SEGMENT_SIZE }, (_, i) =>
        i % 64 === 0 ? state(from + i, 'n1', from + i === 64_000 ? 'rare' : `s${(i / 64) % 2}`) : filler,
      ),
    )
    trace.evictBefore(from)
    track(trace)
  }
  const { bands, bucketSize, downsampledCount } = track(trace)
  const downsampled = (bands.n1 ?? []).filter(({ index }) => index < downsampledCount)
  expect(downsampledCount).toBe((segments - 1) * SEGMENT_SIZE)
  expect(bucketSize).toBe(1024)
  // Each bucket keeps the first band of each of the two states, and its last band.
  expect(downsampled.length).toBeLessThanOrEqual((3 * downsampledCount) / bucketSize + 1)
  expect(downsampled.filter(({ state }) => state === 'rare').map(({ t }) => t)).toEqual([64_000])
})

test('lastIndexAt finds the last item that starts at or before a time', () => {
  const list = [{ t: 0 }, { t: 10 }, { t: 10 }, { t: 20 }]
  expect([-1, 0, 9, 10, 19, 20, 99].map((t) => lastIndexAt(list, t))).toEqual([-1, 0, 0, 2, 2, 3, 3])
})
