// A fold over the trace: the throughput of the producers and of each group, and how often each record was processed.
import { range } from 'd3-array'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { addWrite, type WrittenRecords } from './writtenRecords.ts'

/** Stands for all the producers, beside the group ids. */
export const PRODUCERS = 'producers'

export interface Progress {
  /** The offset after the last one processed. */
  readonly end: number
  /** The latest offsets that were processed twice. */
  readonly repeated: readonly number[]
  /** The latest offsets before `end` that have not been processed. */
  readonly skipped: readonly number[]
}

const NO_PROGRESS: Progress = { end: 0, repeated: [], skipped: [] }

export interface Activity {
  /** By group or `PRODUCERS`, the number of records in each recent second. */
  readonly counts: Readonly<Record<string, Readonly<Record<number, number>>>>
  /** By consumer, its latest batch. A retried write has the same number, and counts once. */
  readonly batches: Readonly<Record<string, number>>
  /** By group and partition: `g1.0`. */
  readonly progress: Readonly<Record<string, Progress>>
  readonly written: WrittenRecords
}

/** Rates are averaged over this many complete seconds. */
const WINDOW_S = 2
const MAX_OFFSETS = 32

export const activityFold: TraceFold<Activity, LogTrace> = {
  start: { counts: {}, batches: {}, progress: {}, written: {} },
  next,
}

function next(activity: Activity, event: TraceEvent<LogTrace>): Activity {
  if (event.type === 'operation.invoked') return count(activity, PRODUCERS, 1, event.t)
  if (event.type !== 'message.delivered' || event.message.type !== 'WRITE') return activity
  const { batch, group, partition, offset, records } = event.message
  if (activity.batches[event.from] === batch) return activity
  const batches = { ...activity.batches, [event.from]: batch }
  const counted = { ...count(activity, group, records.length, event.t), batches }
  const { written, repeated, reused } = addWrite(activity.written, event.message)
  const reader = `${group}.${partition}`
  const before = activity.progress[reader] ?? NO_PROGRESS
  const end = offset + records.length
  // A consumer that has been replaced may still process what its successor skipped.
  const stillSkipped = before.skipped.filter((each) => each < offset || (each >= end && reused.length === 0))
  const progress = {
    // A reused offset means that the log was truncated, so the records after it are new too.
    end: reused.length > 0 ? end : Math.max(before.end, end),
    repeated: [...before.repeated.filter((each) => !reused.includes(each)), ...repeated].slice(-MAX_OFFSETS),
    skipped: [...stillSkipped, ...range(Math.max(before.end, offset - MAX_OFFSETS), offset)].slice(-MAX_OFFSETS),
  }
  return { ...counted, written, progress: { ...activity.progress, [reader]: progress } }
}

export function progressOf({ progress }: Activity, group: string, partition: number): Progress {
  return progress[`${group}.${partition}`] ?? NO_PROGRESS
}

function count(activity: Activity, series: string, records: number, t: number): Activity {
  const second = Math.floor(t / US_PER_S)
  const before = activity.counts[series] ?? {}
  const recent = Object.entries(before).filter(([each]) => Number(each) >= second - WINDOW_S)
  const counts = { ...Object.fromEntries(recent), [second]: (before[second] ?? 0) + records }
  return { ...activity, counts: { ...activity.counts, [series]: counts } }
}

/** Records per second at time `t` (µs), rounded. Null during the first second. */
export function rateOf({ counts }: Activity, series: string, t: number): number | null {
  const second = Math.floor(t / US_PER_S)
  const span = Math.min(WINDOW_S, second)
  let total = 0
  for (let back = 1; back <= span; back++) total += counts[series]?.[second - back] ?? 0
  return span === 0 ? null : Math.round(total / span)
}
