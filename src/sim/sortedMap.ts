// An immutable map with integer keys, kept in ascending order. Updates cost O(log n) and share structure with the
// previous version, so states that checkpoints refer to can hold thousands of entries (open calls, queues, deadlines).
// Implemented as a treap whose priorities are hashes of the keys (Seidel and Aragon, "Randomized Search Trees", 1996),
// so equal contents always have the same shape.
// It is our own because traces depend on its order, which a library could change in any release.

interface TreeNode<V> {
  readonly key: number
  readonly value: V
  readonly left: Tree<V>
  readonly right: Tree<V>
}

type Tree<V> = TreeNode<V> | null

export class SortedMap<V> {
  static readonly EMPTY: SortedMap<never> = new SortedMap<never>(null, 0)

  private readonly root: Tree<V>
  readonly size: number

  private constructor(root: Tree<V>, size: number) {
    this.root = root
    this.size = size
  }

  get(key: number): V | undefined {
    return find(this.root, key)?.value
  }

  has(key: number): boolean {
    return find(this.root, key) !== null
  }

  set(key: number, value: V): SortedMap<V> {
    return new SortedMap(insert(this.root, key, value), this.has(key) ? this.size : this.size + 1)
  }

  /** Returns the same map if the key is absent. */
  delete(key: number): SortedMap<V> {
    return this.has(key) ? new SortedMap(remove(this.root, key), this.size - 1) : this
  }

  /** The entry with the smallest key. */
  first(): { readonly key: number; readonly value: V } | undefined {
    let node = this.root
    while (node?.left) node = node.left
    return node ?? undefined
  }

  /** The entry with the largest key. */
  last(): { readonly key: number; readonly value: V } | undefined {
    let node = this.root
    while (node?.right) node = node.right
    return node ?? undefined
  }

  /** Adds a value after the last entry. With `first` and `shift`, this makes the map a FIFO queue. */
  push(value: V): SortedMap<V> {
    return this.set(this.nextKey(), value)
  }

  /** The key that `push` would use. */
  nextKey(): number {
    return (this.last()?.key ?? -1) + 1
  }

  /** Removes the first entry. */
  shift(): SortedMap<V> {
    const first = this.first()
    return first ? this.delete(first.key) : this
  }

  /** Visits entries lazily, in ascending order of key. */
  *[Symbol.iterator](): Generator<readonly [number, V]> {
    const path: TreeNode<V>[] = []
    for (let node = this.root; node || path.length > 0;) {
      for (; node; node = node.left) path.push(node)
      const next = path.pop() as TreeNode<V>
      yield [next.key, next.value]
      node = next.right
    }
  }

  keys(): number[] {
    return collect(this.root, ({ key }) => key)
  }

  values(): V[] {
    return collect(this.root, ({ value }) => value)
  }

  /** The first `count` values whose keys are above `after`. It costs O(log n + count). */
  valuesAbove(after: number, count: number): V[] {
    const values: V[] = []
    const visit = (node: Tree<V>) => {
      if (!node || values.length >= count) return
      if (node.key > after) visit(node.left)
      if (node.key > after && values.length < count) values.push(node.value)
      visit(node.right)
    }
    visit(this.root)
    return values
  }
}

function find<V>(tree: Tree<V>, key: number): Tree<V> {
  let node = tree
  while (node && node.key !== key) node = key < node.key ? node.left : node.right
  return node
}

/** Appends an item for each node to `items`, in ascending order of key. */
function collect<V, Item>(tree: Tree<V>, itemOf: (node: TreeNode<V>) => Item, items: Item[] = []): Item[] {
  if (!tree) return items
  collect(tree.left, itemOf, items).push(itemOf(tree))
  return collect(tree.right, itemOf, items)
}

function withChildren<V>({ key, value }: TreeNode<V>, left: Tree<V>, right: Tree<V>): TreeNode<V> {
  return { key, value, left, right }
}

function insert<V>(node: Tree<V>, key: number, value: V): TreeNode<V> {
  if (!node || node.key === key) return { key, value, left: node?.left ?? null, right: node?.right ?? null }
  if (key < node.key) {
    const left = insert(node.left, key, value)
    if (priority(left) <= priority(node)) return withChildren(node, left, node.right)
    // The child has the higher priority, so rotate it above its parent. The right side below is symmetric.
    return withChildren(left, left.left, withChildren(node, left.right, node.right))
  }
  const right = insert(node.right, key, value)
  if (priority(right) <= priority(node)) return withChildren(node, node.left, right)
  return withChildren(right, withChildren(node, node.left, right.left), right.right)
}

function remove<V>(node: Tree<V>, key: number): Tree<V> {
  if (!node) return null
  if (key === node.key) return merge(node.left, node.right)
  if (key < node.key) return withChildren(node, remove(node.left, key), node.right)
  return withChildren(node, node.left, remove(node.right, key))
}

/** Merges two trees. Every key of `left` must be smaller than every key of `right`. */
function merge<V>(left: Tree<V>, right: Tree<V>): Tree<V> {
  if (!left || !right) return left ?? right
  if (priority(left) > priority(right)) return withChildren(left, left.left, merge(left.right, right))
  return withChildren(right, merge(left, right.left), right.right)
}

/** MurmurHash3's 32-bit finalizer, over both halves of an integer key. */
function priority({ key }: TreeNode<unknown>): number {
  let hash = key ^ Math.imul(key / 0x1_0000_0000, 0x9e3779b1)
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return hash ^ (hash >>> 16)
}
