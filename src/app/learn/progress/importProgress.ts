// Merges a progress file into the learner's progress. A file that is refused changes nothing.
import { create } from 'zustand'
import { decodeText } from '../../../runs/files/decodeText.ts'
import { tooLarge } from '../../../runs/progress/errorTexts.ts'
import { mergeProgress } from '../../../runs/progress/progress.ts'
import { parseProgressFile } from '../../../runs/progress/progressFile.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { MAX_FILE_BYTES } from '../../ui/browser/fileLimit.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { updateProgress, useProgress } from './progressStore.ts'

type ImportOutcome = { readonly hasNews: boolean } | { readonly why: LocalizedText }

/** The outcome of the last import, until the progress dialog that shows it is closed. */
export const useImportOutcome = create<ImportOutcome | null>()(() => null)

export async function importProgress(file: Blob): Promise<void> {
  useImportOutcome.setState(await mergeProgressFile(file), true)
}

export async function mergeProgressFile(file: Blob): Promise<ImportOutcome> {
  if (file.size > MAX_FILE_BYTES) return { why: tooLarge }
  const bytes = await file.arrayBuffer().catch(() => null)
  if (!bytes) return { why: toLocalizedText((m) => m.open.unreadable) }
  const decoded = decodeText(new Uint8Array(bytes))
  const parsed = 'why' in decoded ? decoded : parseProgressFile(decoded.text)
  if ('why' in parsed) return parsed
  const before = useProgress.getState().progress
  updateProgress((progress) => mergeProgress(progress, parsed.progress))
  return { hasNews: JSON.stringify(useProgress.getState().progress) !== JSON.stringify(before) }
}
