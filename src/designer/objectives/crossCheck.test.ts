import { expect, test } from 'vitest'
import { checkObjective } from '../../../tests/crosscheck/objectives.ts'
import { sample } from '../../../tests/tools/level.ts'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { RANDOM_KINDS, randomInterventions } from '../../sim/check/randomInterventions.ts'
import { type Intervention, type InterventionKind, startTime } from '../../sim/intervention.ts'
import { parseScript } from '../../sim/interventions/syntax/parse.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import { pick, type Random, randomStream } from '../../sim/random.ts'
import type { Run } from '../../sim/run.ts'
import { createSimulation } from '../../sim/simulation.ts'
import { compileDesign } from '../compileDesign.ts'
import type { Design } from '../design.ts'
import { designOf } from '../testing.ts'
import { objectivesById } from './claimsOf.ts'

const RUNS = Number(process.env.DESIGN_RUNS ?? 45)

/** Faults at random rarely lose a message or duplicate a write, so some runs aim at that. */
const FAULT_MIXES: readonly { readonly kinds: readonly InterventionKind[]; readonly targets: RegExp }[] = [
  { kinds: RANDOM_KINDS, targets: /./ },
  { kinds: ['crash'], targets: /^jobs/ },
  { kinds: ['crash', 'slow', 'duplicate', 'drop', 'fail'], targets: /^(api|db|worker)/ },
]

/** Small rates leave some windows with too few requests, and some designs have no timeout, so that requests hang. */
function randomDesign(random: Random): Design {
  const retry = { attempts: pick(random, [1, 3]), backoffMs: 10, idempotencyKey: random.chance(50) }
  const policies = () => (random.chance(25) ? {} : { timeoutMs: pick(random, [100, 400]), retry })
  const target = () => ({ percent: pick(random, [60, 90, 100]), withinMs: pick(random, [150, 500, 6000]) })
  return designOf({
    components: [
      { id: 'users', kind: 'client', rate: pick(random, [3, 8, 10]), routes: { read: 1, write: 1 } },
      { id: 'staff', kind: 'client', rate: 1, routes: { write: 1 } },
      {
        id: 'api',
        kind: 'service',
        replicas: random.int(1, 2),
        routes: { read: [{ call: 'db' }], write: [{ publish: 'jobs' }] },
      },
      { id: 'jobs', kind: 'queue', replicas: random.int(1, 2), leaseMs: 1000, maxDeliveries: pick(random, [2, 5]) },
      { id: 'worker', kind: 'worker', timeMs: pick(random, [100, 500]), shape: 'fixed', steps: [{ call: 'db' }] },
      { id: 'db', kind: 'database', workers: pick(random, [1, 8]) },
    ],
    connections: [
      { from: 'users', to: 'api', ...policies() },
      { from: 'staff', to: 'api' },
      { from: 'jobs', to: 'worker' },
      { from: 'worker', to: 'db', timeoutMs: 300, retry },
    ],
    objectives: [
      { kind: 'success', ...target() },
      { kind: 'success', ...target(), client: 'users', route: 'write' },
      {
        kind: 'recovery',
        afterMs: pick(random, [0, 2000]),
        percent: pick(random, [90, 100]),
        withinMs: pick(random, [70, 500]),
      },
      { kind: 'backlog', withinMs: pick(random, [1500, 8000]), queue: 'jobs' },
      { kind: 'database-calls', perRequest: 1.1 },
      { kind: 'no-duplicate-write' },
      { kind: 'no-lost-message' },
    ],
  })
}

/** Damages the disk of some of the nodes that crash, a little before or after the crash. */
function withDiskDamage(random: Random, faults: readonly Intervention[]): Intervention[] {
  const damage = faults.flatMap((fault): Intervention[] => {
    if (fault.kind !== 'crash' || random.chance(50)) return []
    const kind = pick(random, ['diskLose', 'diskCorrupt'] as const)
    return [{ kind, node: fault.node, at: fault.at + random.int(-200_000, 200_000) }]
  })
  return [...faults, ...damage].sort((a, b) => startTime(a) - startTime(b))
}

