// Produces the text of a statechart: display names for states, and "event [guard]" labels for transitions.
import type { MessageTone, StateStyle } from '../../pattern-api/role.ts'
import type { ChartState, ChartTransition } from '../../sim/machine/statechart.ts'
import type { Language } from '../../text/localizedText.ts'
import type { Labeller, TransitionLabel, TriggerKind } from './boxContent.ts'
import { type StatechartTexts, statechartTexts } from './texts.ts'

/** The information that a pattern declares about a role's states and events. */
export interface RoleMetadata {
  /** Keyed by state path, as it appears in the trace. */
  readonly stateStyles: Readonly<Record<string, StateStyle>>
  /** Keyed by message type. */
  readonly messages: Readonly<Record<string, { readonly tone: MessageTone }>>
  /** The events that an operator can send. */
  readonly actions: Readonly<Record<string, unknown>>
}

export function createLabeller({ stateStyles, messages, actions }: RoleMetadata, lang: Language): Labeller {
  const texts = statechartTexts[lang]
  const triggerKindOf = (name: string): TriggerKind => {
    if (Object.hasOwn(messages, name)) return 'message'
    if (Object.hasOwn(actions, name)) return 'operator'
    // Any other event, apart from a client operation, is a timer firing or a piece of work finishing.
    return name === 'invoke' ? 'operation' : 'timer'
  }
  return {
    anyState: texts.anyState,
    title: ({ path, key, kind, deep }: ChartState) => {
      if (kind === 'history') return deep ? 'H*' : 'H'
      return stateStyles[path]?.title[lang] ?? key
    },
    fullGuard: (transition) => formatGuard(transition, texts, texts.otherwiseWith),
    label: (transition: ChartTransition): TransitionLabel => {
      const { id, trigger } = transition
      const guard = formatGuard(transition, texts, () => texts.otherwise)
      switch (trigger.kind) {
        case 'event': {
          const tone = messages[trigger.name]?.tone ?? null
          return { id, triggerKind: triggerKindOf(trigger.name), tone, trigger: trigger.name, guard }
        }
        case 'after':
          return {
            id,
            triggerKind: 'timer',
            tone: null,
            trigger: texts.after(formatDelay(trigger.delay, texts)),
            guard,
          }
        case 'always':
          if (transition.derived) return { id, triggerKind: 'always', tone: null, trigger: texts.derived, guard }
          return { id, triggerKind: 'always', tone: null, trigger: guard === '' ? texts.always : '', guard }
        case 'done':
          return { id, triggerKind: 'always', tone: null, trigger: texts.done, guard }
        case 'anything':
          return { id, triggerKind: 'message', tone: null, trigger: texts.wildcard, guard }
      }
    },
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

function formatDelay(delay: string, texts: StatechartTexts): string {
  return /^\d+$/.test(delay) ? texts.ms(delay) : delay
}

/** Formats a label on one line. */
export function formatLabel({ trigger, guard }: TransitionLabel): string {
  return [trigger, guard].filter((part) => part !== '').join(' ')
}
