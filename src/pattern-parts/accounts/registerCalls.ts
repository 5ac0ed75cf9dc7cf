// The reads and writes of a key-value store as an account sees them.

import type { AccessOf } from '../../sim/history/calls.ts'
import type { Json } from '../../sim/json.ts'
import type { Settings } from '../../sim/run.ts'
import type { OperationCompleted, TraceTypes } from '../../sim/trace.ts'
import type { Violation } from '../../sim/violation.ts'
import type { ClientOperation } from './events.ts'

export interface RegisterCall<T extends TraceTypes = TraceTypes> extends ClientOperation<T> {
  readonly kind: 'read' | 'write'
  readonly key: string
  /** None for a deletion, or for a read that found nothing. Several for a read that returned siblings. */
  readonly values: readonly Json[]
  /** The ids of its first and last events. `end` is Infinity unless it has succeeded. */
  readonly start: number
  readonly end: number
}

/** Every read and write, in order of invocation. */
export function registerCallsOf<T extends TraceTypes>(
  { trace }: Violation<Settings, T>,
  accessOf: AccessOf<T>,
): RegisterCall<T>[] {
  const completions = new Map<number, readonly [OperationCompleted<T>, number]>()
  for (const [id, event] of trace.entries())
    if (event.type === 'operation.completed') completions.set(event.id, [event, id])
  return trace.flatMap((invoked, start) => {
    if (invoked.type !== 'operation.invoked') return []
    const [completed, id] = completions.get(invoked.id) ?? []
    const isOk = completed?.outcome === 'ok'
    const access = accessOf(invoked.operation, isOk ? completed.value : null)
    if (!access) return []
    const values = access.kind === 'read' ? access.values : access.value === null ? [] : [access.value]
    const end = isOk && id !== undefined ? id : Number.POSITIVE_INFINITY
    return { invoked, completed, kind: access.kind, key: access.key, values, start, end }
  })
}
