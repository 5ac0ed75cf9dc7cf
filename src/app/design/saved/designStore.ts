// The designs kept in this browser, each under its own storage key. An entry that this version cannot read is left as it is.
import { create } from 'zustand'
import { keysWithPrefix } from '../../../session/persistence/storage.ts'
import { createStoredValues, onStorageChange, warnOfUnsavedWork } from '../../../session/persistence/storedValue.ts'
import { persistStorage } from '../../ui/state/persistStorage.ts'
import { type DesignWork, isSameWork, parseSavedDesign, printSavedDesign, type SavedDesign } from './savedDesign.ts'

const KEY_PREFIX = 'faultline.design.'

interface MyDesigns {
  /** The most recently edited comes first. */
  readonly designs: readonly SavedDesign[]
  /** Those that storage has refused. They last until the tab is closed. */
  readonly unsaved: readonly SavedDesign[]
  readonly hasUnreadable: boolean
}

const storedDesign = createStoredValues<SavedDesign | null>(KEY_PREFIX, (id) => ({
  parse: (text) => parseSavedDesign(id, text ?? ''),
  print: (saved) => saved && printSavedDesign(saved),
}))

/** The ids of the designs written in this tab, which storage may have refused. */
const writtenIds = new Set<string>()

function readDesigns(): MyDesigns {
  const storedIds = keysWithPrefix(KEY_PREFIX).map((key) => key.slice(KEY_PREFIX.length))
  const designs = [...new Set([...storedIds, ...writtenIds])].flatMap((id) => storedDesign(id).read() ?? [])
  return {
    designs: designs.sort((a, b) => b.savedAt - a.savedAt),
    unsaved: designs.filter(({ id }) => !storedDesign(id).isSaved()),
    hasUnreadable: storedIds.some((id) => storedDesign(id).read() === null),
  }
}

export const useMyDesigns = create<MyDesigns>()(readDesigns)

const newId = () => `${Date.now().toString(36)}${Math.random().toString(36).slice(2, 8)}`
const isCurrent = (saved: SavedDesign) => storedDesign(saved.id).read() === saved

function write(id: string, saved: SavedDesign | null): void {
  writtenIds.add(id)
  storedDesign(id).update(() => saved)
  useMyDesigns.setState(readDesigns())
}

/** Tries again to store what was refused, and takes in the changes of other tabs. */
function refresh(): void {
  for (const saved of useMyDesigns.getState().unsaved) {
    const kept = isCurrent(saved) ? saved : { ...saved, id: newId() }
    write(kept.id, kept)
  }
  useMyDesigns.setState(readDesigns())
}

onStorageChange(refresh)
warnOfUnsavedWork(() => useMyDesigns.getState().unsaved.length > 0)

export function findDesign(work: DesignWork): SavedDesign | undefined {
  refresh()
  return useMyDesigns.getState().designs.find((saved) => isSameWork(saved, work))
}

export function addDesign(work: DesignWork): SavedDesign {
  refresh()
  return save(newId(), work)
}

/**
 * Saves `work` in place of the design `id`, if that still equals `before`, and otherwise as a new one. So a copy never
 * replaces its original, and a tab never replaces a version that it has not shown.
 */
export function saveEdit(id: string | undefined, before: DesignWork, work: DesignWork): SavedDesign {
  refresh()
  const continued = useMyDesigns.getState().designs.find((saved) => saved.id === id && isSameWork(saved, before))
  return save(continued?.id ?? newId(), work)
}

function save(id: string, work: DesignWork): SavedDesign {
  const saved = { id, savedAt: Date.now(), challenge: work.challenge, design: work.design }
  write(id, saved)
  persistStorage()
  return saved
}

/** Returns false, and deletes nothing, if another tab has changed the design since it was shown. */
export function deleteDesign(saved: SavedDesign): boolean {
  refresh()
  if (!isCurrent(saved)) return false
  write(saved.id, null)
  // There may now be room for what was refused.
  refresh()
  return true
}

/** It gets its id back if that is free, so that the runs that continued it still do. */
export function restoreDesign(deleted: SavedDesign): void {
  refresh()
  const id = storedDesign(deleted.id).read() ? newId() : deleted.id
  write(id, { ...deleted, id })
}
