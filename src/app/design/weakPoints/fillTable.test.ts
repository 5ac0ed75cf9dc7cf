// @module-tag long
import { expect, test, vi } from 'vitest'
import { HEALTHY } from '../../../../tests/tools/weakPoints.ts'
import { compileDesign } from '../../../designer/compileDesign.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { designOf } from '../../../designer/testing.ts'
import { defaultRun } from '../../../pattern-api/initialRuns.ts'
import { type DesignJobResult, judgeDesign } from '../../../weakPoints/cases/judgeDesign.ts'
import { createTable } from '../../../weakPoints/cases/table.ts'
import { findWeakPoints } from '../../../weakPoints/findWeakPoints.ts'
import { changeOf, fewerLossesOf } from './cellChanges.ts'
import {
  type Cell,
  cellOfRun,
  conclude,
  countLongRuns,
  emptyCells,
  hasAllVerdicts,
  replayOf,
  statusOf,
} from './cells.ts'
import { fillTable } from './fillTable.ts'

const design = designOf({
  components: [
    { id: 'users', name: 'Buyers', kind: 'client', rate: 7 },
    { id: 'api', name: 'Inventory', kind: 'service', replicas: 2, timeMs: 2 },
  ],
  connections: [{ from: 'users', to: 'api', timeoutMs: 200 }],
  mustSurvive: { faults: ['crash', 'slow'] },
})
const pattern = compileDesign(design)
const run = { ...defaultRun(pattern), design: writeDesign(design) }
const empty = emptyCells(createTable(run, pattern, judgeDesign))

function start(known: readonly Cell[], findsRemedies: boolean, simulate = judgeDesign) {
  const steps: (readonly Cell[])[] = []
  const filling = fillTable(createTable(run, pattern, simulate), known, {
    findsRemedies,
    workers: 2,
    onHeadroom: () => {},
    onChange: (cells) => steps.push(cells),
  })
  return { ...filling, steps, latest: () => steps.at(-1) ?? [] }
}

test('fills in the verdicts, then the remedies from the chosen cell on, and agrees with the command', async () => {
  const { done, hurry, steps, latest } = start(empty, true)
  hurry('cut-off api')
  await done
  const firstAdvised = steps.find((cells) => cells.some(({ advice }) => advice)) ?? []
  expect(hasAllVerdicts(firstAdvised)).toBe(true)
  expect(firstAdvised.find(({ advice }) => advice)?.id).toBe('cut-off api')
  expect(conclude(design, steps[0] ?? []).kind).toBe('pending')
  expect(conclude(design, latest())).toEqual({ kind: 'violated', total: 2 })

  const { withoutFaults, faults, system } = await findWeakPoints(run, pattern, { simulate: judgeDesign })
  expect(latest().map(({ result, advice }) => [result?.verdicts, advice?.mitigations[0]?.run.design])).toEqual(
    [withoutFaults, ...faults, ...system].map(({ verdicts, mitigations }) => [verdicts, mitigations[0]?.design]),
  )
  expect(faults[0]?.violations[0]?.cause.summary.en).toMatch(
    /^Of \d+ requests .* failed\. .* waiting for Inventory, which did not reply\.$/,
  )
})

test('keeps what it knew before a worker failed, and can leave out the remedies', async () => {
  const failed = start(
    empty,
    false,
    vi.fn(judgeDesign).mockImplementationOnce(judgeDesign).mockRejectedValueOnce(new Error('Out of memory')),
  )
  await expect(failed.done).rejects.toThrow('Out of memory')
  await vi.waitUntil(() => failed.steps.length === 6, 60_000)
  const simulate = vi.fn(judgeDesign)
  const resumed = start(failed.latest(), false, simulate)
  await resumed.done
  expect(resumed.latest().map(statusOf)).toEqual([
    'held',
    'violated',
    'held',
    'violated',
    'violated',
    'held',
    'violated',
  ])
  expect(
    simulate.mock.calls.filter(([job]) => job.run.interventions.some(({ kind }) => kind !== 'traffic')),
  ).toHaveLength(1)
})

