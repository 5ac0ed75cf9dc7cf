// Takes a file that was dropped or chosen anywhere in the app to the marking page.
import { browser } from '../../../session/navigation/browser.ts'
import { MARKING_LINK } from '../../../session/navigation/router.ts'
import { loadOrNotify } from '../../ui/lazy/loadOrNotify.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'

/** On the marking page, any file is a class's answers. Elsewhere its name must say so, since a text may be a fault script. */
export function isClassFile({ name }: File): boolean {
  return (
    browser.hash() === MARKING_LINK ||
    /\.(?:[ct]sv|xls[xm]?|ods|zip)$|^faultline-(?:marking|correction).*\.json$/i.test(name)
  )
}

export async function openClassFile(file: File): Promise<void> {
  const opener = await loadOrNotify(import('./openFiles.ts'))
  if (!opener) return
  closeDialog()
  if (browser.hash() !== MARKING_LINK) location.assign(MARKING_LINK)
  await opener.openDroppedFile(file)
}
