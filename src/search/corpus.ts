// What a search has learnt. As in coverage-guided fuzzing, a tactic is kept when its run did something new, and the next
// ones are mostly variations of those whose runs did what is still rare.
import { pick, type Random } from '../sim/random.ts'
import type { Attempted } from './attempt.ts'
import type { Tactic } from './tactic.ts'
import { DANGER, isStateChange } from './triggers.ts'

export interface Corpus {
  learn(tactic: Tactic, attempted: Attempted): void
  /** A tactic worth varying; null before any was tried. */
  promising(random: Random): Tactic | null
  /** A tactic that often brought the claim into danger; null if none did. */
  dangerous(random: Random): Tactic | null
  /** A trigger worth aiming at; null for "any moment". */
  trigger(random: Random): string | null
}

interface Entry {
  readonly tactic: Tactic
  readonly features: readonly string[]
}

/** So many are drawn, and the best of them is taken. */
const TOURNAMENT = 4
/** Runs after which near misses are forgotten, or one family of them that leads nowhere would take over the search. */
const FORGET_EVERY = 100

export function createCorpus(): Corpus {
  const entries: Entry[] = []
  const nearMisses: { readonly tactic: Tactic; readonly count: number }[] = []
  /** In how many runs each feature was seen. */
  const seen = new Map<string, number>()
  /** For each trigger: in how many runs it occurred, and how often in all. */
  const triggers = new Map<string, { runs: number; count: number }>()
  const suspects = new Set<string>()
  const isSuspect = (trigger: string) => [...suspects].some((actor) => trigger.startsWith(`${actor} `))
  let learnt = 0
  const rarity = ({ features }: Entry) => features.reduce((sum, one) => sum + 1 / (seen.get(one) ?? 1), 0)

  return {
    learn(tactic, attempted) {
      const features = featuresOf(attempted)
      if (features.some((one) => !seen.has(one))) entries.push({ tactic, features })
      for (const actor of attempted.suspects) suspects.add(actor)
      learnt += 1
      if (learnt % FORGET_EVERY === 0) nearMisses.length = 0
      const dangers = attempted.triggers.get(DANGER)
      // Faults at any moment cause danger by sheer number, but cannot be made to repeat it.
      if (dangers && tactic.rules.every(({ trigger }) => trigger !== null)) nearMisses.push({ tactic, count: dangers })
      for (const one of features) seen.set(one, (seen.get(one) ?? 0) + 1)
      for (const [name, count] of attempted.triggers) {
        const before = triggers.get(name) ?? { runs: 0, count: 0 }
        triggers.set(name, { runs: before.runs + 1, count: before.count + count })
      }
    },
    promising: (random) => tournament(random, entries, rarity)?.tactic ?? null,
    dangerous: (random) => tournament(random, nearMisses, ({ count }) => count)?.tactic ?? null,
    trigger(random) {
      if (random.chance(10)) return null
      // Best is what happens in most runs, but seldom in each: an election rather than a heartbeat.
      const weights = [...triggers].map(([name, { runs, count }]) => {
        const interest = (isStateChange(name) ? 6 : 1) * (isSuspect(name) ? 6 : 1)
        return [name, (interest * runs) / magnitude(count / runs)] as const
      })
      let left = (random.uint32() / 0x1_0000_0000) * weights.reduce((sum, [, weight]) => sum + weight, 0)
      for (const [name, weight] of weights) {
        left -= weight
        if (left < 0) return name
      }
      return null
    },
  }
}

function tournament<T>(random: Random, all: readonly T[], score: (one: T) => number): T | null {
  if (all.length === 0) return null
  const drawn = Array.from({ length: TOURNAMENT }, () => pick(random, all))
  return drawn.reduce((best, one) => (score(one) > score(best) ? one : best))
}

/** The transitions that a run took, and roughly how often each trigger occurred: ten elections are not one. */
function featuresOf({ coverage, triggers }: Attempted): string[] {
  return [
    ...Object.entries(coverage).flatMap(([role, taken]) => Object.keys(taken).map((id) => `${role} #${id}`)),
    ...[...triggers].map(([name, count]) => `${name} ×${magnitude(count)}`),
  ]
}

/** Number of binary digits. */
function magnitude(count: number): number {
  return 32 - Math.clz32(count)
}
