/** Returns the number between `low` and `high` that is nearest to `value`. If the bounds cross, `low` wins. */
export function clamp(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(value, high))
}
