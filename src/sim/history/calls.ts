// Extracts the client-visible history from a trace: which call read or wrote which key, and when it was invoked and
// completed. The register checks in this folder build on it.

import type { Json } from '../json.ts'
import { EMPTY, lookUp, type PersistentMap, put, without } from '../persistentMap.ts'
import type { TraceEvent, TraceTypes, Untyped } from '../trace.ts'

/**
 * A read or write of one register in a key-value store. Writing null deletes the key. Values are compared by their
 * JSON. If the same value is written more than once, a read of it may have seen any of those writes. A read may return
 * several values (siblings) or none.
 */
export type Access =
  | { readonly kind: 'write'; readonly key: string; readonly value: Json }
  | { readonly kind: 'read'; readonly key: string; readonly values: readonly Json[] }

/**
 * Maps one of a pattern's operations to an access, or to null if it does not touch a register. `value` is the
 * operation's result, and is null until it completes. The kind, the key and the written value must not depend on it.
 */
export type AccessOf<T extends TraceTypes = Untyped> = (
  operation: T['operation'],
  value: T['result'] | null,
) => Access | null

/**
 * A pending or completed access. `invoked` and `completed` are trace event ids, which order events even within one µs.
 */
export interface Call {
  readonly operation: number
  readonly kind: Access['kind']
  readonly key: string
  readonly client: string
  readonly invoked: number
  readonly invokedUs: number
  /** The value written (none for a delete), or the values returned by a completed read. Each is a JSON string. */
  readonly values: readonly string[]
  /**
   * Infinity unless the call has succeeded. As in Jepsen, a call that is pending or has an unknown outcome may take
   * effect at any time after its invocation, or never.
   */
  readonly completed: number
}

/** The invocation or completion of a call. */
export type CallEvent = { readonly phase: 'invoked' | 'ok' | 'fail' | 'unknown'; readonly call: Call }

/** Calls that have been invoked but have not completed, by operation id. */
export type PendingCalls = PersistentMap<{ readonly call: Call; readonly operation: TraceTypes['operation'] }>

export const NO_PENDING_CALLS: PendingCalls = EMPTY

/** Updates the pending calls with a trace event. Returns null if the event neither invokes nor completes an access. */
export function trackCall<T extends TraceTypes>(
  pending: PendingCalls,
  event: TraceEvent<T>,
  id: number,
  accessOf: AccessOf<T>,
): { readonly pending: PendingCalls; readonly callEvent: CallEvent } | null {
  if (event.type === 'operation.invoked') {
    const access = accessOf(event.operation, null)
    if (!access) return null
    const { client, operation } = event
    const call: Call = {
      operation: event.id,
      kind: access.kind,
      key: access.key,
      client,
      invoked: id,
      invokedUs: event.t,
      values: valuesOf(access),
      completed: Number.POSITIVE_INFINITY,
    }
    return { pending: put(pending, String(event.id), { call, operation }), callEvent: { phase: 'invoked', call } }
  }
  if (event.type !== 'operation.completed') return null
  const entry = lookUp(pending, String(event.id))
  if (!entry) return null
  const { call, operation } = entry
  const remaining = without(pending, String(event.id))
  if (event.outcome !== 'ok') return { pending: remaining, callEvent: { phase: event.outcome, call } }
  const access = accessOf(operation, event.value)
  const values = access ? valuesOf(access) : []
  return { pending: remaining, callEvent: { phase: 'ok', call: { ...call, values, completed: id } } }
}

function valuesOf(access: Access): string[] {
  const values = access.kind === 'read' ? access.values : access.value === null ? [] : [access.value]
  return values.map((value) => JSON.stringify(value))
}
