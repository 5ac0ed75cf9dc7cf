// Finds the updates that a city saved and that were then lost, from the requests it handled, its disk and the messages between
// cities. What a city itself lists as forgotten is not used: it misses everything that disappears with a disk.

import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type ConflictResolution, LIKES_KEY, type Product, visibleVersions } from '../protocol/product.ts'
import { isReplication, type MultiLeaderTrace, type Replication, type SiteMessage } from '../protocol/trace.ts'
import { type CityDisks, followDisks, productOn } from './replicas.ts'

/** An update that must remain visible: a value, a tag, the removal of a tag, or a city's count of likes or unlikes. */
export type Saved =
  | { readonly kind: 'value'; readonly key: string; readonly op: number }
  | { readonly kind: 'added' | 'removed'; readonly op: string }
  | { readonly kind: 'count'; readonly city: string; readonly column: 0 | 1; readonly count: number }

export interface Updates {
  readonly disks: CityDisks
  /** Messages to cities: in flight by message id, then by city and delivery event until the city has stored a later one. */
  readonly inFlight: SortedMap<SiteMessage>
  readonly inboxes: Readonly<Record<string, SortedMap<SiteMessage>>>
  /** The requests that have been saved, by operation id. The network may deliver one twice. */
  readonly requests: SortedMap<true>
  readonly saved: readonly Saved[]
  readonly hasLostDisk: boolean
  readonly lostCount: number
  /** The latest update to be lost. `overwrittenAt` is the city that replaced it, unless all its copies disappeared. */
  readonly lastLost?: { readonly update: Saved; readonly overwrittenAt?: string } | undefined
  /** By key, the first city to update it. */
  readonly writers: Readonly<Record<string, string>>
  /** True once two cities have updated the same key. */
  readonly isContended: boolean
}

const productIn = (message: SiteMessage | undefined) =>
  message && isReplication(message) ? message.product : undefined

export function followUpdates(conflict: ConflictResolution, hasOwnRows: boolean): TraceFold<Updates, MultiLeaderTrace> {
  const visible = (product: Product, key: string) =>
    visibleVersions(product.values[key] ?? [], conflict).map(({ op }) => op)

  /** Records the update that `city` has just stored. The values that it displayed are overwritten knowingly. */
  function save(
    state: Updates,
    city: string,
    before: Product,
    request: Exclude<SiteMessage, Replication> | undefined,
  ): Updates {
    const isNew = !request || !state.requests.has(request.call)
    const requests = request ? state.requests.set(request.call, true) : state.requests
    const withSaved = (item: string, kept: readonly Saved[], added: readonly Saved[]): Updates => ({
      ...state,
      requests,
      saved: isNew ? [...kept, ...added] : kept,
      writers: { [item]: city, ...state.writers },
      isContended: state.isContended || (state.writers[item] ?? city) !== city,
    })
    const overwrite = (key: string, ops: readonly number[]) => {
      const known = visible(before, key)
      const kept = state.saved.filter((one) => one.kind !== 'value' || one.key !== key || !known.includes(one.op))
      return withSaved(
        key,
        kept,
        ops.map((op) => ({ kind: 'value', key, op })),
      )
    }
    if (!request) {
      // An operator has picked one of several versions.
      const after = productOn(state.disks, city)
      const key = Object.keys(after.values).find((one) => after.values[one] !== before.values[one])
      return key === undefined ? state : overwrite(key, visible(after, key))
    }
    const { call } = request
    if (request.type === 'put') return overwrite(String(request.key), [call])
    if (request.type === 'tag') return withSaved('tags', state.saved, [{ kind: 'added', op: String(call) }])
    if (request.type === 'untag') {
      const ops = Object.keys(before.tags.added).filter((op) => before.tags.added[op] === String(request.value))
      const kept = state.saved.filter((one) => one.kind !== 'added' || !ops.includes(one.op))
      return withSaved(
        'tags',
        kept,
        ops.map((op) => ({ kind: 'removed', op })),
      )
    }
    if (!hasOwnRows) return overwrite(LIKES_KEY, [call])
    if (!isNew) return state
    const column = request.type === 'like' ? 0 : 1
    const row = state.saved.find((one) => one.kind === 'count' && one.city === city && one.column === column)
    const count = (row?.kind === 'count' ? row.count : 0) + 1
    return withSaved(
      LIKES_KEY,
      state.saved.filter((one) => one !== row),
      [{ kind: 'count', city, column, count }],
    )
  }

  /** A saved value is lost if a city had it, received it or wrote it, and does not display it. */
  function afterSync(state: Updates, city: string, before: Product, cause: number): Updates {
    let inbox = state.inboxes[city] ?? SortedMap.EMPTY
    const message = inbox.get(cause)
    while ((inbox.first()?.key ?? Number.POSITIVE_INFINITY) <= cause) inbox = inbox.shift()
    const received = productIn(message)
    const request = message && !isReplication(message) ? message : undefined
    const handled = { ...state, inboxes: { ...state.inboxes, [city]: inbox } }
    const next = received ? handled : save(handled, city, before, request)
    const after = productOn(state.disks, city)
    const saved = next.saved.filter((one) => {
      if (one.kind !== 'value' || visible(after, one.key).includes(one.op)) return true
      const isOffered = received ? received.values[one.key]?.some(({ op }) => op === one.op) : request?.call === one.op
      return !isOffered && !visible(before, one.key).includes(one.op)
    })
    const update = next.saved.length > saved.length && next.saved.find((one) => !saved.includes(one))
    const lostCount = next.lostCount + next.saved.length - saved.length
    return { ...next, saved, lostCount, ...(update && { lastLost: { update, overwrittenAt: city } }) }
  }

  return {
    start: {
      disks: {},
      inFlight: SortedMap.EMPTY,
      inboxes: {},
      requests: SortedMap.EMPTY,
      saved: [],
      hasLostDisk: false,
      lostCount: 0,
      writers: {},
      isContended: false,
    },
    next(before, event, id) {
      const disks = followDisks(before.disks, event)
      let state = followMessages(disks === before.disks ? before : { ...before, disks }, event, id)
      if (state === before) return before
      if (event.type === 'disk.synced')
        state = afterSync(state, event.node, productOn(before.disks, event.node), event.cause ?? -1)
      if (event.type === 'disk.lost' || event.type === 'disk.corrupted') state = { ...state, hasLostDisk: true }
      return state.hasLostDisk && event.type !== 'disk.written' ? withoutVanished(state) : state
    },
  }
}

