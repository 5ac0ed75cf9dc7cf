// Test helpers that simulate a design and read its trace.
import { type RunResult, type RunSpec, simulateSpec } from '../pattern-parts/testing/simulate.ts'
import { eventsOfType } from '../sim/testing.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { Outcome } from '../sim/trace.ts'
import { compileDesign } from './compileDesign.ts'
import type { Design } from './design.ts'
import type { DesignMessage, DesignTrace, Result } from './messages.ts'
import { designOf } from './testing.ts'

export type TestDesign = Parameters<typeof designOf>[0]

export interface DesignRun extends RunResult<DesignTrace> {
  readonly design: Design
  /** The requests that completed, in that order. */
  readonly requests: readonly CompletedRequest[]
  /** Returns the messages of this type that were sent, to the given node if there is one. */
  sent<Type extends DesignMessage['type']>(type: Type, to?: string): Sent<Type>[]
}

export interface CompletedRequest {
  readonly client: string
  readonly startMs: number
  readonly latencyMs: number
  readonly outcome: Outcome
  readonly result: Result | null
}

type Sent<Type> = Extract<DesignMessage, { type: Type }> & Readonly<{ from: string; to: string; atMs: number }>

/** Simulates a design whose network adds no latency, unless it says otherwise. Throws if the run reaches a limit. */
export function runDesign(written: TestDesign, spec: RunSpec): DesignRun {
  const design = designOf({ network: { latencyMs: 0 }, objectives: [], ...written })
  const result = simulateSpec<DesignTrace>(compileDesign(design), spec)
  const { trace } = result
  const last = trace.at(-1)
  if (last?.type === 'limit') throw new Error(`The run reached a limit: ${JSON.stringify(last)}`)
  const startedAt = new Map(eventsOfType(trace, 'operation.invoked').map(({ id, t }) => [id, t]))
  const requests = eventsOfType(trace, 'operation.completed').map(({ id, t, client, outcome, value }) => {
    const startUs = startedAt.get(id) as number
    const latencyMs = (t - startUs) / US_PER_MS
    return { client, startMs: startUs / US_PER_MS, latencyMs, outcome, result: value as Result | null }
  })
  const sent = <Type>(type: Type, recipient?: string) =>
    eventsOfType(trace, 'message.sent')
      .filter(({ message, to }) => message.type === type && to === (recipient ?? to))
      .map(({ message, from, to, t }) => ({ ...message, from, to, atMs: t / US_PER_MS }) as unknown as Sent<Type>)
  return { ...result, design, requests, sent }
}

/** Returns the interventions that send one request from `users` at each of these times. */
export function asksAt(timesMs: readonly number[], args = ''): string[] {
  return timesMs.map((atMs) => `ask users request ${args} at ${atMs}ms`)
}

/** Returns the result of each request: a success, or the cause of its failure. */
export function causesOf({ requests }: Pick<DesignRun, 'requests'>): (string | null)[] {
  return requests.map(({ result }) => (typeof result === 'string' ? result : (result?.cause ?? null)))
}

/** The share of the requests started in this period that succeeded, among those that completed. */
export function successPercent({ requests }: Pick<DesignRun, 'requests'>, fromMs = 0, toMs = Infinity): number {
  const started = requests.filter(({ startMs }) => startMs >= fromMs && startMs < toMs)
  return (100 * started.filter(({ outcome }) => outcome === 'ok').length) / started.length
}
