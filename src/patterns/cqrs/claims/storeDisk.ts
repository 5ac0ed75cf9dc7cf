// What the store has made durable, read from its disk writes: a fold for the claims about the stream.
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { DiskWritten, TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { type Event, eventRecords, INITIAL_STATE, replay, type State, snapshotRecords } from '../protocol/stream.ts'

interface Write {
  readonly event: DiskWritten
  readonly id: number
}

export interface StoreDisk {
  /** Written, but not synced yet. */
  readonly buffer: readonly Write[]
  /** The trace events of the operator's corrections. */
  readonly corrections: SortedMap<true>
  /** The latest durable append: its version, the version that it was decided on, and its trace event. */
  readonly latest: { readonly version: number; readonly seen: number; readonly id: number }
  /** The trace event of the latest durable write. */
  readonly lastWrite: number
  /** The first event is kept apart from the running totals of the others, because a correction may overwrite it. */
  readonly first: readonly Event[]
  readonly totals: SortedMap<State>
  readonly snapshot: State | null
}

export const EMPTY_DISK: StoreDisk = {
  buffer: [],
  corrections: SortedMap.EMPTY,
  latest: { version: 0, seen: 0, id: 0 },
  lastWrite: 0,
  first: [],
  totals: SortedMap.EMPTY,
  snapshot: null,
}

export function nextStoreDisk(disk: StoreDisk, event: TraceEvent<TraceTypes>, id: number): StoreDisk {
  if (event.type === 'intervention' && event.text.startsWith('do store correct'))
    return { ...disk, corrections: disk.corrections.set(id, true) }
  if (!('node' in event) || event.node !== 'store') return disk
  switch (event.type) {
    case 'disk.written':
      return { ...disk, buffer: [...disk.buffer, { event, id }] }
    case 'disk.synced':
      return disk.buffer.reduce(commit, { ...disk, buffer: [] })
    case 'node.crashed':
      return { ...disk, buffer: [] }
    case 'disk.lost':
      return { ...disk, snapshot: null }
    default:
      return disk
  }
}

function commit(before: StoreDisk, { event: { key, value, cause = -1 }, id }: Write): StoreDisk {
  const disk = { ...before, lastWrite: id }
  const snapshot = snapshotRecords.read(key, value)
  // Without events, the record called "snapshot" is the row, and it names the version that it was decided on.
  if (snapshot?.seen !== undefined) return { ...disk, latest: { version: snapshot.at, seen: snapshot.seen, id } }
  if (snapshot) return { ...disk, snapshot }
  const record = eventRecords.read(key, value)
  if (!record) return disk
  const latest = { version: Number(key), seen: record.seen, id }
  if (key === '1') {
    const isOverwrite = disk.corrections.has(cause) && disk.first.length > 0
    return { ...disk, first: [record], ...(!isOverwrite && { latest }) }
  }
  const total = replay(disk.totals.get(latest.version - 1) ?? INITIAL_STATE, [record])
  return { ...disk, latest, totals: disk.totals.set(latest.version, total) }
}

/** What all the events from the first one up to this version add up to. */
export function replayUpTo({ first, totals }: StoreDisk, version: number): Omit<State, 'at'> {
  return version === 0 ? INITIAL_STATE : replay(totals.get(version) ?? INITIAL_STATE, first)
}

export function equalsReplay(disk: StoreDisk, state: State): boolean {
  const { orders, pieces } = replayUpTo(disk, state.at)
  return state.orders === orders && state.pieces === pieces
}
