import { finalStates, type RunResult, scriptRunner } from '../../pattern-parts/testing/simulate.ts'
import type { Settings } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { TWO_BANKS } from './content/situations.ts'
import pattern from './pattern.ts'
import { isLogKey, logRecords } from './protocol/log.ts'

export const VARIANTS = ['presumed-nothing', 'presumed-abort'] as const

export const ALL_HELD = { atomic: 'held', 'money-conserved': 'held', decides: 'held' }

const runScript = scriptRunner(pattern, { parameters: TWO_BANKS })

/** By default there are two banks and no background traffic. Every message takes 20 ms, and every forced write 5 ms. */
export const simulate = (variant: string, script: readonly string[], untilMs: number, parameters: Settings = {}) =>
  summarize(runScript(script, untilMs, { variant, parameters }))

/** Adds the nodes' final states and the transfers' outcomes. */
export function summarize<Result extends RunResult>(result: Result) {
  return { ...result, ends: finalStates(result.trace), outcomes: outcomes(result.trace) }
}

/** Counts the forced log writes of each node. */
export function forced(trace: readonly TraceEvent<TraceTypes>[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const event of trace) {
    if (event.type === 'disk.synced' && event.keys.some(isLogKey)) counts[event.node] = (counts[event.node] ?? 0) + 1
  }
  return counts
}

/** Log records in the order they were written: `p1 prepared`, with `!` where a forced write immediately followed. */
export function records(trace: readonly TraceEvent<TraceTypes>[]): string[] {
  return trace.flatMap((event, at) => {
    const written = logRecords.writtenBy(event)
    if (event.type !== 'disk.written' || !written) return []
    const later = trace.slice(at + 1).find((other) => 'node' in other && other.node === event.node && isDisk(other))
    const next = later?.type === 'disk.written' && !isLogKey(later.key) ? 'disk.synced' : later?.type
    return [`${event.node} ${written.record}${next === 'disk.synced' ? '!' : ''}`]
  })
}

const isDisk = ({ type }: TraceEvent<TraceTypes>) => type === 'disk.written' || type === 'disk.synced'

/** `ok`, `fail funds`, `unknown` for each completed transfer, with its time in ms. */
function outcomes(trace: readonly TraceEvent<TraceTypes>[]): string[] {
  return trace.flatMap((event) => {
    if (event.type !== 'operation.completed') return []
    const value = event.value === null ? '' : ` ${event.value}`
    return [`${event.outcome}${value} @${Math.round(event.t / US_PER_MS)}`]
  })
}
