// The slow store behind the filter, which keeps the keys on disk.

import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import {
  type ServerContext,
  type ServerLogic,
  type ServerOptions,
  serverFields,
} from '../../../pattern-parts/roles/server.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import type { BloomSettings } from '../parameters.ts'
import { type BloomTrace, isRequest, STORED_KEY, type Stored, storedRecords } from './trace.ts'

/** The keys that are stored at the start. */
export const initialKeys = ({ keys }: BloomSettings): readonly string[] => ids('k', keys)

/** How many of the newest keys the inspector lists. */
const LATEST = 4

export const storeFields = shownFields((context: ServerContext<Stored>) => {
  const { names } = context.data
  return { ...serverFields.show(context), names: names.length, latest: names.slice(-LATEST) }
})

const storage: ServerLogic<Stored, BloomSettings, BloomTrace> = {
  start: ({ disk, settings }) =>
    storedRecords.read(STORED_KEY, disk[STORED_KEY]) ?? { names: initialKeys(settings), version: 0 },
  process(stored, request) {
    // The only other request is `list`.
    if (!isRequest(request)) return { data: stored, fields: stored }
    const { type, key } = request
    const had = stored.names.includes(key)
    const fields = { key, had }
    if (type === 'get') return { data: stored, fields }
    if (had === (type === 'add')) return { data: stored, fields: { ...fields, version: stored.version } }
    const names = type === 'add' ? [...stored.names, key] : stored.names.filter((other) => other !== key)
    const after = { names, version: stored.version + 1 }
    return {
      data: after,
      fields: { ...fields, version: after.version },
      effects: [storedRecords.write(STORED_KEY, after), SYNC],
    }
  },
}

export const storeOptions: ServerOptions<Stored, BloomSettings, BloomTrace> = {
  logic: storage,
  responses: { get: { type: 'found' }, add: { type: 'added' }, remove: { type: 'removed' }, list: { type: 'names' } },
  // The filter ignores `busy`, and requests the list again when its timer fires.
  errors: { get: { type: 'error' }, add: { type: 'error' }, remove: { type: 'error' }, list: { type: 'busy' } },
}
