// Opens a file that is not a valid run: a flowchart, a Compose file or an oversized design to import, or a fault script.
import { isImportable } from '../../../designer/exchange/detectFormat.ts'
import { hasDesign } from '../../../runs/files/fileFormat.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { openImport } from '../../design/exchange/importSource.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { addScript } from './addScript.ts'

/** Returns the error, if there is one. */
export async function openPlainText(text: string, fileName: string): Promise<LocalizedText | null> {
  if (!isImportable(text, fileName)) return addScript(text)
  if (useUiStore.getState().dialog === 'importDesign')
    return (await import('../../design/exchange/importFileText.ts')).importFileText(text)
  openImport(text)
  return null
}

/** If the text is a design with too much traffic, opens the dialog that offers to scale it down, and returns true. */
export async function offerScaling(text: string): Promise<boolean> {
  const scaler = hasDesign(text) ? await import('../../../runs/files/scaleFile.ts').catch(() => null) : null
  const scaling = await scaler?.scaleFile(text)
  if (!scaling || 'why' in scaling) return false
  openImport(text)
  return true
}
