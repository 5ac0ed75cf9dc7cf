// The time axis of a diagram of lanes. It keeps the order of events but not their proportions, because a millisecond
// can matter as much as the seconds before it.
import { cumsum, pairs, sort, sum } from 'd3-array'

/** A period that should be at least `width` px wide. */
interface Span {
  readonly from: number
  readonly to: number
  readonly width: number
}

/** How much of the axis follows real time. The remainder is shared equally among the gaps between events. */
const LINEAR_SHARE = 0.25
const WIDENING = { rounds: 50, factor: 1.04 }

/** Returns the x of each of the `times` (µs), of which the last may be Infinity. */
export function createTimeScale(times: readonly number[], spans: readonly Span[], left: number, right: number) {
  const sorted = sort(new Set(times))
  const durations = pairs(sorted, (a, b) => (Number.isFinite(b) ? b - a : 0))
  let weights = durations.map(
    (duration) => (1 - LINEAR_SHARE) / durations.length + (LINEAR_SHARE * duration) / (sum(durations) || 1),
  )
  function xOf(t: number): number {
    const share = weights.length === 0 ? 0.5 : (cumsum([0, ...weights])[sorted.indexOf(t)] ?? 0) / sum(weights)
    return left + share * (right - left)
  }
  for (let round = 0; round < WIDENING.rounds; round++) {
    const narrow = spans.filter(({ from, to, width }) => xOf(to) - xOf(from) < width)
    const isInNarrow = (start: number) => narrow.some(({ from, to }) => start >= from && start < to)
    weights = weights.map((weight, index) => (isInNarrow(sorted[index] as number) ? weight * WIDENING.factor : weight))
  }
  return xOf
}
