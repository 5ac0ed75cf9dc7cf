// It reads the lesson's HTML as text, because the video recorder uses it too, and Node has no DOM.
import { plainText } from './plainText.ts'

/** Returns the paragraph that opens a section, as plain text. It is empty if the section opens with a list, a table or a figure. */
export function firstParagraphOf(lessonHtml: string, section: string): string {
  const sections = lessonHtml.split(/(?=<h[23] )/)
  const html = sections.find((text) => /^<h[23] id="(.*?)"/.exec(text)?.[1] === section) ?? ''
  const [, paragraph = ''] = /<\/h[23]>\s*<p>(.*?)<\/p>/s.exec(html) ?? []
  return plainText(paragraph)
}
