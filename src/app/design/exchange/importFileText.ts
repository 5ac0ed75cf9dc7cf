import { importFile } from '../../../runs/files/importFile.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { openImport, useImportSource } from './importSource.ts'

/**
 * Puts a file's text in the open Import dialog, or resolves to the reason why not. A file that is refused must not replace
 * a text. In an empty field, it can be corrected.
 */
export async function importFileText(text: string): Promise<LocalizedText | null> {
  const why = useImportSource.getState().text.trim() !== '' && (await findRefusal(text))
  if (why) return why
  useSession.getState().dismissNotices()
  openImport(text)
  return null
}

/** A text is not refused while another of its flowcharts, or a service that was skipped, may give a design. */
async function findRefusal(text: string): Promise<LocalizedText | undefined> {
  const { why, flowchartLines = [], restorable = [] } = await importFile(text, usePreferences.getState().lang, {})
  return flowchartLines.length > 1 || restorable.length > 0 ? undefined : why
}
