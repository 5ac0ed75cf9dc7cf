// The server merges the devices' writes, numbers them in order of arrival, and sends each device what it lacks. It purges
// tombstones after a grace period, like Cassandra's `gc_grace_seconds`.

import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { DAY_MS, type SyncSettings } from '../parameters.ts'
import type { SyncRequest, SyncResponse } from './messages.ts'
import { EMPTY_LIST, LIST_KEY, listFields, listRecord } from './storedList.ts'
import { type PurgeTimer, send, startTimer } from './trace.ts'
import {
  addVersion,
  compareVectors,
  type Entries,
  hasConflict,
  isDeleted,
  isPurged,
  mergeVectors,
  type Vector,
  type Version,
  type Versions,
} from './versions.ts'

type Stored = {
  readonly entries: Entries
  /** The sequence numbers of the latest change, and of the latest tombstone that has been purged. */
  readonly place: number
  readonly forgotten: number
  /** How many writes have arrived from each device. This identifies the writes in a late message as old. */
  readonly knows: Vector
}

interface Server extends Stored {
  readonly settings: SyncSettings
  readonly variant: string
}

export const serverFields = shownFields((server: Server) => ({
  ...listFields.show(server),
  forgotten: server.forgotten,
}))

const persist = ({ entries, place, forgotten, knows }: Stored): readonly Effect[] => [
  listRecord.write(LIST_KEY, { entries, place, forgotten, knows }),
  SYNC,
]

const isSameVersion = (one: Version, other: Version) => compareVectors(one.knew, other.knew) === 'equal'

function sync(server: Server, { message, from, now: came }: Received<SyncRequest>): HandlerResult<Server> {
  const { settings, variant, forgotten } = server
  const entries: Record<string, Versions> = { ...server.entries }
  let { place, knows } = server
  for (const [key, versions] of Object.entries(message.entries))
    for (const version of versions) {
      const { value, knew } = version
      knows = mergeVectors(knows, knew)
      // A version that arrived earlier is ignored, since it may have been deleted and purged. Without `freshCopy`, the
      // server merges it again, which is how a deleted item is resurrected.
      const arrivedEarlier = version.place !== null || Number(knew[from]) <= (server.knows[from] ?? 0)
      const isMergedAgain = version.place !== null && value !== null && !settings.freshCopy
      if (arrivedEarlier && !isMergedAgain) continue
      const local = entries[key] ?? []
      const updated = addVersion(local, { ...version, place: place + 1, came }, !settings.versionVectors)
      if (updated === local || local.some((one) => isSameVersion(one, version))) continue
      entries[key] = updated
      place += 1
    }
  const whole = settings.freshCopy && message.place < forgotten
  const isMissing = (version: Version, remote: Versions) =>
    variant === 'incremental'
      ? Number(version.place) > message.place
      : !remote.some((one) => isSameVersion(one, version) && one.place === version.place)
  // An item is sent with all its versions. A change is always answered, even if its item has been purged in the meantime.
  const changes = Object.keys({ ...entries, ...message.entries }).flatMap((key) => {
    const local = entries[key] ?? []
    const remote = message.entries[key] ?? []
    const isWanted = remote.some((one) => one.place === null) || local.some((one) => whole || isMissing(one, remote))
    return isWanted ? [[key, local] as const] : []
  })
  const response: SyncResponse = {
    type: 'changes',
    place,
    forgotten,
    whole,
    knows,
    entries: Object.fromEntries(changes),
  }
  if (place === server.place && compareVectors(knows, server.knows) === 'equal')
    return { effects: [send(from, response)] }
  const stored = { entries, place, forgotten, knows }
  return { update: stored, effects: [...persist(stored), send(from, response)] }
}

/** Purges expired tombstones, except those that are part of a conflict. */
function purgeTombstones(
  { entries, place, knows, settings, ...server }: Server,
  { now: today }: PurgeTimer,
): HandlerResult<Server> {
  const nextPurge = startTimer(DAY_MS, 'newDay')
  const oldest = today - settings.graceTime * DAY_MS
  const old = Object.entries(entries).filter(
    ([, versions]) => isDeleted(versions) && versions.every(({ came }) => Number(came) <= oldest),
  )
  if (old.length === 0) return { effects: [nextPurge] }
  const forgotten = Math.max(
    server.forgotten,
    ...old.flatMap(([, tombstones]) => tombstones.map((tombstone) => Number(tombstone.place))),
  )
  const remaining = Object.fromEntries(Object.entries(entries).filter(([, versions]) => !isPurged(versions, forgotten)))
  const stored = { entries: remaining, place, forgotten, knows }
  return { update: stored, effects: [...persist(stored), nextPurge] }
}

export const serverMachine = reducerMachine<Server, Received<SyncRequest> | PurgeTimer, SyncSettings>({
  id: 'server',
  start: ({ disk, settings, variant }) => {
    const { entries, place, forgotten = 0, knows } = listRecord.read(LIST_KEY, disk[LIST_KEY]) ?? EMPTY_LIST
    return { settings, variant, entries, place, forgotten, knows }
  },
  onStart: () => [startTimer(DAY_MS, 'newDay')],
  on: { sync, newDay: purgeTombstones },
  states: {
    agreed: { guard: 'versionsAgree', when: ({ entries }) => !hasConflict(entries) },
    conflict: { guard: 'versionsConflict', when: ({ entries }) => hasConflict(entries) },
  },
})
