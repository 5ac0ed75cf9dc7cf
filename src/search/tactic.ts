// A tactic is a seed and a few rules such as "whenever a server becomes leader, cut it off within 50 ms, for a second".
// The search varies tactics, not schedules: a rule keeps its meaning when an earlier fault shifts everything after it.
import type { InterventionKind } from '../sim/intervention.ts'
import { pick, type Random } from '../sim/random.ts'
import { DANGER } from './triggers.ts'

export interface Rule {
  /** Name of the trigger that sets it off (triggers.ts); null: any. */
  readonly trigger: string | null
  readonly kind: InterventionKind
  /** It does not strike before this moment, nor more often than `times`. */
  readonly fromMs: number
  readonly times: number
  /** The fault begins at most so long after the trigger, and lasts for about `lastsMs`. */
  readonly withinMs: number
  readonly lastsMs: number
}

export interface Tactic {
  readonly seed: number
  readonly rules: readonly Rule[]
}

/** What rules are drawn from. */
export interface Choices {
  readonly kinds: readonly InterventionKind[]
  readonly untilMs: number
  /** The usual one-way trip of a message. */
  readonly latencyMs: number
  trigger(random: Random): string | null
}

const RULES_MAX = 4
const TIMES = [1, 1, 5, 10, 30]

export function randomTactic(random: Random, choices: Choices): Tactic {
  const rules = Array.from({ length: pick(random, [1, 1, 2, 2, 3]) }, () => randomRule(random, choices))
  // Some failures need two faults at one moment: a message is lost, and its sender crashes.
  const { trigger, fromMs, times } = rules[0] as Rule
  const together = random.chance(40) && { trigger, fromMs, times }
  return { seed: randomSeed(random), rules: rules.map((rule) => ({ ...rule, ...together })) }
}

/** The tactic with another seed, and one rule added, replaced, or changed in one respect. */
export function mutated(random: Random, { rules }: Tactic, choices: Choices): Tactic {
  const [seed, fresh] = [randomSeed(random), randomRule(random, choices)]
  if (rules.length === 0 || (rules.length < RULES_MAX && random.chance(25))) return { seed, rules: [...rules, fresh] }
  const index = random.int(0, rules.length - 1)
  const field = pick(random, Object.keys(fresh)) as keyof Rule
  const changed = random.chance(20) ? fresh : { ...(rules[index] as Rule), [field]: fresh[field] }
  return { seed, rules: rules.with(index, changed) }
}

/** A variation of the tactic that also strikes at once wherever the claim is in danger. */
export function pouncing(random: Random, tactic: Tactic, choices: Choices): Tactic {
  const others = { ...tactic, rules: tactic.rules.filter(({ trigger }) => trigger !== DANGER).slice(0, RULES_MAX - 1) }
  const { seed, rules } = random.chance(50) ? mutated(random, others, choices) : simplified(random, others)
  const pounce = { ...randomRule(random, choices), trigger: DANGER, fromMs: 0, withinMs: 0, times: 10 }
  // What the node has just sent is on its way: only a partition still stops it.
  const kind = choices.kinds.includes('partition') && random.chance(60) ? 'partition' : pounce.kind
  // The fault that finishes it off may well be the one that leads there.
  const alike = { ...randomRule(random, choices), kind, fromMs: 0, times: 10, lastsMs: pounce.lastsMs }
  return { seed, rules: [...(random.chance(40) ? [alike] : rules), { ...pounce, kind }] }
}

/** The tactic with another seed, starting sooner and perhaps with a rule less. */
export function simplified(random: Random, { rules }: Tactic): Tactic {
  const fewer = rules.length > 1 && random.chance(60) ? rules.toSpliced(random.int(0, rules.length - 1), 1) : rules
  return { seed: randomSeed(random), rules: fewer.map((rule) => ({ ...rule, fromMs: random.int(0, rule.fromMs) })) }
}

/** Short enough to type. */
function randomSeed(random: Random): number {
  return random.int(1, 99_999)
}

function randomRule(random: Random, { kinds, untilMs, latencyMs, trigger }: Choices): Rule {
  // Most known counterexamples are made of these, and they are the easiest to understand.
  const plain = kinds.filter((kind) => kind === 'crash' || kind === 'pause' || kind === 'partition')
  return {
    trigger: trigger(random),
    kind: pick(random, random.chance(60) && plain.length > 0 ? plain : kinds),
    fromMs: random.chance(60) ? 0 : random.int(0, Math.floor(untilMs / 3)),
    times: pick(random, TIMES),
    withinMs: Math.ceil(latencyMs * pick(random, [0, 2, 5, 5])),
    // From a blink, in which a node only loses its memory, to the rest of the run.
    lastsMs: random.chance(12) ? 2 : Math.ceil(untilMs / pick(random, [1, 3, 6, 12, 25, 50, 200])),
  }
}
