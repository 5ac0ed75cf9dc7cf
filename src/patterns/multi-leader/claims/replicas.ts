// What each city has stored, and whether its clients would all read the same.

import { followRecords, type StoredRecords } from '../../../pattern-parts/claims/storedRecord.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { productRecord, type StoredProduct } from '../protocol/leader.ts'
import {
  type ConflictResolution,
  counterValue,
  EMPTY,
  type Product,
  visibleTags,
  visibleVersions,
} from '../protocol/product.ts'

export type CityDisks = StoredRecords<StoredProduct>

const BLANK: StoredProduct = { product: EMPTY, written: {}, done: [] }

export const followDisks = (disks: CityDisks, event: TraceEvent<TraceTypes>): CityDisks =>
  followRecords(disks, event, productRecord, BLANK)

export const productOn = (disks: CityDisks, city: string): Product => (disks[city]?.current ?? BLANK).product

interface Views {
  readonly disks: CityDisks
  /** By city, everything that its clients can read, as one comparable string. */
  readonly views: Readonly<Record<string, string>>
  readonly lastChange: EventRef
}

function viewOf({ values, likes, tags }: Product, conflict: ConflictResolution): string {
  const shown = Object.keys(values)
    .sort()
    .map((key) => [key, ...visibleVersions(values[key] ?? [], conflict).map(({ value }) => value)])
  const present = shown.filter((entry) => entry.length > 2 || entry[1] !== null)
  return JSON.stringify([present, counterValue(likes), visibleTags(tags)])
}

export function followViews(cities: readonly string[], conflict: ConflictResolution): TraceFold<Views> {
  const views = Object.fromEntries(cities.map((city) => [city, viewOf(EMPTY, conflict)]))
  return {
    start: { disks: {}, views, lastChange: { t: 0, id: 0 } },
    next(before, event, id) {
      const disks = followDisks(before.disks, event)
      if (disks === before.disks || !('node' in event) || !event.node) return before
      const product = productOn(disks, event.node)
      if (product === productOn(before.disks, event.node)) return { ...before, disks }
      const view = viewOf(product, conflict)
      return { disks, views: { ...before.views, [event.node]: view }, lastChange: { t: event.t, id } }
    },
  }
}
