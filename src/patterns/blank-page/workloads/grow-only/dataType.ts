// Broadcast and the counter both replicate something that only grows: the G-Set and the G-Counter of Shapiro et al.,
// "A comprehensive study of Convergent and Commutative Replicated Data Types" (2011). This folder judges either one.
import type { Json } from '../../../../sim/json.ts'
import type { Operation } from '../../../../sim/trace.ts'

/** `Total` is the combined effect of some writes. */
export interface GrowOnlyType<Total> {
  /** The name of the operation that writes. The other one is `read`. */
  readonly write: string
  readonly empty: Total
  apply(total: Total, write: Operation): Total
  /** The contract has already checked the type of a read's result. */
  fromRead(result: Json): Total
  /** The smallest total that covers both. */
  merge(a: Total, b: Total): Total
  /** A number that shows that `total` does not cover `expected`: a missing value, or the higher count. */
  findShortfall(total: Total, expected: Total): number | undefined
  /** A value that a read lists more than once. */
  findRepeat?(result: Json): number | undefined
}

export function covers<Total>(type: GrowOnlyType<Total>, total: Total, expected: Total): boolean {
  return type.findShortfall(total, expected) === undefined
}
