import { describe, expect, test } from 'vitest'
import { checkObjective } from '../../../tests/crosscheck/objectives.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { findCause } from '../causes/findCause.ts'
import type { Objective } from '../design.ts'
import { Outcomes } from '../measurements/outcomes.ts'
import { asksAt, runDesign, type TestDesign } from '../testRuns.ts'
import { isOutlasted } from './freshness.ts'

type Part = TestDesign['components'][number]

const INSTANT = { timeMs: 0, shape: 'fixed' } as const
const USERS: Part = { id: 'users', kind: 'client', rate: 0, keys: 2, routes: { read: 1, write: 1 } }

const database = (id: string, settings = {}): Part => ({ id, kind: 'database', ...INSTANT, ...settings })
const cache = (id: string, settings = {}): Part => ({ id, kind: 'cache', ...INSTANT, ...settings })
const service = (id: string, read: object[], writesTo = 'db') =>
  ({ id, kind: 'service', ...INSTANT, routes: { read, write: [{ call: writesTo }] } }) as Part

function system(...components: Part[]): TestDesign {
  return { components: [USERS, ...components], connections: [{ from: 'users', to: components[0]?.id ?? '' }] }
}

const cached = (settings = {}, db = {}) =>
  system(service('api', [{ call: 'db', cache: 'cache' }]), cache('cache', settings), database('db', db))

function behindCdn(settings: object, ...origin: Part[]): TestDesign {
  const { components, connections = [] } = system({ id: 'edge', kind: 'cdn', ...INSTANT, ...settings }, ...origin)
  return { components, connections: [...connections, { from: 'edge', to: 'api', timeoutMs: 100 }] }
}

const reads = (...timesMs: number[]) => asksAt(timesMs, 'route=read key=0')
const writes = (...timesMs: number[]) => asksAt(timesMs, 'route=write key=0')

/**
 * Returns the sentence of the violation, or else "held" or "untested". A run without a stale read is "lucky" if the reason why it
 * is untested is that its TTLs reach the limit. The naive check must agree.
 */
function judge(design: TestDesign, staleMs: number, interventions: string[]): string {
  const objective: Objective = { kind: 'fresh-reads', staleMs }
  const result = runDesign({ ...design, objectives: [objective] }, { interventions, untilMs: 10_000 })
  const { trace, run } = result
  const event = trace.find((one) => one.type === 'claim.violated')
  const naive = checkObjective(result.design, objective, { run, settings: {}, trace: trace as TraceEvent[] })
  const verdict = event
    ? 'violated'
    : trace.findLast((one) => one.untested)?.untested?.['fresh-reads']
      ? 'untested'
      : 'held'
  expect(naive === 'borderline' && !event ? verdict : naive).toBe(verdict)
  if (!event) return verdict === 'untested' && isOutlasted(result.design, objective) ? 'lucky' : verdict
  const evidence = event.evidence.flatMap((id) => trace[id] ?? [])
  const violation = { trace, event, evidence, outcomes: new Outcomes(), untilUs: event.t }
  return findCause(result.design, objective, violation).what.en.replace(/\s/g, ' ')
}

