// A tick needs a steady state and its resources back, and so does a remedy.
import { describe, expect, test } from 'vitest'
import { expectStatedDuration } from '../../../tests/tools/statedDuration.ts'
import { crash, tableOf, tryCase } from '../../../tests/tools/weakPoints.ts'
import { simulate, weakPoints } from '../../api/index.ts'
import { requireDesign } from '../../designer/document/readDesign.ts'
import { byHarm } from '../report/ranking.ts'
import { faultTableOf, formatCell, formatConclusion } from '../report/reportParts.ts'
import { judgeLongCase } from './longCases.ts'

const mailer = (worker: object, queue: object = {}, objective: object = { kind: 'backlog', withinMs: 12_000 }) => ({
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client', rate: 6, routes: { write: 1 } },
    { id: 'mail', kind: 'queue', ...queue },
    { id: 'sender', kind: 'worker', replicas: 2, workers: 1, timeMs: 250, shape: 'fixed', ...worker },
  ],
  connections: [
    { from: 'users', to: 'mail', timeoutMs: 500 },
    { from: 'mail', to: 'sender' },
  ],
  objectives: [objective],
  mustSurvive: { components: ['sender'], faults: ['crash'] },
})

const shop = (stock: object, call: object, api: object = {}) => ({
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client', rate: 8 },
    { id: 'api', kind: 'service', workers: 12, routes: { read: [{ call: 'stock' }] }, ...api },
    { id: 'stock', kind: 'service', replicas: 2, ...stock },
  ],
  connections: [
    { from: 'users', to: 'api', timeoutMs: 1000 },
    { from: 'api', to: 'stock', ...call },
  ],
  objectives: [{ kind: 'success', maxOutageMs: 3000 }],
})

async function cellOf(design: object, fault: Parameters<typeof judgeLongCase>[1]) {
  const table = await tableOf(design)
  const result = await judgeLongCase(table, fault)
  return { ...result, table, cell: formatCell(table.design, result, 'en') }
}

describe('work that piles up', () => {
  const SHORT_LEASE = { leaseMs: 2000 }

  test('replaces the tick with a length of the fault that does miss the objective', async () => {
    const { table, verdicts, pileUp, cell } = await cellOf(mailer({}, SHORT_LEASE), crash('sender'))
    expect(verdicts).toEqual({ backlog: 'held' })
    expect(pileUp).toMatchObject({ component: 'mail', objective: 'backlog' })
    expect(cell).toMatch(/^⚠ lasts <\d+\ss$/)
    await expectStatedDuration(table, pileUp)
  })

  test('is not seen where the survivor keeps up', async () => {
    expect((await cellOf(mailer({ workers: 3 }, SHORT_LEASE), crash('sender'))).cell).toBe('✓')
  })

  test('includes the messages that a queue holds while it is down', async () => {
    const { pileUp } = await cellOf(mailer({ workers: 8, timeMs: 900 }, SHORT_LEASE), crash('mail'))
    expect(pileUp).toMatchObject({ component: 'mail', objective: 'backlog' })
  })

  test('has no time if no objective is missed', async () => {
    const { cell, pileUp } = await cellOf(mailer({}, SHORT_LEASE, { kind: 'no-lost-message' }), crash('sender'))
    expect([cell, pileUp?.text.en]).toEqual(['⚠ growing', 'Unprocessed messages pile up in mail.'])
  })

  test('is not blamed on a fault if it happens without one', async () => {
    const design = mailer({ timeMs: 500 }, SHORT_LEASE, { kind: 'no-lost-message' })
    expect((await cellOf(design, null)).cell).toBe('⚠ growing')
    expect((await cellOf(design, { component: 'mail', kind: 'slow' })).cell).toBe('same as without faults')
  })

  test('includes the calls that wait for a worker', async () => {
    const design = {
      faultlineDesign: 1,
      components: [
        { id: 'users', kind: 'client', rate: 10 },
        { id: 'api', kind: 'service', workers: 1, timeMs: 14, shape: 'fixed' },
      ],
      connections: [{ from: 'users', to: 'api', timeoutMs: 9000 }],
      objectives: [{ kind: 'success', withinMs: 8000 }],
    }
    const { pileUp } = await cellOf(design, { component: 'api', kind: 'slow' })
    expect(pileUp).toMatchObject({ component: 'api', objective: 'success' })
  })

  test('changes the last line, but neither the verdict nor the unfinished work', { tags: 'long' }, async () => {
    const result = await weakPoints(mailer({}, SHORT_LEASE))
    expect(result).toMatchObject({ verdict: 'held', unfinishedWork: null })
    expect(result.wouldNotLast?.en).toMatch(
      /^When sender-1 goes silent, a fault of \d+\ss is enough .* wait too long\.$/,
    )
    const cell = result.faults.find(({ component, fault }) => component === 'sender' && fault === 'crash')
    const links = faultTableOf(requireDesign(mailer({}, SHORT_LEASE)), result, 'en', (id) => id).rows.flatMap(
      ({ cells }) => cells.map((one) => one?.link),
    )
    expect(links).toContain(cell?.pileUp?.link)
    expect((await simulate(String(cell?.pileUp?.link))).report.claims).toMatchObject([
      { id: 'backlog', verdict: 'violated' },
    ])
    expect(formatConclusion(requireDesign(mailer({}, SHORT_LEASE)), result, 'en')).toMatch(
      /^⚠ .* But it would not last\. When sender-1/,
    )
  })
})

