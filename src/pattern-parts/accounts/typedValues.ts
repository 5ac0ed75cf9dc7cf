// The words for keys and values, which users can type.
import type { Json } from '../../sim/json.ts'
import type { LocalizedText } from '../../text/localizedText.ts'

const MAX_LETTERS = 12
const MAX_VALUES = 3
const MAX_LABEL_LETTERS = 14

function clip(text: string, maxLetters: number): string {
  const letters = [...text]
  return letters.length > maxLetters ? `${letters.slice(0, maxLetters - 1).join('')}…` : text
}

/** A key or a value for a sentence. Users can type any, of any length. */
export function formatTyped(value: Json): string {
  if (typeof value === 'number') return String(value)
  const text = clip(typeof value === 'string' ? value : JSON.stringify(value), MAX_LETTERS)
  // Without quotes, such a value would seem to end the sentence.
  return /[.?!]$/.test(text) ? `"${text}"` : text
}

/** "x=1", "x=1|2" for siblings, or "x=∅" without a value. */
export function formatEntry(key: string, values: readonly Json[]): string {
  const shown = values.slice(0, MAX_VALUES).map(formatTyped).join('|') || '∅'
  return `${formatTyped(key)}=${shown}${values.length > MAX_VALUES ? '|…' : ''}`
}

/** The same, short enough to follow a verb in a label. */
export const entryLabel = (key: string, values: readonly Json[]) => clip(formatEntry(key, values), MAX_LABEL_LETTERS)

/** The start of a sentence in the past tense. */
export function describeRead(client: string, key: string, values: readonly Json[]): LocalizedText {
  const entry = formatEntry(key, values)
  if (values.length > 0) return { en: `@${client} read ${entry}`, fr: `@${client} a lu ${entry}` }
  const name = formatTyped(key)
  return { en: `@${client} found no value for ${name}`, fr: `@${client} n’a trouvé aucune valeur pour ${name}` }
}
