// Builds the HTML that embeds something in another page: a frame, and a link under it. The link is for sites that block
// the frame's scripts, as some versions of Moodle do by adding `sandbox=""`.
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { element } from '../../../text/xmlMarkup.ts'
import { shareTexts } from './texts.ts'

export interface Embed {
  /** The fragment of its link. */
  readonly hash: string
  readonly title: LocalizedText
  /** For a lesson: which figure of the linked section to show, counting from 1. */
  readonly figure?: number
  /** In px. The frame shrinks to a narrower page, and keeps its height. */
  readonly size?: { readonly width: number; readonly height: number }
}

/** Its height leaves room for a drawing and a status, even on a phone. */
const DEFAULT_SIZE = { width: 960, height: 600 }

/** As the value of `embed`, it makes the frame leave out its own link to the same page. */
export const HAS_LINK_BELOW = 'nolink'

/** `page` is the app's address, without a query or a fragment. */
export function embedCode(page: string, { hash, title, figure, size = DEFAULT_SIZE }: Embed, lang: Language): string {
  const frame = element('iframe', {
    src: `${page}?embed${figure === undefined ? `=${HAS_LINK_BELOW}` : `&figure=${figure}`}&lang=${lang}${hash}`,
    title: `${title[lang]} · Faultline`,
    ...size,
    loading: 'lazy',
    style: 'border: 0; max-width: 100%',
  })
  const link = { href: `${page}?lang=${lang}${hash}`, target: '_blank', rel: 'noopener' }
  return toAscii(`${frame}\n<p>${element('a', link, shareTexts[lang].share.linkUnderFrame(title[lang]))}</p>`)
}

/** The host page may declare another encoding, or none. */
const toAscii = (html: string) => html.replaceAll(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`)
