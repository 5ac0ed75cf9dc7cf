// A city's leader. It accepts every write, syncs it to disk, responds, and then replicates it to the other leaders. It
// also sends them its whole state periodically, so that they converge after a partition (anti-entropy).
// Simplified: real databases first work out what differs, and eventually discard tombstones.

import { contextOfVersions, type Versions } from '../../../pattern-parts/algorithms/versions.ts'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { mapValues, ownValue } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import { hasSameJson, type Json } from '../../../sim/json.ts'
import { merge } from '../../../sim/merge.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { MultiLeaderSettings } from '../parameters.ts'
import {
  type ConflictResolution,
  counterValue,
  EMPTY,
  LIKES_KEY,
  mergeProducts,
  type Product,
  visibleTags,
  visibleVersions,
} from './product.ts'
import { type AntiEntropyTimer, type Replication, type Request, send, startTimer, type WriteRequest } from './trace.ts'

interface Leader {
  readonly node: Omit<NodeInput<MultiLeaderSettings>, 'disk'>
  readonly conflict: ConflictResolution
  readonly others: readonly string[]
  readonly product: Product
  /** By key, how many versions this leader has written. */
  readonly written: Readonly<Record<string, number>>
  /** The ids of the latest operations, to detect duplicated requests. */
  readonly done: readonly number[]
  /** By operation id, the values hidden by a write whose author had not seen them. */
  readonly forgotten: Readonly<Record<number, Json>>
}

type Choice = Signal<'keepOwn'> | Signal<'keepOther'>
type LeaderEvent = Received<Request | Replication> | AntiEntropyTimer | Choice
type Update = Partial<Product>

export type StoredProduct = Pick<Leader, 'product' | 'written' | 'done'>

export const PRODUCT_KEY = 'known'

/** A corrupted record reads as null. */
export const productRecord = diskRecords<StoredProduct | null>()

const MAX_DONE = 100
/** How many lost values a leader displays. */
const MAX_FORGOTTEN = 20

const versionsAt = ({ product, conflict }: Leader, key: string): Versions =>
  visibleVersions(product.values[key] ?? [], conflict)

const conflictedKeys = (leader: Leader) =>
  Object.keys(leader.product.values).filter((key) => versionsAt(leader, key).length > 1)

/** A version stamped with the local clock. It supersedes every version that this leader holds or has written. */
function newVersion({ node, product, written }: Leader, key: string, value: Json, op: number, now: number): Update {
  const n = (written[key] ?? 0) + 1
  const seen = { ...contextOfVersions(product.values[key] ?? []), [node.id]: [n - 1] as const }
  return { values: { [key]: [{ value, op, at: Math.round(now * 1000), by: node.id, n, seen }] } }
}

/** The update that each type of request makes. */
const UPDATES: Readonly<Record<WriteRequest['type'], (leader: Leader, request: Received<WriteRequest>) => Update>> = {
  put: (leader, { message: { key, value, call }, now }) => newVersion(leader, String(key), value, call, now),
  like: (leader, request) => countLike(leader, request, 1, 0),
  unlike: (leader, request) => countLike(leader, request, 0, 1),
  tag: (_, { message }) => ({ tags: { added: { [message.call]: String(message.value) }, removed: {} } }),
  untag: ({ product }, { message }) => {
    const additions = Object.entries(product.tags.added).filter(([, tag]) => tag === String(message.value))
    return { tags: { added: {}, removed: Object.fromEntries(additions.map(([op]) => [op, true as const])) } }
  },
}

function countLike(leader: Leader, { message, now }: Received<WriteRequest>, more: number, less: number): Update {
  const { node, product } = leader
  if (!node.settings.ownRows) {
    const before = Number(versionsAt(leader, LIKES_KEY)[0]?.value ?? 0)
    return newVersion(leader, LIKES_KEY, before + more - less, message.call, now)
  }
  const [added, removed] = product.likes[node.id] ?? [0, 0]
  return { likes: { [node.id]: [added + more, removed + less] } }
}

/** Adds the values of lost versions to those that the leader lists as forgotten, and keeps the latest. */
function withLost(forgotten: Leader['forgotten'], lost: readonly { op: number; value: Json }[]): Leader['forgotten'] {
  if (lost.length === 0) return forgotten
  const lostValues = Object.fromEntries(lost.map(({ op, value }) => [op, value]))
  return Object.fromEntries(Object.entries<Json>({ ...forgotten, ...lostValues }).slice(-MAX_FORGOTTEN))
}

function mergeAndPersist(
  leader: Leader,
  update: Update,
  { written, done }: Pick<Leader, 'written' | 'done'> = leader,
): HandlerResult<Leader> {
  const { product, lost } = mergeProducts(leader.product, { ...EMPTY, ...update }, leader.conflict)
  return {
    update: { product, written, done, forgotten: withLost(leader.forgotten, lost) },
    effects: [productRecord.write(PRODUCT_KEY, { product, written, done }), SYNC],
  }
}

/** Applies a local update, sends `reply`, and replicates the update. */
function commitUpdate(
  leader: Leader,
  op: number,
  update: Update,
  reply: readonly Effect[] = [],
): HandlerResult<Leader> {
  const counts = Object.keys(update.values ?? {}).map((key) => [key, (leader.written[key] ?? 0) + 1])
  const written = { ...leader.written, ...Object.fromEntries(counts) }
  const { update: merged = {}, effects = [] } = mergeAndPersist(leader, update, {
    written,
    done: [...leader.done, op].slice(-MAX_DONE),
  })
  return {
    update: merged,
    effects: [...effects, ...reply, send(leader.others, { type: 'change', product: { ...EMPTY, ...update } })],
  }
}