test('makes the long runs after all the short ones, counts them, and replays the one that misses', async () => {
  const mailer = designOf({
    components: [
      { id: 'users', kind: 'client', rate: 6, routes: { write: 1 } },
      { id: 'mail', kind: 'queue', leaseMs: 2000 },
      { id: 'sender', kind: 'worker', replicas: 2, workers: 1, timeMs: 250, shape: 'fixed' },
    ],
    connections: [
      { from: 'users', to: 'mail', timeoutMs: 500 },
      { from: 'mail', to: 'sender' },
    ],
    objectives: [{ kind: 'backlog', withinMs: 12_000 }],
  })
  const table = createTable({ ...run, design: writeDesign(mailer) }, compileDesign(mailer), judgeDesign)
  const steps: (readonly Cell[])[] = []
  const onChange = (cells: readonly Cell[]) => steps.push(cells)
  await fillTable(table, emptyCells(table), { findsRemedies: false, workers: 1, onHeadroom: () => {}, onChange }).done
  const counts = steps.flatMap((cells) => countLongRuns(cells) ?? [])
  expect(counts.length).toBeGreaterThan(1)
  expect(counts).toEqual(counts.map((_, finished) => ({ finished, planned: counts.length })))

  const cells = steps.at(-1) ?? []
  const cell = cells.find(({ id }) => id === 'crash sender') as Cell
  expect(replayOf(cell)?.interventions.at(-1)).toMatchObject({
    at: 2_000_000 + 1000 * Number(cell.result?.pileUp?.missedAfterMs),
  })
  expect(cellOfRun(cells, { ...run, ...replayOf(cell) })).toBe(cell)
})

function cellWith(verdicts: DesignJobResult['verdicts'], limit: DesignJobResult['limit'] = null): Cell {
  return {
    ...(empty[0] as Cell),
    result: {
      ...HEALTHY,
      verdicts,
      limit,
      passes: true,
      missedAnyway: [],
      usualLosses: HEALTHY.losses.overall,
      pileUp: null,
      outage: null,
      bystander: null,
      recovers: true,
      collapse: null,
      sameWithoutFault: [],
    },
  }
}

test('gives no tick to a run that was cut short or not fully tested', () => {
  const cells = [cellWith({ a: 'untested' }, 'events'), cellWith({ a: 'held', b: 'untested' }), cellWith({})]
  expect(cells.map(statusOf)).toEqual(['stopped', 'untested', 'untested'])
  expect(conclude(design, cells).kind).toBe('untested')
  const withRecovery = designOf({ ...writeDesign(design), objectives: [{ kind: 'success' }, { kind: 'recovery' }] })
  expect(conclude(withRecovery, [cellWith({ success: 'held' })]).kind).toBe('untested')
  expect(conclude(design, [cellWith({ a: 'violated' }), ...empty.slice(1)]).kind).toBe('failsWithoutFaults')
})

test('cells are not compared once their faults have become longer', () => {
  const before = cellWith({ a: 'violated' })
  const interventions = [{ kind: 'restart', node: 'api-1', at: 25_000_000 }] as const
  expect(changeOf({ ...cellWith({ a: 'held' }), interventions }, [before])).toBeNull()
})

test('a new cell that misses an objective, such as that of a standby, is worse', () => {
  expect(changeOf({ ...cellWith({ a: 'violated' }), id: 'crash db standby' }, [cellWith({ a: 'held' })])).toBe('worse')
})

