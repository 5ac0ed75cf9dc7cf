// Shrinks a run that violates a claim: first to fewer interventions (called lines, after their text form), then to
// simpler ones with earlier times and rounder numbers. simplify.ts defines what makes an intervention simpler.
// fast-check could do this, but it needs built-ins that our oldest browsers lack.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { type Intervention, startTime } from '../../sim/intervention.ts'
import type { Run } from '../../sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../sim/time.ts'
import { withValidInterventions } from '../scripts/validInterventions.ts'
import { shiftInTime, shrinkableNumbersOf, simplerAlternatives, TIME_STEPS } from './simplify.ts'

/** What the caller knows about a violation. It includes the time, in µs. */
interface Timed {
  readonly at: number
}

type InRun<Violation> = Violation & { readonly run: Run }

interface ShrinkOptions<Violation> {
  readonly pattern: Pattern
  /** The result uses this seed if the claim is violated with it too. */
  readonly preferredSeed: number
  readonly replaysMax: number
  allows(interventions: readonly Intervention[]): boolean
  /** Simulates a smaller run. Returns null if it no longer violates the claim. */
  replay(run: Run): Promise<Violation | null>
}

/**
 * `lines` returns the smallest schedule so far. If a candidate schedule still violates the claim, `offer` adopts it and
 * returns true.
 */
interface Shrinker {
  lines(): readonly Intervention[]
  offer(lines: readonly Intervention[]): Promise<boolean>
}

/**
 * Shrinks the `initial` violation, and calls `onImprovement` with each smaller counterexample. The last one is the
 * result.
 */
export async function shrink<Violation extends Timed>(
  initial: InRun<Violation>,
  { pattern, preferredSeed, replaysMax, allows, replay }: ShrinkOptions<Violation>,
  onImprovement: (smaller: InRun<Violation>) => void,
): Promise<void> {
  let best = initial
  const replayCache = new Map<string, Violation | null>()

  async function offer(lines: readonly Intervention[], seed = best.run.seed): Promise<boolean> {
    const interventions = lines.toSorted((a, b) => startTime(a) - startTime(b))
    const run = withValidInterventions({ ...best.run, seed, interventions }, pattern)
    const key = JSON.stringify([seed, run.interventions])
    if (!replayCache.has(key) && replayCache.size < replaysMax && allows(run.interventions)) {
      // Replay only a little past the current violation, because a much later one would not be an improvement.
      replayCache.set(
        key,
        await replay({ ...run, until: Math.min(run.until, Math.ceil(best.at * 1.2) + US_PER_S / 2) }),
      )
    }
    const violation = replayCache.get(key)
    if (!violation) return false
    best = { ...violation, run }
    onImprovement(best)
    return true
  }

  const shrinker: Shrinker = { lines: () => best.run.interventions, offer }
  await offer(shrinker.lines().filter((line) => startTime(line) <= best.at))
  await removeLines(shrinker)
  await offer(shrinker.lines(), preferredSeed)
  // Simplifying some lines can make another unnecessary, and removing it can allow more simplification, so repeat.
  for (let count = Number.POSITIVE_INFINITY; shrinker.lines().length < count; await removeLines(shrinker)) {
    count = shrinker.lines().length
    await simplifyLines(shrinker)
    await moveEarlier(shrinker)
    await lowerNumbers(shrinker)
  }
}

async function removeLines(shrinker: Shrinker): Promise<void> {
  const { lines, offer } = shrinker
  // Make one linear pass first, because the search for a block starts over after each one that it removes.
  for (const line of lines().toReversed()) await offer(lines().filter((other) => other !== line))
  let hasRemoved = true
  while (hasRemoved) hasRemoved = await removeBlock(shrinker)
}

/** Removes consecutive lines, since some can only go together. From each line, it tries all the rest, then half, and so on. */
async function removeBlock({ lines, offer }: Shrinker): Promise<boolean> {
  for (let start = 0; start < lines().length; start++)
    for (let count = lines().length - start; count > 0; count = Math.floor(count / 2))
      if (await offer(lines().toSpliced(start, count))) return true
  return false
}

async function simplifyLines({ lines, offer }: Shrinker): Promise<void> {
  for (const [index, line] of lines().entries()) {
    // Once an alternative is adopted, the line has changed and the remaining alternatives are skipped.
    for (const simpler of simplerAlternatives(line))
      if (lines()[index] === line) await offer(lines().with(index, simpler))
  }
}

/**
 * The first fault is never moved before this time, because viewers need to see the healthy system briefly to understand
 * what a fault changes.
 */
const EARLIEST_FAULT_US = 100 * US_PER_MS

/**
 * Moves each line to the earliest round time at which the claim is still violated. Later lines move with it, which
 * preserves their spacing.
 */
async function moveEarlier({ lines, offer }: Shrinker): Promise<void> {
  for (let index = 0; index < lines().length; index++) {
    const before = lines().slice(0, index)
    const after = lines().slice(index)
    const at = startTime(after[0] as Intervention)
    const minimum = Math.min(
      at,
      index === 0 ? EARLIEST_FAULT_US : startTime(before[index - 1] as Intervention) + US_PER_MS,
    )
    await minimizeNumber(at, minimum, TIME_STEPS, (to) =>
      offer([...before, ...after.map((line) => shiftInTime(line, to - at))]),
    )
  }
}

async function lowerNumbers({ lines, offer }: Shrinker): Promise<void> {
  for (let index = 0; index < lines().length; index++) {
    for (const { value, minimum, steps, set } of shrinkableNumbersOf(lines()[index] as Intervention)) {
      const current = lines()
      await minimizeNumber(value, minimum, steps, (to) =>
        offer(current.map((line, position) => (position === index ? set(line, to) : line))),
      )
    }
  }
}

/** Lowers a number as far as the claim is still violated, to a multiple of the coarsest of `steps` that allows it. */
async function minimizeNumber(
  value: number,
  minimum: number,
  steps: readonly number[],
  violates: (value: number) => Promise<boolean>,
): Promise<void> {
  for (const step of steps) {
    const min = Math.ceil(minimum / step)
    // `max` stands for the original value, which is known to violate the claim, even if that value is not a multiple of
    // `step`.
    const max = Math.ceil(value / step)
    if (min * step > value) continue
    const lowest = await bisect(min, max, (count) => violates(count * step))
    if (lowest < max || value % step === 0) return
  }
}

/** Returns a low integer that violates the claim, as `max` does. It tries `min` first, which often works. */
async function bisect(min: number, max: number, violates: (value: number) => Promise<boolean>): Promise<number> {
  if (min === max || (await violates(min))) return min
  let low = min
  let high = max
  while (high - low > 1) {
    const middle = Math.ceil((low + high) / 2)
    if (await violates(middle)) high = middle
    else low = middle
  }
  return high
}
