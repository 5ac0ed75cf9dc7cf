// Helpers that run the store and summarize its traces in tests.

import {
  finalStates,
  type RunResult,
  type RunSpec,
  scriptRunner,
  simulateSituation,
  simulateSpec,
  situationSpec,
} from '../../pattern-parts/testing/simulate.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { NO_REPAIRS } from './content/situations.ts'
import pattern from './pattern.ts'
import { keyField, type ShownVersion, valuesOf } from './protocol/fields.ts'

export const simulate = (spec: RunSpec): RunResult => simulateSpec(pattern, spec)

/** Run a script on a store that has no repair mechanism, or only hinted handoff. */
export const simulateScript = scriptRunner(pattern, { parameters: NO_REPAIRS })
export const simulateWithHints = scriptRunner(pattern, { parameters: { ...NO_REPAIRS, hintedHandoff: true } })

/** Simulates a situation, with optional changes. */
export function situation(id: string, changes?: Partial<RunSpec>): RunResult {
  if (!changes) return simulateSituation(pattern, id)
  const found = situationSpec(pattern, id)
  return simulate({ ...found, ...changes, parameters: { ...found.parameters, ...changes.parameters } })
}

/** `client put x=1 ok`, `client2 get x: [1,2]` for each operation that ended, in order. */
export function outcomes(trace: readonly TraceEvent[]): string[] {
  const invoked = new Map<number, string>()
  return trace.flatMap((event) => {
    if (event.type === 'operation.invoked') {
      const { type, key, value } = event.operation
      invoked.set(event.id, `${event.client} ${type} ${key}${type === 'put' ? `=${value}` : ''}`)
    }
    if (event.type !== 'operation.completed') return []
    const result =
      event.outcome === 'ok' && event.value !== null ? `: ${JSON.stringify(event.value)}` : ` ${event.outcome}`
    return [`${invoked.get(event.id)}${result}`]
  })
}

export const readsIn = (trace: readonly TraceEvent[]) => outcomes(trace).filter((outcome) => outcome.includes('get'))

/** Each replica's values for a key at the end of the trace. Replicas without a value are omitted. */
export function finalValues(trace: readonly TraceEvent[], key: string): Record<string, unknown[]> {
  const nodes = Object.entries(finalStates(trace)).flatMap(([node, fields]) => {
    const versions = fields[keyField(key)] as ShownVersion[] | undefined
    return versions ? [[node, valuesOf(versions)]] : []
  })
  return Object.fromEntries(nodes)
}