describe('a cache', () => {
  test('is named with the age of an entry that lacks an overdue write', () => {
    const script = [...reads(1000, 4000), ...writes(2500)]
    expect(judge(cached(), 1000, script)).toBe(
      '@cache answered a read of key 0 from an entry that was 3 s old, without the write that @db had acknowledged 1.5 s earlier.',
    )
    expect(judge(cached(), 1400, script)).toContain('@cache')
    expect(judge(cached(), 1500, [...script, ...asksAt([9000], 'route=read key=1')])).toBe('lucky')
  })

  test('is fresh if it was filled after the write, or if another key was written', () => {
    expect(judge(cached(), 0, [...writes(500), ...reads(1000, 4000)])).toBe('lucky')
    expect(judge(cached(), 0, [...reads(1000, 4000), ...asksAt([2000], 'route=write key=1')])).toBe('lucky')
  })

  test('holds if its entries expire in time', () => {
    const busy = (ttlMs: number) => ({
      ...cached({ ttlMs }),
      components: cached({ ttlMs }).components.with(0, { ...USERS, rate: 40 } as Part),
    })
    expect(judge(busy(900), 1000, [])).toBe('held')
    expect(judge(busy(1000), 1000, [])).toBe('lucky')
    expect(judge(busy(1500), 1000, [])).toContain('@cache')
  })

  test('that starts warm predates every write, until it restarts', () => {
    const warm = cached({ warm: true, ttlMs: 3_600_000 })
    const script = [...writes(500), ...reads(2000, 2500)]
    expect(judge(warm, 0, script)).toContain('from an entry that was at least 2 s old')
    expect(judge(warm, 0, [...script, 'crash cache at 1s', 'restart cache at 1500ms'])).toBe('lucky')
  })

  test.each([false, true])('that is shared keeps the entries of each origin apart (warm: %s)', (warm) => {
    const design = {
      components: [
        { ...USERS, routes: { read: 1, write: 1, both: 1 } },
        {
          ...service('api', []),
          routes: {
            read: [{ call: 'prices', cache: 'cache', route: 'both' }],
            both: ['prices', 'db'].map((call) => ({ call, cache: 'cache' })),
            write: [{ call: 'db' }],
          },
        },
        cache('cache', { warm, ttlMs: 3_600_000 }),
        database('db'),
        database('prices'),
      ] as Part[],
      connections: [{ from: 'users', to: 'api' }],
    }
    const script = [...asksAt([1000], 'route=both key=0'), ...writes(2000)]
    const verdictOn = (route: string) => judge(design, 0, [...script, ...asksAt([3000], `route=${route} key=0`)])
    expect(verdictOn('read')).toBe('lucky')
    expect(verdictOn('both')).toContain('that @db had acknowledged')
  })

  test('adds its TTL to the lag of a standby', () => {
    const design = cached({ ttlMs: 1000 }, { replicas: 2, lagMs: 800 })
    // Reads go to each replica in turn, and the standby's fills the cache 700 ms after the write.
    const script = [...asksAt([100], 'route=read key=1'), ...writes(1000), ...reads(1700, 2600, 9000)]
    expect(judge(design, 1200, script)).toContain('900 ms old, without the write that @db-1 had acknowledged 1.6 s')
    expect(judge(design, 1800, script)).toBe('lucky')
    expect(judge(design, 1801, script)).toBe('held')
  })

  test('lacks a write that reuses the position of a lost one', () => {
    const design = cached({}, { replicas: 2, lagMs: 5000, failover: { detectMs: 1000, promoteMs: 100 } })
    const script = [...asksAt([100], 'route=write key=1'), ...reads(200, 5000), 'crash db-1 at 300ms', ...writes(4000)]
    expect(judge(design, 0, script)).toContain('that @db-2 had acknowledged')
  })

  test('does not lack a write that is only acknowledged again', () => {
    const design: TestDesign = {
      ...cached(),
      connections: [
        { from: 'users', to: 'api' },
        { from: 'api', to: 'db', timeoutMs: 1000, retry: { backoffMs: 0, idempotencyKey: true } },
      ],
    }
    const script = ['drop 100% on db->api from 900ms to 1100ms', ...writes(1000), ...reads(1500, 3000)]
    expect(judge(design, 0, script)).toBe('lucky')
  })

  test('holds what a late response saw', () => {
    const design: TestDesign = {
      ...system(service('api', [{ call: 'db', cache: 'cache', lateFill: true }]), cache('cache'), database('db')),
      connections: [
        { from: 'users', to: 'api' },
        { from: 'api', to: 'db', timeoutMs: 100 },
      ],
    }
    const script = ['delay +1s on db->api from 900ms to 1100ms', ...reads(1000, 3000), ...writes(1500)]
    expect(judge(design, 0, script)).toContain('1 s old')
  })

  test('is not tested by a run that is shorter than the limit, unless it cannot exceed it', () => {
    const script = [...reads(1000, 9000), ...writes(2000)]
    expect(judge(cached({ ttlMs: 60_000 }), 20_000, script)).toBe('lucky')
    expect(judge(cached({ ttlMs: 20_000 }), 20_000, script)).toBe('lucky')
    const waiting = { ...cached({ ttlMs: 19_500 }), connections: [{ from: 'users', to: 'api', timeoutMs: 1000 }] }
    expect(judge(waiting, 20_000, script)).toBe('untested')
    expect(judge(cached({ ttlMs: 15_000 }), 20_000, script)).toBe('held')
  })
})

describe('a CDN', () => {
  const origin = [service('api', [{ call: 'db' }]), database('db')]

  test('is judged on its hits, warm or not', () => {
    const script = [...reads(1000, 3000), ...writes(2000)]
    expect(judge(behindCdn({}, ...origin), 0, script)).toContain(
      '@edge answered a read of key 0 from an entry that was 2 s',
    )
    expect(judge(behindCdn({ warm: true, ttlMs: 3_600_000 }, ...origin), 0, script)).toContain('at least 3 s old')
    expect(judge(behindCdn({ ttlMs: 500 }, ...origin), 0, script)).toBe('lucky')
    expect(judge(behindCdn({ ttlMs: 500 }, ...origin), 500, script)).toBe('lucky')
    expect(judge(behindCdn({ ttlMs: 500 }, ...origin), 501, script)).toBe('held')
  })

  test('is judged on an expired entry', () => {
    const design = behindCdn({ ttlMs: 500, staleIfErrorMs: 60_000 }, ...origin)
    const script = [...reads(1000, 4000), ...writes(2000), 'crash api at 3s']
    expect(judge(design, 1000, script)).toContain('from an expired entry that was 3.1 s old')
  })

  test('whose entries only outlast the limit in an outage holds, once the run is longer than the limit', () => {
    const design = behindCdn({ ttlMs: 500, staleIfErrorMs: 60_000 }, ...origin)
    const script = [...reads(1000, 4000), ...writes(2000)]
    expect(judge(design, 1000, script)).toBe('held')
    expect(judge(design, 20_000, script)).toBe('untested')
  })

  test('adds its TTL to that of a cache behind it', () => {
    const design = behindCdn({ ttlMs: 1000 }, ...cached({ ttlMs: 1000 }).components.slice(1))
    const staff = {
      components: [...design.components, { ...USERS, id: 'staff' }],
      connections: [...(design.connections ?? []), { from: 'staff', to: 'api' }],
    }
    const script = ['ask staff request route=read key=0 at 1s', ...writes(1100), ...reads(1900, 2800, 9000)]
    expect(judge(staff, 1200, script)).toContain('@edge answered a read of key 0 from an entry that was 900 ms old')
    expect(judge(staff, 2000, script)).toBe('lucky')
    expect(judge(staff, 2001, script)).toBe('held')
  })

  test('holds what a call that it shared with another request saw', () => {
    const read = { parallel: [{ call: 'db', cache: 'cache', coalesce: true }, { call: 'ads' }] }
    const ads: Part = { id: 'ads', kind: 'service', ...INSTANT, timeMs: 80 }
    const design = behindCdn(
      {},
      service('api', [read]),
      cache('cache', { ttlMs: 1 }),
      database('db', { timeMs: 50 }),
      ads,
    )
    expect(judge(design, 0, [...reads(1000, 1020, 3000), ...writes(2000)])).toContain('@edge')
  })
})
