// The code that simulate.bench.ts measures.

import type { Pattern } from '../../../src/pattern-api/definePattern.ts'
import { subjectOf } from '../../../src/runs/judging/subject.ts'
import { runTrial } from '../../../src/sim/check/runTrial.ts'
import { planTrials } from '../../../src/sim/check/trials.ts'

export { loadPattern, patterns, simulate } from '../../../src/api/index.ts'
export { simulateMinimalRaft } from '../raft/minimalRaft.ts'

/** Does the work of `faultline check ID --runs N` in this thread. Returns the numbers of runs and trace events. */
export function check(pattern: Pattern, runsPerClaim: number): { readonly runs: number; readonly events: number } {
  const subject = subjectOf(pattern)
  const trials = pattern.variants.flatMap(({ id }) => planTrials(subject, id, runsPerClaim, 1))
  return { runs: trials.length, events: trials.reduce((sum, trial) => sum + runTrial(subject, trial).events, 0) }
}