/** Expects each monitor to agree with its naive check, and returns the naive verdicts. */
function compareVerdicts(design: Design, run: Run): { id: string; naive: string }[] {
  const simulation = createSimulation(run, compileDesign(design), {})
  simulation.advance(run.until)
  const trace = simulation.trace.filter(({ type }) => !type.startsWith('claim.'))
  expect(trace.at(-1)?.type).not.toBe('limit')
  return simulation.verdicts().map(({ id, verdict, untested }) => {
    const naive = checkObjective(design, objectivesById(design).get(id) as never, { run, settings: {}, trace })
    const isOpen = naive === 'borderline' || (verdict === 'pending' && naive !== 'violated')
    const description = `${id}, seed ${run.seed}: ${run.interventions.map(printIntervention).join('; ')}`
    if (!isOpen) expect.soft(untested ? 'untested' : verdict, description).toBe(naive)
    return { id, naive }
  })
}

test('the monitors of the objectives agree with the naive checks under random faults', { tags: 'long' }, () => {
  const counts = new Map<string, number>()
  for (let seed = 1; seed <= RUNS; seed++) {
    const random = randomStream(seed, 'objectives')
    const design = randomDesign(random)
    const pattern = compileDesign(design)
    const base = defaultRun(pattern)
    const topology = pattern.topology({}, base.variant, seed)
    const { kinds, targets } = pick(random, FAULT_MIXES)
    const nodes = topology.nodes.filter(({ id }) => targets.test(id))
    const window = { fromUs: 1_000_000, toUs: pick(random, [4_000_000, 8_000_000, 20_000_000]) }
    const faults = randomInterventions(random, { ...topology, nodes }, pattern, kinds, window, random.int(2, 12))
    const lasting = faults.at(-1)?.kind === 'restart' && random.chance(30) ? faults.slice(0, -1) : faults
    const interventions = withDiskDamage(random, lasting)
    const run = { ...base, seed, until: pick(random, [20_000_000, 23_000_000, 26_000_000]), interventions }
    for (const { id, naive } of compareVerdicts(design, run))
      counts.set(`${id} ${naive}`, (counts.get(`${id} ${naive}`) ?? 0) + 1)
  }
  const ids = [...objectivesById(randomDesign(randomStream(0, 'ids'))).keys()]
  for (const id of ids) {
    expect(counts.get(`${id} violated`) ?? 0, `runs that violate ${id}`).toBeGreaterThan(1)
    expect(counts.get(`${id} held`) ?? 0, `runs in which ${id} holds`).toBeGreaterThan(1)
    expect(counts.get(`${id} borderline`) ?? 0, `borderline runs of ${id}`).toBeLessThan(RUNS / 10)
  }
  expect(counts.get('success-users-write untested')).toBeGreaterThan(1)
})

const RATES = [1, 2, 3, 4, 5, 6, 8, 12, 20, 40, 100]

/** The second objective tolerates an outage, which takes requests out of its windows. */
test('an objective holds only if it held, at any request rate', { tags: 'long' }, () => {
  const seen = new Set<string>()
  for (const seed of sample(
    Array.from({ length: 6 * RUNS }, (_, index) => index),
    2 * RATES.length,
  )) {
    const random = randomStream(seed, 'rates')
    const rate = RATES[seed % RATES.length] as number
    const target = () => ({ percent: pick(random, [50, 90, 95, 99]), withinMs: pick(random, [300, 1000]) })
    const fromMs = random.int(1000, 6000)
    const [from, to] = [`${fromMs}ms`, `${fromMs + random.int(200, 8000)}ms`]
    const faults = pick(random, [
      [`crash db at ${from}`, `restart db at ${to}`],
      [`fail ${pick(random, [5, 30, 100])}% at db from ${from} to ${to}`],
      [`slow db x20 from ${from} to ${to}`],
    ])
    const design = designOf({
      components: [
        { id: 'users', kind: 'client', rate },
        { id: 'db', kind: 'database', workers: 64 },
      ],
      connections: [{ from: 'users', to: 'db', timeoutMs: 400, retry: { attempts: pick(random, [1, 3]) } }],
      objectives: [
        { kind: 'success', ...target() },
        { kind: 'success', ...target(), maxOutageMs: random.int(500, 6000) },
        { kind: 'recovery', ...target(), afterMs: 0 },
        { kind: 'database-calls', perRequest: 1.5 },
      ],
    })
    const { interventions } = parseScript(faults.join('\n'))
    const run = { ...defaultRun(compileDesign(design)), seed, until: 21_500_000, interventions }
    for (const { id, naive } of compareVerdicts(design, run)) seen.add(`${id} ${naive}`)
  }
  for (const id of ['success', 'success-2'])
    for (const verdict of ['held', 'violated', 'untested']) expect(seen).toContain(`${id} ${verdict}`)
})

