// Whole-cluster simulations: durability, failover and truncation, rebalances, lag and duplicates.
import { describe, expect, it } from 'vitest'
import { simulateSituation } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { lastValues, outcomes, simulate } from '../testing.ts'

const MINIMAL = { requestRate: 0, jitter: 0, partitions: 1, groups: 1, consumers: 1 } as const

// Record 1 is fully replicated. So is record 2, unless the leader b1 is cut off from its followers. Then b1 crashes
// before flushing record 2. If the ISR had shrunk to b1, it leads again after its restart, with only its flushed
// records.
function durability(acks: string, minInsyncReplicas: number, isCutOff: boolean) {
  return simulate({
    parameters: {
      ...MINIMAL,
      acks,
      minInsyncReplicas,
      deliveryTimeout: 1500,
      replicaLagTimeMax: 500,
      flushInterval: 30_000,
    },
    untilMs: 9000,
    interventions: [
      'ask p1 send key=k value=1 at 300ms',
      ...(isCutOff ? ['cut b1--b2 from 700ms to 6s', 'cut b1--b3 from 700ms to 6s'] : []),
      'ask p1 send key=k value=2 at 2s',
      'crash b1 at 2700ms',
      'restart b1 at 7s',
    ],
  })
}

describe('durability when the leader crashes', () => {
  it.each([
    // acks, min ISR, followers cut off, outcome of record 2
    ['0', 1, false, 'kept'],
    ['0', 1, true, 'lost'],
    ['1', 1, false, 'kept'],
    ['1', 1, true, 'lost'],
    ['1', 2, true, 'lost'],
    ['all', 1, false, 'kept'],
    ['all', 2, false, 'kept'],
    // The ISR has shrunk to the leader, so the only copy is lost in the crash.
    ['all', 1, true, 'lost'],
    // With min.insync.replicas=2, the leader rejects the record instead.
    ['all', 2, true, 'refused'],
  ] as const)('acks=%s, min ISR %i, followers cut off: %s: record 2 is %s', (acks, minIsr, isCutOff, expected) => {
    const { trace, verdicts } = durability(acks, minIsr, isCutOff)
    const outcome = outcomes(trace)[2]
    expect(outcomes(trace)[1]).toBe('ok')
    expect(outcome === 'ok').toBe(expected !== 'refused')
    expect(verdicts['acked-not-lost']).toBe(expected === 'lost' ? 'violated' : 'held')
  })

  it.each([
    [1, ['b3', 'b2'], [true, true, true]],
    [2, ['b3', 'b2'], [true, true, false]],
    [3, ['b3', 'b2'], [true, false, false]],
    [1, ['b1', 'b2'], [true, true, true]],
    [2, ['b1', 'b2'], [true, true, false]],
    [3, ['b2', 'b1'], [true, false, false]],
  ] as const)(
    'acks=all, min ISR %i, %j crash in turn: writes succeed before, between, after: %j',
    (minIsr, order, expected) => {
      const { trace } = simulate({
        parameters: { ...MINIMAL, minInsyncReplicas: minIsr, deliveryTimeout: 4000 },
        untilMs: 20_000,
        interventions: [
          'ask p1 send key=k value=1 at 500ms',
          `crash ${order[0]} at 1s`,
          'ask p1 send key=k value=2 at 6s',
          `crash ${order[1]} at 11s`,
          'ask p1 send key=k value=3 at 15s',
        ],
      })
      expect(Object.values(outcomes(trace)).map((one) => one === 'ok')).toEqual(expected)
    },
  )
})

describe('a leader that returns', () => {
  const scenario = {
    parameters: { ...MINIMAL, acks: '1', producers: 2, replicaLagTimeMax: 5000 },
    interventions: [
      'ask p1 send key=k value=1 at 500ms',
      'partition p1,b1 | p2,b2,b3,controller,c1,db at 1s',
      'ask p1 send key=k value=2 at 1500ms',
      'ask p1 send key=k value=3 at 1600ms',
      'ask p2 send key=k value=4 at 5s',
      'heal at 7s',
    ],
    untilMs: 12_000,
  }

  it('truncates its log, copies what it missed, and rejoins the ISR', () => {
    const { trace, metrics } = simulate(scenario)
    const logs = Object.values(lastValues(trace, 'log0')) as { end: number }[]
    expect(logs.map(({ end }) => end)).toEqual([2, 2, 2])
    expect(metrics).toMatchObject({ recordsLost: 2, leaderChanges: 1 })
    expect(lastValues(trace, 'part0').controller).toMatchObject({ epoch: 1, isr: ['b1', 'b2', 'b3'], elr: [] })
  })

  it('recovers its flushed records after a restart, and fetches the rest', () => {
    const { trace, verdicts } = simulate({
      parameters: { ...MINIMAL, requestRate: 20, flushInterval: 1000 },
      interventions: ['crash b1 at 2900ms', 'restart b1 at 6s', 'crash b2 at 10s'],
      untilMs: 14_000,
    })
    const restarted = trace.findIndex((event) => event.type === 'node.restarted' && event.node === 'b1')
    const ends = trace.slice(restarted).flatMap((event) => {
      const log = event.type === 'node.context' && event.node === 'b1' ? event.changes.log0 : undefined
      return log ? [(log as { end: number }).end] : []
    })
    expect(ends[0]).toBeGreaterThan(20)
    expect(ends[0]).toBeLessThan(58)
    expect(ends.at(-1)).toBeGreaterThan(200)
    expect(verdicts['acked-not-lost']).toBe('held')
  })
})

