// Remedies on random designs that run close to their capacity.
// @module-tag long
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Design } from '../../src/designer/design.ts'
import { requireDesign } from '../../src/designer/document/readDesign.ts'
import { writeDesign } from '../../src/designer/document/writeDesign.ts'
import { formatMs } from '../../src/designer/objectives/wording.ts'
import { designOf } from '../../src/designer/testing.ts'
import { runDesign, type TestDesign } from '../../src/designer/testRuns.ts'
import { pick, type Random, randomStream } from '../../src/sim/random.ts'
import { joinSentences } from '../../src/text/sentences.ts'
import { type Fault, faultsOf, systemFaultsOf } from '../../src/weakPoints/cases/faults.ts'
import { judgeCase } from '../../src/weakPoints/cases/judgeCase.ts'
import { candidatesFor } from '../../src/weakPoints/remedies/catalogue.ts'
import { describeChanges } from '../../src/weakPoints/remedies/describeChanges.ts'
import { findRemedies } from '../../src/weakPoints/remedies/findRemedies.ts'
import { symptomOf } from '../../src/weakPoints/remedies/symptom.ts'
import { sampleSize } from '../tools/level.ts'
import { leavesOf, tableOf } from '../tools/weakPoints.ts'

const RATE = 10

function randomDesign(random: Random): Design {
  const maybe = <Fields>(fields: Fields) => (random.chance(25) ? fields : {})
  const server = () => ({
    replicas: random.int(1, 3),
    timeMs: random.int(20, 60),
    shape: pick(random, ['fixed', 'exponential'] as const),
  })
  const policies = () => ({
    timeoutMs: pick(random, [500, 1000, 3000]),
    ...maybe({ retry: { attempts: 2, backoffMs: pick(random, [0, 50]), ...maybe({ budgetPercent: 10 }) } }),
    ...maybe({ breaker: { window: 6 } }),
    ...maybe({ bulkhead: random.int(4, 12) }),
    ...maybe({ rateLimit: { rate: random.int(10, 40), perClient: true } }),
  })
  const calls = [
    ['users', 'lb'],
    ['lb', 'api'],
    ['api', 'ads'],
    ['api', 'db'],
    ['packer', 'db'],
  ] as const
  return designOf({
    ...maybe({ zones: 2 }),
    components: [
      { id: 'users', kind: 'client', rate: RATE, keys: 30, routes: { read: 4, write: 1 } },
      { id: 'lb', kind: 'load-balancer' },
      {
        id: 'api',
        kind: 'service',
        ...server(),
        workers: random.int(2, 4),
        routes: { read: [{ call: 'db', cache: 'cache' }, { call: 'ads' }], write: [{ publish: 'jobs' }] },
      },
      {
        id: 'ads',
        kind: 'service',
        ...server(),
        workers: 1,
        ...maybe({ autoscale: { max: 4, periodMs: 2000, startMs: 1000 } }),
      },
      { id: 'cache', kind: 'cache', ttlMs: 2000 },
      { id: 'db', kind: 'database', ...server(), workers: 1 },
      { id: 'jobs', kind: 'queue' },
      { id: 'packer', kind: 'worker', steps: [{ call: 'db' }] },
    ],
    connections: [...calls.map(([from, to]) => ({ from, to, ...policies() })), { from: 'jobs', to: 'packer' }],
    objectives: [{ kind: 'success', percent: 95 }, { kind: 'backlog', withinMs: 6000 }, { kind: 'no-duplicate-write' }],
  })
}

const WORDS: Readonly<Record<string, string>> = {
  idempotencyKey: 'idempotency key',
  perReplica: 'per replica',
  anyStandby: 'one standby',
  'least-connections': 'fewest connections',
}
/** The values of a new policy that need no mention: the format's defaults, and the single attempt that carries a key. */
const UNSAID =
  /\.(attempts=1|backoffMs=100|maxBackoffMs=10000|jitter=full|window=20|minimumCalls=10|trialCalls=3|startMs=3000|\w+=false)$/

