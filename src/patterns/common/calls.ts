// The operations that a client has under way: a part of what it knows, for machines made of rules (ruled.ts).
import type { Act } from './acts.ts'
import type { Reaction } from './ruled.ts'

export interface Calls<Call> {
  /** By its id, what the client knows of each operation without an answer. */
  readonly open: Readonly<Record<number, Call>>
}

/** The operation ends with these acts, and `now` changes besides; nothing where it had ended before. */
export function ended<Context extends Calls<unknown>>(
  { open }: Context,
  id: number,
  acts: readonly Act[],
  now: Partial<Omit<Context, 'open'>> = {},
): Reaction<Context> {
  return id in open ? { now: { open: without(open, id), ...now } as Partial<Context>, acts } : {}
}

/** `{ ...record, [key]: value }`, for what runs at every step: engines take a slow path for a computed key in a literal. */
export function withKey<T>(record: Readonly<Record<string, T>>, key: string, value: T): Record<string, T> {
  const copy = { ...record }
  copy[key] = value
  return copy
}

/** The record without what stands under the key. */
export function without<T>(record: Readonly<Record<string, T>>, key: string | number): Record<string, T> {
  const { [String(key)]: _, ...others } = record
  return others
}

// Each step asks several times, and in an outage thousands may be open.
let counted = { open: {}, count: 0 }

export function countOf({ open }: Calls<unknown>): number {
  if (counted.open !== open) counted = { open, count: Object.keys(open).length }
  return counted.count
}

/** The states of a client, as `ruled` takes them: `idle`, or the other one while something is under way. */
export const idleOr = (waiting: string) => ({
  states: { idle: 'nothingOpen', [waiting]: 'somethingOpen' },
  conditions: {
    nothingOpen: (context: Calls<unknown>) => countOf(context) === 0,
    somethingOpen: (context: Calls<unknown>) => countOf(context) > 0,
  },
})
