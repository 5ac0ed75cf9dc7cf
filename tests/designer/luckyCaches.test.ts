// A cache that keeps its entries for as long as `fresh-reads` allows, or longer, gets no tick, even if no run shows a stale read.
// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { simulate } from '../../src/api/index.ts'
import { runCommand } from '../../src/cli/testing.ts'
import { requireDesign } from '../../src/designer/document/readDesign.ts'
import { claimsOf } from '../../src/designer/objectives/claimsOf.ts'
import { randomStream } from '../../src/sim/random.ts'
import { allFaultsOf } from '../../src/weakPoints/cases/faults.ts'
import { findHeadroom } from '../../src/weakPoints/cases/headroom.ts'
import { judgeCase } from '../../src/weakPoints/cases/judgeCase.ts'
import { formatCell } from '../../src/weakPoints/report/reportParts.ts'
import { sampleSize } from '../tools/level.ts'
import { crash, tableOf, tryCase } from '../tools/weakPoints.ts'
import { type Caches, cachedDesign, drawCaches } from './randomCaches.ts'

const LUCKY: Caches = { outerMs: 300, staleMs: 0, keys: 100_000, written: 'db' }
const CAN_BE_OLDER = 'an answer can be older than that'

const reasonFor = (design: object): string =>
  claimsOf(requireDesign(design))[0]?.suspension?.en.replaceAll(/\s/g, ' ') ?? ''

test('no tick remains where the TTLs reach the limit, and only those designs are told so', async () => {
  const seen = new Set<string>()
  const property = fc.property(fc.noShrink(fc.nat()), async (seed) => {
    const random = randomStream(seed, 'lucky caches')
    const caches = drawCaches(random)
    const {
      edgeMs = 0,
      outerMs = 0,
      innerMs = 0,
      lagMs = 0,
      staleIfErrorMs = 0,
      errorPercent,
      staleMs,
      written,
    } = caches
    const keptMs = edgeMs + outerMs + innerMs + lagMs + (edgeMs && errorPercent ? staleIfErrorMs : 0)
    const exceeds = written === 'db' && keptMs > 0 && keptMs >= staleMs
    const design = cachedDesign(caches, random.chance(50) ? [{ kind: 'success' }] : [])
    const [claim] = (await simulate({ design, seed, until: '6s' })).report.claims
    const verdict = claim?.untested ? 'untested' : claim?.verdict
    seen.add(`${exceeds} ${verdict}`)
    expect(reasonFor(design).includes(CAN_BE_OLDER)).toBe(exceeds)
    if (!exceeds) return
    expect(verdict === 'violated' || claim?.because?.en.includes(CAN_BE_OLDER)).toBe(true)
    const table = await tableOf(design)
    const faults = allFaultsOf(table.design)
    const cell = await judgeCase(table, faults[random.int(0, faults.length - 1)] ?? null)
    for (const tried of [await judgeCase(table, null), cell]) {
      expect(tried.verdicts['fresh-reads']).not.toBe('held')
      expect(formatCell(table.design, tried, 'en')).not.toContain('✓')
    }
  })
  await fc.assert(property, { numRuns: sampleSize(20, 200) })
  expect([...seen]).toEqual(expect.arrayContaining(['true untested', 'true violated', 'false held']))
})

test.each([
  ['exceeds the limit gets no tick', { staleMs: 199 }, true],
  ['reaches the limit gets no tick', { staleMs: 200 }, true],
  ['is under the limit keeps its tick', { staleMs: 201 }, false],
  ['has no write to follow changes no verdict', { staleMs: 0, written: 'log' }, false],
] as const)('without a cache, a lag that %s', async (_, settings, isUntested) => {
  const design = cachedDesign({ ...LUCKY, outerMs: undefined, lagMs: 200, ...settings })
  const [claim] = (await simulate({ design, until: '6s' })).report.claims
  expect([claim?.verdict, Boolean(claim?.untested)]).toEqual(['held', isUntested])
})

