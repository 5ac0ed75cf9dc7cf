// Test helpers that simulate a run from a short specification and return its results.

import type { Pattern } from '../../pattern-api/definePattern.ts'
import { defaultRun } from '../../pattern-api/initialRuns.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Judgement, Monitor } from '../../sim/claim.ts'
import type { Coverage } from '../../sim/coverage.ts'
import { parseScript } from '../../sim/interventions/syntax/parse.ts'
import type { Run, Settings } from '../../sim/run.ts'
import { type ClaimVerdict, createSimulation } from '../../sim/simulation.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { MessageSent, TraceEvent, TraceTypes, Untyped } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export interface RunSpec {
  /** Default: the pattern's first variant. */
  readonly variant?: string
  readonly parameters?: Settings
  readonly interventions?: readonly string[]
  readonly untilMs: number
  readonly seed?: number
}

export interface RunResult<T extends TraceTypes = Untyped> {
  readonly run: Run
  readonly settings: Settings
  readonly trace: readonly TraceEvent<T>[]
  readonly verdicts: Readonly<Record<string, ClaimVerdict['verdict']>>
  readonly coverage: Coverage
  readonly metrics: Readonly<Record<string, number | null>>
}

/** Simulates the run to its end. Throws if an intervention cannot be parsed. `T` is the pattern's trace types. */
export function simulateSpec<T extends TraceTypes = Untyped>(pattern: Pattern, spec: RunSpec): RunResult<NoInfer<T>> {
  const { parameters = {}, interventions: lines = [], untilMs, seed = 1 } = spec
  const { interventions, problems } = parseScript(lines.join('\n'))
  if (problems[0]) throw new Error(problems[0].why.en)
  const until = untilMs * US_PER_MS
  const run = { ...defaultRun(pattern, spec.variant), parameters, seed, until, interventions }
  const settings = resolveSettings(pattern, run.variant, parameters)
  const simulation = createSimulation(run, pattern, settings)
  simulation.advance(until)
  const { trace } = simulation
  const verdicts = Object.fromEntries(simulation.verdicts().map(({ id, verdict }) => [id, verdict]))
  const coverage = simulation.coverage()
  return { run, settings, trace, verdicts, coverage, metrics: pattern.metrics(trace, until, settings, run.variant) }
}

/** Returns a function that simulates a script of interventions. Its `changes` are merged into these defaults. */
export function scriptRunner<T extends TraceTypes = Untyped>(pattern: Pattern, defaults: Partial<RunSpec>) {
  return (interventions: readonly string[], untilMs: number, changes: Partial<RunSpec> = {}): RunResult<T> => {
    const parameters = { ...defaults.parameters, ...changes.parameters }
    return simulateSpec<T>(pattern, { ...defaults, ...changes, parameters, interventions, untilMs })
  }
}

/** Caches the results of `simulateSituation`, for one pattern at a time because traces are large. */
let cache: { readonly pattern: Pattern; readonly results: Map<string, RunResult> } | null = null

/** Simulates a situation to its end. The result is cached for the pattern's other tests. */
export function simulateSituation<T extends TraceTypes = Untyped>(pattern: Pattern, id: string): RunResult<NoInfer<T>> {
  if (cache?.pattern !== pattern) cache = { pattern, results: new Map() }
  const result = cache.results.get(id) ?? simulateSpec(pattern, situationSpec(pattern, id))
  cache.results.set(id, result)
  return result as RunResult<T>
}

export function situationSpec(pattern: Pattern, id: string): RunSpec {
  const situation = pattern.situations.find((candidate) => candidate.id === id)
  if (!situation) throw new Error(`there is no situation ${id}`)
  return situation
}

/** The run's captions. If several fall on one instant, only the last is returned, as on the page. */
export function captionsOf(pattern: Pattern, spec: RunSpec, language: keyof LocalizedText = 'en'): readonly string[] {
  const { trace, settings, run } = simulateSpec(pattern, spec)
  const { start, next } = pattern.captions(settings, run.variant)
  const captionAt = new Map<number, string>()
  let state = start
  for (const [id, event] of trace.entries()) {
    state = next(state, event, ({ says }) => captionAt.set(event.t, says[language]), id)
  }
  return [...captionAt.values()]
}

/** How many messages of each type were sent. */
export function countMessages(trace: readonly TraceEvent[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const event of trace) {
    if (event.type === 'message.sent') counts[event.message.type] = (counts[event.message.type] ?? 0) + 1
  }
  return counts
}

export function messagesSent(trace: readonly TraceEvent[], type: string): MessageSent[] {
  return trace.flatMap((event) => (event.type === 'message.sent' && event.message.type === type ? [event] : []))
}

/** The final state and shown fields of each node. A crashed node has no fields. */
export function finalStates(trace: readonly TraceEvent[]): Record<string, Record<string, unknown>> {
  const nodes: Record<string, Record<string, unknown>> = {}
  for (const event of trace) {
    if (event.type === 'node.state') nodes[event.node] = { ...nodes[event.node], state: event.state }
    if (event.type === 'node.context') nodes[event.node] = { ...nodes[event.node], ...event.changes }
    if (event.type === 'node.crashed') nodes[event.node] = { state: 'crashed' }
  }
  return nodes
}

/** Feeds the events to a monitor and returns its judgement after the last event. */
export function runMonitor<State>({ start, next, judge }: Monitor<State>, history: readonly TraceEvent[]): Judgement {
  return judge(history.reduce(next, start))
}
