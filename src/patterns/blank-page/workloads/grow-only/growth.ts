// How a total grew over time, and the events that prove each step. Each step covers the earlier ones.
import { partitionPoint } from '../../../../sim/replay/partitionPoint.ts'
import type { SortedMap } from '../../../../sim/sortedMap.ts'
import { covers, type GrowOnlyType } from './dataType.ts'

export interface Step<Total> {
  readonly total: Total
  /** In µs. */
  readonly t: number
  readonly evidence: readonly number[]
}

/** The keys count from 0. */
export type Growth<Total> = SortedMap<Step<Total>>

export function grow<Total>(type: GrowOnlyType<Total>, growth: Growth<Total>, step: Step<Total>): Growth<Total> {
  const latest = growth.last()?.value.total ?? type.empty
  if (covers(type, latest, step.total)) return growth
  return growth.set(growth.size, { ...step, total: type.merge(latest, step.total) })
}

/** The earliest step that `total` does not cover. */
export function findMissedStep<Total>(
  type: GrowOnlyType<Total>,
  growth: Growth<Total>,
  total: Total,
): Step<Total> | undefined {
  return growth.get(partitionPoint(growth.size, (index) => !covers(type, total, growth.get(index)?.total ?? total)))
}
