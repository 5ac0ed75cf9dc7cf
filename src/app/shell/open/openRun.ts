// Opens a link, a run file, a course plan, a progress file, a saved marking or a fault script supplied by the user.
// Invalid input shows an error and leaves the open run or page unchanged.

import { unknownPattern } from '../../../patterns/loadPattern.ts'
import { decodeText } from '../../../runs/files/decodeText.ts'
import { aboutFile, scriptReaderNotLoaded } from '../../../runs/files/fileErrorTexts.ts'
import { isMarkingFile } from '../../../runs/files/isMarkingFile.ts'
import { isRunFile, readRunFile } from '../../../runs/files/readRunFile.ts'
import { LESSON_IDS } from '../../../runs/links/lessonIds.ts'
import { findLessonId, readLessonLink, writeLessonLink } from '../../../runs/links/lessonLink.ts'
import { isPlanFile, isPlanLink } from '../../../runs/plans/isPlan.ts'
import { isProgressFile } from '../../../runs/progress/isProgressFile.ts'
import { describeDropped } from '../../../runs/reading/lateInterventions.ts'
import { openLink as openLinkInSession } from '../../../session/navigation/openLink.ts'
import { isPageHash, START_HASH } from '../../../session/navigation/router.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { openClassFile } from '../../teach/marking/openClassFile.ts'
import { MAX_FILE_BYTES } from '../../ui/browser/fileLimit.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { loadOrNotify } from '../../ui/lazy/loadOrNotify.ts'
import { closeDialog, openDialog } from '../../ui/state/uiStore.ts'

/** Returns true if the link was opened. */
export async function openLink(text: string): Promise<boolean> {
  if (isPlanLink(text)) return openPlan('openPlanLink', text)
  const hash = text.slice(text.indexOf('#/')).trim()
  const lesson = readLessonLink(hash)
  if (lesson) {
    if (!LESSON_IDS.includes(findLessonId(lesson.id) ?? lesson.id)) return showError(unknownPattern(lesson.id))
    location.hash = writeLessonLink(lesson)
    return true
  }
  // A link that ends at the start page has probably been cut.
  if (isPageHash(hash) && hash !== START_HASH) {
    location.hash = hash
    return true
  }
  return text.trim() === '' ? showError(toLocalizedText((m) => m.open.empty)) : openLinkInSession(useSession, text)
}

/** Opens the file and closes the dialog on success. Only the start of an oversized file is read, to name its kind. */
export async function openFile(file: File): Promise<void> {
  if (await tryOpenFile(file)) closeDialog()
}

/**
 * Opens a run file or adds a fault script, and returns true if the caller should close the dialog. Returns false on an
 * error, and also for the kinds of file whose opener closes or replaces the dialog itself.
 */
async function tryOpenFile(file: File): Promise<boolean> {
  const refuse = (why: LocalizedText) => showError(aboutFile(file.name, why))
  try {
    const isTooLarge = file.size > MAX_FILE_BYTES
    const bytes = new Uint8Array(await file.slice(0, MAX_FILE_BYTES).arrayBuffer())
    if (isMarkingFile(bytes)) return await openClassFile(file).then(() => false)
    const decoded = decodeText(bytes)
    if ('why' in decoded) return refuse(isTooLarge ? toLocalizedText((m) => m.open.tooLarge) : decoded.why)
    const { text } = decoded
    if (isPlanFile(text)) return await openPlan(isTooLarge ? 'refuseLargePlan' : 'openPlanFile', text)
    if (isProgressFile(text)) return await openProgress(file)
    if (isTooLarge) return refuse(toLocalizedText((m) => m.open.tooLarge))
    if (isRunFile(text)) return await openRunFile(text, file.name)
    const reader = await loadTextReader()
    const error = reader ? await reader.openPlainText(text, file.name) : scriptReaderNotLoaded
    return error !== null && refuse(error)
  } catch {
    return refuse(toLocalizedText((m) => m.open.unreadable))
  }
}

/** Loaded on demand, because the parser for typed lines is large and few users drop a script. */
const loadTextReader = () => import('./openPlainText.ts').catch(() => null)

/** The code that reads course plans is loaded on demand. */
async function openPlan(opener: 'openPlanFile' | 'openPlanLink' | 'refuseLargePlan', text: string): Promise<boolean> {
  const plans = await loadOrNotify(import('../../teach/plans/receivePlan.ts'))
  return plans?.[opener](text) ?? false
}

/** Returns false, because the progress dialog opens to show what was merged. */
async function openProgress(file: File): Promise<false> {
  const importer = await loadOrNotify(import('../../learn/progress/importProgress.ts'))
  if (!importer) return false
  const outcome = await importer.mergeProgressFile(file)
  if ('why' in outcome) return showError(aboutFile(file.name, outcome.why))
  importer.useImportOutcome.setState(outcome, true)
  useSession.getState().dismissNotices()
  openDialog('progress')
  return false
}

async function openRunFile(text: string, fileName: string): Promise<boolean> {
  const result = await readRunFile(text)
  if (!result.ok)
    return !(await (await loadTextReader())?.offerScaling(text)) && showError(aboutFile(fileName, result.why))
  // `otherEngine` is set if the run was saved by another engine version. Such a run may play differently, so it opens
  // paused.
  const { run, otherEngine, comparison, dropped } = result
  const options = { playing: otherEngine === null, ...(comparison && { comparison }) }
  const problems = await useSession.getState().open(run, options)
  if (problems.length === 0 && dropped) useSession.getState().showToast(describeDropped(dropped, run.until))
  return problems.length === 0
}

/** Always returns false, so that a caller can show the error and report failure in one statement. */
function showError(error: LocalizedText): false {
  useSession.getState().showNotice(error)
  return false
}
