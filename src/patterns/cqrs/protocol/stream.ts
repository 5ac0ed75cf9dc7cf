// An append-only stream of events or, without event sourcing, a single row that each change overwrites. Appends follow
// KurrentDB's rules (docs.rs/eventstore, ExpectedRevision): an append with an outdated expected version is rejected,
// and a resent one is recognized as a duplicate.
// Simplified: there is one stream, the store takes the snapshots and keeps only the last, and versions start at 1.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'

/**
 * An order or a correction. `seen` is the version that it was validated against, and `call` identifies its command.
 */
export type Event = Readonly<Record<'call' | 'seen' | 'orders' | 'pieces', number>>

/** The totals of the first `at` events. `at` is also the version. */
export type State = Readonly<Record<'at' | 'orders' | 'pieces', number>>

/** The maximum number of events delivered to a projection in one message. */
export const BATCH_SIZE = 10

export const INITIAL_STATE: State = { at: 0, orders: 0, pieces: 0 }

export function replay(from: State, events: readonly Omit<State, 'at'>[]): State {
  const sum = (of: 'orders' | 'pieces') => events.reduce((total, event) => total + event[of], from[of])
  return { at: from.at + events.length, orders: sum('orders'), pieces: sum('pieces') }
}

export interface Stream {
  /** Null without event sourcing. `snapshot` is then the row, together with its latest change. */
  readonly events: readonly Event[] | null
  readonly snapshot: State & Partial<Event>
}

/** An event is stored under its version. */
export const eventRecords = diskRecords<Event>((key) => /^\d+$/.test(key))
export const snapshotRecords = diskRecords<Stream['snapshot']>((key) => key === 'snapshot')

export const versionOf = ({ events, snapshot }: Stream) => events?.length ?? snapshot.at

/** The snapshot and the later events that make up the state at version `upTo`. */
export function loadStream({ events, snapshot }: Stream, upTo: number): { base: State; events: readonly Event[] } {
  const { at, orders, pieces } = snapshot.at <= upTo ? snapshot : INITIAL_STATE
  return { base: { at, orders, pieces }, events: events?.slice(at, upTo) ?? [] }
}

interface AppendSettings {
  readonly expectedVersion: boolean
  readonly snapshotEvery: number
}

interface Appended {
  readonly stream: Stream
  readonly at: number
  readonly effects: readonly Effect[]
}

/** Returns null on a version conflict. Without event sourcing, `row` is the new state. */
export function append(stream: Stream, event: Event, settings: AppendSettings, row?: State): Appended | null {
  const at = versionOf(stream) + 1
  if (settings.expectedVersion) {
    const known = stream.events ? stream.events[event.seen] : stream.snapshot
    if (known?.call === event.call) return { stream, at: event.seen + 1, effects: [] }
    if (event.seen !== at - 1) return null
  }
  if (!stream.events) {
    const snapshot = { ...event, ...(row ?? replay(stream.snapshot, [event])), at }
    return { stream: { events: null, snapshot }, at, effects: [snapshotRecords.write('snapshot', snapshot), SYNC] }
  }
  const now = { ...stream, events: [...stream.events, event] }
  const every = settings.snapshotEvery
  if (every === 0 || at % every > 0) return { stream: now, at, effects: [eventRecords.write(String(at), event), SYNC] }
  const { base, events } = loadStream(now, at)
  const snapshot = replay(base, events)
  return {
    stream: { ...now, snapshot },
    at,
    effects: [eventRecords.write(String(at), event), snapshotRecords.write('snapshot', snapshot), SYNC],
  }
}
