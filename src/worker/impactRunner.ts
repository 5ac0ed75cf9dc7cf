// Finds a run's impact, or its next step, in a worker of its own.
import type { Impact } from '../impact/impact.ts'
import type { NextStep } from '../impact/nextStep.ts'
import { withTimeLimit } from '../runs/timeLimit.ts'
import type { Runner } from '../runs/workerPool.ts'
import { createJobRunner } from './jobRunner.ts'
import type { ImpactJob } from './protocol.ts'

interface Results {
  readonly findImpact: Impact | null
  readonly findNextStep: NextStep | null
}

/** If the run has a learner's program, a job that takes too long is rejected with a TimeLimitError. */
export function createImpactRunner<Type extends keyof Results>(type: Type): Runner<ImpactJob, Results[Type]> {
  const runner = createJobRunner<ImpactJob, Results[Type]>((job) => ({ type, job }))
  const limited = withTimeLimit(runner, globalThis)
  return { run: (job) => (job.run.program === undefined ? runner : limited).run(job), close: limited.close }
}
