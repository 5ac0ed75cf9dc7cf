// The tools, their options, and which of them a run offers.
import type { InterventionKind } from '../../../sim/intervention.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'

export const TOOLS = [
  'select',
  'crash',
  'slow',
  'pause',
  'cut',
  'partition',
  'heal',
  'drop',
  'delay',
  'duplicate',
  'skew',
  'disk',
  'fail',
  'traffic',
] as const

export type ToolKind = (typeof TOOLS)[number]

/** A tool and, if the user has chosen one, its option. */
export interface Tool {
  readonly kind: ToolKind
  readonly choice?: string
}

export const SELECT_TOOL: Tool = { kind: 'select' }

/** What the tools need to know about the run. A `node` may also be a host or a zone. */
export interface Toolset {
  /** A challenge has brief link faults and no combined gestures, since its solutions and its marks count on that. */
  readonly isChallenge: boolean
  /** True if a fault of this kind can affect something in the run. */
  offers(kind: InterventionKind): boolean
  /** Returns the reason why a fault of this kind would not affect the node, or null if it can. */
  whyUnaffected(kind: InterventionKind, node: string): LocalizedText | null
  /** Returns the reason why nothing can happen to a node that has crashed. */
  whyDown(node: string): LocalizedText
  /** The nodes that Slow first slows down by a factor. It delays the messages of the others. */
  readonly busyNodes: readonly string[]
}

/** For a stage without tools. */
export const NO_TOOLS: Toolset = {
  isChallenge: false,
  offers: () => false,
  whyUnaffected: () => null,
  whyDown: () => ({ en: '', fr: '' }),
  busyNodes: [],
}

const SLOW_FACTORS = ['2', '4', '10'] as const

/** The options of each tool, in ascending order. A number is a percentage, a factor or a duration in ms. */
export const TOOL_CHOICES = {
  slow: ['+100', '+400', '+2000', ...SLOW_FACTORS, 'once'],
  cut: ['both', 'one'],
  drop: ['20', '30', '50', '100'],
  delay: ['100', '300', '1000', 'reorder'],
  duplicate: ['20', '50', '100'],
  skew: ['behind', 'ahead', 'slow', 'fast'],
  disk: ['lose', 'corrupt', 'full', 'slow'],
  fail: ['30', '60', '100'],
  traffic: ['2', '5', '10', 'rise'],
} as const satisfies Partial<Record<ToolKind, readonly string[]>>

type Choices = Partial<Record<ToolKind, readonly string[]>>

const CHALLENGE_CHOICES: Choices = { ...TOOL_CHOICES, slow: [...SLOW_FACTORS, 'once'], drop: ['20', '50', '100'] }

/** A tool's default is the first of these that is available, or else its first option. */
const DEFAULTS: Choices = {
  slow: ['+400', '4'],
  drop: ['30'],
  delay: ['300'],
  duplicate: ['50'],
  skew: ['ahead', 'fast'],
  fail: ['60'],
  traffic: ['5'],
}

export function choicesOf(kind: ToolKind, { isChallenge, offers }: Toolset): string[] {
  const choices: Choices = isChallenge ? CHALLENGE_CHOICES : TOOL_CHOICES
  return (choices[kind] ?? []).filter((choice) => kindsOfChoice(kind, choice).some(offers))
}

/** Returns the default among some of a tool's options. */
export function defaultChoiceOf(kind: ToolKind, choices: readonly string[]): string | undefined {
  return DEFAULTS[kind]?.find((choice) => choices.includes(choice)) ?? choices[0]
}

/** Returns the option that the user has chosen, or else the default that suits `node`, or the whole run. */
export function choiceOf({ kind, choice }: Tool, toolset: Toolset, node?: string): string {
  if (choice !== undefined) return choice
  const choices = choicesOf(kind, toolset)
  const isBusy = node === undefined ? toolset.busyNodes.length > 0 : toolset.busyNodes.includes(node)
  if (kind === 'slow' && isBusy && choices.includes('4')) return '4'
  return defaultChoiceOf(kind, choices) ?? ''
}

/** Returns the kinds of line that the tool's option adds or, if it has no `choice`, those of all its options. */
export function interventionKindsOf({ kind, choice }: Tool, toolset: Toolset): readonly InterventionKind[] {
  const choices = choice !== undefined || !(kind in TOOL_CHOICES) ? [choice ?? ''] : choicesOf(kind, toolset)
  return choices.flatMap((option) => kindsOfChoice(kind, option))
}

export function isToolOffered(tool: Tool, toolset: Toolset): boolean {
  return tool.kind === 'select' || interventionKindsOf(tool, toolset).some(toolset.offers)
}

const DISK_KINDS: Readonly<Record<string, InterventionKind>> = {
  corrupt: 'diskCorrupt',
  full: 'diskFull',
  slow: 'diskSlow',
}

function kindsOfChoice(kind: ToolKind, choice: string): readonly InterventionKind[] {
  switch (kind) {
    case 'select':
      return []
    case 'slow':
      return [choice === 'once' ? 'slowCall' : choice.startsWith('+') ? 'delay' : 'slow']
    case 'drop':
      return ['drop', 'dropMessage']
    case 'delay':
      return choice === 'reorder' ? ['reorder'] : ['delay', 'delayMessage']
    case 'skew':
      return [choice === 'ahead' || choice === 'behind' ? 'skew' : 'drift']
    case 'disk':
      return [DISK_KINDS[choice] ?? 'diskLose']
    default:
      return [kind]
  }
}
