// The table of weak points must not claim more than its runs show, and its advice must do no harm.
// @module-tag long
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { runCommand } from '../../src/cli/testing.ts'
import { requireDesign } from '../../src/designer/document/readDesign.ts'
import { writeDesign } from '../../src/designer/document/writeDesign.ts'
import { findConnection } from '../../src/designer/editing/changes.ts'
import type { Fault } from '../../src/weakPoints/cases/faults.ts'
import { findHeadroom } from '../../src/weakPoints/cases/headroom.ts'
import { judgeCase } from '../../src/weakPoints/cases/judgeCase.ts'
import { type Table, withLaterSeed } from '../../src/weakPoints/cases/table.ts'
import { inCatalogueOrder } from '../../src/weakPoints/remedies/catalogue.ts'
import { findRemedies } from '../../src/weakPoints/remedies/findRemedies.ts'
import { harmsHealthySystem } from '../../src/weakPoints/remedies/sideEffects.ts'
import { formatCell } from '../../src/weakPoints/report/reportParts.ts'
import { describeCase } from '../../src/weakPoints/report/tableTexts.ts'
import { judgeLongCase } from '../../src/weakPoints/warnings/longCases.ts'
import type { WeakPoints } from '../../src/weakPoints/weakPoints.ts'
import { exampleDesign } from '../tools/exampleDesigns.ts'
import { crash, tableOf } from '../tools/weakPoints.ts'
import { edited, link } from './edits.ts'

const read = (name: string): object => JSON.parse(readFileSync(new URL(`${name}.json`, import.meta.url), 'utf8'))
const slow = (component: string): Fault => ({ component, kind: 'slow' })
const cellOf = async (table: Table, fault: Fault | null) =>
  formatCell(table.design, await judgeLongCase(table, fault), 'en')
const offerOf = async (table: Table, fault: Fault, id: string) =>
  inCatalogueOrder(await findRemedies(table, fault)).find((one) => one.id === id)

test('each database behind a shared cache is a weak point, if every read needs it', async () => {
  const databases = ['books', 'reviews']
  const table = await tableOf({
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', routes: { read: 1 } },
      { id: 'api', kind: 'service', routes: { read: databases.map((call) => ({ call, cache: 'redis' })) } },
      { id: 'redis', kind: 'cache', warm: true },
      ...databases.map((id) => ({ id, kind: 'database' })),
    ],
    connections: [
      { from: 'users', to: 'api', timeoutMs: 1000 },
      ...databases.map((to) => ({ from: 'api', to, timeoutMs: 500 })),
    ],
  })
  for (const id of databases) expect(await cellOf(table, crash(id))).toMatch(/^✗/)
})

describe('dropped work', () => {
  const mailer = (queue: object, worker: object = {}) => ({
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 6, routes: { write: 1 } },
      { id: 'jobs', kind: 'queue', ...queue },
      { id: 'mailer', kind: 'worker', workers: 32, steps: [{ call: 'smtp' }], ...worker },
      { id: 'smtp', kind: 'third-party', timeMs: 5, shape: 'fixed' },
    ],
    connections: [
      { from: 'users', to: 'jobs', timeoutMs: 500 },
      { from: 'jobs', to: 'mailer' },
      { from: 'mailer', to: 'smtp', timeoutMs: 200 },
    ],
    objectives: [{ kind: 'success' }],
    mustSurvive: { components: ['smtp'] },
  })

  test('payments that become dead letters get no tick, although no objective counts them', async () => {
    expect(await cellOf(await tableOf(read('weakPoints/checkout-queue')), crash('psp'))).toBe('⚠ 72 dead')
  })

  test('dead letters are in the last line and in the JSON, and leave the exit status at 0', async () => {
    const files = { 'design.json': JSON.stringify(mailer({ leaseMs: 1000, maxDeliveries: 2 })) }
    const { code, out } = await runCommand('weak-points design.json', files)
    expect(code).toBe(0)
    expect(out).toMatch(
      /\n⚠ The design meets .* When smtp goes silent, \d+ accepted messages become dead letters in jobs\.\n$/,
    )
    const { verdict, unfinishedWork, faults }: WeakPoints = JSON.parse(
      (await runCommand('weak-points design.json --json', files)).out,
    )
    const dropped = faults.find(({ component, fault }) => component === 'smtp' && fault === 'crash')?.droppedMessages
    expect([verdict, dropped]).toMatchObject(['held', { stuck: 0, queues: ['jobs'] }])
    expect(unfinishedWork?.en).toContain(` ${dropped?.deadLetters} accepted messages`)
  })

  test('a message that waits out a long lease is stuck, and one that is delivered again in time is not', async () => {
    expect(await cellOf(await tableOf(mailer({ leaseMs: 120_000 })), crash('smtp'))).toMatch(/^⚠ \d+ stuck$/)
    expect(await cellOf(await tableOf(mailer({ leaseMs: 20_000 })), crash('smtp'))).toBe('⚠ growing')
  })

  test('the dead letters of normal operation are not put down to a fault', async () => {
    const table = await tableOf(mailer({ leaseMs: 1000, maxDeliveries: 1 }, { errorPercent: 10 }))
    expect(await cellOf(table, null)).toMatch(/^⚠ ≥?\d+ dead$/)
    expect(await cellOf(table, slow('jobs'))).toBe('same as without faults')
    expect(await cellOf(table, crash('smtp'))).toMatch(/^⚠ ≥?\d+ dead$/)
  })
})

