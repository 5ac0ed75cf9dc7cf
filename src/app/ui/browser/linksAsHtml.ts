// Writes the HTML version of a copied text that contains links. Moodle turns the name of any course activity into a link,
// even in the middle of a pasted address, but it leaves existing links alone.
import { element, escapeXml } from '../../../text/xmlMarkup.ts'

const ADDRESS = /^https?:\/\/\S+$/

/**
 * Turns each line that is an address into a link, or returns null if there is no such line. A link's text is its whole
 * address, because Moodle's grading worksheet keeps only the text.
 */
export function linksAsHtml(text: string): string | null {
  const lines = text.split('\n')
  if (!lines.some((line) => ADDRESS.test(line))) return null
  return lines.map((line) => (ADDRESS.test(line) ? element('a', { href: line }, line) : escapeXml(line))).join('<br>\n')
}
