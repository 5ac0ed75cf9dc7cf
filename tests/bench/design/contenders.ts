// The code that design.bench.ts measures.
import { simulate } from '../../../src/api/index.ts'
import { compileDesign } from '../../../src/designer/compileDesign.ts'
import { requireDesign } from '../../../src/designer/document/readDesign.ts'
import type { WrittenDesign } from '../../../src/designer/document/schema.ts'
import { defaultRun } from '../../../src/pattern-api/initialRuns.ts'
import { parseScript } from '../../../src/sim/interventions/syntax/parse.ts'
import { createSimulation, type Simulation } from '../../../src/sim/simulation.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import { FIVE_TIERS } from './minimalSystem.ts'

export { simulateMinimalSystem } from './minimalSystem.ts'

const { rate, keys, ttlMs, latencyMs, balancer, api, cache, database } = FIVE_TIERS
const capacityOf = ({ workers, timeMs }: { workers: number; timeMs: number }) => ({ workers, timeMs })

const fiveTiers: WrittenDesign = {
  faultlineDesign: 1,
  network: { latencyMs },
  components: [
    { id: 'users', kind: 'client', rate, keys },
    { id: 'lb', kind: 'load-balancer', ...capacityOf(balancer) },
    {
      id: 'api',
      kind: 'service',
      replicas: api.replicas,
      ...capacityOf(api),
      routes: { read: [{ call: 'db', cache: 'cache' }] },
    },
    { id: 'cache', kind: 'cache', ...capacityOf(cache), ttlMs, warm: true },
    { id: 'db', kind: 'database', ...capacityOf(database) },
  ],
  connections: [
    { from: 'users', to: 'lb', timeoutMs: balancer.timeoutMs },
    { from: 'lb', to: 'api', timeoutMs: api.timeoutMs },
    { from: 'api', to: 'cache', timeoutMs: cache.timeoutMs },
    { from: 'api', to: 'db', timeoutMs: database.timeoutMs },
  ],
  objectives: [{ kind: 'success', percent: 99, withinMs: 300 }],
}

const backlog: WrittenDesign = {
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client', rate },
    { id: 'orders', kind: 'queue', capacity: 100_000 },
    { id: 'packer', kind: 'worker', workers: 1 },
  ],
  connections: [
    { from: 'users', to: 'orders' },
    { from: 'orders', to: 'packer' },
  ],
  objectives: [{ kind: 'no-lost-message' }],
}

interface Scenario {
  readonly design: WrittenDesign
  readonly faults: string
}

/** In the last two, the simulation's state grows with every request. */
export const SCENARIOS = {
  'five tiers': { design: fiveTiers, faults: '' },
  'every request hangs': {
    design: { ...fiveTiers, connections: fiveTiers.connections?.map(({ from, to }) => ({ from, to })) },
    faults: 'crash lb at 0s',
  },
  'growing backlog': { design: backlog, faults: '' },
} satisfies Record<string, Scenario>

export interface Counts {
  readonly requests: number
  readonly events: number
}

const BATCH_SIZE = 10_000

/** Runs the kernel with its monitors and checkpoints, and discards the trace as it goes. */
export function simulateInKernel({ design, faults }: Scenario, untilMs: number): Counts & { simulation: Simulation } {
  const pattern = compileDesign(requireDesign(design))
  const until = untilMs * US_PER_MS
  const { interventions } = parseScript(faults)
  const simulation = createSimulation({ ...defaultRun(pattern), until, interventions }, pattern, {})
  let requests = 0
  for (let isDone = false; !isDone; simulation.discardTrace()) {
    isDone = simulation.advance(until, BATCH_SIZE).done
    for (const event of simulation.trace) if (event.type === 'operation.invoked') requests += 1
  }
  return { requests, events: simulation.start, simulation }
}

/** Also reads the design, keeps and hashes the trace, and computes the metrics. */
export async function simulateInLibrary(untilMs: number): Promise<Counts> {
  const { report } = await simulate({ pattern: 'design', design: fiveTiers, until: untilMs })
  return { requests: report.operations.invoked, events: report.events }
}
