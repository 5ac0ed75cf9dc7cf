// A fold over the trace that follows each node's copy of each item, and keeps the latest milestones of the run. The
// picture and the captions use it.

import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { FieldsOf } from '../../../pattern-parts/node/shownFields.ts'
import type { Json } from '../../../sim/json.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { DiskKeys, NodeContext } from '../../../sim/trace.ts'
import { DAY_US } from '../parameters.ts'
import { isFreshCopy } from '../protocol/messages.ts'
import { EMPTY_LIST, listFields } from '../protocol/storedList.ts'
import type { SyncTrace } from '../protocol/trace.ts'
import {
  compareVectors,
  countVersions,
  isDeleted,
  type Vector,
  type Version,
  type Versions,
  valuesOf,
} from '../protocol/versions.ts'

interface Item {
  readonly kind: 'absent' | 'tombstone' | 'live'
  /** When it became of this kind, in µs. A tombstone keeps the date of its deletion as it spreads. */
  readonly since: number
  readonly versions: Versions
  /** Several in a conflict. */
  readonly values: readonly Json[]
  /** True if the node has a version that it should know to be deleted. */
  readonly isZombie: boolean
}

const ABSENT: Item = { kind: 'absent', since: 0, versions: [], values: [], isZombie: false }

export interface Milestone {
  readonly kind:
    | 'deletion'
    | 'conflict'
    | 'overwritten'
    | 'lateTombstone'
    | 'purge'
    | 'resurrected'
    | 'missedDeletion'
    | 'freshCopy'
  readonly node: string
  readonly key?: string
}

/** A value that a device has written. An item's writes are numbered from 1. */
interface Write {
  readonly version: Version
  readonly number: number
}

interface Tombstone extends Pick<Version, 'knew' | 'place'> {
  readonly node: string
}

type Copy = FieldsOf<typeof listFields>

export interface History {
  /** What each running node has in memory. */
  readonly nodes: Readonly<Record<string, Copy>>
  /** By key, then by node. */
  readonly items: Readonly<Record<string, Readonly<Record<string, Item>>>>
  /** By key, the last tombstone that each node stored. They stay here after a purge. */
  readonly tombstones: Readonly<Record<string, readonly Tombstone[]>>
  /** The keys, with the most recently written last. */
  readonly keys: readonly string[]
  /** By key, the latest writes. */
  readonly writes: Readonly<Record<string, readonly Write[]>>
  readonly versionsSent: number
  /** The devices that have missed a sync because they were cut off. */
  readonly wereOffline: readonly string[]
  /** The paused nodes, with the milestones that they will reach once they handle their messages. */
  readonly paused: Readonly<Record<string, readonly Milestone[]>>
  readonly milestones: readonly Milestone[]
}

const MAX_MILESTONES = 8
const MAX_WRITES = 30

/** A crashed node keeps the versions that it had. */
export const versionsOn = ({ items }: History, node: string, key: string): Versions =>
  items[key]?.[node]?.versions ?? []

const withMilestones = (history: History, added: readonly Milestone[]): History =>
  added.length === 0 ? history : { ...history, milestones: [...history.milestones, ...added].slice(-MAX_MILESTONES) }

export const historyFold: TraceFold<History, SyncTrace> = {
  start: {
    nodes: {},
    items: {},
    tombstones: {},
    keys: [],
    writes: {},
    versionsSent: 0,
    wereOffline: [],
    paused: {},
    milestones: [],
  },
  next(history, event) {
    switch (event.type) {
      case 'node.context':
        return recordCopy(history, event)
      case 'message.sent':
        return { ...history, versionsSent: history.versionsSent + countVersions(event.message.entries) }
      case 'message.delivered': {
        if (!isFreshCopy(event.message)) return history
        const milestones: Milestone[] = [{ kind: 'freshCopy', node: event.to }]
        if (!history.paused[event.to]) return withMilestones(history, milestones)
        return { ...history, paused: withKey(history.paused, event.to, milestones) }
      }
      case 'node.paused':
        return { ...history, paused: withKey(history.paused, event.node, []) }
      case 'node.resumed': {
        const paused = withoutKey(history.paused, event.node)
        return withMilestones({ ...history, paused }, history.paused[event.node] ?? [])
      }
      case 'message.dropped': {
        if (event.reason !== 'cut' && event.reason !== 'partition') return history
        const device = event.from === 'server' ? event.to : event.from
        return { ...history, wereOffline: [...new Set([...history.wereOffline, device])] }
      }
      case 'node.crashed':
        return {
          ...history,
          nodes: withoutKey(history.nodes, event.node),
          paused: withoutKey(history.paused, event.node),
        }
      case 'disk.synced':
        return recordTombstones(history, event)
      default:
        return history
    }
  },
}

