// Reads from a finished run what an answer got wrong, and which claims it was seen to satisfy.

import type { Level } from '../../exercises/levels.ts'
import { assumptionsHoldIn } from '../../pattern-api/claimLookups.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import type { Metrics } from '../../pattern-api/metrics.ts'
import type { Run } from '../../sim/run.ts'
import type { Simulation } from '../../sim/simulation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { accountOf } from '../why/account.ts'
import type { CheckFailure } from './answer.ts'
import { describeStop, problemOf } from './describeStop.ts'
import type { LoadedAnswer } from './loadAnswer.ts'

export interface RunResult {
  readonly run: Run
  /** An error comes first, because it has to be fixed first. Violations follow, in order of time. */
  readonly failures: readonly CheckFailure[]
  /** Every violation, and those of them that `failures` leaves out. */
  readonly violations: readonly CheckFailure[]
  readonly consequences: readonly CheckFailure[]
  /** The claims that were put to the test, and held. A run that stopped early confirms none. */
  readonly confirmedClaims: readonly string[]
  readonly hasStopped: boolean
  readonly eventCount: number
  /** These two are set for a scenario that has a level. */
  readonly level?: Level
  readonly metrics?: Metrics
}

export function judgeRun({ exercise, pattern }: LoadedAnswer, run: Run, simulation: Simulation): RunResult {
  const { trace } = simulation
  const guaranteed = pattern.claims.filter((claim) => assumptionsHoldIn(run, pattern, claim))
  const violations = trace.flatMap((event, eventId): CheckFailure[] => {
    const claim = event.type === 'claim.violated' && guaranteed.find(({ id }) => id === event.claim)
    if (!claim) return []
    let why: LocalizedText | undefined
    const failure = {
      run,
      at: event.t,
      claim: claim.id,
      // Most failures repeat an earlier one and are never shown, so the sentence is written on demand.
      get why() {
        why ??= accountOf(run, pattern, trace, eventId).what
        return why
      },
    }
    return [failure]
  })
  const confirmedClaims = simulation
    .verdicts()
    .filter(({ verdict, untested, undecided }) => verdict === 'held' && !untested && !undecided)
    .map(({ id }) => id)
    .filter((id) => guaranteed.some((claim) => claim.id === id))
  const stop = findStop(run, pattern, simulation)
  const causes = withoutConsequences(violations, exercise.consequences ?? [])
  return {
    run,
    failures: stop ? [stop, ...causes] : causes,
    violations,
    consequences: violations.filter((violation) => !causes.includes(violation)),
    confirmedClaims: stop ? [] : confirmedClaims,
    hasStopped: stop !== null,
    eventCount: trace.length,
  }
}

function findStop(run: Run, pattern: Pattern, { trace, topology }: Simulation): CheckFailure | null {
  const last = trace.at(-1)
  if (last?.type !== 'limit') return null
  const { t: at, node } = last
  const problem = problemOf(last, run, pattern)
  return { run, at, why: describeStop(last, run, pattern, topology), ...(problem && node && { node, problem }) }
}

/** Keeps a consequence only if it is the first violation, and no other kind of claim is violated at that instant. */
function withoutConsequences(violations: readonly CheckFailure[], consequences: readonly string[]): CheckFailure[] {
  const causes = violations.filter(({ claim = '' }) => !consequences.includes(claim))
  const [first] = violations
  return first && first.at !== causes[0]?.at ? [first, ...causes] : causes
}
