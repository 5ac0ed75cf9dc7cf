// Tests a remedy under more traffic, where timeouts and retries can turn a passing overload into a lasting collapse.
// Source: Bronson et al., "Metastable Failures in Distributed Systems" (HotOS 2021).
import type { Design } from '../../../designer/design.ts'
import { WINDOW_US } from '../../../designer/objectives/successWindows.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { FAULT_FROM_US, spikeEndUs } from '../faults.ts'
import { factorsOf, findHeadroom, holds, largestFactor, trySpike } from '../headroom.ts'
import type { Table } from '../table.ts'
import * as texts from './remedyTexts.ts'

/** Serving fewer requests is a cost below this share of what the design served. */
export const SAME_SHARE = 0.9
/** With more retries, serving less than this share is a retry storm, even if it ends with the spike. */
const STORM_SHARE = 0.5
/** The short spike is up to this many times the long one. */
const STEEPNESS = 3
const SHORT_SPIKE_US = 2 * US_PER_S

const attemptsOf = ({ connections }: Design): number =>
  connections.reduce((sum, { retry }) => sum + (retry?.attempts ?? 1), 0)

/** Returns what the remedy costs, or null if it collapses under a spike from which the design recovers. */
export async function testUnderTraffic(table: Table, remedied: Design): Promise<LocalizedText[] | null> {
  const { design } = table
  const { factor, spikeFactor } = await findHeadroom(table)
  const factors = factorsOf(design)
  const searchDown = (tried: number[], passes: (one: number) => Promise<boolean>) =>
    largestFactor(tried, passes, tried.length - 1)
  // A long spike and a short, steep one, each the largest that the design survives.
  const spikes = [
    { toUs: spikeEndUs(design), tried: [...factors.filter((one) => one < spikeFactor), spikeFactor] },
    { toUs: FAULT_FROM_US + SHORT_SPIKE_US, tried: factors.filter((one) => one <= STEEPNESS * spikeFactor) },
  ]
  const losses: LocalizedText[] = []
  let largest = 1
  for (const { toUs, tried } of spikes) {
    const steeper = tried.filter((one) => one > largest)
    largest = await searchDown(steeper, async (one) => (await trySpike(table, design, one, toUs)).recovers === true)
    if (largest === 1) continue
    const [before, after] = await Promise.all([
      trySpike(table, design, largest, toUs),
      trySpike(table, remedied, largest, toUs),
    ])
    if (!after.recovers || after.finalUs > before.finalUs + WINDOW_US) return null
    if (attemptsOf(remedied) > attemptsOf(design) && after.succeeded < STORM_SHARE * before.succeeded) return null
    if (after.succeeded < SAME_SHARE * before.succeeded)
      losses.push(texts.servesFewer(largest, before.succeeded, after.succeeded))
  }
  if (factor <= 1) return losses.slice(0, 1)
  const held = await searchDown(
    factors.filter((one) => one <= factor),
    (one) => holds(table, remedied, one),
  )
  return [held < factor ? texts.holdsLess(factor, held) : texts.holdsAsMuch(factor), ...losses.slice(0, 1)]
}