function recordCopy(before: History, event: NodeContext): History {
  const { t, node } = event
  const previous = before.nodes[node]
  const copy = { ...(previous ?? EMPTY_LIST), ...listFields.changedBy(event) }
  const items = { ...before.items }
  const milestones: Milestone[] = []
  let { keys, writes } = before
  for (const key of new Set([...Object.keys(copy.entries), ...Object.keys(items)])) {
    const versions = copy.entries[key] ?? []
    const tombstones = before.tombstones[key] ?? []
    const kind = versions.length === 0 ? 'absent' : isDeleted(versions) ? 'tombstone' : 'live'
    const old = items[key]?.[node]
    const source = kind === 'tombstone' ? findHolder(items[key] ?? {}, versions) : undefined
    const item: Item = {
      kind,
      since: old?.kind === kind ? old.since : (source?.since ?? t),
      versions,
      values: valuesOf(versions),
      isZombie: isZombie(versions, tombstones, node, copy.place),
    }
    items[key] = { ...items[key], [node]: item }
    // A node that has just started only reloads its disk.
    if (!previous) continue
    const written = versions.find((version) => isNewWrite(version, previous.entries[key] ?? []))
    const milestone = written ? milestoneOfWrite(written) : milestoneOf(before, t, node, key, item)
    if (written && written.value !== null) writes = withKey(writes, key, withWrite(writes[key] ?? [], written))
    if (milestone) milestones.push({ kind: milestone, node, key })
    if (written || milestone) keys = [...keys.filter((other) => other !== key), key]
  }
  return withMilestones({ ...before, nodes: { ...before.nodes, [node]: copy }, items, keys, writes }, milestones)
}

function findHolder(copies: Readonly<Record<string, Item>>, [version]: Versions): Item | undefined {
  const isSame = ({ knew }: Version) => version && compareVectors(knew, version.knew) === 'equal'
  return Object.values(copies).find(({ kind, versions }) => kind === 'tombstone' && versions.some(isSame))
}

function isNewWrite({ place, knew }: Version, oldVersions: Versions): boolean {
  return place === null && !oldVersions.some((old) => compareVectors(old.knew, knew) === 'equal')
}

function withWrite(writes: readonly Write[], version: Version): readonly Write[] {
  return [...writes, { version, number: (writes.at(-1)?.number ?? 0) + 1 }].slice(-MAX_WRITES)
}

const milestoneOfWrite = ({ value }: Version) => (value === null ? 'deletion' : null)

function milestoneOf(before: History, t: number, node: string, key: string, item: Item): Milestone['kind'] | null {
  const { versions } = item
  const oldItem = before.items[key]?.[node] ?? ABSENT
  const oldVersions = before.nodes[node]?.entries[key] ?? []
  if (item.isZombie && !Object.values(before.items[key] ?? {}).some((other) => other.isZombie))
    return oldItem.kind === 'live' ? 'missedDeletion' : 'resurrected'
  if (node !== 'server') {
    const isLate = versions.every(({ came }) => came !== null && t - came * US_PER_MS > DAY_US)
    return oldItem.kind === 'live' && item.kind === 'tombstone' && isLate ? 'lateTombstone' : null
  }
  const successors = [...versions, ...(before.tombstones[key] ?? [])]
  const isOverwritten = oldVersions.some(({ knew }) => !successors.some((other) => precedesOrEquals(knew, other.knew)))
  if (versions.length > 0 && isOverwritten) return 'overwritten'
  if (item.values.length > 1 && oldItem.values.length < 2) return 'conflict'
  return oldItem.kind === 'tombstone' && item.kind === 'absent' ? 'purge' : null
}

const precedesOrEquals = (a: Vector, b: Vector) => ['equal', 'before'].includes(compareVectors(a, b))

/** A node should know its own deletions, and those of the server up to its sync token. */
function isZombie(versions: Versions, tombstones: readonly Tombstone[], node: string, place: number): boolean {
  return tombstones.some(
    (tombstone) =>
      (tombstone.node === node || (tombstone.node === 'server' && Number(tombstone.place) <= place)) &&
      versions.some(({ value, knew }) => value !== null && compareVectors(knew, tombstone.knew) === 'before'),
  )
}

/** A deletion counts once it is on disk. */
function recordTombstones(history: History, { node }: DiskKeys): History {
  let { tombstones } = history
  for (const [key, versions] of Object.entries(history.nodes[node]?.entries ?? {}))
    for (const { value, knew, place } of versions) {
      const known = tombstones[key] ?? []
      if (value !== null || known.some((old) => old.node === node && compareVectors(old.knew, knew) === 'equal'))
        continue
      tombstones = { ...tombstones, [key]: [...known.filter((old) => old.node !== node), { node, knew, place }] }
    }
  return tombstones === history.tombstones ? history : { ...history, tombstones }
}
