// Tells harm from chance.

/** Chance takes a count this many standard deviations above its mean in about one run out of forty. */
const DEVIATIONS = 2

/** True if `count` exceeds `usual` by more than chance. If something never happens in the healthy run, once is enough. */
export function isMoreThanChance(count: number, usual: number): boolean {
  return count > usual + DEVIATIONS * Math.sqrt(usual)
}
