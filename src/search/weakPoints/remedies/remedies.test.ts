import { describe, expect, test } from 'vitest'
import { crash, HEALTHY } from '../../../../tests/tools/weakPoints.ts'
import { readInput } from '../../../api/simulate.ts'
import { requireDesign } from '../../../designer/document/readDesign.ts'
import type { WrittenDesign } from '../../../designer/document/schema.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { watchNewBacklog } from '../../../designer/editing/objectives.ts'
import { interventionsOf } from '../faults.ts'
import { findWeakPoints } from '../findWeakPoints.ts'
import { type DesignJob, type DesignJobResult, judgeDesign } from '../judgeDesign.ts'
import type { ObjectiveViolation } from '../weakPoints.ts'
import { type Candidate, remediesFor } from './remedies.ts'

/** An order is a write. It asks for advertisements, passes through a ledger, and is packed in the background. */
const SHOP: WrittenDesign = {
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client', rate: 6, routes: { order: 1 }, writes: ['order'] },
    {
      id: 'api',
      kind: 'service',
      routes: { order: [{ call: 'ads', write: false }, { call: 'ledger' }, { publish: 'orders' }] },
    },
    { id: 'ads', kind: 'service' },
    { id: 'ledger', kind: 'service', routes: { order: [{ call: 'prices', write: false }, { call: 'books' }] } },
    { id: 'prices', kind: 'database' },
    { id: 'books', kind: 'database' },
    { id: 'orders', kind: 'queue' },
    { id: 'packer', kind: 'worker', steps: [{ call: 'stock' }] },
    { id: 'stock', kind: 'database' },
  ],
  connections: [
    { from: 'users', to: 'api' },
    { from: 'orders', to: 'packer' },
  ],
  objectives: [{ kind: 'success' }, { kind: 'backlog' }, { kind: 'no-duplicate-write' }],
}

const NEIGHBOURS: WrittenDesign = {
  faultlineDesign: 1,
  components: [
    { id: 'small', kind: 'client', rate: 6 },
    { id: 'big', kind: 'client', rate: 30 },
    { id: 'api', kind: 'service', workers: 1, timeMs: 50, shape: 'fixed' },
  ],
  connections: [
    { from: 'small', to: 'api' },
    { from: 'big', to: 'api' },
  ],
  objectives: [{ kind: 'success', client: 'small' }],
}

/** The shop with the objective that it gets when its worker is connected on the canvas. */
const unwatched = requireDesign({ ...SHOP, objectives: [{ kind: 'success' }] })
const DRAWN_SHOP = writeDesign(watchNewBacklog(unwatched, { ...unwatched, connections: [] })) as WrittenDesign

function violationOf(objective: string, bottleneck: string | null = null): ObjectiveViolation {
  return {
    objective,
    at: 0,
    needsFault: true,
    severity: { unit: 'success-percent', value: 0 },
    cause: {
      text: { en: '', fr: '' },
      summary: { en: '', fr: '' },
      bottleneck,
      failures: [],
      time: [],
      steps: [],
      spentBudget: null,
    },
  }
}

function candidatesOf(design: WrittenDesign, faulty: string | null, ...violations: ObjectiveViolation[]): Candidate[] {
  return remediesFor(requireDesign(design), faulty ? crash(faulty) : null, { violations, recovers: true }).flat()
}

const idsFor = (faulty: string, objective: string) =>
  candidatesOf(SHOP, faulty, violationOf(objective)).map(({ id }) => id)

/** Simulates a design for 15 s, with a crash if a component is given. */
async function verdictsOf(written: WrittenDesign, crashed: string | null): Promise<DesignJobResult['verdicts']> {
  const { run } = await readInput({ design: written, until: '15s' })
  const interventions = crashed ? interventionsOf(requireDesign(written), { component: crashed, kind: 'crash' }) : []
  return (await judgeDesign({ run: { ...run, interventions } })).verdicts
}

test.each([
  { id: 'fallback', design: SHOP, crashed: 'ads', violation: violationOf('success', 'api') },
  { id: 'backoff', design: SHOP, crashed: 'stock', violation: violationOf('backlog', 'packer') },
  { id: 'replica', design: DRAWN_SHOP, crashed: 'packer', violation: violationOf('backlog') },
  { id: 'rate-limit', design: NEIGHBOURS, crashed: null, violation: violationOf('success-small', 'api') },
])('$id is tried, and makes every objective hold', { tags: 'long' }, async ({ id, design, crashed, violation }) => {
  expect((await verdictsOf(design, crashed))[violation.objective]).toBe('violated')
  const remedy = candidatesOf(design, crashed, violation).find((candidate) => candidate.id === id) as Candidate
  const verdicts = await verdictsOf(writeDesign(remedy.design) as WrittenDesign, crashed)
  expect(new Set(Object.values(verdicts))).toEqual(new Set(['held']))
})