function handleWrite(leader: Leader, request: Received<WriteRequest>): HandlerResult<Leader> {
  const { type, from, message } = request
  const { key, call } = message
  if (leader.done.includes(call)) return {}
  if (type === 'put' && leader.conflict === 'manual' && conflictedKeys(leader).some((other) => other === key))
    return { effects: [send(from, { type: 'undecided', call })] }
  const update = UPDATES[type](leader, request)
  return commitUpdate(leader, call, update, [send(from, { type: 'saved', call })])
}

/**
 * For the first key in conflict, the value that each action keeps. If no sibling is local, the first counts as such.
 */
function choicesOf(leader: Leader): Readonly<Record<string, Json>> | null {
  const [key] = conflictedKeys(leader)
  if (key === undefined) return null
  const versions = versionsAt(leader, key)
  const own = versions.find(({ by }) => by === leader.node.id) ?? versions[0]
  return { keepOwn: own?.value ?? null, keepOther: versions.find((one) => one !== own)?.value ?? null }
}

/** An operator chooses a sibling. The choice is written as a new version, which supersedes all the siblings. */
const resolveConflict = (leader: Leader, { type, now }: Choice): HandlerResult<Leader> => {
  const [key] = conflictedKeys(leader)
  if (key === undefined) return {}
  const { id, nodes } = leader.node
  // No client requested this write, so it gets a unique negative operation id.
  const op = -(nodes.length * (leader.written[key] ?? 0) + nodes.findIndex((other) => other.id === id) + 1)
  return commitUpdate(leader, op, newVersion(leader, key, choicesOf(leader)?.[type] ?? null, op, now))
}

function handleReplication(leader: Leader, { message }: Received<Replication>): HandlerResult<Leader> {
  const result = mergeAndPersist(leader, message.product)
  const dataOf = ({ product = EMPTY, forgotten = {} }: Partial<Leader>) => [product, forgotten]
  // Anti-entropy usually brings nothing new, and then needs no disk write.
  return hasSameJson(dataOf(leader), dataOf(result.update ?? {})) ? {} : result
}

function read(leader: Leader, key: string): Json {
  if (RESERVED_KEYS.includes(key)) return ownValue<Json>(leaderFields.show(leader), key) ?? null
  const values = versionsAt(leader, key).map(({ value }) => value)
  return values.length > 1 ? values : (values[0] ?? null)
}

const scheduleAntiEntropy = ({ node }: Leader): readonly Effect[] => {
  const interval = node.settings.compareInterval
  return interval > 0 ? [startTimer(interval, 'compare')] : []
}

export const leaderMachine = reducerMachine<Leader, LeaderEvent, MultiLeaderSettings>({
  id: 'city',
  start: ({ disk, ...node }) => ({
    node,
    conflict: node.settings.conflict,
    others: idsOf(node.nodes, 'city').filter((id) => id !== node.id),
    product: EMPTY,
    written: {},
    done: [],
    forgotten: {},
    ...productRecord.read(PRODUCT_KEY, disk[PRODUCT_KEY]),
  }),
  onStart: scheduleAntiEntropy,
  on: {
    put: handleWrite,
    like: handleWrite,
    unlike: handleWrite,
    tag: handleWrite,
    untag: handleWrite,
    get: (leader, { from, message: { call, key } }) => ({
      effects: [send(from, { type: 'value', call, value: read(leader, String(key)) })],
    }),
    change: handleReplication,
    all: handleReplication,
    compare: (leader) => ({
      effects: [send(leader.others, { type: 'all', product: leader.product }), ...scheduleAntiEntropy(leader)],
    }),
    keepOwn: resolveConflict,
    keepOther: resolveConflict,
  },
  states: {
    settled: { guard: 'noConflict', when: (leader) => conflictedKeys(leader).length === 0 },
    undecided: { guard: 'hasConflict', when: (leader) => conflictedKeys(leader).length > 0 },
  },
})

/** Keys that `put` may not write, because they are displayed fields with their own merge rules. */
export const RESERVED_KEYS: readonly string[] = [LIKES_KEY, 'rows', 'tags', 'writtenAt', 'forgotten', 'choices']

type LeaderFields = {
  /** The name, or all its siblings. Any other key that a user writes has such a field too. */
  readonly name?: readonly Json[]
  /** The timestamp of the name, in µs. */
  readonly writtenAt: number | null
  readonly likes: Json
  /** With the CRDT counter, the likes by city. */
  readonly rows?: Readonly<Record<string, number>>
  readonly tags: readonly string[]
  readonly forgotten: Leader['forgotten']
  readonly choices: ReturnType<typeof choicesOf>
}

export const leaderFields = shownFields((leader: Leader): LeaderFields => {
  const { product, node, forgotten } = leader
  const [name] = versionsAt(leader, 'name')
  const values = mapValues(product.values, (_, key) => versionsAt(leader, key).map(({ value }) => value))
  const isCrdt = node.settings.ownRows
  const rows = idsOf(node.nodes, 'city').map((id) => [id, counterValue({ [id]: product.likes[id] ?? [0, 0] })])
  return merge(values, {
    writtenAt: name ? name.at : null,
    likes: isCrdt ? counterValue(product.likes) : (versionsAt(leader, LIKES_KEY)[0]?.value ?? 0),
    ...(isCrdt && { rows: Object.fromEntries(rows) }),
    tags: visibleTags(product.tags),
    forgotten,
    choices: choicesOf(leader),
  })
})
