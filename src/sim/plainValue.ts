// A learner's messages and records keep their Maps, Sets and infinite numbers in the trace, as `{ $map }`, `{ $set }` and
// `{ $number }` (see sandbox/guestRuntime.ts). Users should not see that encoding.
import type { Json } from './json.ts'

/** For display: a Set becomes an array, and a Map an object. */
export function plainValue(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(plainValue)
  const { $map, $set, $number } = value as Readonly<Record<string, Json>>
  if (typeof $number === 'string') return $number
  if (Array.isArray($set)) return plainValue($set)
  const entries = Array.isArray($map) ? $map.filter(Array.isArray) : Object.entries(value)
  return Object.fromEntries(
    entries.map(([key, part = null]) => [typeof key === 'string' ? key : JSON.stringify(key), plainValue(part)]),
  )
}