test('a call that can hang gets a timeout, but one that leads to a write never becomes optional', () => {
  expect(idsFor('ledger', 'success')).toEqual(['timeout', 'retry', 'replica', 'replica'])
})

test.each([
  [[{ call: 'ads' }, { call: 'prices' }], true],
  [[{ call: 'ads', essential: true }, { call: 'prices' }], false],
  [[{ parallel: [{ call: 'ads' }, { call: 'prices' }], essential: true }], false],
  [[{ call: 'ads' }, { call: 'books', write: true }], false],
])('in the steps %j, advertisements can become optional: %s', (read, isTried) => {
  const components = [
    { id: 'users', kind: 'client', routes: { read: 1 } },
    { id: 'api', kind: 'service', routes: { read } },
    ...SHOP.components.slice(2),
  ]
  const candidates = candidatesOf({ ...SHOP, components } as WrittenDesign, 'ads', violationOf('success'))
  expect(candidates.some(({ id }) => id === 'fallback')).toBe(isTried)
})

test('the rate limit goes to the largest client, and leaves room for the others', () => {
  const limits = candidatesOf(NEIGHBOURS, null, violationOf('success-small', 'api'))
    .filter(({ id }) => id === 'rate-limit')
    .flatMap(({ design }) => design.connections.map(({ from, rateLimit }) => [from, rateLimit?.rate]))
  expect(Object.fromEntries(limits)).toEqual({ small: undefined, big: 8 })
  expect(candidatesOf(SHOP, null, violationOf('success', 'api')).map(({ id }) => id)).not.toContain('rate-limit')
})

describe('a replica', () => {
  test.each([
    ['prices', 'success', true],
    ['books', 'success', false],
    ['stock', 'backlog', false],
    ['orders', 'success', true],
    ['orders', 'backlog', false],
    ['packer', 'backlog', true],
    ['packer', 'success', false],
  ])('of %s can take over for %s: %s', (faulty, objective, isTried) => {
    expect(idsFor(faulty, objective).includes('replica')).toBe(isTried)
  })

  test('of a queue gets no credit for the messages that another one holds', () => {
    const candidates = candidatesOf(SHOP, 'orders', violationOf('success'), violationOf('backlog'))
    expect(candidates.find(({ id }) => id === 'replica')?.targets).toEqual(['success'])
  })
})

describe('the remedies that are listed', () => {
  /** Replaces the simulator: under a fault, the objective only holds with a timeout and one of `goodSeeds`. */
  async function listedWith(goodSeeds: readonly number[]): Promise<string[] | undefined> {
    const simulate = async ({ run }: DesignJob): Promise<DesignJobResult> => {
      const hasTimeout = requireDesign(run.design).connections.some(({ timeoutMs }) => timeoutMs !== undefined)
      const holds = run.interventions.length === 0 || (hasTimeout && goodSeeds.includes(run.seed))
      return {
        ...HEALTHY,
        verdicts: { 'success-small': holds ? 'held' : 'violated' },
        violations: holds ? [] : [violationOf('success-small')],
      }
    }
    const { run, pattern } = await readInput({ design: NEIGHBOURS, seed: 1 })
    const { faults } = await findWeakPoints(run, pattern, { simulate })
    return faults[0]?.remedies.map(({ id }) => id)
  }

  test('leave out retries that only work thanks to their timeout', { tags: 'long' }, async () => {
    expect(await listedWith([1, 2, 3])).toEqual(['timeout'])
  })

  test('leave out what fails with one of the next two seeds', { tags: 'long' }, async () => {
    expect(await listedWith([1, 2])).toEqual([])
    expect(await listedWith([1, 3])).toEqual([])
  })
})

test('a remedy does not propose a longer timeout than the present one', () => {
  const connections = [...(SHOP.connections ?? []), { from: 'api', to: 'ads', timeoutMs: 30 }]
  const retry = candidatesOf({ ...SHOP, connections }, 'ads', violationOf('success')).find(({ id }) => id === 'retry')
  expect(retry?.design.connections.find(({ to }) => to === 'ads')?.timeoutMs).toBe(30)
})