it('an unclean election keeps the new leader’s flushed records, and loses those acknowledged later', () => {
  const { trace, verdicts } = simulateSituation(pattern, 'unclean-election')
  const at = (type: 'node.crashed' | 'node.restarted', node: string) =>
    trace.findIndex((one) => one.type === type && one.node === node)
  const endsOf = (node: string, events: typeof trace) =>
    events.flatMap((one) => {
      const log = one.type === 'node.context' && one.node === node ? one.changes.log0 : undefined
      return log ? [log as { end: number; hw?: number }] : []
    })
  const committed = endsOf('b1', trace.slice(0, at('node.crashed', 'b3'))).at(-1)?.hw ?? 0
  const acknowledged = endsOf('b1', trace.slice(0, at('node.crashed', 'b1'))).at(-1)?.hw ?? 0
  const recoveredEnd = endsOf('b3', trace.slice(at('node.restarted', 'b3')))[0]?.end ?? 0

  expect(committed).toBeGreaterThan(20)
  expect(recoveredEnd).toBeGreaterThanOrEqual(committed)
  expect(recoveredEnd).toBeLessThan(acknowledged - 20)
  expect(verdicts['acked-not-lost']).toBe('violated')
  expect(Object.values(lastValues(trace, 'log0')).map((log) => (log as { end: number }).end > acknowledged)).toEqual([
    true,
    true,
  ])
})

it('a rolling restart loses nothing, even if no broker flushes in time', () => {
  const { trace, verdicts, metrics } = simulate({
    parameters: { requestRate: 15, flushInterval: 30_000, groups: 1 },
    interventions: [
      'crash b1 at 1s',
      'restart b1 at 2s',
      'crash b2 at 5s',
      'restart b2 at 6s',
      'crash b3 at 9s',
      'restart b3 at 12s',
      'traffic x0.01 from 13s',
    ],
    untilMs: 17_000,
  })
  expect(metrics).toMatchObject({ recordsLost: 0, recordsGivenUp: 0, lagRecords: 0 })
  expect(metrics.recordsProcessed - metrics.recordsReprocessed).toBe(metrics.recordsAcknowledged)
  expect(verdicts['acked-not-lost']).toBe('held')
  for (const field of ['log0', 'log1', 'log2']) {
    const ends = Object.values(lastValues(trace, field)).map((log) => (log as { end: number }).end)
    expect(ends).toEqual([ends[0], ends[0], ends[0]])
  }
  expect(lastValues(trace, 'part0').controller).toMatchObject({ isr: ['b1', 'b2', 'b3'] })
})

