// Folds over the trace that follow log lines and orders, for the claims, the metrics, the story and the picture.

import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { SidecarTrace } from '../protocol/trace.ts'
import { lineOf, volumeFields } from '../protocol/volume.ts'

/** Both maps are keyed by line number. */
interface LogLines {
  /** When each line that the collector has not received was written. */
  readonly unshipped: SortedMap<EventRef>
  readonly received: SortedMap<true>
}

export const logLines: TraceFold<LogLines, SidecarTrace> = {
  start: { unshipped: SortedMap.EMPTY, received: SortedMap.EMPTY },
  next: (before, event, id) => {
    let { unshipped, received } = before
    if (event.type === 'disk.synced' && event.node === 'volume') {
      for (const line of event.keys.map(lineOf))
        if (!received.has(line) && !unshipped.has(line)) unshipped = unshipped.set(line, { t: event.t, id })
    } else if (event.type === 'message.delivered' && event.message.type === 'logs') {
      for (const line of event.message.lines) {
        unshipped = unshipped.delete(line)
        received = received.set(line, true)
      }
    } else return before
    return { unshipped, received }
  },
}

/** The lines that this event removes from the volume. */
export function removedLines(event: TraceEvent<SidecarTrace>): readonly number[] {
  const isRemoval = (event.type === 'disk.erased' || event.type === 'disk.lost') && event.node === 'volume'
  return isRemoval ? event.keys.map(lineOf) : []
}

interface Executions {
  /** By order, the id of the trace event that first executed it. */
  readonly first: SortedMap<number>
  /** Executions beyond the first one of each order. */
  readonly duplicates: number
}

/** The service executes an order when it sends a `response`. An `error` means that it did nothing. */
export function executedOrder(event: TraceEvent<SidecarTrace>): number | null {
  if (event.type !== 'message.sent' || event.from !== 'service') return null
  return event.message.type === 'response' ? event.message.call : null
}

export const executions: TraceFold<Executions, SidecarTrace> = {
  start: { first: SortedMap.EMPTY, duplicates: 0 },
  next: (before, event, id) => {
    const order = executedOrder(event)
    if (order === null) return before
    const { first, duplicates } = before
    return first.has(order) ? { first, duplicates: duplicates + 1 } : { first: first.set(order, id), duplicates }
  },
}

/** Totals since the start of the run. */
export interface Totals {
  readonly failed: number
  /** Calls that the client has sent straight to the service's proxy. */
  readonly bypasses: number
  readonly lines: LogLines
  /** Log lines that were removed from the volume before the collector received them. */
  readonly lost: number
}

export const totals: TraceFold<Totals, SidecarTrace> = {
  start: { failed: 0, bypasses: 0, lines: logLines.start, lost: 0 },
  next: (before, event, id) => {
    if (event.type === 'operation.completed' && event.outcome !== 'ok') return { ...before, failed: before.failed + 1 }
    if (event.type === 'message.sent' && event.from === 'client' && event.to === 'sidecar2')
      return { ...before, bypasses: before.bypasses + 1 }
    const lostLines = removedLines(event).filter((line) => before.lines.unshipped.has(line))
    if (lostLines.length > 0) {
      const unshipped = lostLines.reduce((left, line) => left.delete(line), before.lines.unshipped)
      return { ...before, lines: { ...before.lines, unshipped }, lost: before.lost + lostLines.length }
    }
    const lines = logLines.next(before.lines, event, id)
    return lines === before.lines ? before : { ...before, lines }
  },
}

export const countLostLines = (trace: Iterable<TraceEvent<TraceTypes>>): number => foldTrace(totals, trace).lost

/** A crashed volume shows no context, but its disk survives. */
export function linesOnVolume({
  nodes: { volume },
}: {
  readonly nodes: Readonly<Record<string, NodeSnapshot>>
}): number {
  return volumeFields.of(volume).lines ?? Object.keys(volume?.disk ?? {}).length
}
