// Simulates one run of a design until its objectives are decided, and then until its damage is known. The job takes and
// returns plain data, so any worker can run it.

import { compileDesign } from '../../designer/compileDesign.ts'
import { reactionUs } from '../../designer/control/reactionTime.ts'
import type { Design, Objective } from '../../designer/design.ts'
import { requireDesign } from '../../designer/document/readDesign.ts'
import { type CallLatency, measureCallLatencies } from '../../designer/measurements/callLatencies.ts'
import { Outcomes } from '../../designer/measurements/outcomes.ts'
import { successTargetsOf } from '../../designer/measurements/recentSuccess.ts'
import type { DesignTrace } from '../../designer/messages.ts'
import { asDesignEvents } from '../../designer/messages.ts'
import { componentsByNode } from '../../designer/nodeIds.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { isSlowToTest } from '../../designer/objectives/freshness.ts'
import { targetIn, WINDOW_REQUESTS_MIN, WINDOW_US } from '../../designer/objectives/successWindows.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { UNTIL_MAX_US } from '../../runs/reading/checkRun.ts'
import { fullTrace } from '../../runs/report/fullTrace.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { BUFFERED_EVENTS_MAX } from '../../sim/limits.ts'
import type { Run } from '../../sim/run.ts'
import { createSimulation, type Simulation } from '../../sim/simulation.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import type { LimitName, TraceEvent } from '../../sim/trace.ts'
import {
  countFailures,
  countLateMessages,
  countResponses,
  type Figures,
  healthPercent,
  outageMsOf,
  RECOVERED_PERCENT,
  RECOVERY_WATCH_US,
  worstPercent,
} from '../damage/figures.ts'
import { type Losses, lostPercent, measureLosses } from '../damage/outage.ts'
import { asLowerBound, explainViolation } from '../damage/violations.ts'
import { findDroppedMessages, hasDrained, unwatchedQueues } from '../warnings/droppedMessages.ts'
import { type Growth, GrowthWatch } from '../warnings/growth.ts'
import { createCallWatch } from '../warnings/heldWorkers.ts'
import { createWriteLog, findPartialWrites } from '../warnings/partialWrites.ts'
import type { Case, ObjectiveVerdict, ObjectiveViolation } from '../weakPoints.ts'
import { FAULT_FROM_US, lastEndUs } from './faults.ts'

export interface DesignJob {
  /**
   * It goes on after `until` for as long as it takes to judge the requests and messages from before then. If it has a
   * fault, `until` is one window after the end of that fault.
   */
  readonly run: Run
  /** The objectives to judge. Default: all. */
  readonly judges?: readonly string[]
  /** The run gives up as soon as one of these is violated. Its figures are then incomplete, and must not be shown. */
  readonly stopAtAny?: readonly string[]
  /** It also gives up once all of these are violated, and if set, an outage that does not end has lost more than this share. */
  readonly stopAtAll?: readonly string[]
  readonly stopAbovePercent?: number
  /** If set, more messages than this must also be late. */
  readonly stopAboveLate?: number
  /** Such a job does not wait to see whether the system recovers, so its `finalPercent` is 0. */
  readonly skipsRecovery?: boolean
  /** Such a job judges its objectives until the queues have drained, and only then looks at the recovery. */
  readonly drains?: boolean
  /** Such a job keeps its trace, so it also notices a fault that tests nothing, since no request reached its component. */
  readonly findsCauses?: boolean
  /** A job that does not find all the causes still explains these violations, and so counts their damage, if it is complete or stops at them. */
  readonly explains?: readonly string[]
}

