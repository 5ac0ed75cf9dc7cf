// Measures work that goes on after a client has its response, such as an event on its way to a consumer. Times are in µs.
import type { Finding } from '../../pattern-api/impact.ts'
import { EMPTY, entriesIn, lookUp, type PersistentMap, put, without } from '../../sim/persistentMap.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

export interface Backlog {
  /** When each unfinished item began. */
  readonly open: PersistentMap<number>
  /** An item that is finished stays so, even if a duplicate arrives. */
  readonly finished: PersistentMap<true>
  /** The finished item that took longest. */
  readonly slowest: { readonly began: number; readonly duration: number }
}

/** Each function returns the keys of the items that the event begins or finishes, if any. */
interface BacklogEvents<T extends TraceTypes> {
  begunBy(event: TraceEvent<T>): readonly string[] | undefined | false
  finishedBy(event: TraceEvent<T>): readonly string[] | undefined | false
}

export const NO_BACKLOG: Backlog = { open: EMPTY, finished: EMPTY, slowest: { began: 0, duration: 0 } }

export function beginItem(backlog: Backlog, key: string, t: number): Backlog {
  const isKnown = lookUp(backlog.open, key) !== undefined || lookUp(backlog.finished, key)
  return isKnown ? backlog : { ...backlog, open: put(backlog.open, key, t) }
}

export function finishItem({ open, finished, slowest }: Backlog, key: string, t: number): Backlog {
  const began = lookUp(open, key) ?? t
  return {
    open: without(open, key),
    finished: put(finished, key, true),
    slowest: t - began > slowest.duration ? { began, duration: t - began } : slowest,
  }
}

export function backlogFold<T extends TraceTypes>({ begunBy, finishedBy }: BacklogEvents<T>): TraceFold<Backlog, T> {
  return {
    start: NO_BACKLOG,
    next(before, event) {
      let backlog = before
      for (const key of begunBy(event) || []) backlog = beginItem(backlog, key, event.t)
      for (const key of finishedBy(event) || []) backlog = finishItem(backlog, key, event.t)
      return backlog
    },
  }
}

/** Clauses, as in a `Finding`. */
export interface BacklogTexts {
  /** "26 events have not reached the warehouse yet". */
  behind(count: number): LocalizedText
  /** "events took up to 3.2 s to reach the warehouse". `findBacklog` adds the control run's figure. */
  caughtUp(duration: number): LocalizedText
}

/** An item is late once it has taken this much longer than any item of the control run. */
const LATE_RATIO = 1.5
const LATE_MARGIN = 300 * US_PER_MS

export const lateAfter = (usual: number): number => usual * LATE_RATIO + LATE_MARGIN

/** `behind` while an item is late, and `slower` once the late ones are finished. Otherwise, returns nothing. */
export function findBacklog(t: number, run: Backlog, control: Backlog, texts: BacklogTexts): Finding | undefined {
  const waits = (backlog: Backlog) => entriesIn(backlog.open).map(([, began]) => t - began)
  const usual = waits(control).reduce((a, b) => Math.max(a, b), control.slowest.duration)
  const limit = lateAfter(usual)
  const open = waits(run)
  if (open.some((wait) => wait > limit)) return { kind: 'behind', what: texts.behind(open.length), size: open.length }
  const { began, duration } = run.slowest
  if (duration <= limit) return undefined
  const { en, fr } = texts.caughtUp(duration)
  const before = formatDuration(control.slowest.duration)
  const what = { en: `${en} instead of ${before.en}`, fr: `${fr} au lieu de ${before.fr}` }
  return { kind: 'slower', what, size: duration, at: began + duration / 2 }
}
