// The format of trace files: one line of JSON per event, with times in ms.
import { US_PER_MS } from './time.ts'
import { isSending, type TraceEvent } from './trace.ts'

/**
 * Formats one line of a trace file, without the line break. Times are in ms, and fields that only the UI needs are
 * omitted. traceHash.ts hashes the same characters, so a change here must be made there too.
 */
export function traceLine(event: TraceEvent): string {
  const { t, type, cause: _, untested: __, instances: ___, ...rest } = event
  const fields: Record<string, unknown> = { t: t / US_PER_MS, type, ...rest }
  if ('due' in event) fields.due = isSending(event) ? undefined : event.due / US_PER_MS
  return JSON.stringify(fields)
}
