// Formats JSON values compactly for display. Only nested values keep their quotation marks and braces.
import type { Json } from './json.ts'
import { plainValue } from './plainValue.ts'

/**
 * Returns, for example, "n2:7 n3:6", "n1, n2" or "term:1 index:3, term:4 index:5". Deeper levels are printed as JSON.
 */
export function formatValue(encoded: Json): string {
  const value = plainValue(encoded)
  if (value === null) return '—'
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return value.length === 0 ? '—' : value.map(formatArrayItem).join(', ')
  const entries = Object.entries(value)
  return entries.length === 0 ? '—' : entries.map(([key, field]) => `${key}:${formatNested(field)}`).join(' ')
}

function formatArrayItem(value: Json): string {
  const isFlat = Object.values(value ?? {}).every((field) => typeof field !== 'object')
  return isFlat && !Array.isArray(value) ? formatValue(value) : formatNested(value)
}

function formatNested(value: Json): string {
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : formatValue(value)
}

const SHORT_LENGTH_MAX = 60

/** For a sentence: a long value loses its end. */
export function formatShortValue(value: Json): string {
  const text = formatValue(value)
  return text.length > SHORT_LENGTH_MAX ? `${text.slice(0, SHORT_LENGTH_MAX)}…` : text
}
