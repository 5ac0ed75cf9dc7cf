// Copies text to the clipboard. A page served over plain HTTP, as in a classroom, has no `navigator.clipboard`
// (https://developer.mozilla.org/docs/Web/API/Navigator/clipboard), so the fallback copies from a hidden text area.
// A library’s fallback would have to copy HTML too, work in a modal dialog, and leave the text selected if it fails.
import { useSession } from '../../../session/store.ts'
import { toLocalizedText } from '../i18n/messages.ts'
import { linksAsHtml } from './linksAsHtml.ts'

/**
 * Copies the text, and also an HTML version if it contains links. Returns true on success. Otherwise the text stays
 * selected and a notice asks the user to copy it with the keyboard.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    const blobs = formatsOf(text).map(([type, content]) => [type, new Blob([content], { type })])
    await navigator.clipboard.write([new ClipboardItem(Object.fromEntries(blobs))])
    return true
  } catch {
    return copyViaSelection(text)
  }
}

/** Makes a `copy` event copy `text` as `copyText` does. If the browser does not allow it, the selection is copied. */
export function copyTextOnEvent(event: Pick<ClipboardEvent, 'clipboardData' | 'preventDefault'>, text: string): void {
  if (!event.clipboardData) return
  for (const [type, content] of formatsOf(text)) event.clipboardData.setData(type, content)
  event.preventDefault()
}

function formatsOf(text: string): [mediaType: string, content: string][] {
  const html = linksAsHtml(text)
  return Object.entries({ 'text/plain': text, ...(html !== null && { 'text/html': html }) })
}

function copyViaSelection(text: string): boolean {
  const previousFocus = document.activeElement
  const field = document.createElement('textarea')
  field.className = 'visually-hidden'
  field.readOnly = true
  field.value = text
  field.addEventListener('copy', (event) => copyTextOnEvent(event, text))
  field.addEventListener('blur', () => field.remove(), { once: true })
  // While a modal dialog is open, nothing outside it can be selected.
  const container = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body
  container.append(field)
  field.select()
  const restoreFocus = () => {
    if (previousFocus instanceof HTMLElement) previousFocus.focus({ preventScroll: true })
    field.blur()
  }
  if (document.execCommand('copy')) {
    restoreFocus()
    return true
  }
  // The timeout lets the browser finish the copy before the field is removed.
  field.addEventListener('copy', () => setTimeout(restoreFocus), { once: true })
  useSession.getState().showToast(toLocalizedText((m) => m.copyManually))
  return false
}
