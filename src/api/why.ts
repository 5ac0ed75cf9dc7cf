// The library's `why` function: reads a run, gives the impact of its faults and explains each of its violations.
import { createWhyReport, type Why } from '../impact/whyReport.ts'
import { type DesignRunDescription, type RunDescription, readInput } from './simulate.ts'

/** Returns what `why --json` prints. It takes a run in any form that `simulate` takes, and rejects the same input. */
export async function why(input: RunDescription | DesignRunDescription | string): Promise<Why> {
  const { run, pattern } = await readInput(input)
  return createWhyReport(run, pattern)
}