describe('workers that wait for lost calls', () => {
  const CHECKED = { healthCheck: {} }

  test.each([
    ['no timeout', CHECKED, { resource: 'workers', total: 12 }],
    ['a timeout of a minute', { ...CHECKED, timeoutMs: 60_000 }, { resource: 'workers', total: 12 }],
    ['a bulkhead', { ...CHECKED, bulkhead: 10 }, { resource: 'connections', total: 10 }],
  ])('replace the tick with %s', async (_, call, expected) => {
    const { verdicts, heldWorkers, cell, losses } = await cellOf(shop({}, call), crash('stock'))
    expect(verdicts).toEqual({ success: 'held' })
    expect(heldWorkers?.calls).toEqual([{ from: 'api', to: 'stock', held: losses.missed, ...expected }])
    expect(cell).toBe(`⚠ ${losses.missed} held`)
  })

  test.each([
    ['a timeout', shop({}, { ...CHECKED, timeoutMs: 300 }), crash('stock')],
    ['a cancellation', shop({}, CHECKED, { cancelsAbandoned: true }), crash('stock')],
    ['the reset of a killed replica', shop({}, CHECKED), { component: 'stock', kind: 'kill' } as const],
  ])('are freed by %s', async (_, design, fault) => {
    expect((await cellOf(design, fault)).cell).toBe('✓')
  })
})

describe('a remedy', { tags: 'long' }, () => {
  test('comes with the timeout without which it would leave workers waiting', async () => {
    const { remedies } = await tryCase(shop({ replicas: 1 }, {}), crash('stock'))
    const [first] = remedies
    expect(first?.text.en).toMatch(/run 2 replicas.* From api to stock, time out after .* check health/)
    expect((await cellOf(first?.run.design ?? {}, crash('stock'))).cell).toBe('✓')
  })

  test('that only outlasts the test says how long an outage it covers', async () => {
    const base = mailer({ workers: 8, timeMs: 20, steps: [{ call: 'smtp' }] }, { leaseMs: 2000, maxDeliveries: 2 })
    const design = {
      ...base,
      components: [...base.components, { id: 'smtp', kind: 'third-party', timeMs: 20 }],
      connections: [...base.connections, { from: 'sender', to: 'smtp', timeoutMs: 300 }],
    }
    const { remedies } = await tryCase(design, crash('smtp'))
    const remedy = remedies.find(({ id }) => id === 'redelivery')
    expect(remedy?.effect.en).toMatch(/It only buys time: a fault of 15\ss is enough to miss /)
    await expectStatedDuration(await tableOf(design), remedy?.pileUp)
  })

  test('is withheld if it only slows the decline', async () => {
    const api = { workers: 3, routes: { read: [{ call: 'stock', optional: true }] } }
    const design = {
      ...shop({ replicas: 1, timeMs: 140, shape: 'fixed' }, {}, api),
      connections: [
        { from: 'users', to: 'api', timeoutMs: 9000 },
        { from: 'api', to: 'stock', timeoutMs: 5000 },
      ],
      objectives: [{ kind: 'success', withinMs: 4000 }],
    }
    const { remedies, obstacle } = await tryCase(design, crash('stock'))
    expect(remedies.map(({ id }) => id)).not.toContain('timeout')
    expect(obstacle?.en).toMatch(/With a timeout, this run meets .*, but a longer run does not/)
  })
})

test('an outage that never ends ranks above duplicates, and its steps name the calls that hold the workers', async () => {
  const outage = await cellOf(shop({ replicas: 1 }, {}), crash('stock'))
  const [violation] = outage.violations
  if (!violation) throw new Error('The crash must miss the objective.')
  const duplicates = { ...violation, severity: { unit: 'duplicates', value: 56 } } as const
  expect(byHarm(outage, { ...outage, collapse: null, violations: [violation, duplicates] })).toBeLessThan(0)
  expect(violation.cause.steps.map(({ says }) => says.en)).toContain(
    'The workers of api are tied up by their calls to stock, which have no timeout.',
  )
})

describe('zones', () => {
  const pinned = { ...shop({ zone: 'a' }, { timeoutMs: 300 }, { replicas: 2 }), zones: 3 }

  test('the loss of one names the component that is only there', async () => {
    const { violations } = await cellOf(pinned, { kind: 'zone', zone: 'a' })
    expect(violations[0]?.cause.summary.en).toMatch(/^Every replica of stock is in zone A\./)
  })

  test('an empty one is not run, and the table says why', { tags: 'long' }, async () => {
    const result = await weakPoints({ ...pinned, objectives: [{ kind: 'success', percent: 1, maxOutageMs: 3000 }] })
    expect(result.system.map(({ zone, limit }) => [zone, limit])).toEqual([
      [null, null],
      ['a', null],
      ['b', null],
    ])
    const { notes } = faultTableOf((await tableOf(pinned)).design, result, 'en', (id) => id)
    expect(notes).toContain('Nothing runs in zone C, so its loss is not tested.')
  })
})
