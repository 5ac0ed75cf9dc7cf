import { describe, expect, test } from 'vitest'
import { crash, tryCase } from '../../../tests/tools/weakPoints.ts'
import type { WrittenDesign } from '../../designer/document/schema.ts'

function shop(staleMs: number, { db = {}, hasCdn = false, ttlMs = 600_000 } = {}): WrittenDesign {
  const read = [
    { call: 'db', cache: 'cache' },
    { call: 'countries', cache: 'names' },
  ]
  return {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 20, keys: 3, routes: { read: 4, write: 1 } },
      ...(hasCdn ? [{ id: 'edge', kind: 'cdn' } as const] : []),
      { id: 'api', kind: 'service', routes: { read, write: [{ call: 'db' }] } },
      { id: 'cache', kind: 'cache', ttlMs },
      { id: 'db', kind: 'database', ...db },
      { id: 'names', kind: 'cache' },
      { id: 'countries', kind: 'database' },
    ],
    connections: [
      { from: 'users', to: hasCdn ? 'edge' : 'api', timeoutMs: 1000 },
      ...(hasCdn ? [{ from: 'edge', to: 'api' }] : []),
    ],
    objectives: [{ kind: 'fresh-reads', staleMs }, { kind: 'success' }],
  }
}

const adviceFor = async (design: WrittenDesign) =>
  (await tryCase(design)).remedies.map(({ text }) => text.en.replace(/\s/g, ' '))

describe('stale entries', { tags: 'long' }, () => {
  test('get a shorter TTL, only in the caches whose data changes', async () => {
    expect(await adviceFor(shop(2000))).toEqual(['For cache, use a TTL of 1 s instead of 600 s.'])
  })

  test('along a chain get TTLs that fit in what the lag leaves', async () => {
    expect(await adviceFor(shop(3000, { hasCdn: true, db: { replicas: 2, lagMs: 1000 } }))).toEqual([
      'For edge, use a TTL of 500 ms instead of 60 s. For cache, use a TTL of 500 ms instead of 600 s.',
    ])
  })

  test('get no TTL that overloads the database', async () => {
    const { remedies, obstacle } = await tryCase(shop(40, { db: { workers: 1, timeMs: 80, shape: 'fixed' } }))
    expect(remedies).toEqual([])
    expect(obstacle?.en).toMatch(/shorter TTL.*99% success/i)
  })

  test('that no TTL can prevent get the reason', async () => {
    const strict = await tryCase(shop(0))
    expect([strict.tried, strict.obstacle?.en]).toEqual([[], expect.stringContaining('invalidates no entry of cache')])
    const lagging = await tryCase(shop(500, { db: { replicas: 2, lagMs: 500 } }))
    expect(lagging.obstacle?.en).toContain('Reduce that lag first')
  })

  test('are not blamed on a fault whose run is only longer', async () => {
    expect((await tryCase(shop(0), crash('countries'))).sameWithoutFault).toContain('fresh-reads')
  })

  test('get no tick from a run that is shorter than their limit', async () => {
    expect((await tryCase(shop(30_000))).verdicts['fresh-reads']).toBe('violated')
    expect((await tryCase(shop(30_000, { ttlMs: 20_000 }))).verdicts['fresh-reads']).toBe('held')
    const { verdicts, tooFewRequests } = await tryCase(shop(300_000))
    expect([verdicts['fresh-reads'], tooFewRequests[0]?.en]).toEqual([
      'untested',
      expect.stringContaining('can be older than that'),
    ])
  })
})
