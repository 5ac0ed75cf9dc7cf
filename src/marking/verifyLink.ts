// Verifies one link by replaying and judging its run. Nothing that the link says about itself is trusted.

import { describeAttempt } from '../impact/describeAttempt.ts'
import { createObserver } from '../impact/observer.ts'
import { findChallenge } from '../pattern-api/challenge.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { formerDefaults } from '../pattern-api/settings.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { addedInterventions, findSetupChange } from '../runs/judging/challengeRules.ts'
import { type ChallengeVerdict, judgeChallenges } from '../runs/judging/judgeChallenges.ts'
import { NO_CHANGE_YET, NO_FAULT_YET } from '../runs/judging/reviewTexts.ts'
import type { ExtractedLink } from '../runs/links/findLinks.ts'
import { readExtractedLink, writeLink } from '../runs/links/link.ts'
import * as errorTexts from '../runs/reading/errorTexts.ts'
import { otherEngineOf } from '../runs/reading/otherEngine.ts'
import { fullTrace } from '../runs/report/fullTrace.ts'
import { answeredExercise } from '../runs/subjects/blankPageRun.ts'
import { DESIGN_ID } from '../runs/subjects/designOfRun.ts'
import { startTime } from '../sim/intervention.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import { ENGINE, type Run } from '../sim/run.ts'
import type { TraceEvent } from '../sim/trace.ts'
import { createTraceHash } from '../sim/traceHash.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { restoreCase } from './capitals.ts'
import * as doubtTexts from './doubtTexts.ts'
import { isUntouched, taskSettings } from './isUntouched.ts'
import { type LinkResult, resultWithoutRun, type Status } from './linkResult.ts'
import * as texts from './texts.ts'

/** A link to verify, and the criteria for judging it. Challenges are named `pattern/challenge`, and exercises `pattern/exercise`. */
export interface LinkJob {
  readonly link: ExtractedLink
  /** The assigned challenges and exercises, or null if any of them counts. */
  readonly assigned: readonly string[] | null
  /** The trace hashes that the student handed in. If there are any, one of them must match the replayed trace. */
  readonly hashes: readonly string[]
  /** The replay is stopped after this many trace events. */
  readonly maxEvents: number
}

type Verdict = Pick<LinkResult, 'status' | 'replayStatus' | 'solved' | 'why' | 'answer' | 'attempt' | 'doubt'>

class BudgetExceededError extends Error {}

/** Replays and judges one link. Never rejects, so that one bad link cannot lose the results of the whole class. */
export async function verifyLink(job: LinkJob): Promise<LinkResult> {
  try {
    if (job.link.id === DESIGN_ID) return await verifyDesignLink(job)
    const pattern = await loadPattern(job.link.id)
    if (!pattern) return resultWithoutRun('foreign', texts.noSuchPattern(job.link.id))
    if (job.link.inCapitals) return await verifyUpperCasedLink(job, pattern)
    const parsedLink = await readExtractedLink(job.link)
    if (!parsedLink.ok) return unreadableResult(job.link, parsedLink.why)
    const { run } = parsedLink
    const { hash } = await writeLink(run, pattern)
    const exercise = answeredExercise(run)
    const verdict = exercise === undefined ? verifyRun(run, pattern, job) : readAnswer(run, exercise, job)
    const interventions = run.interventions.map(printIntervention)
    const settings = taskSettings(run, pattern)
    return {
      ...verdict,
      link: hash,
      interventions,
      ...(settings.length > 0 && { settings }),
      ...(isUntouched(run, pattern) && { isUntouched: true }),
      ...(verdict.solved.length > 0 && isCommon(run, pattern) && { isCommon: true }),
    }
  } catch (error) {
    return resultWithoutRun('unreadable', texts.replayFailed(String(error)))
  }
}

/** The judge of designs has its own limit on events, which the student also met in the page. */
async function verifyDesignLink({ link, assigned }: LinkJob): Promise<LinkResult> {
  const parsedLink = await readExtractedLink(link)
  if (!parsedLink.ok) return unreadableResult(link, parsedLink.why)
  const { verifyDesign } = await import('./verifyDesign.ts')
  const result = await verifyDesign(parsedLink.run, assigned)
  return parsedLink.otherEngine === null ? result : { ...result, ...fromOtherEngine(result, parsedLink.run) }
}

/** What fails here may have been a solution in the student's engine. */
function fromOtherEngine(verdict: Verdict, { engine, pattern, challenge }: Run): Verdict {
  const only = challenge ? `${pattern}/${challenge}` : pattern
  const isSettled = challenge ? verdict.solved.includes(only) : verdict.solved.length > 0
  return {
    ...verdict,
    status: 'old',
    replayStatus: verdict.status,
    why: texts.otherEngineRemark(engine, verdict.why),
    ...(!isSettled && { doubt: { when: 'unsolved', only, why: doubtTexts.otherEngine } }),
  }
}

/**
 * Verifies a link that was exported in capitals, after restoring its case. It counts if it solves a challenge.
 * Otherwise it is reported as unreadable, because the lost case may be to blame rather than the student.
 */
async function verifyUpperCasedLink(job: LinkJob, pattern: Pattern): Promise<LinkResult> {
  // Skip the hash check, because the restored run may differ from the original in the case of its values.
  const result = await verifyLink({ ...job, link: restoreCase(job.link, pattern), hashes: [] })
  return result.solved.length > 0 || result.status === 'too-long'
    ? result
    : resultWithoutRun('unreadable', errorTexts.linkInCapitals)
}

/**
 * A task has a handful of answers. So have a single fault, since the tools round its time and offer few values, and faults that
 * are all added before the run has started.
 */
