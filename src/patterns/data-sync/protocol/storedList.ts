// How every node, whether a device or the server, stores and shows its copy of the list.
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { LocalCopy } from './localCopy.ts'

/** Only the server stores `forgotten`. */
export type StoredList = LocalCopy & { readonly forgotten?: number }

export const EMPTY_LIST: StoredList = { entries: {}, knows: {}, place: 0 }

export const LIST_KEY = 'list'

/** A corrupted record reads as null. */
export const listRecord = diskRecords<StoredList | null>()

export const listFields = shownFields(({ entries, place }: StoredList) => ({ entries, place }))