function followMessages(state: Updates, event: TraceEvent<MultiLeaderTrace>, id: number): Updates {
  switch (event.type) {
    case 'message.sent':
    case 'message.duplicated':
      return productIn(event.message) ? { ...state, inFlight: state.inFlight.set(event.id, event.message) } : state
    case 'message.dropped':
      return state.inFlight.has(event.id) ? { ...state, inFlight: state.inFlight.delete(event.id) } : state
    case 'message.delivered': {
      if (event.to.startsWith('client')) return state
      const inbox = (state.inboxes[event.to] ?? SortedMap.EMPTY).set(id, event.message)
      return { ...state, inFlight: state.inFlight.delete(event.id), inboxes: { ...state.inboxes, [event.to]: inbox } }
    }
    case 'node.crashed':
      return { ...state, inboxes: { ...state.inboxes, [event.node]: SortedMap.EMPTY } }
    default:
      return state
  }
}

/** Every copy of the data that still exists. The disks come first, because they usually settle the question. */
function* copies({ disks, inFlight, inboxes }: Updates): Generator<Product> {
  for (const city of Object.keys(disks)) yield productOn(disks, city)
  for (const messages of [inFlight, ...Object.values(inboxes)])
    for (const [, message] of messages) {
      const product = productIn(message)
      if (product) yield product
    }
}

/** After a disk has been lost, an update is lost once no city and no message has it any more. */
function withoutVanished(state: Updates): Updates {
  const exists = (isIn: (product: Product) => boolean) => {
    for (const product of copies(state)) if (isIn(product)) return true
    return false
  }
  let { lostCount, lastLost } = state
  const saved = state.saved.flatMap((one): Saved[] => {
    if (one.kind === 'count') {
      let { count } = one
      while (count > 0 && !exists(({ likes }) => (likes[one.city]?.[one.column] ?? 0) >= count)) count -= 1
      lostCount += one.count - count
      if (count < one.count) lastLost = { update: one }
      return [{ ...one, count }]
    }
    const survives =
      one.kind === 'value'
        ? exists(({ values }) => values[one.key]?.some(({ op }) => op === one.op) ?? false)
        : exists(({ tags }) => one.op in tags[one.kind]) ||
          (one.kind === 'removed' && !exists(({ tags }) => one.op in tags.added))
    if (survives) return [one]
    lostCount += 1
    lastLost = { update: one }
    return []
  })
  return lostCount === state.lostCount ? state : { ...state, saved, lostCount, lastLost }
}
