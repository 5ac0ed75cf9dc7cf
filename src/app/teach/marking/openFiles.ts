// Opens what the teacher chose or dropped. It is read in full before it replaces anything, so a bad file loses nothing.
import { InputError } from '../../../marking/inputError.ts'
import { loadItemsOf } from '../../../marking/items.ts'
import { type MarkingWork, readMarkingFile } from '../../../marking/markingFile.ts'
import { toUploadDate } from '../../../marking/moodleDate.ts'
import type { ClassFile } from '../../../marking/reading/classFile.ts'
import { type ClassSource, readClass, toClassSource } from '../../../marking/reading/classSource.ts'
import { loadFolder, toEntry } from '../../../marking/reading/folder.ts'
import { readStart, readWhole } from '../../../marking/reading/inputFile.ts'
import type { Submission } from '../../../marking/reading/submission.ts'
import { isWorksheet } from '../../../marking/reading/worksheet.ts'
import * as texts from '../../../marking/texts.ts'
import { isMarkingFile } from '../../../runs/files/isMarkingFile.ts'
import { describeError, readAgain, replaceWork, useMarking } from './markingStore.ts'

/** Base64 makes the largest class a third larger. */
const MAX_MARKING_FILE_BYTES = 500_000_000

/** Opens a class or a saved marking. */
export function openFiles(files: readonly File[]): Promise<void> {
  return attempt(() => prepareToOpen(files))
}

/** `files` are those of one folder, as a directory picker lists them. */
export function openFolder(files: readonly File[]): Promise<void> {
  return attempt(async () => {
    const [name = ''] = files[0]?.webkitRelativePath.split('/') ?? []
    const entries = files.map((file) => toEntry(file.webkitRelativePath.slice(name.length + 1), file))
    return prepareToReplace(startWork({ folder: await loadFolder(name, entries) }))
  })
}

/** Adds Moodle's worksheet or archive to the open class, or replaces the one that it has. The marking is kept. */
export function addFiles(files: readonly File[]): Promise<void> {
  return attempt(() => prepareToAdd(files))
}

/** A dropped file is added to the open class if it is that class's other download from Moodle, or a newer worksheet. */
export function openDroppedFile(file: File): Promise<void> {
  return attempt(async () => {
    const inputs = [file]
    const { source } = useMarking.getState()
    const isIncomplete = source && !(source.table && source.folder)
    return isIncomplete ? prepareToAdd(inputs).catch(() => prepareToOpen(inputs)) : prepareToOpen(inputs)
  })
}

type Action = () => void

let latestAttempt = 0

/** Runs the action that `prepare` returns or shows its error, unless the teacher has since chosen something else. */
async function attempt(prepare: () => Promise<Action>): Promise<void> {
  const id = ++latestAttempt
  useMarking.setState({ error: null })
  const action = await prepare().catch((error) => () => useMarking.setState({ error: describeError(error) }))
  if (id === latestAttempt) action()
}

async function prepareToOpen(inputs: readonly File[]): Promise<Action> {
  const saved = inputs[(await Promise.all(inputs.map(readStart))).findIndex(isMarkingFile)]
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

async function prepareToAdd(inputs: readonly File[]): Promise<Action> {
  const open = useMarking.getState()
  const added = await toClassSource(inputs)
  const source = { ...open.source, ...added }
  if (!source.table) throw new InputError(texts.notAWorksheet)
  const choice = !added.table && open.file?.sheet ? { sheet: open.file.sheet } : {}
  const file = await readClass(source, choice)
  if (source.folder && !added.folder) requireSameSubmissions(file, open.file)
  if (source.folder) return () => void readAgain({ source, choice })
  requireSameAssignment(file, open.file)
  return () => void readAgain({ source, choice: { noAttachments: open.choice.noAttachments ?? false } })
}

/** Moodle gives a student another participant number in each assignment. */
function requireSameAssignment(newer: ClassFile, older: ClassFile | null): void {
  if (![newer, older].every((file) => file?.table && isWorksheet(file.table.columns)))
    throw new InputError(texts.notAWorksheet)
  const isKnown = newer.submissions.some(({ keys, name }) =>
    older?.submissions.some((other) => other.keys[0] === keys[0] && other.name === name),
  )
  if (!isKnown) throw new InputError(texts.otherWorksheet)
}

/** The open archive may have the former work of a student who has submitted since. */
function requireSameSubmissions(newer: ClassFile, older: ClassFile | null): void {
  // Each language writes the same date differently.
  const dateOf = ({ submittedAt = '' }: Submission) => toUploadDate(submittedAt)
  const formerDates = new Map(older?.submissions.map((row) => [row.keys[0], dateOf(row)]))
  const changed = newer.submissions.filter((row) => {
    const [former, date] = [formerDates.get(row.keys[0]), dateOf(row)]
    return former && date && former !== date
  })
  if (changed.length > 0) throw new InputError(texts.submittedSince(changed.map(({ name }) => name)))
}

function startWork(source: ClassSource): MarkingWork {
  return { source, choice: {}, assigned: [], typedPoints: {}, missingAsZero: false, adjustments: {} }
}
