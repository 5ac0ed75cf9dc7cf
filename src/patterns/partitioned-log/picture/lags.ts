// Each group’s lag, in records and in time, from its committed offsets to the high watermarks. Charts and metrics share it.
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { brokerFields, leaderLogsIn } from '../protocol/broker/fields.ts'
import { commitsIn } from '../protocol/controller/fields.ts'

/** The log end offset at time `t` (µs). */
interface Mark {
  readonly end: number
  readonly t: number
}

export interface Lags {
  readonly hw: Readonly<Record<string, number>>
  /** By group and partition. */
  readonly committed: Readonly<Record<string, number>>
  /** By partition, oldest first, at most one per 100 ms. A mark is dropped once every group has committed past it. */
  readonly marks: Readonly<Record<string, readonly Mark[]>>
}

export const NO_LAGS: Lags = { hw: {}, committed: {}, marks: {} }

const MARK_US = 100_000

/** The lags after `event`. Returns the same object if the event does not affect them. */
export function nextLags(lags: Lags, event: TraceEvent<TraceTypes>, groups: readonly string[]): Lags {
  if (event.type !== 'node.context') return lags
  const logs = leaderLogsIn(brokerFields.changedBy(event))
  const commits = commitsIn(event)
  if (logs.length === 0 && commits.length === 0) return lags
  const hw = { ...lags.hw }
  const committed = { ...lags.committed }
  const marks = { ...lags.marks }
  for (const [partition, log] of logs) {
    hw[partition] = log.hw
    marks[partition] = withMark(marks[partition] ?? [], log.end, event.t)
  }
  for (const [group, partition, offset] of commits) {
    committed[`${group}.${partition}`] = offset
    const minCommitted = Math.min(...groups.map((one) => committed[`${one}.${partition}`] ?? 0))
    const known = marks[partition] ?? []
    const firstNeeded = known.findIndex(({ end }) => end > minCommitted)
    if (firstNeeded > 0) marks[partition] = known.slice(firstNeeded)
  }
  return { hw, committed, marks }
}

function withMark(marks: readonly Mark[], end: number, t: number): readonly Mark[] {
  const last = marks[marks.length - 1]
  if (last && end <= last.end) return marks
  return last && t - last.t < MARK_US ? [...marks.slice(0, -1), { end, t: last.t }] : [...marks, { end, t }]
}

/** A group's total lag, its largest lag in one partition, and when its oldest waiting record was appended (µs). */
export function lagOf({ hw, committed, marks }: Lags, group: string) {
  let total = 0
  let worst = 0
  let since: number | null = null
  for (const [partition, end] of Object.entries(hw)) {
    const offset = committed[`${group}.${partition}`] ?? 0
    if (offset >= end) continue
    total += end - offset
    worst = Math.max(worst, end - offset)
    const oldest = marks[partition]?.find((mark) => mark.end > offset)?.t
    if (oldest !== undefined && (since === null || oldest < since)) since = oldest
  }
  return { total, worst, since }
}
