// Checks whether a trace event costs more under load. Compares the CPU time per event, for the simulation and its
// report, between a variant's default run and the same run with 100 and 1,000 times the traffic. The table shows each
// pattern's worst variant.

import { measureRows } from './load/rows.ts'
import type { BenchResult, Options } from './run.ts'

export async function measure({ pattern }: Options): Promise<BenchResult> {
  return {
    name: 'Cost per trace event under load (target: a ratio of at most 2)',
    table: await measureRows(pattern),
  }
}