describe('the reason', () => {
  test.each([
    [
      { staleMs: 200 },
      `An entry stays in outer for 300 ms, and the objective allows 200 ms of staleness, so ${CAN_BE_OLDER}. Try a TTL of 100 ms for outer.`,
    ],
    [
      { edgeMs: 1000, lagMs: 200, staleMs: 1400 },
      `Counting the TTL of outer and the lag of a standby, an entry of edge can be 1.5 s out of date, and the objective allows 1.4 s of staleness, so ${CAN_BE_OLDER}. Try a TTL of 300 ms for edge.`,
    ],
    [{ staleMs: 300 }, 'An entry stays in outer for 300 ms, and the objective allows 300 ms'],
    [
      { outerMs: undefined, edgeMs: 1000, staleIfErrorMs: 60_000, errorPercent: 1, staleMs: 2000 },
      `Counting “Serve stale on error” (staleIfErrorMs), which the errors of api set off, an entry of edge can be 61 s out of date, and the objective allows 2 s of staleness, so ${CAN_BE_OLDER}. Turn off “Serve stale on error” for edge.`,
    ],
    [{}, 'A write invalidates no entry of outer'],
    [{ staleMs: 1 }, 'A write invalidates no entry of outer'],
    [{ lagMs: 200, staleMs: 200 }, 'Reduce that lag first.'],
    [
      { outerMs: undefined, lagMs: 200, staleMs: 100 },
      `A standby of db answers reads with a lag of 200 ms, and the objective allows 100 ms of staleness, so ${CAN_BE_OLDER}. Make the replication synchronous`,
    ],
  ])('for %j says “%s”', (settings, says) => {
    expect(reasonFor(cachedDesign({ ...LUCKY, ...settings }))).toContain(says)
  })

  test('is not given if the writes have no traffic', () => {
    const design = cachedDesign(LUCKY)
    const [users, ...others] = design.components
    expect(reasonFor({ ...design, components: [{ ...users, routes: { read: 1, write: 0 } }, ...others] })).toBe('')
  })

  test('does not add the lag of one database to the TTL in front of another', () => {
    const read = [{ call: 'db' }, { call: 'log', cache: 'inner' }]
    const design = cachedDesign({ ...LUCKY, innerMs: 400, lagMs: 400, staleMs: 701, written: 'log' })
    const routes = { read, write: [{ call: 'db' }] }
    const components = design.components.map((one) => {
      if (one.id === 'stock') return { ...one, routes }
      const own = { read: [{ call: 'stock', cache: 'outer' }], write: [{ call: 'stock' }, { call: 'log' }] }
      return one.id === 'api' ? { ...one, routes: own } : one
    })
    expect(reasonFor({ ...design, components })).not.toContain(CAN_BE_OLDER)
    expect(reasonFor({ ...design, components, objectives: [{ kind: 'fresh-reads', staleMs: 700 }] })).toContain(
      '700 ms',
    )
  })
})

describe('beside a lucky cache', () => {
  test('the command exits with 2, says why once, and still tells the tolerated outages', async () => {
    const design = {
      ...cachedDesign(LUCKY, [{ kind: 'success', maxOutageMs: 20_000 }]),
      mustSurvive: { faults: ['slow'] },
    }
    const { code, out, err } = await runCommand('weak-points design.json', {
      'design.json': JSON.stringify(design),
    })
    expect(code).toBe(2)
    expect(`${out}${err}`.split(CAN_BE_OLDER)).toHaveLength(2)
    expect(`${out}${err}`).not.toMatch(/✓|longer run|have been written|need a write/)
    expect(out).toContain('means that every objective is met, except the one on stale reads')
    expect(out).toMatch(/within what the objectives tolerate: .*db \(/)
  })

  test('another objective keeps its remedies', async () => {
    const offersFor = async (design: object) => {
      const { remedies, mitigations } = await tryCase(design, crash('api'))
      return [...remedies, ...mitigations].map(({ id }) => id)
    }
    const design = cachedDesign(LUCKY, [{ kind: 'success', maxOutageMs: 3000 }])
    const offers = await offersFor(design)
    expect(offers).not.toEqual([])
    expect(offers).toEqual(await offersFor({ ...design, objectives: design.objectives?.slice(1) }))
  })

  test('the headroom is that of the other objectives', { tags: 'exhaustive' }, async () => {
    const factorOf = async (design: object) => (await findHeadroom(await tableOf(design))).factor
    const design = cachedDesign(LUCKY, [{ kind: 'success' }])
    expect(await factorOf(design)).toBe(await factorOf({ ...design, objectives: design.objectives?.slice(1) }))
  })
})