/** A CDN and a shared cache in front of a service that has its own cache, and of two databases, one of which may lag. */
function randomCachedDesign(random: Random): Design {
  const lifetime = () => ({ ttlMs: pick(random, [1, 150, 400, 900]), warm: random.chance(40) })
  const retry = { attempts: pick(random, [1, 2]), backoffMs: 10, idempotencyKey: random.chance(50) }
  const cached = (call: string, cache: string) =>
    random.chance(80) ? { call, cache, coalesce: random.chance(60) } : { call }
  const reads = [cached('stock', 'shared'), cached('prices', 'shared')]
  const failover = { detectMs: 1000, promoteMs: 100 }
  return designOf({
    network: { latencyMs: 3, jitterMs: 2 },
    components: [
      { id: 'users', kind: 'client', rate: 40, keys: 3, routes: { read: 4, write: 1 } },
      { id: 'edge', kind: 'cdn', ...lifetime(), staleIfErrorMs: pick(random, [undefined, 500]) },
      {
        id: 'api',
        kind: 'service',
        replicas: random.int(1, 2),
        routes: {
          read: random.chance(50) ? reads : [{ parallel: reads }],
          write: [{ call: pick(random, ['stock', 'stock', 'prices']) }],
        },
      },
      { id: 'shared', kind: 'cache', replicas: random.int(1, 2), capacity: pick(random, [2, 100]), ...lifetime() },
      { id: 'stock', kind: 'service', routes: { read: [cached('db', 'inner')], write: [{ call: 'db' }] } },
      { id: 'inner', kind: 'cache', ...lifetime() },
      { id: 'prices', kind: 'database', timeMs: 40 },
      {
        id: 'db',
        kind: 'database',
        timeMs: 40,
        ...pick(random, [{}, { replicas: 2, lagMs: 200, failover }, { replicas: 2, failover }]),
      },
    ],
    connections: [
      { from: 'users', to: 'edge', timeoutMs: 1000 },
      { from: 'edge', to: 'api', timeoutMs: 600 },
      { from: 'api', to: 'shared', timeoutMs: 20 },
      { from: 'api', to: 'prices', timeoutMs: 100, retry },
      { from: 'stock', to: 'db', timeoutMs: 100, retry },
    ],
    objectives: [0, 100, 250, 400, 600, 800, 1000, 1300, 1700, 2500].map((staleMs) => ({
      kind: 'fresh-reads',
      staleMs,
    })),
  })
}

test('the monitor of stale reads agrees with its naive check, through chains of caches', { tags: 'long' }, () => {
  const verdicts: string[] = []
  for (const seed of sample(
    Array.from({ length: RUNS }, (_, index) => index),
    8,
  )) {
    const random = randomStream(seed, 'caches')
    const design = randomCachedDesign(random)
    const pattern = compileDesign(design)
    const base = defaultRun(pattern)
    const topology = pattern.topology({}, base.variant, seed)
    const kinds = ['crash', 'slow', 'duplicate', 'drop', 'delay', 'fail'] as const
    const window = { fromUs: 500_000, toUs: 4_000_000 }
    const interventions = randomInterventions(random, topology, pattern, kinds, window, random.int(0, 6))
    verdicts.push(
      ...compareVerdicts(design, { ...base, seed, until: 6_000_000, interventions }).map(({ naive }) => naive),
    )
  }
  for (const verdict of ['held', 'violated'])
    expect(verdicts.filter((one) => one === verdict).length, verdict).toBeGreaterThan(verdicts.length / 5)
})