/** Nothing is removed, and each changed value is in a sentence about its component or its connection. */
function expectTextToCover(before: Design, after: Design, text: string): void {
  const [old, edited] = [new Map(leavesOf(before)), new Map(leavesOf(after))]
  expect([...old.keys()].filter((path) => edited.get(path) === undefined)).toEqual([])
  for (const [path, value] of edited) {
    if (value === old.get(path) || (!old.has(path) && UNSAID.test(`${path}=${value}`))) continue
    const [, list, index] = path.split('.')
    const field = path.split('.').at(-1) as string
    const { from, to } = after.connections[Number(index)] ?? {}
    const place =
      list === 'rollout'
        ? 'In a rolling restart'
        : list === 'connections'
          ? `From ${from} to ${to}`
          : `(For|Where) ${after.components[Number(index)]?.id}`
    const shown = field.endsWith('Ms') ? formatMs(value as number).en : (WORDS[String(value)] ?? String(value))
    expect(text, path).toMatch(
      new RegExp(`${place}((?!\\. ).)* ${value === true ? (WORDS[field] ?? field) : shown}\\b`),
    )
  }
}

/** The share of the normal traffic that is served in time, from 30 to 40 s after a spike. */
function servedAfter(design: Design, factor: number): number {
  const written = { ...writeDesign(design), objectives: [] } as unknown as TestDesign
  const { requests } = runDesign(written, { interventions: [`traffic x${factor} from 3s to 6s`], untilMs: 46_000 })
  return (
    requests.filter(({ startMs, outcome, latencyMs }) => startMs > 36_000 && outcome === 'ok' && latencyMs <= 1000)
      .length /
    (10 * RATE)
  )
}

async function randomCase(seed: number) {
  const random = randomStream(seed, 'remedies')
  const table = await tableOf(writeDesign(randomDesign(random)))
  return {
    table,
    design: table.design,
    fault: pick<Fault>(random, random.chance(25) ? systemFaultsOf(table.design) : faultsOf(table.design)),
    factor: random.int(2, 8),
  }
}

const SEED = fc.noShrink(fc.nat())

test('the text of every candidate covers all its changes, and its retries have a backoff and a budget', async () => {
  const kinds = new Set<string>()
  const property = fc.property(SEED, async (seed) => {
    const { table, design, fault } = await randomCase(seed)
    const [{ latencies }, { violations }] = await Promise.all([judgeCase(table, null), judgeCase(table, fault)])
    const symptoms = new Map(violations.map((one) => [one.objective, symptomOf(design, fault, one, latencies)]))
    for (const { id, design: edited } of candidatesFor(design, symptoms).flat()) {
      kinds.add(id)
      expectTextToCover(design, edited, joinSentences(describeChanges(design, edited)).en)
      for (const [index, { retry, to }] of edited.connections.entries()) {
        if (!retry || retry.attempts <= (design.connections[index]?.retry?.attempts ?? 1)) continue
        expect(retry.backoffMs * (retry.budgetPercent ?? 0)).toBeGreaterThan(0)
        if (['lb', 'api', 'jobs'].includes(to)) expect(retry.idempotencyKey).toBe(true)
      }
    }
  })
  await fc.assert(property, { numRuns: 25 })
  expect(kinds.size).toBeGreaterThan(10)
})

test('no offered remedy turns a spike that was survived into a lasting collapse', async () => {
  let offered = 0
  const property = fc.property(SEED, async (seed) => {
    const { table, design, fault, factor } = await randomCase(seed)
    if (servedAfter(design, factor) < 0.7) return
    const { remedies, mitigations } = await findRemedies(table, fault)
    for (const { text, run } of [...remedies, ...mitigations]) {
      offered += 1
      const remedied = requireDesign(run.design)
      expectTextToCover(design, remedied, text.en)
      expect(servedAfter(remedied, factor), text.en).toBeGreaterThan(0.5)
    }
  })
  await fc.assert(property, { numRuns: sampleSize(4, 12) })
  expect(offered).toBeGreaterThan(0)
})
