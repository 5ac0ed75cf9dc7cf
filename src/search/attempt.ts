// Simulates one attempt of a search, on a worker. It advances one instant at a time and injects a fault whenever a rule
// is triggered. Faults are always added in the future, so the result is an ordinary run that replays without the rules.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { describeStop } from '../runs/grading/describeStop.ts'
import { loadRunnablePattern } from '../runs/runnablePattern.ts'
import { accountIn } from '../runs/why/account.ts'
import type { Span } from '../sim/check/randomInterventions.ts'
import { type Coverage, instanceCoverageOf } from '../sim/coverage.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { isFault } from '../sim/interventionCategory.ts'
import { checkInterventions } from '../sim/interventions/validation/checkInterventions.ts'
import { randomStream } from '../sim/random.ts'
import type { Run } from '../sim/run.ts'
import { createSimulation, type Simulation } from '../sim/simulation.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { ClaimViolated, TraceEvent } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { holdBack, isClientLink, type Opening, openLink } from './lateMessage.ts'
import { spareClientLinks } from './spareClientLinks.ts'
import type { Rule } from './tactic.ts'
import { isDraft, type LoadedTarget, loadTarget, type SearchTarget } from './target.ts'
import { targetedFault } from './targetedFault.ts'
import { createTriggerReader, NEAR_MISS, type Trigger } from './triggers.ts'

/** A search target and the rules that inject faults into its run. With no rules, an attempt simply replays the run. */
export interface Attempt extends SearchTarget {
  readonly rules: readonly Rule[]
}

export interface Violation {
  readonly run: Run
  /** The time of the violation (µs). */
  readonly at: number
  readonly why: LocalizedText
  /** Set if a learner's program stopped the run, instead of violating the claim. */
  readonly isProgramError?: true
}

export interface AttemptResult {
  /** The run, including the faults that the rules added. */
  readonly run: Run
  readonly violation: Omit<Violation, 'run'> | null
  /** True if a limit stopped the run early. */
  readonly cutShort: boolean
  /** False if the run ended with the claim not tested. */
  readonly isTested: boolean
  /** True if a `delay message` held back a message to or from an attached client. */
  readonly delaysClient: boolean
  /** How many times each trigger occurred. */
  readonly triggers: ReadonlyMap<string, number>
  /**
   * The role and state of each node that had a near miss, an event that can lead to a violation of the claim (see
   * `NEAR_MISS`).
   */
  readonly nearMissActors: ReadonlySet<string>
  readonly coverage: Coverage
  /** The transitions of the instances that hold their node's whole protocol, such as a coordinator's transactions. */
  readonly instanceCoverage: Coverage
}

/** An attempt is abandoned after this many trace events, so that one message storm cannot stall the search. */
const EVENTS_MAX = 500_000

/** A new sandbox costs as much as a short run, so a worker keeps that of its latest program. */
let latestProgram: { readonly key: string; readonly pattern: Pattern | null } | undefined

async function loadOrReusePattern(run: Run): Promise<Pattern | null> {
  if (run.program === undefined) return loadRunnablePattern(run)
  const key = JSON.stringify([run.exercise, run.variant, run.program])
  if (latestProgram?.key !== key) latestProgram = { key, pattern: await loadRunnablePattern(run) }
  return latestProgram.pattern
}

export async function runAttempt({ rules, ...target }: Attempt): Promise<AttemptResult> {
  const loaded = await loadTarget(target, loadOrReusePattern)
  const { run, pattern, claim, settings } = loaded
  // Monitor only the target claim. Monitors do not affect the run, so omitting the others only makes it faster.
  const simulation = createSimulation(run, { ...pattern, claims: [claim] }, settings)
  const adversary = createAdversary(
    loaded,
    rules,
    simulation,
    run.design && (await import('./widenFault.ts')).widenFault,
  )
  const captions = pattern.captions(settings, run.variant)
  const triggersOf = createTriggerReader(simulation, captions, claim)
  const triggers = new Map<string, number>()
  const nearMissActors = new Set<string>()
  const onTrigger = (trigger: Trigger) => {
    triggers.set(trigger.name, (triggers.get(trigger.name) ?? 0) + 1)
    if (trigger.name === NEAR_MISS) nearMissActors.add(trigger.actor)
    adversary.onTrigger(trigger)
  }
  const { trace } = simulation
  let violation: ClaimViolated | null = null
  let readCount = 0
  let done = false
  while (!done && !violation && readCount < EVENTS_MAX) {
    done = simulation.advance(run.until, 1).done
    for (; readCount < trace.length; readCount++) {
      const event = trace[readCount] as TraceEvent
      if (event.type === 'claim.violated') violation = event
      adversary.onEvent(event)
      triggersOf(event, readCount).forEach(onTrigger)
    }
  }
  // An overflow of the host's stack leaves a sandbox unusable.
  if (trace.at(-1)?.type === 'limit') latestProgram = undefined
  const failure = violation
    ? { at: violation.t, why: accountIn(run, pattern, trace, claim).what }
    : findProgramFailure(run, pattern, simulation)
  return {
    run: { ...run, interventions: adversary.schedule() },
    violation: failure,
    cutShort: !failure && simulation.now < run.until,
    isTested: simulation.verdicts().every(({ untested }) => !untested),
    delaysClient: trace.some(
      (event) => event.type === 'message.delayed' && isClientLink(simulation.topology, event.from, event.to),
    ),
    triggers,
    nearMissActors,
    coverage: simulation.coverage(),
    instanceCoverage: findInstanceCoverage(pattern, simulation),
  }
}

