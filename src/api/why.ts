// The library's `why` function: reads a run, gives the impact of its faults and explains each of its violations.
import { createWhyReport, type Why } from '../impact/whyReport.ts'
import { withinTimeLimit } from './loadRun.ts'
import { type DesignRunDescription, type RunDescription, readInput } from './simulate.ts'

/** Returns what `why --json` prints. It takes a run in any form that `simulate` takes, and rejects the same input. */
export async function why(input: RunDescription | DesignRunDescription | string): Promise<Why> {
  const { run } = await readInput(input)
  // A program that finishes in this run may still get stuck in one of its variations.
  return withinTimeLimit(run, (pattern) => createWhyReport(run, pattern))
}