function isCommon(run: Run, pattern: Pattern): boolean {
  const challenge = findChallenge(pattern, run.challenge)
  if (challenge?.limits.settings) return true
  const added = challenge ? addedInterventions(challenge, pattern, run) : run.interventions
  return added.length === 1 || added.every((fault) => startTime(fault) === 0)
}

/** Only the program counts, not the run around it. It is graded separately, on a thread that can be stopped. */
function readAnswer({ pattern, program }: Run, exercise: string, { assigned }: LinkJob): Verdict {
  const item = `${pattern}/${exercise}`
  if (assigned && !assigned.includes(item)) return failedVerdict('foreign', texts.exerciseNotAssigned(exercise))
  if (program === undefined) return failedVerdict('unsolved', texts.noProgram)
  return { status: 'unsolved', solved: [], why: null, answer: { item, exercise, program } }
}

function failedVerdict(status: Status, why: LocalizedText): Verdict {
  return { status, solved: [], why }
}

function unreadableResult({ id, hasEndMarker, params }: ExtractedLink, why: LocalizedText): LinkResult {
  if (why === errorTexts.truncatedLink || (why === errorTexts.brokenLink && !hasEndMarker))
    return resultWithoutRun('cut', texts.truncatedLink)
  const { engine = ENGINE } = Object.fromEntries(params)
  const isOld = otherEngineOf({ engine, pattern: id }) !== null && /^\d+$/.test(engine)
  return isOld ? resultWithoutRun('old', texts.otherEngineRemark(engine, why)) : resultWithoutRun('unreadable', why)
}

function verifyRun(run: Run, pattern: Pattern, { assigned, hashes, maxEvents }: LinkJob): Verdict {
  const current = upgradeToCurrentEngine(run, pattern)
  const trace = fullTrace(current, pattern)
  try {
    const verdict = judge(current, pattern, assigned, limitEvents(trace, maxEvents))
    // Another engine may produce a different trace, so its hash cannot be checked.
    if (otherEngineOf(run) !== null) return fromOtherEngine(verdict, run)
    if (hashes.length === 0 || verdict.status === 'foreign' || verdict.status === 'altered') return verdict
    const hash = createTraceHash()
    for (const event of limitEvents(trace, maxEvents)) hash.add(event)
    if (hashes.includes(hash.digest())) return verdict
    // A hash also changes if the run was edited after it was copied, or if a release has corrected a claim.
    const [only] = verdict.solved
    return {
      ...failedVerdict('altered', texts.hashMismatch(hash.digest())),
      ...(only && { doubt: { when: 'unsolved', only, why: doubtTexts.otherHash } }),
    }
  } catch (error) {
    if (error instanceof BudgetExceededError) return failedVerdict('too-long', texts.replayTooLong(maxEvents))
    throw error
  }
}

/**
 * Converts a run to the current engine. A link from an earlier engine implies that engine's defaults. The student did
 * not choose those values, so they follow the challenge's current setup instead of counting as changes to it.
 */
function upgradeToCurrentEngine(run: Run, pattern: Pattern): Run {
  const formerDefaultValues = formerDefaults(pattern, run)
  const setup = findChallenge(pattern, run.challenge)?.setup.parameters ?? {}
  const parameters = Object.entries(run.parameters).flatMap(([id, value]) => {
    const current = value === formerDefaultValues[id] ? setup[id] : value
    return current === undefined ? [] : [[id, current] as const]
  })
  return { ...run, engine: ENGINE, parameters: Object.fromEntries(parameters) }
}

function judge(run: Run, pattern: Pattern, assigned: LinkJob['assigned'], trace: Iterable<TraceEvent>): Verdict {
  const nameOf = (challenge: string) => `${pattern.card.id}/${challenge}`
  const namedTask = pattern.tasks?.find(({ id }) => id === run.challenge) ?? []
  const challenges = pattern.challenges.concat(namedTask).filter(({ id }) => assigned?.includes(nameOf(id)) ?? true)
  const verdicts = judgeChallenges({ ...pattern, challenges }, run, trace)
  const solutions = verdicts.filter((verdict) => verdict.solved)
  const solved = solutions.map(({ challenge }) => nameOf(challenge.id))
  if (solutions[0]) return { status: 'solved', solved, why: null, ...attemptOf(solutions[0], pattern, run) }

  // Report the reason for the challenge that the link names, or else for one whose setup it matches.
  for (const verdict of verdicts.filter((verdict) => !verdict.solved)) {
    const { challenge, why } = verdict
    const isSetupChanged = findSetupChange(challenge, run, pattern) !== null
    if (run.challenge ? run.challenge === challenge.id : !isSetupChanged)
      return {
        ...failedVerdict(
          isSetupChanged ? 'altered' : 'unsolved',
          [NO_FAULT_YET, NO_CHANGE_YET].includes(why) ? texts.untouchedLink : why,
        ),
        ...attemptOf(verdict, pattern, run),
      }
  }
  return failedVerdict(
    'foreign',
    run.challenge ? texts.notAssigned(nameOf(run.challenge)) : texts.notAChallengeAttempt(pattern.card.id),
  )
}

/** The second simulation stops where the judge did, so it stays within the budget of events. */
function attemptOf({ challenge, solved, at }: ChallengeVerdict, pattern: Pattern, run: Run): Pick<Verdict, 'attempt'> {
  const observation = solved || at === undefined ? null : createObserver(run, pattern)(run, at)
  const attempt = describeAttempt(challenge, pattern, run, observation?.history.statusAt(observation.t) ?? null)
  return attempt ? { attempt } : {}
}

function* limitEvents(trace: Iterable<TraceEvent>, maxEvents: number): Generator<TraceEvent> {
  let count = 0
  for (const event of trace) {
    if (++count > maxEvents) throw new BudgetExceededError()
    yield event
  }
}
