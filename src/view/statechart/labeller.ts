// Produces the text of a statechart: its role's words for states and arrows, and "event [guard]" for transitions.
import type { ArrowWords, StateStyle } from '../../pattern-api/role.ts'
import type { ChartState, ChartTransition } from '../../sim/machine/statechart.ts'
import type { Language } from '../../text/localizedText.ts'
import { type Arrow, isBareArrow } from './arrows.ts'
import { type StatechartTexts, statechartTexts } from './texts.ts'

export interface ChartContent {
  /** Keyed by state path, as it appears in the trace. */
  readonly states: Readonly<Record<string, StateStyle>>
  readonly arrows?: ArrowWords | undefined
}

/** Each function returns '' if there is nothing to say. */
export interface Labeller {
  readonly anyState: string
  readonly title: (state: ChartState) => string
  /** Says when a reducer is in this state. */
  readonly condition: (state: ChartState) => string
  readonly words: (arrow: Arrow) => string
  /** Returns a transition's guard, in square brackets. */
  readonly guard: (transition: ChartTransition) => string
  /** Returns a transition's event and guard, where an `[else]` also names the guards that it negates. */
  readonly code: (transition: ChartTransition) => string
}

export function createLabeller({ states, arrows = {} }: ChartContent, lang: Language): Labeller {
  const texts = statechartTexts[lang]
  const code = (transition: ChartTransition) =>
    `${formatTrigger(transition, texts)} ${formatGuard(transition, texts, texts.otherwiseWith)}`.trim()
  return {
    anyState: texts.anyState,
    title: ({ path, key, kind, deep }) => {
      if (kind === 'history') return deep ? 'H*' : 'H'
      return states[path]?.title[lang] ?? key
    },
    condition: ({ path, condition: guard }) => {
      const condition = states[path]?.condition
      if (guard === null || condition === null) return ''
      return condition?.[lang] ?? `[${guard}]`
    },
    words: (arrow) => {
      if (isBareArrow(arrow)) return ''
      return arrows[keyOfWords(arrow, arrows)]?.[lang] ?? arrow.transitions.map(code).join(', ')
    },
    guard: (transition) => formatGuard(transition, texts, () => texts.otherwise),
    code,
  }
}

/** Returns the key under which an arrow's words are, or should be. */
export function keyOfWords({ id, target, transitions }: Arrow, words: ArrowWords): string {
  const isTopLevel = transitions.every(({ source }) => source === '')
  return isTopLevel && !(id in words) ? `* -> ${target}` : id
}

function formatTrigger({ trigger, derived, guard, earlierGuards }: ChartTransition, texts: StatechartTexts): string {
  switch (trigger.kind) {
    case 'event':
      return trigger.name
    case 'after':
      return texts.after(/^\d+$/.test(trigger.delay) ? texts.ms(trigger.delay) : trigger.delay)
    case 'always':
      if (derived) return texts.derived
      return guard === null && earlierGuards.length === 0 ? texts.always : ''
    case 'done':
      return texts.done
    case 'anything':
      return texts.wildcard
  }
}

/** Returns the guard in square brackets, or ''. `formatElse` words the branch that follows several guards. */
function formatGuard(
  { guard, earlierGuards }: ChartTransition,
  texts: StatechartTexts,
  formatElse: (negations: string) => string,
): string {
  if (guard !== null) return `[${guard}]`
  if (earlierGuards.length === 0) return ''
  const negations = earlierGuards.map((name) => texts.not(name.includes(' ') ? `(${name})` : name)).join(', ')
  return `[${earlierGuards.length === 1 ? negations : formatElse(negations)}]`
}
