// Simulates one run of a design until its objectives are decided. The job takes and returns plain data, so any worker
// can run it.
import type { Design, Objective } from '../../designer/design.ts'
import { requireDesign } from '../../designer/document/readDesign.ts'
import type { DesignTrace } from '../../designer/messages.ts'
import { asDesignEvents } from '../../designer/messages.ts'
import { componentsByNode } from '../../designer/nodeIds.ts'
import { objectivesById } from '../../designer/objectives/claimsOf.ts'
import { WINDOW_US } from '../../designer/objectives/successWindows.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { UNTIL_MAX_US } from '../../runs/checkRun.ts'
import { fullTrace } from '../../runs/fullTrace.ts'
import { loadPatternOf } from '../../runs/patternOfRun.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { BUFFERED_EVENTS_MAX } from '../../sim/limits.ts'
import type { Run } from '../../sim/run.ts'
import { type ClaimVerdict, createSimulation, type Simulation } from '../../sim/simulation.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import type { LimitName, TraceEvent } from '../../sim/trace.ts'
import { findCause } from './cause.ts'
import type { ObjectiveVerdict, ObjectiveViolation } from './weakPoints.ts'

export interface DesignJob {
  /**
   * It goes on after `until` for as long as it takes to judge the requests and messages from before then. If it has a
   * fault, `until` is one window after the end of that fault.
   */
  readonly run: Run
  /** The run stops as soon as all of `stopAtAll` are violated, or any of `stopAtAny`. */
  readonly stopAtAll: readonly string[]
  readonly stopAtAny: readonly string[]
  /** Such a job keeps its trace, so it also notices a fault that tests nothing, since no request reached its component. */
  readonly findsCauses: boolean
}

export interface DesignJobResult {
  readonly verdicts: Readonly<Record<string, ObjectiveVerdict>>
  /** Empty unless the job `findsCauses`. */
  readonly violations: readonly ObjectiveViolation[]
  readonly limit: LimitName | null
  /** The length of a run that has these verdicts (µs). */
  readonly until: number
}

const STEP_US = US_PER_S / 4

export async function judgeDesign(job: DesignJob): Promise<DesignJobResult> {
  const { run, stopAtAll, stopAtAny, findsCauses } = job
  const design = requireDesign(run.design)
  const pattern = (await loadPatternOf(run)) as Pattern
  const endless = { ...run, until: UNTIL_MAX_US }
  const simulation = createSimulation(endless, pattern, resolveSettings(pattern, run.variant, run.parameters))
  const objectives = [...objectivesById(design)].filter(
    ([, { kind }]) => kind !== 'recovery' || run.interventions.length > 0,
  )
  const verdicts: Record<string, ObjectiveVerdict> = Object.fromEntries(objectives.map(([id]) => [id, 'untested']))
  const isViolated = (id: string) => verdicts[id] === 'violated'
  const isOver = () =>
    stopAtAny.some(isViolated) ||
    (stopAtAll.length > 0 && stopAtAll.every(isViolated)) ||
    objectives.every(([id, objective]) => isViolated(id) || isDecided(simulation, id, objective, run.until))

  while (!simulation.ended && !isOver()) {
    if (!findsCauses || simulation.trace.length > BUFFERED_EVENTS_MAX) simulation.discardTrace()
    simulation.advance(simulation.now + STEP_US)
    // A pending claim is waiting for a later request or message, which says nothing about the earlier ones.
    for (const claim of simulation.verdicts())
      if (claim.id in verdicts && claim.verdict !== 'pending')
        verdicts[claim.id] = claim.untested ? 'untested' : claim.verdict
  }

  // An objective that held so far is not tested if the run stopped before it was decided.
  for (const [id, objective] of objectives)
    if (!isViolated(id) && !isDecided(simulation, id, objective, run.until)) verdicts[id] = 'untested'
  if (findsCauses && missesTraffic(design, run, traceOf(pattern, run, simulation)))
    for (const [id] of objectives) if (!isViolated(id)) verdicts[id] = 'untested'
  const last = simulation.trace.at(-1)
  return {
    verdicts,
    violations: findsCauses ? explainViolations(design, pattern, run, simulation) : [],
    limit: last?.type === 'limit' ? last.limit : null,
    until: Math.max(run.until, simulation.now),
  }
}

/** True once nothing that began before `until` (µs) can still violate the objective. */
function isDecided(simulation: Simulation, id: string, objective: Objective, until: number): boolean {
  const judgedUntil = objective.kind === 'recovery' ? until + objective.afterMs * US_PER_MS : until
  const limitUs = 'withinMs' in objective ? Math.round(objective.withinMs * US_PER_MS) : 0
  // A window is only seen to pass at the next request or response, which takes a moment.
  return simulation.now > judgedUntil + WINDOW_US / 10 && simulation.dueTime(id) > judgedUntil + limitUs
}

/** True if the run has a fault, and no request or message was sent to its component, or by it. */
function missesTraffic(
  design: Design,
  { interventions: [fault] }: Run,
  trace: Iterable<TraceEvent<DesignTrace>>,
): boolean {
  if (!fault) return false
  const components = componentsByNode(design)
  const faulty = components.get(nodeOf(fault))
  if (!faulty) return false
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

function explainViolations(design: Design, pattern: Pattern, run: Run, simulation: Simulation): ObjectiveViolation[] {
  const trace = traceOf(pattern, run, simulation)
  const faultEndUs = run.until - WINDOW_US
  const objectives = objectivesById(design)
  const explain = ({ id, at = 0, evidence = [] }: ClaimVerdict): ObjectiveViolation => ({
    objective: id,
    at: at / US_PER_MS,
    cause: findCause(design, objectives.get(id) as Objective, { trace, at, evidence, faultEndUs }),
  })
  return simulation
    .verdicts()
    .filter(({ verdict }) => verdict === 'violated')
    .map(explain)
}