export interface DesignJobResult
  extends Figures,
    Pick<Case, 'outageMs' | 'partialWrites' | 'droppedMessages' | 'heldWorkers' | 'tooFewRequests'> {
  /** During the fault, or in the whole run if it has none. */
  readonly losses: Losses
  /** Empty unless the job `findsCauses` in a run without faults. */
  readonly latencies: readonly CallLatency[]
  /** By their origin. Empty unless the run has no fault. */
  readonly failures: Readonly<Record<string, number>>
  readonly verdicts: Readonly<Record<string, ObjectiveVerdict>>
  /** The work that seems to be piling up when the fault ends, or the run if it has none or stops sooner. */
  readonly growth: Growth | null
  /** The count of `partialWrites`, even if it is too small for a warning. */
  readonly partialRequests: number
  /** Empty unless the job `findsCauses` or `explains` them. */
  readonly violations: readonly ObjectiveViolation[]
  readonly limit: LimitName | null
  /** False if the run gave up or reached a limit. */
  readonly isComplete: boolean
  /** The length of a run that has these verdicts (µs). */
  readonly until: number
}

const STEP_US = US_PER_S / 4
/** How long after the fault a run waits for the outcome of its requests and messages. */
const AFTERMATH_US = 60 * US_PER_S
/** How long after the fault the queues are given to drain. */
const DRAIN_US = 2 * AFTERMATH_US
/** How long a run waits for cached entries to grow stale. */
const STALENESS_WATCH_US = 120 * US_PER_S