function findInstanceCoverage({ roles }: Pattern, { trace, topology }: Simulation): Coverage {
  const nodes = topology.nodes.filter(({ role }) => roles[role]?.instances?.guidesSearch)
  return instanceCoverageOf(trace, new Map(nodes.map(({ id, role }) => [id, role])))
}

/** An error in a learner's program or in a draft is as much a counterexample as a violation is. So is a program's message storm. */
function findProgramFailure(run: Run, pattern: Pattern, { trace, topology }: Simulation): AttemptResult['violation'] {
  const last = trace.at(-1)
  if (last?.type !== 'limit') return null
  const failure = (why: LocalizedText) => ({ at: last.t, why, isProgramError: true as const })
  if (run.program !== undefined) return failure(describeStop(last, run, pattern, topology))
  if (last.limit !== 'machine' || !isDraft(run)) return null
  return failure({
    en: `The node “${last.node}” stops the run with an error: ${last.detail}`,
    fr: `Le nœud «\u202f${last.node}\u202f» arrête l’exécution par une erreur\u202f: ${last.detail}`,
  })
}

interface Adversary {
  onEvent(event: TraceEvent): void
  onTrigger(trigger: Trigger): void
  schedule(): readonly Intervention[]
}

function createAdversary(
  target: LoadedTarget,
  rules: readonly Rule[],
  simulation: Simulation,
  widenFault?: typeof import('./widenFault.ts').widenFault,
): Adversary {
  const { run, pattern, kinds, allows } = target
  const { topology } = simulation
  const random = randomStream(run.seed, 'adversary')
  const ruleStates = rules.map((rule) => ({ rule, remaining: rule.times, readyAt: rule.fromMs * US_PER_MS }))
  let schedule = run.interventions
  /** The openings under which no message has been held back yet. */
  const openings = new Set<Opening>()

  /** Sometimes extends a fault on a design's replica, if the search may try that. */
  function widen(faults: readonly Intervention[]): readonly Intervention[] {
    const wider = widenFault?.(faults, run, topology) ?? []
    return wider.length > 0 && allows(wider) && random.chance(50) ? wider : faults
  }

  function addFaults(faults: readonly Intervention[], from: number): void {
    // A new partition replaces the previous one, so remove any pending `heal`, which would end the new partition too
    // early.
    const isPartition = faults[0]?.kind === 'partition'
    const retained = schedule.filter(
      (intervention) => !(isPartition && intervention.kind === 'heal' && intervention.at >= from),
    )
    const next = [...retained, ...faults.filter((intervention) => startTime(intervention) <= run.until)]
    next.sort((a, b) => startTime(a) - startTime(b))
    if (!allows(next) || checkInterventions(next, topology, pattern, run.until).length > 0) return
    schedule = next
    simulation.edit(schedule, run.until)
  }

  function inject({ kind }: Rule, trigger: Trigger, span: Span): void {
    if (kind === 'delayMessage') {
      const faults = openLink(random, kinds, trigger, span, topology)
      addFaults(faults, span.from)
      if (faults[0] && schedule.includes(faults[0])) openings.add(faults[0])
    } else {
      const faults = widen(targetedFault(random, kind, trigger, span, topology, pattern))
      addFaults(spareClientLinks(random, faults, topology), span.from)
    }
  }

  return {
    schedule: () => schedule,
    onEvent(event) {
      for (const opening of openings) {
        const delay = holdBack(opening, event)
        // After the last instant, the simulation is already at its end.
        if (delay && simulation.now < run.until) addFaults([delay], event.t)
        if (delay || event.t >= opening.to) openings.delete(opening)
      }
    },
    onTrigger(trigger) {
      for (const ruleState of ruleStates) {
        const { rule } = ruleState
        if (
          ruleState.remaining === 0 ||
          simulation.now < ruleState.readyAt ||
          (rule.trigger ?? trigger.name) !== trigger.name
        )
          continue
        // Start on a whole millisecond, strictly after the current time.
        const from = (Math.floor(simulation.now / US_PER_MS) + 1 + random.int(0, rule.withinMs)) * US_PER_MS
        const durationUs = random.int(Math.ceil(rule.durationMs / 2), Math.ceil(rule.durationMs * 1.5)) * US_PER_MS
        // A repeating rule sometimes skips an injection, because the damage from earlier faults often shows only if the
        // node is left running.
        const isSkipped = rule.times > 1 && random.chance(25)
        if (!isSkipped) inject(rule, trigger, { from, to: from + durationUs })
        // Most faults are outside a design's assumptions, and its runs are slow, so a rule tries until one is added.
        if (!run.design || schedule.some(isFault)) ruleState.remaining -= 1
        // Wait a random cooldown before the rule can fire again, or a frequent trigger would use up all its injections
        // immediately.
        ruleState.readyAt = from + random.int(0, Math.min(durationUs, Math.floor(run.until / 40)))
      }
    },
  }
}
