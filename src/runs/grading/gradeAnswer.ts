// Plays the checks of an exercise on a learner's answer. The page's worker and the command line share this code, so a
// student and a teacher get the same result.
import { listChecks, type PlannedCheck, RANDOM_CHECK_ID } from '../../exercises/checks.ts'
import type { Exercise } from '../../exercises/exercise.ts'
import type { Answer, Check, CheckFailure } from './answer.ts'
import { averageCost } from './cost.ts'
import type { RunResult } from './judgeRun.ts'
import { type LoadedAnswer, loadAnswer } from './loadAnswer.ts'
import { requirementsBrokenBy, requirementsJudgedBy } from './mark.ts'
import { playScenario } from './playScenario.ts'
import { shrinkFailure } from './shrinkFailure.ts'

/** A check that has failed stops after this many trace events, so that a chatty wrong answer is still graded quickly. */
const EVENTS_AFTER_FAILURE_MAX = 50_000

/** The number of smaller runs to try for the first failure of the random check, the second, and so on. */
const SHRINKING_REPLAYS = [80, 40, 20, 10]

/** Yields the checks in order, so that the caller can show progress. `onlyCheck` selects one by its id. */
export async function* gradeAnswer(answer: Answer, onlyCheck?: string): AsyncGenerator<Check> {
  const loaded = await loadAnswer(answer)
  const { exercise } = loaded
  const knownBreaches = new Set<string>()
  for (const planned of listChecks(exercise).filter(({ id }) => id === (onlyCheck ?? id))) {
    const { id, title } = planned
    const results = playCheck(loaded, planned)
    const found = results.flatMap((result) => result.failures)
    const failures = id === RANDOM_CHECK_ID ? await shrinkNewFailures(loaded, found, knownBreaches) : found
    const broken = failuresByRequirement(exercise, failures)
    for (const breach of failures.flatMap((failure) => breachesOf(exercise, failure))) knownBreaches.add(breach)
    const violations = results.flatMap((result) => result.violations)
    const consequences = results.flatMap((result) => result.consequences)
    const confirmed = confirmedByRequirement(exercise, results)
    const metrics = results.map((result) => result.metrics).filter((measured) => measured !== undefined)
    const hasCost = metrics.length > 0 && failures.length === 0
    // The same violation among `failures` is preferred, because it may have been shrunk.
    const unsafe = violations.find(({ claim = '' }) => exercise.guarantee.claims.includes(claim))
    yield {
      id,
      title,
      run: results[0]?.run,
      failure: failures[0] ?? null,
      guaranteeFailure: unsafe && (failures.find(({ claim }) => claim === unsafe.claim) ?? unsafe),
      broken,
      excused: failuresByRequirement(exercise, consequences),
      confirmed,
      ...(hasCost && { cost: averageCost(metrics) }),
    }
  }
}

/** A violation does not end the check, because its other runs may reveal other mistakes. An error does. */
function playCheck(loaded: LoadedAnswer, { scenarios }: PlannedCheck): RunResult[] {
  const results: RunResult[] = []
  let eventsAfterFailure = 0
  for (const scenario of scenarios) {
    const result = playScenario(loaded, scenario)
    results.push(result)
    if (eventsAfterFailure > 0 || result.failures.length > 0) eventsAfterFailure += result.eventCount
    if (result.hasStopped || eventsAfterFailure > EVENTS_AFTER_FAILURE_MAX) break
  }
  return results
}

/**
 * Keeps the first failure, and those that reveal something new, and shrinks them. Shrinking also removes the
 * faults that play no part, so that a mistake is not blamed on a crash that merely happened in the same run.
 */
async function shrinkNewFailures(
  loaded: LoadedAnswer,
  failures: readonly CheckFailure[],
  knownBreaches: ReadonlySet<string>,
): Promise<CheckFailure[]> {
  const known = new Set(knownBreaches)
  const kept: CheckFailure[] = []
  for (const failure of failures) {
    if (kept.length > 0 && breachesOf(loaded.exercise, failure).every((breach) => known.has(breach))) continue
    const shrunk = await shrinkFailure(loaded, failure, SHRINKING_REPLAYS[kept.length] ?? 0)
    kept.push(shrunk)
    for (const breach of breachesOf(loaded.exercise, shrunk)) known.add(breach)
  }
  return kept
}

/** Identifies each requirement that a failure breaks, together with the claim through which it does. */
function breachesOf(exercise: Exercise, failure: CheckFailure): string[] {
  return requirementsBrokenBy(exercise, failure).map(({ id }) => `${id} ${failure.claim}`)
}

function failuresByRequirement(exercise: Exercise, failures: readonly CheckFailure[]): Check['broken'] {
  const broken: Record<string, CheckFailure[]> = {}
  for (const failure of failures)
    for (const { id } of requirementsBrokenBy(exercise, failure)) {
      const earlier = broken[id] ?? []
      if (!earlier.some(({ claim }) => claim === failure.claim)) broken[id] = [...earlier, failure]
    }
  return broken
}

function confirmedByRequirement(exercise: Exercise, results: readonly RunResult[]): Check['confirmed'] {
  const confirmed: Record<string, string[]> = {}
  for (const { run, level, confirmedClaims } of results)
    for (const claim of confirmedClaims)
      for (const { id } of requirementsJudgedBy(exercise, claim, { run, at: run.until, level }))
        confirmed[id] = [...new Set(confirmed[id]).add(claim)]
  return confirmed
}