describe('consumer groups', () => {
  it('scale up to the number of partitions, and no further', () => {
    const lag = (consumers: number) =>
      simulate({
        parameters: { groups: 1, consumers, requestRate: 45, processingTime: 50, keys: 60, heartbeatInterval: 200 },
        untilMs: 5000,
      }).metrics.lagRecords
    const one = lag(1) as number
    const two = lag(2) as number
    const three = lag(3) as number
    const four = lag(4) as number
    expect(one).toBeGreaterThan(two + 30)
    expect(two).toBeGreaterThan(three + 15)
    expect(Math.abs(four - three)).toBeLessThan(12)
  })

  it('rebalance into one new generation when a member crashes', () => {
    const { trace, verdicts } = simulate({
      parameters: { groups: 1, consumers: 3 },
      interventions: ['crash c2 at 2s'],
      untilMs: 8000,
    })
    expect(lastValues(trace, 'assigned')).toEqual({ c1: [0, 1], c3: [2] })
    expect(lastValues(trace, 'generation')).toEqual({ c1: 2, c3: 2 })
    expect(verdicts['one-consumer-per-partition']).toBe('held')
  })

  it('each read every record, and lose nothing while the database is down', () => {
    const { metrics } = simulate({
      parameters: { requestRate: 10 },
      interventions: ['crash db at 2s', 'restart db at 5s', 'traffic x0.01 from 6s'],
      untilMs: 16_000,
    })
    expect(metrics.maxLagMs).toBeGreaterThan(3000)
    expect(metrics).toMatchObject({ lagRecords: 0, recordsReprocessed: 0, recordsLost: 0 })
    expect(metrics.recordsProcessed).toBe(2 * metrics.recordsAcknowledged)
  })

  it.each([
    ['after', false, { reprocessed: true, twice: true, missing: false }],
    ['after', true, { reprocessed: true, twice: false, missing: false }],
    ['before', true, { reprocessed: false, twice: false, missing: true }],
  ] as const)('commit %s, idempotent consumer %s: a crash repeats or skips', (commit, idempotentConsumer, expected) => {
    const { metrics } = simulate({
      parameters: {
        groups: 1,
        requestRate: 30,
        processingTime: 40,
        commit,
        idempotentConsumer,
        heartbeatInterval: 1000,
        sessionTimeout: 3500,
      },
      interventions: ['crash c1 at 2700ms', 'traffic x0.01 from 3s'],
      untilMs: 16_000,
    })
    expect(metrics.recordsReprocessed > 0).toBe(expected.reprocessed)
    expect(metrics.duplicateRows > 0).toBe(expected.twice)
    expect(metrics.recordsProcessed - metrics.recordsReprocessed < metrics.recordsAcknowledged).toBe(expected.missing)
  })

  it('skip the records that retention deleted while they were stopped', () => {
    const { trace } = simulate({
      parameters: { ...MINIMAL, requestRate: 40, retentionRecords: 64, processingTime: 0 },
      interventions: ['do c1 leave at 1s', 'do c1 join at 9s'],
      untilMs: 12_000,
    })
    const offsets = trace.flatMap((event) =>
      event.type === 'message.sent' && event.message.type === 'WRITE' ? [Number(event.message.offset)] : [],
    )
    expect(Math.max(...offsets.map((offset, at) => offset - (offsets[at - 1] ?? 0)))).toBeGreaterThan(150)
    expect((lastValues(trace, 'log0').b1 as { start: number }).start).toBeGreaterThan(300)
  })
})

describe('producers', () => {
  const noisy = ['duplicate 60% on * from 1s to 6s', 'drop 30% on p1--b1 from 1s to 6s']

  it.each([true, false])('idempotent: %s: retries create duplicates only without idempotence', (enableIdempotence) => {
    const { trace, metrics } = simulate({
      parameters: { ...MINIMAL, producers: 1, requestRate: 20, enableIdempotence, requestTimeout: 400 },
      interventions: [...noisy, 'traffic x0.01 from 7s'],
      untilMs: 14_000,
    })
    const [end = 0] = (Object.values(lastValues(trace, 'log0')) as { end: number }[]).map((log) => log.end)
    if (enableIdempotence) expect(end).toBe(metrics.recordsAcknowledged)
    else expect(end).toBeGreaterThan(metrics.recordsAcknowledged)
  })

  it('send each record to the leader of its key’s partition', () => {
    const { trace } = simulate({
      parameters: { requestRate: 0 },
      interventions: ['ask p1 send key=foobar value=1 at 1s', 'ask p2 send key=abc value=2 at 2s'],
      untilMs: 3000,
    })
    const sent = trace.flatMap((event) =>
      event.type === 'message.sent' && event.message.type === 'PRODUCE'
        ? [[event.message.key, event.message.partition, event.to]]
        : [],
    )
    // 1357151166 mod 3 and 479470107 mod 3.
    expect(sent).toEqual([
      ['foobar', 0, 'b1'],
      ['abc', 0, 'b1'],
    ])
  })
})

describe('at scale', () => {
  it('24 consumers keep up with 500 records per second, in at most 8,000 trace events per second', {
    tags: 'long',
  }, () => {
    const { trace, verdicts, metrics } = simulate({
      parameters: { partitions: 12, consumers: 12, producers: 3, keys: 100, requestRate: 500 },
      untilMs: 2000,
    })
    expect(trace.length / 2).toBeLessThan(8000)
    expect(metrics.acknowledgedPerSecond).toBeGreaterThan(450)
    expect(Object.values(verdicts)).toEqual(['held', 'held', 'held', 'held'])
  })
})
