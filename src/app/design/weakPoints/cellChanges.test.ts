// The arrows after a change, on real runs. Their requests are counted again from the trace.
// @module-tag long
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { clientCalls } from '../../../../tests/crosscheck/naiveCheck.ts'
import { sampleSize } from '../../../../tests/tools/level.ts'
import { tableOf } from '../../../../tests/tools/weakPoints.ts'
import { compileDesign } from '../../../designer/compileDesign.ts'
import { pick, type Random, randomStream } from '../../../sim/random.ts'
import { createSimulation } from '../../../sim/simulation.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { FAULT_FROM_US, lastEndUs } from '../../../weakPoints/cases/faults.ts'
import { judgeCase } from '../../../weakPoints/cases/judgeCase.ts'
import type { CaseResult, Table } from '../../../weakPoints/cases/table.ts'
import { type Counts, chancePoints, lostPercent } from '../../../weakPoints/damage/outage.ts'
import { formatCell } from '../../../weakPoints/report/reportParts.ts'
import { idsWith } from '../../../weakPoints/weakPoints.ts'
import { changeOf, cureOf } from './cellChanges.ts'
import { type Cell, emptyCells } from './cells.ts'

const SHOP = {
  ttlMs: 60_000,
  staleMs: 2000,
  replicas: 2,
  attempts: 1,
  errorPercent: 0,
  hasHealthCheck: false,
  /** The one that the objective on success counts. */
  route: undefined as string | undefined,
}

type Shop = typeof SHOP

const CHOICES: { readonly [Field in keyof Shop]: readonly Shop[Field][] } = {
  ttlMs: [60_000, 4000, 500],
  staleMs: [2000, 200_000],
  replicas: [1, 2, 4],
  attempts: [1, 2],
  errorPercent: [0, 0, 15],
  hasHealthCheck: [false, true],
  route: [undefined, undefined, 'write'],
}

function designOf({ ttlMs, staleMs, replicas, attempts, errorPercent, hasHealthCheck, route }: Shop): object {
  const routes = { read: [{ call: 'db', cache: 'cache' }], write: [{ call: 'db' }] }
  const retry = { attempts, backoffMs: 10, idempotencyKey: true }
  return {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 16, keys: 10, routes: { read: 3, write: 1 } },
      { id: 'api', kind: 'service', replicas, errorPercent, routes },
      { id: 'cache', kind: 'cache', ttlMs, warm: true },
      { id: 'db', kind: 'database' },
    ],
    connections: [
      { from: 'users', to: 'api', timeoutMs: 400, retry, ...(hasHealthCheck && { healthCheck: {} }) },
      { from: 'api', to: 'cache', timeoutMs: 50 },
      { from: 'api', to: 'db', timeoutMs: 200 },
    ],
    objectives: [
      { kind: 'success', route },
      { kind: 'fresh-reads', staleMs },
    ],
  }
}

type JudgedCell = Cell & { readonly result: CaseResult }

/** Returns the run without faults, and then these cells. */
async function judge(shop: Shop, ids: readonly string[]): Promise<{ table: Table; cells: JudgedCell[] }> {
  const table = await tableOf(designOf(shop))
  const chosen = emptyCells(table).filter(({ id, fault }) => !fault || ids.includes(id))
  const withResult = async (cell: Cell) => ({ ...cell, result: await judgeCase(table, cell.fault) })
  return { table, cells: await Promise.all(chosen.map(withResult)) }
}

/** The timeouts end every request before it is late. One that only succeeds after the fault is left out. */
function countInTrace({ design, runOf }: Table, { fault }: Cell): Counts {
  const run = runOf(design, fault)
  const [fromUs, endUs] = fault ? [FAULT_FROM_US, lastEndUs(run.interventions)] : [0, run.until]
  const until = endUs + 2 * US_PER_S
  const simulation = createSimulation({ ...run, until }, { ...compileDesign(design), claims: [] }, {})
  simulation.advance(until)
  const calls = clientCalls(simulation.trace).filter(
    ({ start, end, outcome }) => start >= fromUs && start < endUs && (outcome !== 'ok' || end <= endUs),
  )
  return { requests: calls.length, missed: calls.filter(({ outcome }) => outcome !== 'ok').length }
}

