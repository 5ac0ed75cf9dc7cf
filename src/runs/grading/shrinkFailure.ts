// Turns the failure of a random run into a short run that a learner can follow.
import { US_PER_S } from '../../sim/time.ts'
import { shrink } from '../shrinking/shrink.ts'
import { withValidInterventions } from '../validInterventions.ts'
import type { CheckFailure } from './answer.ts'
import type { LoadedAnswer } from './loadAnswer.ts'
import { playRun } from './playScenario.ts'

/** The run goes on for up to this long after the failure, in µs, and ends on a multiple of it. */
const EPILOGUE_US = US_PER_S / 2

/** Returns a failure of the same kind, after simulating at most `replaysMax` smaller runs. */
export async function shrinkFailure(
  loaded: LoadedAnswer,
  failure: CheckFailure,
  replaysMax: number,
): Promise<CheckFailure> {
  const { pattern } = loaded
  const isSameKind = ({ claim, problem }: CheckFailure) =>
    claim === failure.claim && problem?.line === failure.problem?.line
  let smallest = failure
  await shrink<CheckFailure>(
    failure,
    {
      pattern,
      preferredSeed: failure.run.seed,
      replaysMax,
      allows: () => true,
      replay: async (run) => playRun(loaded, run).failures.find(isSameKind) ?? null,
    },
    (smaller) => {
      smallest = smaller
    },
  )
  const until = Math.min(smallest.run.until, (Math.floor(smallest.at / EPILOGUE_US) + 1) * EPILOGUE_US)
  return { ...failure, ...smallest, run: withValidInterventions({ ...smallest.run, until }, pattern) }
}
