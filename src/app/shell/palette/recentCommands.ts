// Remembers recently used palette commands across visits.
import { readStored } from '../../../session/persistence/storage.ts'
import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { parseFields, versionedFormat } from '../../../session/persistence/versionedFormat.ts'

const MAX_RECENT = 6

/** Releases before 1.0.0 stored a bare array under this key. */
const FORMER_KEY = 'faultline.palette'

const recent = createStoredValue(
  'faultline.recentCommands',
  versionedFormat({ version: 1, parse: ({ ids }) => ({ ids: parseIds(ids ?? parseFields(readStored(FORMER_KEY))) }) }),
)

function parseIds(saved: unknown): readonly string[] {
  return Array.isArray(saved) ? saved.filter((id) => typeof id === 'string').slice(0, MAX_RECENT) : []
}

/** Returns command ids, newest first. */
export function loadRecentCommands(): readonly string[] {
  return recent.read().ids
}

export function rememberCommand(id: string): void {
  recent.update(({ ids }) => ({ ids: [id, ...ids.filter((other) => other !== id)].slice(0, MAX_RECENT) }))
}
