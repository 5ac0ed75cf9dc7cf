// Simulates three patterns for an hour and records their traces as the worker and the page do. Measures heap growth
// after the first million events, and the time to seek far back. Set BENCH_MINUTES to change the duration.
import type { Settings } from '../../src/sim/run.ts'
import { measureLongRun } from './longRun/measure.ts'
import type { BenchResult } from './run.ts'

const UNTIL_US = Number(process.env.BENCH_MINUTES ?? 60) * 60_000_000

// Each scenario produces more events than the page keeps in memory.
const scenarios: readonly { readonly id: string; readonly parameters: Settings }[] = [
  { id: 'circuit-breaker', parameters: { requestRate: 80 } },
  { id: 'quorum-store', parameters: { requestRate: 12 } },
  { id: 'partitioned-log', parameters: {} },
]

export async function measure(): Promise<BenchResult> {
  const table: object[] = []
  for (const { id, parameters } of scenarios) table.push(await measureLongRun(id, parameters, UNTIL_US))
  return { name: `A run of ${UNTIL_US / 60_000_000} minutes`, table }
}
