// The measurements of load.bench.ts.
import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { defaultRun } from '../../../src/pattern-api/initialRuns.ts'
import { resolveSettings } from '../../../src/pattern-api/settings.ts'
import { registry } from '../../../src/patterns/registry.ts'
import { createReport } from '../../../src/runs/report/report.ts'
import type { Run } from '../../../src/sim/run.ts'
import { createSimulation } from '../../../src/sim/simulation.ts'

/** A run is cut off after this many trace events. By then, an overloaded pattern has thousands of open requests. */
const MAX_EVENTS = 80_000
const MIN_EVENTS = 30_000
const TRAFFIC_FACTORS = [100, 1000]
/** Each measurement is repeated and the fastest result is used. The first round also warms up the JIT compiler. */
const REPEATS = 2

/** Returns one row per pattern, or only for the patterns in `ids`. */
export async function measureRows(ids?: readonly string[]): Promise<object[]> {
  const table: object[] = []
  for (const { load } of registry.filter(({ id }) => ids?.includes(id) ?? true)) {
    const pattern = (await load()).default
    const rows = pattern.variants.map(({ id }) => measureVariant(pattern, id))
    const { variant, normal, ratios } = rows.reduce((a, b) => (Math.max(...b.ratios) > Math.max(...a.ratios) ? b : a))
    const columns = TRAFFIC_FACTORS.map((factor, index) => [`x${factor} / normal`, Number(ratios[index]?.toFixed(1))])
    table.push({
      pattern: pattern.card.id,
      variant,
      'µs per event': Math.round(normal),
      ...Object.fromEntries(columns),
    })
  }
  return table
}

function measureVariant(pattern: Pattern, variant: string) {
  const run = defaultRun(pattern, variant)
  const highTrafficRuns = TRAFFIC_FACTORS.map(
    (factor): Run => ({ ...run, interventions: [{ kind: 'traffic', factor, from: 0 }] }),
  )
  const rounds = Array.from({ length: REPEATS }, () =>
    [run, ...highTrafficRuns].map((candidate) => costPerEvent(pattern, candidate)),
  )
  const fastest = (index: number) => Math.min(...rounds.map((round) => round[index] as number))
  return { variant, normal: fastest(0), ratios: highTrafficRuns.map((_, index) => fastest(index + 1) / fastest(0)) }
}

/** CPU time per trace event, in µs. A short run is repeated, because a few milliseconds cannot be timed reliably. */
function costPerEvent(pattern: Pattern, run: Run): number {
  const start = process.cpuUsage()
  let events = 0
  while (events < MIN_EVENTS) {
    const simulation = createSimulation(run, pattern, resolveSettings(pattern, run.variant, run.parameters))
    simulation.advance(run.until, MAX_EVENTS)
    events += createReport({ ...run, until: simulation.now }, pattern, simulation.trace, '').report.events
  }
  const { user, system } = process.cpuUsage(start)
  return (user + system) / events
}