test('slowing every replica is compared with slowing the only one that there was', () => {
  const slowed = (kind: 'slow' | 'all-slow', verdict: 'held' | 'violated'): Cell => ({
    ...cellWith({ a: verdict }),
    id: `${kind} api`,
    fault: { kind, component: 'api' },
  })
  expect(changeOf(slowed('all-slow', 'violated'), [slowed('slow', 'violated')])).toBeNull()
  expect(changeOf(slowed('all-slow', 'held'), [slowed('slow', 'violated')])).toBe('better')
  expect(changeOf(slowed('all-slow', 'violated'), [slowed('slow', 'held')])).toBe('worse')
  expect(changeOf(slowed('all-slow', 'violated'), [slowed('slow', 'held'), slowed('all-slow', 'violated')])).toBeNull()
})

test('a cell that has come to miss an objective tells if it loses fewer requests all the same', () => {
  const losing = (missed: number, verdict: 'held' | 'violated'): Cell => {
    const { result, ...cell } = cellWith({ a: verdict })
    return { ...cell, result: result && { ...result, losses: { ...result.losses, missed } } }
  }
  expect(fewerLossesOf(losing(16, 'violated'), [losing(49, 'held')])).toEqual({ before: 49, now: 16 })
  expect(fewerLossesOf(losing(60, 'violated'), [losing(49, 'held')])).toBeNull()
  expect(fewerLossesOf(losing(16, 'violated'), [losing(49, 'violated')])).toBeNull()
})

test('a share of missed requests only gets an arrow if chance cannot explain its change', () => {
  const text = { en: '', fr: '' }
  const cause = { text, summary: text, steps: [], failures: [], time: [] }
  const none = { bottleneck: null, mainClient: null, failover: null, spentBudget: null }
  const losing = (missed: number, requests: number): Cell => {
    const { result, ...cell } = cellWith({ a: 'violated' })
    const successPercent = 100 - (100 * missed) / requests
    const severity = { unit: 'success-percent', value: successPercent } as const
    const violations = [{ objective: 'a', at: 0, severity, needsFault: true, cause: { ...cause, ...none } }]
    const outage = { client: 'users', route: 'read', requests, missed, successPercent, endedAfterMs: null, text }
    return { ...cell, result: result && { ...result, violations, outage } }
  }
  expect(changeOf(losing(64, 160), [losing(54, 160)])).toBeNull()
  expect(changeOf(losing(640, 1600), [losing(540, 1600)])).toBe('worse')
  expect(changeOf(losing(54, 160), [losing(120, 160)])).toBe('better')
})

test('a verdict that a few requests have changed is told, but is not clear', () => {
  const text = { en: '', fr: '' }
  const none = { bottleneck: null, mainClient: null, failover: null, spentBudget: null }
  const cause = { text, summary: text, steps: [], failures: [], time: [], ...none }
  const losing = (missed: number, unit?: 'success-percent' | 'lost-writes'): Cell => {
    const { result, ...cell } = cellWith({ a: unit ? 'violated' : 'held' })
    const violations = unit ? [{ objective: 'a', at: 0, severity: { unit, value: 97 }, needsFault: true, cause }] : []
    return { ...cell, result: result && { ...result, violations, losses: { ...result.losses, requests: 405, missed } } }
  }
  expect(changeOf(losing(2, 'success-percent'), [losing(3)])).toBe('nowMisses')
  expect(changeOf(losing(4, 'success-percent'), [losing(0)])).toBe('nowMisses')
  expect(changeOf(losing(0), [losing(4, 'success-percent')])).toBe('nowMeets')
  expect(changeOf(losing(40, 'success-percent'), [losing(0)])).toBe('worse')
  expect(changeOf(losing(0), [losing(40, 'success-percent')])).toBe('better')
  expect(changeOf(losing(0, 'lost-writes'), [losing(0)])).toBe('worse')
})

test('a cell is only better if it meets an objective that it missed, and misses no new one', () => {
  const before = [cellWith({ a: 'violated', b: 'held' })]
  expect(changeOf(cellWith({ a: 'held', b: 'held' }), before)).toBe('better')
  expect(changeOf(cellWith({ a: 'held', b: 'violated' }), before)).toBe('worse')
  expect(changeOf(cellWith({ a: 'untested', b: 'held' }), before)).toBeNull()
})