test('a shorter TTL cures the stale reads once, and makes the silence of the database worse', async () => {
  const ids = ['crash db', 'slow cache', 'crash api']
  const [before, after] = [await judge(SHOP, ids), await judge({ ...SHOP, ttlMs: 1000 }, ids)]
  const changes = (now: typeof after, then: typeof before) =>
    Object.fromEntries(now.cells.map((cell) => [cell.id, changeOf(cell, then.cells)]))
  const unchanged = { none: null, 'slow cache': null, 'crash api': null }
  expect(changes(after, before)).toEqual({ ...unchanged, 'crash db': 'worse' })
  expect(changes(before, after)).toEqual({ ...unchanged, 'crash db': 'better' })
  expect(cureOf(after.cells, before.cells)).toEqual({ objectives: ['fresh-reads'], mayBeChance: false })
  expect(cureOf(before.cells, after.cells)).toBeNull()

  const [was, is] = [before, after].map(({ table, cells }) =>
    formatCell(table.design, cells.find(({ id }) => id === 'crash db')?.result as CaseResult, 'en'),
  )
  expect([was, is]).toEqual(['✗ write 0%', expect.stringMatching(/^✗ all \d%$/)])
})

function drawChange(random: Random): [Shop, Shop] {
  const fields = Object.keys(CHOICES) as (keyof Shop)[]
  const before = Object.fromEntries(fields.map((field) => [field, pick<unknown>(random, CHOICES[field])])) as Shop
  const field = pick<keyof Shop>(random, ['ttlMs', 'ttlMs', 'replicas', 'attempts', 'errorPercent', 'hasHealthCheck'])
  const others = CHOICES[field].filter((value) => value !== before[field])
  return [before, { ...before, [field]: pick<unknown>(random, others) }]
}

test('every arrow agrees with the two runs that it compares', { timeout: 600_000 }, async () => {
  const seen = new Set<string | null>()
  const property = fc.property(fc.noShrink(fc.nat()), async (seed) => {
    const random = randomStream(seed, 'arrows')
    const [old, edited] = drawChange(random)
    const ids = ['crash db', pick(random, ['crash api', 'kill api', 'crash cache', 'slow db'])]
    const [before, after] = [await judge(old, ids), await judge(edited, ids)]
    const usual = [before, after].flatMap(({ cells }) => idsWith('violated', (cells[0] as JudgedCell).result))
    for (const [index, cell] of after.cells.entries()) {
      const earlier = before.cells[index] as JudgedCell
      const [then, now] = [countInTrace(before.table, earlier), countInTrace(after.table, cell)]
      const change = changeOf(cell, before.cells)
      const where = JSON.stringify({ old, edited, cell: cell.id, then, now })
      seen.add(change)
      expect(cell.result.losses.overall, where).toEqual(now)
      const rise = lostPercent(now) - lostPercent(then)
      const turns = (from: string, to: string) =>
        idsWith('violated', from === 'violated' ? earlier.result : cell.result).some(
          (id) => !usual.includes(id) && earlier.result.verdicts[id] === from && cell.result.verdicts[id] === to,
        )
      if (rise > chancePoints(then, now)) expect(change, where).toBe('worse')
      if (change === 'worse') expect(rise > 0 || turns('held', 'violated'), where).toBe(true)
      if (change === 'better') expect(rise < 0 || turns('violated', 'held'), where).toBe(true)
      if (!cell.fault) expect(change, where).not.toBe('better')
    }
  })
  await fc.assert(property, { numRuns: sampleSize(8, 100) })
  expect([...seen]).toEqual(expect.arrayContaining(['better', 'worse', null]))
})
