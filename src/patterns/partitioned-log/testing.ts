import { resolveSettings } from '../../pattern-api/settings.ts'
import { type RunSpec, simulateSpec } from '../../pattern-parts/testing/simulate.ts'
import type { Settings } from '../../sim/run.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { LogSettings } from './parameters.ts'
import pattern from './pattern.ts'
import type { metrics } from './picture/metrics.ts'
import type { LogTrace } from './protocol/trace.ts'

export function simulate(scenario: RunSpec) {
  const result = simulateSpec<LogTrace>(pattern, scenario)
  return { ...result, metrics: result.metrics as ReturnType<typeof metrics> }
}

export const settingsWith = (overrides: Settings) => resolveSettings(pattern, 'kafka', overrides) as LogSettings

/** The outcome of each operation, by id. */
export function outcomes(trace: readonly TraceEvent[]): Record<number, string> {
  return Object.fromEntries(
    trace.flatMap((event) => (event.type === 'operation.completed' ? [[event.id, event.outcome]] : [])),
  )
}

/** The last value that each node showed of a field. */
export function lastValues(trace: readonly TraceEvent[], field: string): Record<string, unknown> {
  const found: Record<string, unknown> = {}
  for (const event of trace) {
    if (event.type === 'node.context' && field in event.changes) found[event.node] = event.changes[field]
    if (event.type === 'node.crashed') delete found[event.node]
  }
  return found
}
