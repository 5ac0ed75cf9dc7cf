// Opens what the teacher chose or dropped. It is read in full before it replaces anything, so a bad file loses nothing.
import { InputError, nullIfRefused } from '../../../marking/inputError.ts'
import { loadItemsOf } from '../../../marking/items.ts'
import { type MarkingWork, readMarkingFile } from '../../../marking/markingFile.ts'
import { readClassFile } from '../../../marking/reading/classFile.ts'
import { type ClassSource, isFromMoodle, readClass, toClassSource } from '../../../marking/reading/classSource.ts'
import { loadFolder, toEntry } from '../../../marking/reading/folder.ts'
import { readStart, readWhole } from '../../../marking/reading/inputFile.ts'
import * as texts from '../../../marking/texts.ts'
import { isMarkingFile } from '../../../runs/files/isMarkingFile.ts'
import { prepareToAddFromMoodle } from './addFromMoodle.ts'
import { type Action, attempt } from './attempt.ts'
import { replaceWork, useMarking } from './markingStore.ts'
import { prepareToUpdate } from './updateClass.ts'

/** Base64 makes the largest class a third larger. */
const MAX_MARKING_FILE_BYTES = 500_000_000

/** Opens a class or a saved marking. */
export function openFiles(files: readonly File[]): Promise<void> {
  return attempt(() => prepareToOpen(files))
}

/** `files` are those of one folder, as a directory picker lists them. */
export function openFolder(files: readonly File[]): Promise<void> {
  return attempt(async () => prepareToReplace(startWork(await readFolder(files))))
}

/** Updates the open class with a newer file, or adds Moodle's other download to it. The marking is kept. */
export function updateFromFiles(files: readonly File[]): Promise<void> {
  return attempt(async (signal) => {
    if (await findSavedMarking(files)) throw new InputError(texts.markingAsUpdate)
    return prepareToAdd(await toClassSource(files), signal)
  })
}

export function updateFromFolder(files: readonly File[]): Promise<void> {
  return attempt(async (signal) => prepareToAdd(await readFolder(files), signal))
}

/** A dropped file updates the open class if it can, unless that already has both of Moodle's downloads. */
export function openDroppedFile(file: File): Promise<void> {
  return attempt(async (signal) => {
    const { source } = useMarking.getState()
    if (!source || (source.table && source.folder)) return prepareToOpen([file])
    const adding = toClassSource([file]).then((added) => prepareToAdd(added, signal))
    return (await adding.catch(nullIfRefused)) ?? prepareToOpen([file])
  })
}

async function readFolder(files: readonly File[]): Promise<ClassSource> {
  const [name = ''] = files[0]?.webkitRelativePath.split('/') ?? []
  const entries = files.map((file) => toEntry(file.webkitRelativePath.slice(name.length + 1), file))
  return { folder: await loadFolder(name, entries) }
}

async function findSavedMarking(files: readonly File[]): Promise<File | undefined> {
  return files[(await Promise.all(files.map(readStart))).findIndex(isMarkingFile)]
}

async function prepareToOpen(inputs: readonly File[]): Promise<Action> {
  const saved = await findSavedMarking(inputs)
  if (saved && inputs.length > 1) throw new InputError(texts.tooManyInputs)
  if (saved) return prepareToReplace(readMarkingFile(await readWhole(saved, MAX_MARKING_FILE_BYTES)))
  return prepareToReplace(startWork(await toClassSource(inputs)))
}

async function prepareToReplace(work: MarkingWork): Promise<Action> {
  const items = await loadItemsOf(work.assigned ?? [])
  const unknown = work.assigned?.find((id) => !items.has(id))
  if (unknown !== undefined) throw new InputError(texts.unknownSavedItem(unknown))
  await readClass(work.source, work.choice, work.assigned)
  return () => replaceWork(work)
}

async function prepareToAdd(added: ClassSource, signal: AbortSignal): Promise<Action> {
  const { source, file } = useMarking.getState()
  // A worksheet can also be joined to folders that are named after Moodle's groups.
  const isWorksheetForFolder = source?.folder && added.table && isFromMoodle({}, await readClassFile(added.table))
  if ((source && isFromMoodle(source, file)) || isWorksheetForFolder) return prepareToAddFromMoodle(added, signal)
  return prepareToUpdate(added, signal, () => void attempt(() => prepareToReplace(startWork(added))))
}

function startWork(source: ClassSource): MarkingWork {
  return { source, choice: {}, assigned: [], typedPoints: {}, missingAsZero: false, adjustments: {} }
}
