import { previewPageOf } from '../../../runs/links/previewPage.ts'
import type { Language } from '../../../text/localizedText.ts'
import { SITE_ADDRESS } from '../../ui/browser/addresses.ts'

/**
 * Returns the form of a `pageUrl` to post or send, which has a preview if the app is served from the address that it was
 * built for. Homework, QR codes and frames use the `pageUrl` itself.
 */
export function sharedUrl(url: string, language: Language, site = SITE_ADDRESS): string {
  const { origin, pathname, hash } = new URL(url)
  const isOnSite = origin + pathname.replace(/index\.html$/, '') === site
  const page = isOnSite && previewPageOf(hash, language)
  return page ? site + page + hash : url
}
