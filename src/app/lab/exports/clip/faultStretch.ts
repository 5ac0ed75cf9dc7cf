// The part of a run that shows its faults and their outcome. Times are in µs.
import type { RequestLog } from '../../../../impact/status/requestLog.ts'
import type { StatusChange } from '../../../../impact/status/statusHistory.ts'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { isFaultIn } from '../../../../pattern-api/faultActions.ts'
import type { Stretch } from '../../../../runs/links/excerpt.ts'
import { type Intervention, startTime } from '../../../../sim/intervention.ts'
import { categoryOf } from '../../../../sim/interventionCategory.ts'
import type { Run } from '../../../../sim/run.ts'
import { US_PER_MS } from '../../../../sim/time.ts'

/** In shares of the pattern's default run, which reflects its pace: how much precedes the first fault… */
const LEAD_IN = 0.03
/** …and how long after the last fault or repair the clip may end. */
const WAITS = [0.1, 0.2, 0.4, 0.7]

interface Outcome {
  /** The last instant that can be shown. */
  readonly endUs: number
  /** When claims are violated. */
  readonly violationsUs: readonly number[]
  readonly history: { readonly changes: readonly StatusChange[]; readonly requests: RequestLog } | null
}

export function faultsAndRepairsOf({ interventions }: Run, pattern: Pattern): Intervention[] {
  return interventions.filter((line) => isFaultIn(pattern, line) || categoryOf(line) === 'repair')
}

/** It ends as soon as waiting longer would show no other level, and a request has succeeded at that level if any does. A run without a fault is shown whole. */
export function findFaultStretch(run: Run, pattern: Pattern, { endUs, violationsUs, history }: Outcome): Stretch {
  const times = faultsAndRepairsOf(run, pattern)
    .flatMap((line) => ('from' in line && line.to !== undefined ? [line.from, line.to] : startTime(line)))
    .filter((t) => t < endUs)
  if (times.length === 0) return { fromUs: 0, toUs: endUs }
  const shift = (t: number, share: number) => Math.round(t / US_PER_MS + share * pattern.untilMs) * US_PER_MS
  const fromUs = Math.max(0, shift(Math.min(...times), -LEAD_IN))
  const lastUs = Math.max(...times, ...violationsUs.filter((t) => t <= endUs))
  const horizonUs = Math.min(endUs, shift(lastUs, 1))
  const settledUs =
    history?.changes.findLast(({ t, level }, index, changes) => t <= horizonUs && level !== changes[index - 1]?.level)
      ?.t ?? 0
  const { endedAt = [], marks = [] } = history?.requests ?? {}
  const servedUs = endedAt.find(
    (t, index) => t > Math.max(settledUs, lastUs) && t <= horizonUs && marks[index] === 'succeeded',
  )
  const toUs = WAITS.map((share) => shift(lastUs, share)).find((t) => t >= (servedUs ?? settledUs)) ?? horizonUs
  return { fromUs, toUs: Math.min(toUs, horizonUs) }
}
