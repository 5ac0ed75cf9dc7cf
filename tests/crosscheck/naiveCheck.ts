// Every claim has a second implementation in patterns/<id>.ts: a naive check that reads the finished trace, written
// from the claim's wording. It shares no logic with the monitor and may take quadratic time. This file has the types
// and helpers for those checks.
import type { Intervention } from '../../src/sim/intervention.ts'
import type { Json } from '../../src/sim/json.ts'
import type { Random } from '../../src/sim/random.ts'
import type { Run, Settings } from '../../src/sim/run.ts'
import type { Operation, Outcome, TraceEvent, Untyped } from '../../src/sim/trace.ts'
import type { Violation } from '../../src/sim/violation.ts'

/**
 * The result of a naive check. With `violated`, the monitor must report a violation, and with `held` it must not.
 * `untested` means that nothing relevant happened, so the monitor must report the claim as neither violated nor held.
 * `borderline` means that the run is within the margin of a deadline or a grace period, so either verdict is accepted.
 */
export type NaiveVerdict = 'violated' | 'held' | 'untested' | 'borderline'

export interface FinishedRun {
  readonly run: Run
  readonly settings: Settings
  /**
   * The trace without the monitors' own `claim.*` events, so an event's `cause` is not an index into it. Times are in
   * µs.
   */
  readonly trace: readonly TraceEvent[]
}

export type NaiveCheck = (finished: FinishedRun) => NaiveVerdict

export interface CrossCheck {
  /** The naive check of each claim, by claim id. */
  readonly claims: Readonly<Record<string, NaiveCheck>>
  /**
   * By claim id: the counts, totals, durations (ms) and nodes that its sentence names although no cited event holds them.
   * Each is computed again here, naively and from the trace.
   */
  readonly derived?: Readonly<Record<string, (violation: Violation<Settings, Untyped>) => readonly (number | string)[]>>
  /**
   * Generates a random request line as a user might type it, without its time: `ask client put x=1`. It should reuse
   * keys, so that requests conflict.
   */
  typedRequest?(random: Random, settings: Settings, variant: string): string
}

export function eventsOf<Type extends TraceEvent['type']>(
  trace: readonly TraceEvent[],
  type: Type,
): (TraceEvent & { readonly type: Type })[] {
  return trace.filter((event): event is TraceEvent & { readonly type: Type } => event.type === type)
}

/** An operation as its client saw it. One that is still open has no outcome, and `end` is Infinity. */
export interface ClientCall {
  readonly id: number
  readonly client: string
  readonly operation: Operation
  readonly start: number
  readonly end: number
  readonly outcome?: Outcome
  readonly value?: Json
}

export function clientCalls(trace: readonly TraceEvent[]): ClientCall[] {
  const completions = new Map(eventsOf(trace, 'operation.completed').map((event) => [event.id, event]))
  return eventsOf(trace, 'operation.invoked').map(({ id, client, operation, t: start }) => {
    const completion = completions.get(id)
    if (!completion) return { id, client, operation, start, end: Number.POSITIVE_INFINITY }
    return { id, client, operation, start, end: completion.t, outcome: completion.outcome, value: completion.value }
  })
}

/** When a fault was active (µs); `to` is Infinity if it never ended. */
export interface FaultPeriod {
  readonly fault: Intervention
  readonly from: number
  readonly to: number
}

/** Returns one period per injected fault or operator action. Requests, restarts and heals are not faults. */
export function faultPeriods({ run, trace }: FinishedRun): FaultPeriod[] {
  const firstAfter = (t: number, times: readonly number[]) => Math.min(...times.filter((other) => other >= t))
  const heals = run.interventions.flatMap((intervention) => (intervention.kind === 'heal' ? [intervention.at] : []))
  // If any node crashes between `from` and `to`, the fault lasts until that node restarts.
  const downUntil = (from: number, to: number) =>
    Math.max(
      to,
      ...eventsOf(trace, 'node.crashed')
        .filter(({ t }) => from <= t && t <= to)
        .map(({ node, t }) => firstAfter(t, restartsOf(node))),
    )
  const restartsOf = (node: string) => eventsOf(trace, 'node.restarted').flatMap((e) => (e.node === node ? [e.t] : []))
  const endOf = (fault: Intervention, from: number): number => {
    if (fault.kind === 'partition' || (fault.kind === 'cut' && fault.to === undefined)) return firstAfter(from, heals)
    const to = 'from' in fault ? (fault.to ?? Number.POSITIVE_INFINITY) : from
    return fault.kind === 'crash' || fault.kind === 'diskFull' ? downUntil(from, to) : to
  }
  return run.interventions.flatMap((fault) => {
    if (fault.kind === 'ask' || fault.kind === 'restart' || fault.kind === 'heal') return []
    const from = 'from' in fault ? fault.from : 'at' in fault ? (fault.at ?? 0) : 0
    return from > run.until ? [] : [{ fault, from, to: endOf(fault, from) }]
  })
}

/** True if no fault was active at any time from `from` to `to` (µs). */
export function isFaultFree(periods: readonly FaultPeriod[], from: number, to: number): boolean {
  return periods.every((period) => period.to < from || period.from > to)
}

/**
 * Returns the verdict of a safety claim: `untested` if there are no cases, `violated` if any case violates it, and
 * otherwise `held`. `cases` are the things that the claim is about, such as completed reads.
 */
export function verdictOver<Case>(cases: readonly Case[], violates: (item: Case) => boolean): NaiveVerdict {
  if (cases.length === 0) return 'untested'
  return cases.some(violates) ? 'violated' : 'held'
}
