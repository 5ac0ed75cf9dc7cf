// Evaluates the steps of a walkthrough against a real run: when each step starts and ends, what its captions say, and
// which answers were right. These are pure functions of the trace, so the page and the tests get the same results.

import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Condition, Instant, Question, Step, Walkthrough } from '../../pattern-api/walkthrough.ts'
import type { Recording } from '../../sim/replay/recording.ts'
import { advanceSnapshot, type RunSnapshot } from '../../sim/replay/runSnapshot.ts'
import type { Run } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { resolveMentions } from '../../text/mentions.ts'

/** A run, and the part of its trace that has been simulated so far. */
export interface RecordedRun {
  readonly run: Run
  readonly pattern: Pattern
  readonly recording: Recording
  /** The time up to which the trace is available (µs), or Infinity if it is complete. */
  readonly frontier: number
  readonly twin?: Omit<RecordedRun, 'twin'>
}

/** The start and end of a step (µs). */
export interface StepSpan {
  readonly from: number
  readonly to: number
}

/** An answer, checked against the run. `right` is null if it is not marked right or wrong, as in an open question. */
export interface AnswerOutcome {
  readonly text: LocalizedText
  readonly why: LocalizedText
  readonly right: boolean | null
}

/** The texts to show once a step has played, with their numbers filled in. */
export interface StepTexts {
  readonly caption: LocalizedText
  readonly shortCaption: LocalizedText
  /** Replaces the caption when the step's question is asked outside its story. */
  readonly premise: LocalizedText
  /** The answers to the previous step's question, if it had one. */
  readonly outcomes: readonly AnswerOutcome[] | null
}

/**
 * Returns the span of a step, or null if not enough of the trace is available yet. If the run never meets a step's end
 * condition, `missing` is the index of that step, and `from` is the time at which the search began (µs).
 */
export function findStepSpan(
  { steps }: Pick<Walkthrough, 'steps'>,
  stepIndex: number,
  recorded: RecordedRun,
): StepSpan | { readonly missing: number; readonly from: number } | null {
  const { fromMs, until } = steps[stepIndex] as Step
  const previous =
    fromMs !== undefined || stepIndex === 0
      ? { to: (fromMs ?? 0) * US_PER_MS }
      : findStepSpan({ steps }, stepIndex - 1, recorded)
  if (previous === null || 'missing' in previous) return previous
  const from = previous.to
  if (typeof until === 'number') return { from, to: Math.max(from, until * US_PER_MS) }
  const to = findFirstTime(until, from, recorded)
  if (to !== null) return { from, to }
  return recorded.frontier === Number.POSITIVE_INFINITY ? { missing: stepIndex, from } : null
}

/**
 * Returns the first time (µs), from `from` on, at which the condition holds. Null if it never does in the available
 * trace.
 */
function findFirstTime(condition: Condition, from: number, recorded: RecordedRun): number | null {
  if (from > recorded.frontier) return null
  const { events } = recorded.recording
  let snapshot = recorded.recording.snapshotAt(from)
  for (let t = from; ;) {
    if (condition(instantOf(recorded, t, snapshot))) return t
    const next = events.at(snapshot.index)
    if (!next) return null
    t = next.t
    // Apply all the events that share this timestamp before testing the condition again.
    let end = snapshot.index + 1
    while (events.at(end)?.t === t) end += 1
    snapshot = advanceSnapshot(snapshot, events, end)
  }
}

/** Returns the view of the run at `t` (µs) that a step's conditions and numbers are computed from. */
export function instantAt(recorded: RecordedRun, t: number): Instant {
  return instantOf(recorded, t, recorded.recording.snapshotAt(t))
}

function instantOf({ twin, ...recorded }: RecordedRun, t: number, { nodes, claims, index }: RunSnapshot): Instant {
  const { run, pattern, recording } = recorded
  const trace = { [Symbol.iterator]: () => firstEvents(recording, index) }
  const instant = {
    t,
    nodes,
    claims,
    trace,
    get topology() {
      return pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
    },
    get metrics() {
      return pattern.metrics(trace, t, resolveSettings(pattern, run.variant, run.parameters), run.variant)
    },
  }
  return twin ? Object.defineProperty(instant, 'twin', { get: () => instantAt(twin, t) }) : instant
}

function* firstEvents({ events }: Recording, count: number): Generator<TraceEvent> {
  for (let index = 0; index < count; index++) yield events.at(index) as TraceEvent
}

/**
 * Returns a step's captions and the outcome of the previous step's question. `instant` is the state of the run at the
 * end of the step.
 */
export function stepTextsOf({ steps }: Pick<Walkthrough, 'steps'>, stepIndex: number, instant: Instant): StepTexts {
  const { says, short, numbers, question } = steps[stepIndex] as Step
  const values = numbers?.(instant) ?? {}
  const previous = steps[stepIndex - 1]
  return {
    caption: fillPlaceholders(says, values, instant),
    shortCaption: fillPlaceholders(short, values, instant),
    premise: fillPlaceholders(question?.premise ?? says, values, instant),
    outcomes: previous?.question ? outcomesOf(previous.question, previous.numbers?.(instant) ?? {}, instant) : null,
  }
}

function outcomesOf({ answers }: Question, numbers: Numbers, instant: Instant): readonly AnswerOutcome[] {
  return answers.map(({ says, why, right = null }) => ({
    text: fillPlaceholders(says, numbers, instant),
    why: fillPlaceholders(why, numbers, instant),
    right: typeof right === 'function' ? right(instant) : right,
  }))
}

type Numbers = Readonly<Record<string, number | string>>

/** Replaces each `{name}` with its value, and throws if there is none. `@{name}` becomes the name of that node. */
function fillPlaceholders({ en, fr }: LocalizedText, numbers: Numbers, instant: Instant): LocalizedText {
  const text = {
    en: en.replace(PLACEHOLDER, (_, name: string) => formatValue(numbers[name], name, '.')),
    fr: fr.replace(PLACEHOLDER, (_, name: string) => formatValue(numbers[name], name, ',')),
  }
  return resolveMentions(text, instant.topology)
}

const PLACEHOLDER = /\{(\w+)\}/g

/** Formats the value of a placeholder, with numbers rounded to two decimals. Throws if the value is missing. */
function formatValue(value: number | string | undefined, name: string, decimalMark: string): string {
  if (value === undefined) throw new Error(`The placeholder {${name}} has no value. Add it to the step’s \`numbers\`.`)
  return typeof value === 'string' ? value : String(Math.round(value * 100) / 100).replace('.', decimalMark)
}
