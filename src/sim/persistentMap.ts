// An immutable map with string keys. An update returns a new map that shares most of its structure with the old one, so
// the state of a disk, machine or monitor can hold thousands of entries. Implemented as a hash trie (Bagwell, "Ideal
// Hash Trees", 2001).
// It is our own because traces depend on its order, which a library could change in any release.

type Entry<V> = readonly [key: string, value: V]

interface Leaf<V> {
  readonly entries: readonly Entry<V>[]
}

interface Branch<V> {
  readonly children: readonly PersistentMap<V>[]
  readonly size: number
}

export type PersistentMap<V> = Leaf<V> | Branch<V>

export const EMPTY: PersistentMap<never> = { entries: [] }

const BITS_PER_LEVEL = 4
const HASH_BITS = 32
const MAX_LEAF_ENTRIES = 8
const NO_CHILDREN: readonly PersistentMap<never>[] = Array.from({ length: 1 << BITS_PER_LEVEL }, () => EMPTY)

export function lookUp<V>(map: PersistentMap<V>, key: string): V | undefined {
  let node = map
  for (let hash = hashOf(key); 'children' in node; hash >>>= BITS_PER_LEVEL) node = childAt(node, hash)
  return node.entries.find((entry) => entry[0] === key)?.[1]
}

/** Returns a copy of the map with `key` set to `value`. */
export function put<V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> {
  return putAt(map, hashOf(key), 0, [key, value])
}

/** Returns a copy of the map with `key` removed. */
export function without<V>(map: PersistentMap<V>, key: string): PersistentMap<V> {
  return removeAt(map, hashOf(key), key)
}

/** Returns all entries, in hash order. */
export function entriesIn<V>(map: PersistentMap<V>): readonly Entry<V>[] {
  return 'children' in map ? map.children.flatMap(entriesIn) : map.entries
}

export function countIn(map: PersistentMap<unknown>): number {
  return 'children' in map ? map.size : map.entries.length
}

// `hash` has already been shifted right by `shift` bits. A full leaf splits into a branch, unless no hash bits remain.
function putAt<V>(node: PersistentMap<V>, hash: number, shift: number, entry: Entry<V>): PersistentMap<V> {
  if ('children' in node)
    return withChild(node, hash, putAt(childAt(node, hash), hash >>> BITS_PER_LEVEL, shift + BITS_PER_LEVEL, entry))
  const others = otherEntries(node, entry[0])
  const entries = others.toSpliced(others.length, 0, entry)
  if (entries.length <= MAX_LEAF_ENTRIES || shift >= HASH_BITS) return { entries }
  const empty: PersistentMap<V> = { children: NO_CHILDREN, size: 0 }
  return entries.reduce<PersistentMap<V>>(
    (branch, existing) => putAt(branch, hashOf(existing[0]) >>> shift, shift, existing),
    empty,
  )
}

function removeAt<V>(node: PersistentMap<V>, hash: number, key: string): PersistentMap<V> {
  if ('children' in node) return withChild(node, hash, removeAt(childAt(node, hash), hash >>> BITS_PER_LEVEL, key))
  return { entries: otherEntries(node, key) }
}

// Leaves are built with `toSpliced`, which allocates the exact length. In V8, `filter`, `push` and spreading reserve
// room for 16 more elements, which would double the size of a map.
function otherEntries<V>({ entries }: Leaf<V>, key: string): readonly Entry<V>[] {
  const index = entries.findIndex((entry) => entry[0] === key)
  return index < 0 ? entries : entries.toSpliced(index, 1)
}

function childAt<V>({ children }: Branch<V>, hash: number): PersistentMap<V> {
  return children[hash & (NO_CHILDREN.length - 1)] as PersistentMap<V>
}

function withChild<V>(branch: Branch<V>, hash: number, child: PersistentMap<V>): Branch<V> {
  const size = branch.size - countIn(childAt(branch, hash)) + countIn(child)
  return { children: branch.children.with(hash & (NO_CHILDREN.length - 1), child), size }
}

// FNV-1a, 32 bits.
function hashOf(key: string): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193)
  return hash >>> 0
}
