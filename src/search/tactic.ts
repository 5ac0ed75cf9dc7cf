// A tactic is a seed and a few rules, such as "whenever a server becomes leader, cut it off within 50 ms, for one
// second". The search mutates tactics instead of schedules, because a rule keeps its meaning when an earlier fault
// shifts all later events.
import type { InterventionKind } from '../sim/intervention.ts'
import { pick, type Random } from '../sim/random.ts'
import { NEAR_MISS } from './triggers.ts'

export interface Rule {
  /** The name of the trigger that fires the rule (see triggers.ts), or null for any trigger. */
  readonly trigger: string | null
  readonly kind: InterventionKind
  /** The rule does not fire before this time. */
  readonly fromMs: number
  /** The maximum number of times that the rule fires. */
  readonly times: number
  /** The maximum random delay between the trigger and the start of the fault. */
  readonly withinMs: number
  /** The mean duration of the fault. The actual duration is between 50% and 150% of this. */
  readonly durationMs: number
}

export interface Tactic {
  readonly seed: number
  readonly rules: readonly Rule[]
}

/** The options from which random rules are drawn. */
export interface RuleChoices {
  readonly kinds: readonly InterventionKind[]
  readonly untilMs: number
  /** The typical one-way latency of a message. */
  readonly latencyMs: number
  pickTrigger(random: Random): string | null
}

const RULES_MAX = 4
/** The choices for `Rule.times`. A value is repeated to make it more likely, here and in the lists below. */
const REPEAT_COUNTS = [1, 1, 5, 10, 30]

export function randomTactic(random: Random, choices: RuleChoices): Tactic {
  const rules = Array.from({ length: pick(random, [1, 1, 2, 2, 3]) }, () => randomRule(random, choices))
  // Sometimes give all rules the same trigger and timing, because some failures need two simultaneous faults, such as a
  // lost message and a crash of its sender.
  const { trigger, fromMs, times } = rules[0] as Rule
  const sharedTiming = random.chance(40) && { trigger, fromMs, times }
  return { seed: randomSeed(random), rules: rules.map((rule) => ({ ...rule, ...sharedTiming })) }
}

/** Returns a tactic that only holds back messages (see lateMessage.ts), since other faults tend to hide their effect. */
export function lateMessageTactic(random: Random, choices: RuleChoices): Tactic {
  const durationMs = Math.ceil(choices.untilMs / pick(random, [3, 3, 6, 25]))
  return { seed: randomSeed(random), rules: [{ ...randomRule(random, choices), kind: 'delayMessage', durationMs }] }
}

/** Returns the tactic with a new seed and one rule added, replaced, or changed in one field. */
export function mutateTactic(random: Random, { rules }: Tactic, choices: RuleChoices): Tactic {
  const seed = randomSeed(random)
  const newRule = randomRule(random, choices)
  if (rules.length === 0 || (rules.length < RULES_MAX && random.chance(25))) return { seed, rules: [...rules, newRule] }
  const index = random.int(0, rules.length - 1)
  const field = pick(random, Object.keys(newRule)) as keyof Rule
  const changed = random.chance(20) ? newRule : { ...(rules[index] as Rule), [field]: newRule[field] }
  return { seed, rules: rules.with(index, changed) }
}

/**
 * Returns a variation of the tactic that also injects a fault immediately after each near miss, an event that almost
 * violates the claim (see `NEAR_MISS`).
 */
export function targetNearMisses(random: Random, tactic: Tactic, choices: RuleChoices): Tactic {
  const base = {
    ...tactic,
    rules: tactic.rules.filter(({ trigger }) => trigger !== NEAR_MISS).slice(0, RULES_MAX - 1),
  }
  const { seed, rules } = random.chance(50) ? mutateTactic(random, base, choices) : simplifyTactic(random, base)
  const nearMissRule = { ...randomRule(random, choices), trigger: NEAR_MISS, fromMs: 0, withinMs: 0, times: 10 }
  // Prefer a partition: the messages that the node has just sent are already in flight, and only a partition can still
  // stop them.
  const kind = choices.kinds.includes('partition') && random.chance(60) ? 'partition' : nearMissRule.kind
  // Sometimes replace the other rules with a rule of the same kind, because the kind of fault that completes the
  // violation may also lead to the near miss.
  const setupRule = { ...randomRule(random, choices), kind, fromMs: 0, times: 10, durationMs: nearMissRule.durationMs }
  return { seed, rules: [...(random.chance(40) ? [setupRule] : rules), { ...nearMissRule, kind }] }
}

/** Returns the tactic with a new seed, earlier start times, and possibly one rule fewer. */
export function simplifyTactic(random: Random, { rules }: Tactic): Tactic {
  const fewer = rules.length > 1 && random.chance(60) ? rules.toSpliced(random.int(0, rules.length - 1), 1) : rules
  return { seed: randomSeed(random), rules: fewer.map((rule) => ({ ...rule, fromMs: random.int(0, rule.fromMs) })) }
}

/** Returns a seed that is short enough to type. */
function randomSeed(random: Random): number {
  return random.int(1, 99_999)
}

function randomRule(random: Random, { kinds, untilMs, latencyMs, pickTrigger }: RuleChoices): Rule {
  // Prefer crashes, pauses and partitions: most known counterexamples use them, and they are the easiest to understand.
  const simpleKinds = kinds.filter((kind) => ['crash', 'kill', 'pause', 'partition'].includes(kind))
  return {
    trigger: pickTrigger(random),
    kind: pick(random, random.chance(60) && simpleKinds.length > 0 ? simpleKinds : kinds),
    fromMs: random.chance(60) ? 0 : random.int(0, Math.floor(untilMs / 3)),
    times: pick(random, REPEAT_COUNTS),
    withinMs: Math.ceil(latencyMs * pick(random, [0, 2, 5, 5])),
    // The duration ranges from 2 ms, just enough for a crashed node to lose its in-memory state, to the whole run.
    durationMs: random.chance(12) ? 2 : Math.ceil(untilMs / pick(random, [1, 3, 6, 12, 25, 50, 200])),
  }
}
