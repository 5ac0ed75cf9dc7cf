// The reads and writes of a key-value store as an account sees them, and the words for them.

import type { AccessOf } from '../../sim/history/calls.ts'
import type { Json } from '../../sim/json.ts'
import type { Settings } from '../../sim/run.ts'
import type { OperationCompleted, TraceTypes } from '../../sim/trace.ts'
import type { Violation } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { ClientOperation } from './parts.ts'

export interface RegisterCall<T extends TraceTypes = TraceTypes> extends ClientOperation<T> {
  readonly kind: 'read' | 'write'
  readonly key: string
  /** None for a deletion, or for a read that found nothing. Several for a read that returned siblings. */
  readonly values: readonly Json[]
  /** The ids of its first and last events. `end` is Infinity unless it has succeeded. */
  readonly start: number
  readonly end: number
}

/** Every read and write, in order of invocation. */
export function registerCallsOf<T extends TraceTypes>(
  { trace }: Violation<Settings, T>,
  accessOf: AccessOf<T>,
): RegisterCall<T>[] {
  const completions = new Map<number, readonly [OperationCompleted<T>, number]>()
  for (const [id, event] of trace.entries())
    if (event.type === 'operation.completed') completions.set(event.id, [event, id])
  return trace.flatMap((invoked, start) => {
    if (invoked.type !== 'operation.invoked') return []
    const [completed, id] = completions.get(invoked.id) ?? []
    const isOk = completed?.outcome === 'ok'
    const access = accessOf(invoked.operation, isOk ? completed.value : null)
    if (!access) return []
    const values = access.kind === 'read' ? access.values : access.value === null ? [] : [access.value]
    const end = isOk && id !== undefined ? id : Number.POSITIVE_INFINITY
    return { invoked, completed, kind: access.kind, key: access.key, values, start, end }
  })
}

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
