// `testViolation` as a job for a worker, which receives plain data and loads the pattern itself.
import type { Run } from '../../sim/run.ts'
import { loadRunnablePattern } from '../runnablePattern.ts'
import { type Findings, testViolation } from './explanation.ts'

export interface ViolationJob {
  readonly run: Run
  readonly claim: string
  /** The time of the violation, in µs. */
  readonly at: number
}

export async function runViolationJob({ run, claim: claimId, at }: ViolationJob): Promise<Findings> {
  const pattern = await loadRunnablePattern(run)
  const claim = pattern?.claims.find(({ id }) => id === claimId)
  if (!pattern || !claim) throw new Error(`${run.pattern} has no claim ${claimId}.`)
  return testViolation(run, pattern, claim, at)
}
