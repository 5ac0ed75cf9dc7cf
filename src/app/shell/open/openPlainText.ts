// Opens a file that is not a valid run: a flowchart, a Compose file or an oversized design to import, or a fault script.
import { isImportable } from '../../../designer/exchange/detectFormat.ts'
import { decodeText, decodeWithFallback } from '../../../runs/files/decodeText.ts'
import { hasDesign } from '../../../runs/files/fileFormat.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { openImport } from '../../design/exchange/importSource.ts'
import { addScript } from './addScript.ts'

/** Returns the error, if there is one. */
export function openPlainText(bytes: Uint8Array, fileName: string): LocalizedText | null {
  const { text } = decodeWithFallback(bytes)
  if (isImportable(text, fileName)) {
    openImport(text)
    return null
  }
  const decoded = decodeText(bytes)
  return 'why' in decoded ? decoded.why : addScript(decoded.text)
}

/** If the text is a design with too much traffic, opens the dialog that offers to scale it down, and returns true. */
export async function offerScaling(text: string): Promise<boolean> {
  const scaler = hasDesign(text) ? await import('../../../runs/files/scaleFile.ts').catch(() => null) : null
  const scaling = await scaler?.scaleFile(text)
  if (!scaling || 'why' in scaling) return false
  openImport(text)
  return true
}
