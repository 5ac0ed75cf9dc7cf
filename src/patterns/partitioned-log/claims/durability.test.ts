// The durability monitor, on handwritten histories.
import { describe, expect, it } from 'vitest'
import { runMonitor } from '../../../pattern-parts/testing/simulate.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { settingsWith, simulate } from '../testing.ts'
import { ackedNotLost } from './durability.ts'

/** The evidence, as indexes into the history. Null if the claim holds. */
function violation(acks: string, history: readonly TraceEvent[]) {
  const judgement = runMonitor(ackedNotLost(settingsWith({ acks })), history)
  return judgement.verdict === 'violated' ? judgement.evidence : null
}

const context = (node: string, changes: Record<string, Json>, cause?: number): TraceEvent => ({
  t: 0,
  type: 'node.context',
  node,
  changes,
  ...(cause === undefined ? {} : { cause }),
})
const elected = (node: string, epoch: number, from: number, epochs: [number, number][]) =>
  context(node, { role0: { role: 'leader', leader: node, epoch, from, isr: [node], epochs } })
const log = (node: string, end: number, cause?: number) =>
  context(node, { log0: { start: 0, end, hw: end, tail: [] } }, cause)
const acknowledged = (offset: number, epoch: number): TraceEvent => ({
  t: 0,
  type: 'message.delivered',
  id: 1,
  from: 'b1',
  to: 'p1',
  message: { type: 'PRODUCE_ACK', request: 1, partition: 0, offset, count: 1, epoch, error: null, lead: null },
})

describe('an acknowledgement', () => {
  const firstLeader = elected('b1', 0, 0, [])

  it('must hold for every later leader', () => {
    expect(violation('1', [firstLeader, acknowledged(4, 0), elected('b2', 1, 5, [[0, 0]])])).toBeNull()
    expect(violation('1', [firstLeader, acknowledged(4, 0), elected('b2', 1, 4, [[0, 0]])])).toEqual([1, 2])
  })

  it('must hold for a leader that was elected before it arrived', () => {
    expect(violation('1', [firstLeader, elected('b2', 1, 5, [[0, 0]]), acknowledged(4, 0)])).toBeNull()
    expect(violation('1', [firstLeader, elected('b2', 1, 4, [[0, 0]]), acknowledged(4, 0)])).toEqual([1, 2])
    // The new leader has the records that it appended itself.
    expect(violation('1', [firstLeader, elected('b2', 1, 4, [[0, 0]]), acknowledged(4, 1)])).toBeNull()
    // The record at that offset comes from a different epoch.
    const third = elected('b3', 2, 9, [
      [0, 0],
      [1, 4],
    ])
    expect(violation('1', [firstLeader, elected('b2', 1, 4, [[0, 0]]), third, acknowledged(4, 0)])).toEqual([2, 3])
  })

  it('that arrives after a failover counts as a lost record', () => {
    const { verdicts, metrics } = simulate({
      parameters: { acks: '1', requestRate: 0, requestTimeout: 8000 },
      interventions: [
        'ask p1 send key=foobar value=1 at 500ms',
        'cut b1--b2 from 990ms to 2s',
        'cut b1--b3 from 990ms to 2s',
        'ask p1 send key=foobar value=2 at 1s',
        'delay +6s on b1->p1 from 1s to 1100ms',
        'crash b1 at 1060ms',
      ],
      untilMs: 9000,
    })
    expect(verdicts['acked-not-lost']).toBe('violated')
    expect(metrics.recordsLost).toBe(1)
  })
})

describe('with acks=0', () => {
  const firstLeader = elected('b1', 0, 0, [])
  const delivered = (to: string, message: { type: string; [field: string]: Json }): TraceEvent => ({
    t: 0,
    type: 'message.delivered',
    id: 1,
    from: 'p1',
    to,
    message,
  })
  const produce = (to: string, count: number) => {
    const records = Array.from({ length: count }, (_, id) => ({ id, key: null, value: null }))
    return delivered(to, { type: 'PRODUCE', request: 1, partition: 0, key: null, acks: '0', records })
  }
  const fetch = (to: string) => delivered(to, { type: 'FETCH', request: 1, boot: null, partitions: {} })
  const response = (from: string, cause: number): TraceEvent => ({
    t: 0,
    type: 'message.sent',
    id: 2,
    from,
    to: 'c1',
    due: 9,
    cause,
    message: { type: 'FETCH_RESPONSE', request: 1, partitions: {} },
  })

  it('a batch that the leader appends is durable', () => {
    expect(violation('0', [firstLeader, produce('b1', 2), log('b1', 2, 1), fetch('b1'), response('b1', 3)])).toBeNull()
  })

  it('a batch that a broker receives but does not fully append is lost', () => {
    expect(violation('0', [firstLeader, produce('b1', 2), fetch('b1')])).toBeNull()
    expect(violation('0', [firstLeader, produce('b1', 2), fetch('b1'), response('b1', 2)])).toEqual([1, 3])
    expect(violation('0', [firstLeader, produce('b1', 2), log('b1', 1, 1), fetch('b1'), response('b1', 3)])).toEqual([
      1, 4,
    ])
    expect(violation('0', [firstLeader, produce('b1', 1), produce('b1', 1), log('b1', 1, 2)])).toEqual([1, 3])
  })

  it('a queued batch is not lost until the broker handles it or crashes', () => {
    // The broker responds to an earlier request.
    const waiting = [firstLeader, fetch('b1'), produce('b1', 1), response('b1', 1)]
    expect(violation('0', waiting)).toBeNull()
    expect(violation('0', [...waiting, log('b1', 1, 2), fetch('b1'), response('b1', 5)])).toBeNull()
    expect(violation('0', [...waiting, { t: 0, type: 'node.crashed', node: 'b1' }])).toEqual([2, 4])
  })

  it('a batch appended by a replaced leader is lost', () => {
    const late = [firstLeader, elected('b2', 1, 0, []), produce('b1', 1), log('b1', 1, 2), fetch('b1')]
    expect(violation('0', [...late, response('b1', 4)])).toEqual([2, 5])
  })

  it.each([
    { faults: ['drop 50% on p1->b1 from 990ms'], verdict: 'held', drops: 1 },
    { faults: ['drop 100% on p1->b1 from 990ms'], verdict: 'violated', drops: 2 },
  ])('a duplicated batch is lost only with its last copy: $faults', ({ faults, verdict, drops }) => {
    const { trace, verdicts } = simulate({
      parameters: { acks: '0', requestRate: 0 },
      interventions: ['duplicate 100% on p1->b1 from 990ms', ...faults, 'ask p1 send key=foobar value=1 at 1s'],
      untilMs: 2000,
    })
    const dropped = trace.filter((event) => event.type === 'message.dropped' && event.message.type === 'PRODUCE')
    expect([dropped.length, verdicts['acked-not-lost']]).toEqual([drops, verdict])
  })

  it('a dropped batch is lost', () => {
    const { t, ...sent } = produce('b1', 1)
    expect(
      violation('0', [firstLeader, { t, ...sent, type: 'message.dropped', reason: 'crashed' } as TraceEvent]),
    ).toEqual([1])
  })
})
