// Looks up the display names and tones (semantic colours) of a pattern's roles, states and messages. Any `Pattern` is a
// `PatternStyles`.
import type { Pattern } from '../pattern-api/definePattern.ts'
import type { Label, MessageTone, Role, StateStyle, Tone } from '../pattern-api/role.ts'
import { formatValue } from '../sim/formatValue.ts'
import type { Json } from '../sim/json.ts'
import type { NodeSnapshot } from '../sim/replay/nodeSnapshot.ts'
import type { RunSnapshot } from '../sim/replay/runSnapshot.ts'
import type { Language, LocalizedText } from '../text/localizedText.ts'
import { formatNumber } from '../text/numbers.ts'
import { pluralize } from '../text/pluralize.ts'

export interface PatternStyles {
  readonly roles: Readonly<
    Record<
      string,
      Pick<Role, 'title' | 'kind' | 'client' | 'states' | 'fields' | 'values' | 'labels' | 'isRemoved' | 'actions'>
    >
  >
  readonly messages: Pattern['messages']
  readonly operations?: Pattern['operations']
  readonly claims?: readonly { readonly id: string; readonly sentence: LocalizedText }[]
}

/** The style of a node that has not joined the cluster yet, or has left it. */
const AWAY_STYLE: StateStyle = { title: { en: 'not running', fr: 'à l’arrêt' }, tone: 'neutral' }

/** Returns a state's display name and tone. A state without a style is shown under its id. */
export function stateStyleOf(patternStyles: PatternStyles, role: string, state: string): StateStyle {
  const style = patternStyles.roles[role]?.states[state]
  return style ?? (state === 'away' ? AWAY_STYLE : { title: { en: state, fr: state }, tone: 'neutral' })
}

/** Returns a node as the stage shows it. A crashed node that has been removed from its group is no longer a failure. */
export function displayedNode(
  patternStyles: PatternStyles,
  { id, role }: { readonly id: string; readonly role: string },
  snapshot: Pick<RunSnapshot, 'nodes'>,
): NodeSnapshot | undefined {
  const node = snapshot.nodes[id]
  const isRemoved = node?.status === 'crashed' && patternStyles.roles[role]?.isRemoved?.(id, snapshot)
  return isRemoved ? { ...node, status: 'away', state: 'away' } : node
}

export function stateTone(patternStyles: PatternStyles, role: string, state: string): Tone {
  return patternStyles.roles[role]?.states[state]?.tone ?? 'neutral'
}

/** Returns the display name of a role's context field, or the field's key if it has none. */
export function fieldTitle(patternStyles: PatternStyles, role: string, field: string, lang: Language): string {
  return patternStyles.roles[role]?.fields?.[field]?.[lang] ?? field
}

/** Formats the value of a role's context field, with the display names that the role gives to its values. */
export function formatField(
  role: Pick<Role, 'values'> | undefined,
  field: string,
  value: Json,
  lang: Language,
): string {
  const names = role?.values?.[field]
  if (!names || value === null) return formatValue(value)
  const nameOf = (one: Json) => names[String(one)]?.[lang] ?? formatValue(one)
  if (typeof value !== 'object') return nameOf(value)
  return Object.entries(value)
    .map(([key, one]) => `${key}: ${nameOf(one)}`)
    .join(', ')
}

export function messageTone(patternStyles: PatternStyles, type: string): MessageTone {
  return patternStyles.messages[type]?.tone ?? 'news'
}

/** Puts message types in the pattern's order, followed by those that it does not declare. */
export function sortMessageTypes({ messages }: PatternStyles, types: Iterable<string>): string[] {
  const present = new Set(types)
  return [...new Set([...Object.keys(messages).filter((type) => present.has(type)), ...[...present].sort()])]
}

/** A list of several items is replaced by its item count if its text is longer than this many characters. */
const MAX_LIST_CHARS = 8

/**
 * Returns the text that follows the state in a node's label ("term 3" in "leader · term 3"), or '' if there is none.
 */
export function formatLabelSuffix(
  patternStyles: PatternStyles,
  role: string,
  node: Pick<NodeSnapshot, 'state' | 'context'>,
  lang: Language,
): string {
  const percent = lang === 'fr' ? '\u202f%' : '%'
  const parts = (patternStyles.roles[role]?.labels ?? []).flatMap((label) => {
    const { field, title, unit, states } = label
    const value = states?.includes(node.state) === false ? null : node.context[field]
    if (Array.isArray(value)) return formatList(value, label, lang)
    if (value === undefined || value === null || typeof value === 'object') return []
    const text =
      typeof value === 'number' ? formatNumber(value, lang) : formatField(patternStyles.roles[role], field, value, lang)
    return `${title[lang]} ${text}${unit === '%' ? percent : ''}`.trimStart()
  })
  return [...parts, ...Object.entries(node.context.shown ?? {}).map(formatShownField)].join(' · ')
}

/** Formats a field that a learner's program has chosen to show. A long list or object is reduced to its size. */
function formatShownField([name, value]: [string, Json]): string {
  const text = formatValue(value)
  if (text.length <= MAX_LIST_CHARS) return `${name} ${text}`
  return `${name} ${typeof value === 'object' ? `×${Object.keys(value ?? {}).length}` : `${text.slice(0, MAX_LIST_CHARS)}…`}`
}

// Formats a list for a node's label, or its item count if it is too long. A count goes before the noun ("2
// partitions"), because "partitions 2" would read as partition number 2.
function formatList(
  items: readonly unknown[],
  { title, one: singular = title, none, isCounted = false }: Label,
  lang: Language,
): readonly string[] {
  if (items.length === 0) return none ? [none[lang]] : []
  const text = items.join(', ')
  const noun = pluralize(lang, items.length, singular[lang], title[lang])
  const isTooLong = text.length > MAX_LIST_CHARS && items.length > 1
  return [isCounted || isTooLong ? `${items.length} ${noun}` : `${noun} ${text}`]
}
