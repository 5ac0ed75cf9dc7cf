// Finds a run's next step, the outcome of a “what if?” or a counterexample, in a worker of its own.
import type { Counterexample } from '../impact/counterexample.ts'
import type { PageStep } from '../impact/nextStep.ts'
import type { WhatIfOutcome } from '../impact/whatIf.ts'
import { withTimeLimit } from '../runs/workers/timeLimit.ts'
import type { Runner } from '../runs/workers/workerPool.ts'
import { createJobRunner } from './jobRunner.ts'
import type { CounterexampleJob, ImpactJob, WhatIfJob } from './protocol.ts'

/** If the run has a learner's program, a job that takes too long is rejected with a TimeLimitError. */
export function createNextStepRunner(): Runner<ImpactJob, PageStep | null> {
  const runner = createJobRunner<ImpactJob, PageStep | null>((job) => ({ type: 'findNextStep', job }))
  const limited = withTimeLimit(runner, globalThis)
  return { run: (job) => (job.run.program === undefined ? runner : limited).run(job), close: limited.close }
}

export function createWhatIfRunner(): Runner<WhatIfJob, WhatIfOutcome> {
  return createJobRunner((job) => ({ type: 'describeWhatIf', job }))
}

export function createCounterexampleRunner(): Runner<CounterexampleJob, Counterexample | null> {
  return createJobRunner((job) => ({ type: 'findCounterexample', job }))
}