export async function judgeDesign(job: DesignJob): Promise<DesignJobResult> {
  const {
    run,
    judges,
    stopAtAll = [],
    stopAtAny = [],
    stopAbovePercent,
    stopAboveLate,
    findsCauses,
    explains = [],
  } = job
  const keepsTrace = findsCauses || explains.length > 0
  const design = requireDesign(run.design)
  const whole = compileDesign(design)
  // Monitors take time, and have no effect on the nodes.
  const pattern = judges ? { ...whole, claims: whole.claims.filter(({ id }) => judges.includes(id)) } : whole
  const hasFault = run.interventions.length > 0
  const objectives = [...objectivesById(design)].filter(
    ([id, { kind }]) => (kind !== 'recovery' || hasFault) && (judges?.includes(id) ?? true),
  )
  const endless = { ...run, until: UNTIL_MAX_US }
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const simulation = createSimulation(endless, pattern, settings, { skipsCheckpoints: true })
  const outcomes = new Outcomes()
  const writeLog = createWriteLog(design)
  const growthWatch = new GrowthWatch(design)
  const callWatch = createCallWatch(design)
  const verdicts: Record<string, ObjectiveVerdict> = Object.fromEntries(objectives.map(([id]) => [id, 'untested']))
  const judgedUntil = new Map(objectives.map(([, one]) => [one, run.until + extraTimeUs(design, one)]))
  const isViolated = (id: string) => verdicts[id] === 'violated'
  function isOpen([id, objective]: [string, Objective]): boolean {
    if (isViolated(id)) return false
    const until = judgedUntil.get(objective) as number
    return !isDecided(simulation, id, objective, until) || awaitsSmallWindow(design, outcomes, objective, until)
  }
  const period = hasFault
    ? { fromUs: FAULT_FROM_US, untilUs: lastEndUs(run.interventions) }
    : { fromUs: 0, untilUs: run.until }
  let losses: Losses | undefined
  const targets = successTargetsOf(design).map((target) => targetIn(design, target))
  const hasOutcomes = () =>
    simulation.now >= period.untilUs &&
    targets.every((target) => outcomes.tally(target, period.fromUs, period.untilUs).open === 0)
  const finalLosses = () => {
    if (!losses && hasOutcomes()) losses = measureLosses(design, outcomes, period)
    return losses
  }
  const isLastingOutage = (known?: Losses) =>
    known !== undefined && lostPercent(known) > (stopAbovePercent ?? 0) && !known.outage?.endedAfterMs
  const isHopeless = () =>
    stopAtAll.length > 0 &&
    stopAtAll.every(isViolated) &&
    (stopAbovePercent === undefined || isLastingOutage(finalLosses())) &&
    (stopAboveLate === undefined || countLateMessages(design, outcomes) > stopAboveLate)
  const canGoOn = () => !simulation.ended && !stopAtAny.some(isViolated) && !isHopeless()

  const safety = pattern.claims.filter(({ kind }) => kind === 'safety').map(({ id }) => id)
  function advance(): void {
    if (!keepsTrace || simulation.trace.length > BUFFERED_EVENTS_MAX) simulation.discardTrace()
    const known = simulation.trace.length
    simulation.advance(simulation.now + STEP_US)
    const events = simulation.trace.slice(known)
    outcomes.read(asDesignEvents(events), simulation.now)
    writeLog.read(asDesignEvents(events))
    growthWatch.read(asDesignEvents(events))
    if (hasFault) callWatch.read(asDesignEvents(events))
    // Lost or repeated data counts whenever it shows, even after the other verdicts are final.
    for (const { id, verdict } of simulation.verdicts())
      if (verdict === 'violated' && safety.includes(id)) verdicts[id] = verdict
  }

  const isDraining = () =>
    job.drains && simulation.now < period.untilUs + DRAIN_US && !hasDrained(design, outcomes, period.untilUs)
  while (canGoOn() && (objectives.some(isOpen) || isDraining())) {
    advance()
    // A pending claim is waiting for a later request or message, which says nothing about the earlier ones.
    for (const claim of simulation.verdicts())
      if (claim.id in verdicts && claim.verdict !== 'pending')
        verdicts[claim.id] = claim.untested ? 'untested' : claim.verdict
  }
  // An objective that held so far is not tested if the run stopped before it was decided.
  for (const [id] of objectives.filter(isOpen)) verdicts[id] = 'untested'
  const sparse = simulation.verdicts().filter(({ id, untested }) => id in verdicts && untested === 'suspended')
  const last = simulation.trace.at(-1)
  const decidedUs = simulation.now

  // The run goes on for its figures, window by window, until the system has recovered.
  const watchedUs = (job.drains ? decidedUs : run.until) + (hasFault ? RECOVERY_WATCH_US - WINDOW_US : 0)
  let windowEndUs = run.until + Math.max(0, Math.floor((decidedUs - run.until) / WINDOW_US)) * WINDOW_US
  let finalPercent = 0
  while (canGoOn() && !job.skipsRecovery) {
    const percent = healthPercent(design, outcomes, windowEndUs)
    finalPercent = percent ?? finalPercent
    if (percent === null) advance()
    else if (percent < RECOVERED_PERCENT && windowEndUs < watchedUs) windowEndUs += WINDOW_US
    else break
  }

  // Messages can still become dead letters, or be processed twice.
  const followsMessages =
    hasFault &&
    ((!judges && unwatchedQueues(design).length > 0) ||
      objectives.some(([id, { kind }]) =>
        kind === 'backlog' ? isViolated(id) : kind === 'no-duplicate-write' && (keepsTrace || !isViolated(id)),
      ))
  const isSettled = () => finalLosses() && !(followsMessages && hasTroubledMessages(outcomes, period.untilUs))
  while (canGoOn() && simulation.now < period.untilUs + AFTERMATH_US && !isSettled()) advance()
  const mayGrow = hasTroubledMessages(outcomes, hasFault ? period.untilUs : 0)
  const hasWaited = simulation.now >= period.untilUs + AFTERMATH_US
  const droppedMessages = findDroppedMessages(design, outcomes, hasFault && hasWaited ? period.untilUs : 0, mayGrow)

  const violated = Object.keys(verdicts).filter(isViolated)
  const explained = violated.filter(
    (id) => findsCauses || (explains.includes(id) && (canGoOn() || stopAtAny.includes(id))),
  )
  const trace = (findsCauses || explained.length > 0) && traceOf(pattern, run, simulation)
  if (trace && findsCauses && missesTraffic(design, run, trace))
    for (const [id] of objectives) if (!isViolated(id)) verdicts[id] = 'untested'
  const claims = simulation.verdicts().filter(({ id }) => explained.includes(id))
  const untilUs = violated.length > 0 ? windowEndUs : run.until
  const mayHeal = violated.length > 0 && reactionUs(design) > 0 && canGoOn()
  const violations = trace ? claims.map((claim) => explainViolation(design, claim, { trace, outcomes, untilUs })) : []
  const { count: partialRequests, warning: partialWrites } = findPartialWrites(
    design,
    writeLog,
    outcomes,
    period.untilUs,
  )
  return {
    verdicts,
    growth: growthWatch.findGrowth(outcomes, { ...period, untilUs: Math.min(simulation.now, period.untilUs) }),
    heldWorkers: simulation.now >= period.untilUs + WINDOW_US ? callWatch.findHeldWorkers(period.untilUs) : null,
    violations: mayGrow ? violations.map(asLowerBound) : violations,
    partialWrites,
    partialRequests,
    droppedMessages,
    failures: hasFault ? {} : countFailures(outcomes, run.until),
    tooFewRequests: pattern.claims.flatMap(({ id, suspension }) =>
      suspension && sparse.some((claim) => claim.id === id) ? suspension : [],
    ),
    successPercent: worstPercent(design, outcomes, untilUs),
    outageMs: mayHeal ? outageMsOf(design, outcomes, period.fromUs, period.untilUs) : null,
    losses: losses ?? measureLosses(design, outcomes, period),
    latencies: trace && !hasFault ? measureCallLatencies(design, trace) : [],
    lateMessages: countLateMessages(design, outcomes),
    finalPercent,
    ...countResponses(outcomes, run.until),
    limit: last?.type === 'limit' ? last.limit : null,
    isComplete: canGoOn(),
    until: Math.max(run.until, violated.length > 0 || partialWrites || droppedMessages ? simulation.now : decidedUs),
  }
}