describe('a checkout whose routes share their workers', async () => {
  const table = await tableOf(read('advice/card-checkout'))

  test('the route that never uses the silent provider comes first', async () => {
    expect(await cellOf(table, crash('psp'))).toBe('✗ browse 6%, pay 0%')
    expect(describeCase(table.design, crash('psp'), await judgeCase(table, crash('psp'))).en).toMatch(
      /^When psp goes silent, 94% of the “browse” requests, which never use psp, fail or are late during the fault\. All “pay”/,
    )
    expect((await judgeCase(table, crash('alb'))).bystander).toBeNull()
  })

  test('a breaker is not said to help the route whose failures it raises', async () => {
    const breaker = await offerOf(table, slow('psp'), 'breaker')
    expect(breaker?.helps).toEqual(['success-browse'])
    expect(breaker?.effect.en).toContain('But more “pay” requests fail or are late: 75% instead of 57%.')
  })

  test('the advice to add a queue says what that queue needs', async () => {
    const { partialWrites } = await judgeCase(table, slow('psp'))
    for (const advice of [partialWrites?.text, (await findRemedies(table, slow('psp'))).obstacle])
      expect(advice?.en).toContain('a backlog objective, and a lease and a number of deliveries')
  })
})

describe('a bulkhead', async () => {
  const document = read('weakPoints/checkout-breaker')
  const table = await tableOf(document)

  test('fits normal traffic, with five seeds', async () => {
    const design = requireDesign((await offerOf(table, crash('psp'), 'bulkhead'))?.run.design)
    expect(findConnection(design, 'shop', 'psp')?.bulkhead).toBe(9)
    for (const step of [0, 1, 2, 3, 4]) {
      const { failures } = await table.simulate({ run: withLaterSeed(table.runOf(design, null), step), judges: [] })
      expect(failures).toEqual({})
    }
  })

  test('is withheld if it refuses calls without faults, even where the objectives hold', async () => {
    const tight = await tableOf(edited(document, [link('shop', 'psp', { bulkhead: 4 })]))
    const [before, after] = [await judgeCase(table, null), await judgeCase(tight, null)]
    expect(after.violations).toEqual([])
    expect(await harmsHealthySystem(table, tight.design, { before, after })).toBe(true)
  })
})

test('an autoscaler gets a higher minimum, even where a breaker and a bulkhead also help', async () => {
  const table = await tableOf(writeDesign(exampleDesign('two-zones')))
  const offers = inCatalogueOrder(await findRemedies(table, crash('payments')))
  expect(offers.map(({ id }) => id)).toEqual(['breaker', 'bulkhead', 'higher-minimum'])
})

describe('webhooks that send one duplicate without faults', async () => {
  const table = await tableOf(read('advice/webhooks'))

  test('dead letters get a longer lease, and lost writes get synchronous replication', async () => {
    const { remedies } = await findRemedies(table, crash('mysql'))
    expect(remedies).toMatchObject([
      {
        id: 'longer-lease',
        fixes: ['backlog'],
        text: { en: expect.stringMatching(/a lease of 5\.5\ss instead of 1\ss/) },
      },
      { id: 'synchronous', fixes: ['no-lost-write'] },
    ])
  })

  test('a cell only shows what its fault caused', async () => {
    expect(await cellOf(table, null)).toBe('✗ 1 dup.')
    // The first run happens to have a duplicate too, and the second has none.
    for (const fault of [slow('ingest'), crash('ingest')]) {
      expect(await cellOf(table, fault)).toBe('same as without faults')
      expect((await findRemedies(table, fault)).tried).toEqual([])
    }
    expect(await cellOf(table, slow('mail'))).toBe('✗ 94 dup., 41 dead')
  })

  test('the traffic is not blamed', async () => {
    expect((await findHeadroom(table)).text.en).toBe(
      'The headroom is only measured once the design passes without faults.',
    )
  })
})

test('nobody is told to accept the faults of a database under which the system collapses', async () => {
  const table = await tableOf(read('weakPoints/authz'))
  expect((await judgeCase(table, crash('db'))).collapse).not.toBeNull()
  expect((await findRemedies(table, crash('db'))).obstacle?.en ?? '').not.toContain('accept')
})

describe('a single server, whose objective tolerates an outage', () => {
  const design = {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', routes: { read: 1 } },
      { id: 'web', kind: 'service', routes: { read: [{ call: 'db' }] } },
      { id: 'db', kind: 'database' },
    ],
    connections: [
      { from: 'users', to: 'web', timeoutMs: 3000 },
      { from: 'web', to: 'db', timeoutMs: 500 },
    ],
    objectives: [{ kind: 'success', maxOutageMs: 3000 }],
  }

  test('keeps the tick of its rolling restart, with a note that names no harmless fault and no miss', async () => {
    const { out } = await runCommand('weak-points web.json', { 'web.json': JSON.stringify(design) })
    expect(out).toContain('Rolling restart  (✓)')
    expect(out).toContain('requests fail or are late, within what the objectives tolerate: Rolling restart.')
  })

  test.each<[Fault, string]>([
    [crash('db'), ', except the last ones, which succeed once it has ended'],
    [crash('web'), ''],
    [{ component: 'web', kind: 'kill' }, ''],
  ])('loses all its requests under %o%s', async (fault, exception) => {
    const { outage } = await judgeCase(await tableOf(design), fault)
    expect(outage?.text.en).toBe(`All “read” requests fail or are late during the fault${exception}.`)
  })
})
