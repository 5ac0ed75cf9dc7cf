// Extracts what a student wrote around their links.
import { looksLikeLink } from '../../runs/links/findLinks.ts'
import { isBlank } from './columns.ts'
import { withoutHashes } from './hashes.ts'
import { decodeEntities } from './html.ts'

/** Only these tags are removed, because a student may also write `a <b` or `List<Node>`. */
const LINE_BREAK_TAG = /<br\s*\/?>|<\/(?:p|div|li|h\d)>/gi
const OTHER_TAG = /<\/?(?:a|b|i|u|p|em|strong|span|div|ul|ol|li|code|pre|h\d)(?:\s+[\w-]+=[^<>]*)?>/gi
export const ANY_URL = /https?:\/\/|\bwww\./i

const ADDRESS_START = /<?(?:https?:\/\/|(?:(?<![\w./~-])[\w./~-]+)?#\/)/.source
/** A character of the same address. Another address may be glued to it, or quoted inside it by a redirect. */
const ADDRESS_CHARACTER = /(?!(?<![=_/?])https?:\/\/)\S/.source
/** A line break, perhaps in a quoted email, after which no other address starts. */
const ADDRESS_BREAK = /\n(?:>+ )*(?!www\.|[\w./~-]*#\/)/.source
/**
 * A URL, up to its `&end` marker or else the next space. An email may wrap it over several lines, and Moodle may join
 * the next line to it without a space.
 */
const ADDRESS = new RegExp(
  `${ADDRESS_START}(?:(?:${ADDRESS_CHARACTER}|${ADDRESS_BREAK})*?&end>?|(?:${ADDRESS_CHARACTER})*)`,
  'gi',
)

/** Whether the text has an address that is not a run's. */
export function hasOtherAddress(text: string): boolean {
  return ANY_URL.test(text) && ANY_URL.test(withoutLinks(decodeEntities(text)))
}

export function withoutLinks(text: string, address = ADDRESS): string {
  return text.replace(address, (found) => (looksLikeLink(found) ? ' ' : found))
}

/** Returns what the texts say besides their links to runs, with an empty line between them. */
export function explanationOf(texts: readonly string[], address = ADDRESS): string {
  return texts
    .map((text) => explanationIn(text, address))
    .filter(Boolean)
    .join('\n\n')
}

/** Returns the cell as plain text without its links to runs, or '' if nothing but punctuation and hashes remains. */
export function explanationIn(cell: string, address = ADDRESS): string {
  const text = withoutLinks(decodeEntities(cell.replace(LINE_BREAK_TAG, '\n').replace(OTHER_TAG, '')), address)
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter((line) => line !== '')
    .join('\n')
  return isBlank(withoutHashes(text)) ? '' : text.replace(/^[\s.,;:]+/, '')
}
