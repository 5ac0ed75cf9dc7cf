// Plays one scenario of an exercise, with its random and aimed faults. The result is an ordinary run, which replays
// without the scenario.
import type { SeededScenario } from '../../exercises/checks.ts'
import type { AimedFault, RandomFaults } from '../../exercises/exercise.ts'
import { sceneRun } from '../../exercises/sceneRun.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { randomInterventions } from '../../sim/check/randomInterventions.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import { printTime } from '../../sim/interventions/syntax/print.ts'
import { checkInterventions } from '../../sim/interventions/validation/checkInterventions.ts'
import { randomStream } from '../../sim/random.ts'
import type { Run, Settings } from '../../sim/run.ts'
import { createSimulation, type Simulation } from '../../sim/simulation.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { resolveMentions } from '../../text/mentions.ts'
import { withoutDefaults } from '../reading/checkRun.ts'
import { withValidInterventions } from '../scripts/validInterventions.ts'
import { judgeRun, type RunResult } from './judgeRun.ts'
import type { LoadedAnswer } from './loadAnswer.ts'

export function playScenario(loaded: LoadedAnswer, scenario: SeededScenario): RunResult {
  const { pattern } = loaded
  let run = startingRun(loaded, scenario)
  const simulation = startSimulation(pattern, run)
  let missed: LocalizedText | undefined
  for (const aimedFault of scenario.aimedFaults ?? []) {
    const faults = advanceToTarget(simulation, run, aimedFault)
    if (!faults) {
      missed = aimedFault.ifMissed
      break
    }
    const aimedRun = withFaults(run, faults)
    // An aimed crash can fall on a node that a random fault has already taken down.
    if (checkInterventions(aimedRun.interventions, simulation.topology, pattern, run.until).length > 0) continue
    run = aimedRun
    simulation.edit(run.interventions, run.until)
  }
  simulation.advance(run.until)
  let result = judgeRun(loaded, run, simulation)
  if (missed && result.failures.length === 0)
    result = { ...result, failures: [{ run, at: run.until, why: resolveMentions(missed, simulation.topology) }] }
  const { level } = scenario
  if (!level) return result
  return {
    ...result,
    level,
    failures: result.failures.map((failure) => ({ ...failure, level })),
    consequences: result.consequences.map((failure) => ({ ...failure, level })),
    metrics: pattern.metrics(simulation.trace, run.until, settingsOf(pattern, run), run.variant),
  }
}

export function playRun(loaded: LoadedAnswer, run: Run): RunResult {
  const simulation = startSimulation(loaded.pattern, run)
  simulation.advance(run.until)
  return judgeRun(loaded, run, simulation)
}

function startSimulation(pattern: Pattern, run: Run): Simulation {
  return createSimulation(run, pattern, settingsOf(pattern, run))
}

function settingsOf(pattern: Pattern, { variant, parameters }: Run): Settings {
  return resolveSettings(pattern, variant, parameters)
}

function startingRun({ answer, exercise, pattern }: LoadedAnswer, scenario: SeededScenario): Run {
  const scripted = sceneRun(pattern, exercise, scenario, scenario.seed)
  const run = { ...scripted, ...answer, parameters: withoutDefaults(pattern, scripted) }
  if (!scenario.randomFaults) return run
  return withValidInterventions(withFaults(run, drawFaults(pattern, run, scenario.randomFaults)), pattern)
}

function drawFaults(pattern: Pattern, run: Run, groups: readonly RandomFaults[]): Intervention[] {
  const random = randomStream(run.seed, 'faults')
  const topology = pattern.topology(settingsOf(pattern, run), run.variant, run.seed)
  return groups.flatMap(({ kinds, count, fromMs, toMs, nodes }) => {
    const targets = { ...topology, nodes: topology.nodes.filter(({ id }) => nodes?.includes(id) ?? true) }
    const window = { fromUs: fromMs * US_PER_MS, toUs: toMs * US_PER_MS }
    return randomInterventions(random, targets, pattern, kinds, window, count)
  })
}

function withFaults(run: Run, faults: readonly Intervention[]): Run {
  return { ...run, interventions: [...run.interventions, ...faults].sort((a, b) => startTime(a) - startTime(b)) }
}

/** Simulates one instant at a time, until the fault finds its event. Returns null if the run ends first. */
function advanceToTarget(simulation: Simulation, { until }: Run, { linesFor }: AimedFault): Intervention[] | null {
  const trace = [...simulation.trace]
  for (let done = false; !done;) {
    done = simulation.advance(until, 1).done
    for (const event of simulation.trace.slice(trace.length)) {
      trace.push(event)
      const lines = linesFor(event, { trace, after: (delayMs) => printTime(event.t + Math.round(delayMs * US_PER_MS)) })
      if (!lines) continue
      const faults = lines.map(parseFault)
      // An event that comes too late for its faults to fit in the run counts as missed.
      return faults.every((fault) => startTime(fault) <= until) ? faults : null
    }
  }
  return null
}

function parseFault(line: string): Intervention {
  const parsed = parseLine(line)
  if (!parsed.ok) throw new Error(`Aimed fault “${line}”: ${parsed.problem.why.en}`)
  return parsed.intervention
}
