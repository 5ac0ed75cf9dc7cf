// Reads the response to the single request that each story follows.
import type { Instant, RunInstant } from '../../../../pattern-api/walkthrough.ts'
import type { Gathered } from '../../../../pattern-parts/roles/gatherTrace.ts'
import type { Combined, CompositionTrace } from '../../protocol/trace.ts'

export const REQUEST_MS = 1000
export const SEND_REQUEST = `ask client request at ${REQUEST_MS}ms`

/** Empty if the request has failed or is still pending. */
export function responseOf({ trace }: RunInstant<CompositionTrace>): Partial<Gathered<Combined>> {
  for (const event of trace) if (event.type === 'operation.completed') return event.value ?? {}
  return {}
}

export function hasResponded({ nodes, t }: RunInstant): boolean {
  return t > REQUEST_MS * 1000 && nodes.client?.state === 'idle'
}

export const twinOf = (now: Instant<CompositionTrace>): RunInstant<CompositionTrace> => now.twin ?? now

/** Rounded to one decimal. */
export const toSeconds = (ms: number) => Math.round(ms / 100) / 10
