// The monitor of the `no-duplicate-write` objective. A request may write in several steps, but each step only once.
import { atMostOne } from '../../pattern-parts/claims/monitors.ts'
import { exercisedBy, type Monitor } from '../../sim/claim.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { entryId } from '../components/writeLog.ts'
import { type DesignTrace, type Entry, idIn } from '../messages.ts'

export function duplicateWriteMonitor(): Monitor<unknown> {
  return exercisedBy(
    (event) => appliedWrite(event) !== null,
    atMostOne<DesignTrace>((event) => {
      const applied = appliedWrite(event)
      return applied && [applied.write, applied.application]
    }),
  )
}

export interface AppliedWrite {
  readonly node: string
  readonly request: number
  readonly path: string
  /** The same for a write and its duplicates. */
  readonly write: string
  /** Tells them apart. */
  readonly application: string
}

/** A replicated database has applied a write once it is in a log, even if a failover prevents its acknowledgement. */
export function appliedWrite(event: TraceEvent<DesignTrace>): AppliedWrite | null {
  if (event.type === 'disk.written') {
    const position = idIn('entry', event.key)
    const entry = position !== null && (event.value as Entry | null)
    if (!entry) return null
    const { request, path, first, epoch } = entry
    return {
      node: event.node,
      request,
      path,
      write: `${request} ${path} ${first}`,
      application: entryId(epoch, position),
    }
  }
  if (event.type !== 'message.sent' || event.message.type !== 'written') return null
  const { request, path, applied, position } = event.message
  if (!applied || position !== undefined) return null
  return { node: event.from, request, path, write: `${event.from} ${request} ${path}`, application: String(event.id) }
}