/** True while a message from before `untilUs` is unsettled, or a later one keeps failing. One failed delivery is routine. */
function hasTroubledMessages(outcomes: Outcomes, untilUs: number): boolean {
  return outcomes.unsettledMessages().some(({ acceptedUs, failures = 0 }) => acceptedUs < untilUs || failures > 1)
}

/** How long an objective is still judged after the run's `until`. */
function extraTimeUs(design: Design, objective: Objective): number {
  if (objective.kind === 'recovery') return objective.afterMs * US_PER_MS
  if (objective.kind !== 'fresh-reads' || !isSlowToTest(design, objective.staleMs)) return 0
  const staleUs = objective.staleMs * US_PER_MS
  return staleUs <= STALENESS_WATCH_US ? staleUs : 0
}

/** A miss that does not violate an objective still leaves it untested, if its window is small. */
function awaitsSmallWindow(design: Design, outcomes: Outcomes, objective: Objective, until: number): boolean {
  if (!('percent' in objective)) return false
  const { total, open } = outcomes.tally(targetIn(design, objective), until - WINDOW_US)
  return total < WINDOW_REQUESTS_MIN && open > 0
}

/** True once nothing that began before `until` (µs) can still violate the objective. */
function isDecided(simulation: Simulation, id: string, objective: Objective, until: number): boolean {
  const limitUs = 'withinMs' in objective ? Math.round(objective.withinMs * US_PER_MS) : 0
  // A window is only seen to pass at the next request or response, which takes a moment.
  return simulation.now > until + WINDOW_US / 10 && simulation.dueTime(id) > until + limitUs
}

/** True if the run has a fault on one component, and no request or message was sent to it, or by it. */
function missesTraffic(design: Design, { interventions }: Run, trace: Iterable<TraceEvent<DesignTrace>>): boolean {
  const components = componentsByNode(design)
  const [faulty, another] = new Set(interventions.map((fault) => components.get(nodeOf(fault))))
  if (!faulty || another) return false
  for (const event of trace) {
    if (event.type !== 'message.sent') continue
    const { type } = event.message
    const involvesFaulty = components.get(event.to) === faulty || components.get(event.from) === faulty
    if (involvesFaulty && (type === 'request' || type === 'delivery')) return false
  }
  return true
}

function nodeOf(fault: Intervention): string {
  if (fault.kind === 'cut') return fault.link.a
  return 'node' in fault ? fault.node : ''
}

function traceOf(pattern: Pattern, run: Run, simulation: Simulation): Iterable<TraceEvent<DesignTrace>> {
  return asDesignEvents(
    simulation.start === 0 ? simulation.trace : fullTrace({ ...run, until: simulation.now }, pattern),
  )
}
