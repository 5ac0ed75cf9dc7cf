// Builds the HTML that embeds a run in another page: a frame, and a link under it. The link is for sites that block the
// frame's scripts, as Moodle 4.5 does by adding `sandbox=""`.
import { element } from '../../../text/xmlMarkup.ts'

/** In px. It fits a pattern's picture beside the network, or the two runs of a comparison side by side. */
const EMBED_SIZE = { width: 960, height: 540 }

export function embedCode(link: string, frameTitle: string, linkText: string): string {
  const url = new URL(link)
  url.search = '?embed'
  const frame = element('iframe', {
    src: url.href,
    title: frameTitle,
    ...EMBED_SIZE,
    style: 'border: 0; max-width: 100%',
  })
  return `${frame}\n<p>${element('a', { href: link, target: '_blank', rel: 'noopener' }, linkText)}</p>`
}
