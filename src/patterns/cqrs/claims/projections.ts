// Which events each projection has counted. This is worked out from the events delivered to it and from the totals on its
// disk, and not from its own list of counted events.

import { mapValues, withKey } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { SERVICES } from '../parameters.ts'
import { type ReadModels, readModelRecords } from '../protocol/readModel.ts'
import { BATCH_SIZE, type Event, INITIAL_STATE, type State } from '../protocol/stream.ts'
import type { CqrsTrace } from '../protocol/trace.ts'
import { EMPTY_DISK, nextStoreDisk, type StoreDisk } from './storeDisk.ts'

/** One build of a read model. It has counted every event up to `reach`, and those in `beyond`. */
interface Build {
  readonly totals: State
  readonly reach: number
  readonly beyond: SortedMap<true>
}

interface Projection {
  /** By version, the events that were delivered to the node. */
  readonly received: SortedMap<Event>
  readonly builds: SortedMap<Build>
  readonly live: number
  /** Written, but not synced yet. */
  readonly buffer: ReadModels | null
  /** The read models on the disk were lost or corrupted, so a restart begins from nothing. */
  readonly isWiped: boolean
  /** The trace event of the latest change to a read model. */
  readonly lastChange: number
  /** When the live read model began waiting for its next event. */
  readonly behindSince: EventRef | null
}

export interface Projections {
  readonly store: StoreDisk
  readonly byNode: Readonly<Record<string, Projection>>
  /** An event that a read model had counted was delivered again. */
  readonly hasRedelivery: boolean
  readonly countedTwice: readonly number[] | null
}

const NEW_BUILD: Build = { totals: INITIAL_STATE, reach: 0, beyond: SortedMap.EMPTY }
const NEW_PROJECTION: Projection = {
  received: SortedMap.EMPTY,
  builds: SortedMap.EMPTY,
  live: 0,
  buffer: null,
  isWiped: false,
  lastChange: 0,
  behindSince: null,
}

export function noProjections(variant: string): Projections {
  const nodes = variant === 'eventSourcing' ? SERVICES : ['queries']
  const byNode = Object.fromEntries(nodes.map((node) => [node, NEW_PROJECTION]))
  return { store: EMPTY_DISK, byNode, hasRedelivery: false, countedTwice: null }
}

export const hasCounted = ({ reach, beyond }: Build, version: number) => version <= reach || beyond.has(version)
export const liveReach = ({ builds, live }: Projection) => builds.get(live)?.reach ?? 0

export function nextProjections(before: Projections, event: TraceEvent<CqrsTrace>, id: number): Projections {
  const now = { t: event.t, id }
  const store = nextStoreDisk(before.store, event, id)
  if (store !== before.store) return afterStoreChange(before, store, now)
  const node = event.type === 'message.delivered' ? event.to : 'node' in event ? String(event.node) : ''
  const projection = before.byNode[node]
  if (!projection) return before
  const update = (change: Partial<Projection>, others: Partial<Projections> = {}): Projections => {
    const after = { ...projection, ...change }
    // Applying events beyond a gap is not progress: the missing event is still waiting.
    const since = liveReach(after) === liveReach(projection) ? (projection.behindSince ?? now) : now
    const behindSince = liveReach(after) < store.latest.version ? since : null
    return { ...before, ...others, byNode: withKey(before.byNode, node, { ...after, behindSince }) }
  }
  switch (event.type) {
    case 'message.delivered': {
      if (event.message.type !== 'apply') return before
      const { call, build, events = [] } = event.message
      const received = events.reduce((all, one, index) => all.set(call + index + 1, one), projection.received)
      const isRedelivery = hasCounted(projection.builds.get(build) ?? NEW_BUILD, call + 1)
      return update({ received }, { hasRedelivery: before.hasRedelivery || isRedelivery })
    }
    case 'disk.written':
      return update({ buffer: readModelRecords.writtenBy(event) ?? null })
    case 'disk.synced': {
      if (!projection.buffer) return before
      const { builds, isTwice } = commitModels(projection, projection.buffer)
      const countedTwice = before.countedTwice ?? (isTwice ? [projection.lastChange, id] : null)
      const live = projection.buffer.live.build
      return update({ builds, live, buffer: null, isWiped: false, lastChange: id }, { countedTwice })
    }
    case 'disk.lost':
    case 'disk.corrupted':
      return update({ isWiped: true })
    case 'node.restarted':
      return update(projection.isWiped ? NEW_PROJECTION : { buffer: null })
    default:
      return before
  }
}

function afterStoreChange(before: Projections, store: StoreDisk, now: EventRef): Projections {
  if (store.latest === before.store.latest) return { ...before, store }
  const { version } = store.latest
  // A store that has lost its disk uses versions again, for events that no read model has counted.
  const forget = (builds: Projection['builds'], [number, build]: readonly [number, Build]) => {
    if (!hasCounted(build, version)) return builds
    return builds.set(number, {
      ...build,
      reach: Math.min(build.reach, version - 1),
      beyond: build.beyond.delete(version),
    })
  }
  const byNode = mapValues(before.byNode, (projection) => {
    const builds = [...projection.builds].reduce(forget, projection.builds)
    return { ...projection, builds, behindSince: projection.behindSince ?? now }
  })
  return { ...before, store, byNode }
}

function commitModels({ builds: before, received }: Projection, { live, next }: ReadModels) {
  let builds: Projection['builds'] = SortedMap.EMPTY
  let isTwice: boolean = false
  for (const model of next ? [live, next] : [live]) {
    const build = before.get(model.build) ?? NEW_BUILD
    // Without events, the read model is a copy of the store's row.
    const after = received.size === 0 ? copyRow(build, model) : countEvents(build, model, received)
    isTwice ||= after === null
    // A batch that repeats some events still counts the new ones in it.
    const counted = after ?? countEvents(build, model, received, true)
    builds = builds.set(model.build, counted ?? { ...build, totals: model })
  }
  return { builds, isTwice }
}

const copyRow = (build: Build, totals: State): Build =>
  totals.at === build.totals.at ? build : { ...build, totals, reach: totals.at }

/**
 * Explains a read model's new totals by a run of events that ends at its version. They must be uncounted, unless `mayRepeat`.
 * Returns null if there is no such run.
 */
function countEvents(build: Build, totals: State, received: Projection['received'], mayRepeat = false): Build | null {
  let orders = totals.orders - build.totals.orders
  let pieces = totals.pieces - build.totals.pieces
  let from = orders === 0 && pieces === 0 ? totals.at + 1 : null
  for (
    let version = totals.at;
    version > totals.at - BATCH_SIZE && (mayRepeat || !hasCounted(build, version));
    version--
  ) {
    const event = received.get(version)
    if (!event) break
    orders -= event.orders
    pieces -= event.pieces
    if (orders === 0 && pieces === 0) from = version
  }
  if (from === null) return null
  let { reach, beyond } = build
  for (let version = Math.max(from, reach + 1); version <= totals.at; version++) beyond = beyond.set(version, true)
  while (beyond.has(reach + 1)) beyond = beyond.delete(++reach)
  return { totals, reach, beyond }
}
