// The tactics (see tactic.ts) that a search has found useful so far. As in coverage-guided fuzzing, a tactic joins the
// corpus if its run did something new, and tactics whose runs did something rare are the most likely to be mutated.
import type { Coverage } from '../sim/coverage.ts'
import { pick, type Random } from '../sim/random.ts'
import type { AttemptResult } from './attempt.ts'
import type { Tactic } from './tactic.ts'
import { isStateChange, NEAR_MISS } from './triggers.ts'

export interface Corpus {
  add(tactic: Tactic, result: AttemptResult): void
  /** Picks a tactic that is worth mutating. Returns null if the corpus is empty. */
  pickPromising(random: Random): Tactic | null
  /** Picks a tactic that caused many near misses. Returns null if none caused any. */
  pickNearMiss(random: Random): Tactic | null
  /** Picks a trigger for a new rule. Null means that any trigger will do. */
  pickTrigger(random: Random): string | null
}

interface Entry {
  readonly tactic: Tactic
  readonly features: readonly string[]
}

/** Tournament selection draws this many candidates and takes the best. */
const TOURNAMENT_SIZE = 4
/**
 * The list of tactics that caused near misses is cleared after this many runs, so that one family of fruitless tactics
 * cannot take over the search.
 */
const NEAR_MISS_RESET_RUNS = 100

export function createCorpus(): Corpus {
  const entries: Entry[] = []
  const nearMisses: { readonly tactic: Tactic; readonly count: number }[] = []
  const runsByFeature = new Map<string, number>()
  /** For each trigger, the number of runs in which it occurred and its total number of occurrences. */
  const triggers = new Map<string, { runs: number; count: number }>()
  const nearMissActors = new Set<string>()
  /** True if the trigger comes from a role and state in which some node has had a near miss. */
  const isByNearMissActor = (trigger: string) => [...nearMissActors].some((actor) => trigger.startsWith(`${actor} `))
  let runCount = 0
  const rarity = ({ features }: Entry) =>
    features.reduce((sum, feature) => sum + 1 / (runsByFeature.get(feature) ?? 1), 0)

  return {
    add(tactic, result) {
      const features = featuresOf(result)
      if (features.some((feature) => !runsByFeature.has(feature))) entries.push({ tactic, features })
      for (const actor of result.nearMissActors) nearMissActors.add(actor)
      runCount += 1
      if (runCount % NEAR_MISS_RESET_RUNS === 0) nearMisses.length = 0
      const nearMissCount = result.triggers.get(NEAR_MISS)
      // Record the tactic only if all its rules have a specific trigger. Other rules cause near misses by chance, and
      // cannot reproduce them.
      if (nearMissCount && tactic.rules.every(({ trigger }) => trigger !== null))
        nearMisses.push({ tactic, count: nearMissCount })
      for (const feature of features) runsByFeature.set(feature, (runsByFeature.get(feature) ?? 0) + 1)
      for (const [name, count] of result.triggers) {
        const before = triggers.get(name) ?? { runs: 0, count: 0 }
        triggers.set(name, { runs: before.runs + 1, count: before.count + count })
      }
    },
    pickPromising: (random) => tournament(random, entries, rarity)?.tactic ?? null,
    pickNearMiss: (random) => tournament(random, nearMisses, ({ count }) => count)?.tactic ?? null,
    pickTrigger(random) {
      if (random.chance(10)) return null
      // Prefer triggers that occur in most runs but rarely within each, such as an election rather than a heartbeat.
      const weights = [...triggers].map(([name, { runs, count }]) => {
        // Also favour state changes, and the roles and states that have had a near miss.
        const interest = (isStateChange(name) ? 6 : 1) * (isByNearMissActor(name) ? 6 : 1)
        return [name, (interest * runs) / bitLength(count / runs)] as const
      })
      let remainingWeight = (random.uint32() / 0x1_0000_0000) * weights.reduce((sum, [, weight]) => sum + weight, 0)
      for (const [name, weight] of weights) {
        remainingWeight -= weight
        if (remainingWeight < 0) return name
      }
      return null
    },
  }
}

function tournament<T>(random: Random, candidates: readonly T[], score: (candidate: T) => number): T | null {
  if (candidates.length === 0) return null
  const sample = Array.from({ length: TOURNAMENT_SIZE }, () => pick(random, candidates))
  return sample.reduce((best, candidate) => (score(candidate) > score(best) ? candidate : best))
}

/**
 * A run's features are the transitions that it took and the order of magnitude of each trigger's count, so that ten
 * elections differ from one.
 */
function featuresOf({ coverage, instanceCoverage, triggers }: AttemptResult): string[] {
  const listTransitions = (taken: Coverage, kind: string) =>
    Object.entries(taken).flatMap(([role, times]) => Object.keys(times).map((id) => `${role} ${kind} #${id}`))
  return [
    ...listTransitions(coverage, 'node'),
    ...listTransitions(instanceCoverage, 'instance'),
    ...[...triggers].map(([name, count]) => `${name} ×${bitLength(count)}`),
  ]
}

function bitLength(count: number): number {
  return 32 - Math.clz32(count)
}
