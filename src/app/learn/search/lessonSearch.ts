// Full-text search over the lessons. A paragraph matches if it contains every word of the query, up to plural endings.
import type { Language } from '../../../text/localizedText.ts'
import { stem, tokenize, tokenizeQuery } from '../../ui/i18n/tokenize.ts'
import { plainText } from '../lesson/plainText.ts'

export interface Paragraph {
  /** The lesson's id. */
  readonly lesson: string
  readonly language: Language
  /** The id of the `h2` above it, which is the same in both languages, and that heading's text. */
  readonly section: string
  readonly heading: string
  readonly text: string
  /** The stems of its significant words, with a space before and after each. */
  readonly stems: string
  /** What it introduces: its terms in bold, or its whole text if it is a heading. */
  readonly topics: readonly string[]
}

function paddedStems(text: string): string {
  return ` ${tokenizeQuery(text).map(stem).join(' ')} `
}

/** Splits a lesson's HTML into its headings, paragraphs, list items and table rows. */
export function indexLesson(lesson: string, language: Language, html: string): Paragraph[] {
  const [introduction = '', ...sections] = html.replace(/<(h1|figure)\b.*<\/\1>/g, '').split(/(?=<h2\b)/)
  return sections.flatMap((sectionHtml, index) => {
    const section = /^<h2 id="(.*?)"/.exec(sectionHtml)?.[1] ?? ''
    const heading = plainText(sectionHtml.split('</h2>')[0] ?? '')
    return (index === 0 ? introduction + sectionHtml : sectionHtml)
      .split(/<\/(?:h\d|p|li|tr|pre)>|<summary>.*?<\/summary>/)
      .map((block) => {
        const text = plainText(block)
        const topics = /<h[23]\b/.test(block) ? [text] : (block.match(/<strong>.*?<\/strong>/gs) ?? []).map(plainText)
        return { lesson, language, section, heading, text, stems: paddedStems(text), topics }
      })
      .filter(({ text }) => text !== '')
  })
}

export function isInLessons(paragraphs: readonly Paragraph[], word: string): boolean {
  const wanted = ` ${stem(word)} `
  return paragraphs.some(({ stems }) => stems.includes(wanted))
}

/** A lesson that comes back to a phrase in this many paragraphs does more than mention it. */
const MIN_PARAGRAPHS_ON_TOPIC = 3

/** Returns `discussed` if a lesson keeps coming back to the exact phrase, and `mentioned` if one has it at all. */
export function findTreatment(paragraphs: readonly Paragraph[], query: string): 'discussed' | 'mentioned' | null {
  const phrase = paddedStems(query)
  const mentions = paragraphs.filter(({ stems }) => stems.includes(phrase))
  const lessons = mentions.flatMap(({ lesson, language, section }) =>
    section === 'references' ? [] : `${lesson} ${language}`,
  )
  const isDiscussed = lessons.some(
    (lesson) => lessons.filter((other) => other === lesson).length >= MIN_PARAGRAPHS_ON_TOPIC,
  )
  if (isDiscussed) return 'discussed'
  return mentions.length > 0 ? 'mentioned' : null
}

/**
 * Returns the best paragraph of each matching lesson. A heading or a term in bold beats the exact phrase, which beats
 * scattered words, and the user's language beats the other. Among equals, the lesson with the most matching paragraphs
 * comes first.
 */
export function searchLessons(paragraphs: readonly Paragraph[], query: string, language: Language): Paragraph[] {
  const words = tokenizeQuery(query).map((word) => ` ${stem(word)} `)
  if (words.length === 0) return []
  const phrase = paddedStems(query)
  const phraseCost = ({ stems, topics }: Paragraph) => {
    if (!stems.includes(phrase)) return 4
    return topics.some((topic) => paddedStems(topic).includes(phrase)) ? 0 : 2
  }
  const matches = paragraphs.filter(({ stems }) => words.every((word) => stems.includes(word)))
  const costs = new Map(matches.map((match) => [match, phraseCost(match) + (match.language === language ? 0 : 1)]))
  const cost = (match: Paragraph) => costs.get(match) ?? 0
  const byLesson = new Map<string, { readonly best: Paragraph; readonly count: number }>()
  for (const match of matches.sort((a, b) => cost(a) - cost(b))) {
    const { best = match, count = 0 } = byLesson.get(match.lesson) ?? {}
    byLesson.set(match.lesson, { best, count: count + 1 })
  }
  return [...byLesson.values()].sort((a, b) => cost(a.best) - cost(b.best) || b.count - a.count).map(({ best }) => best)
}

const WORDS_BEFORE_MATCH = 4
const EXCERPT_WORDS = 30

/** Returns the part of a paragraph that starts shortly before the first word of the query. */
export function excerptOf({ text }: Paragraph, query: string): string {
  const wanted = stem(tokenizeQuery(query)[0] ?? '')
  const words = text.split(' ')
  const matchIndex = words.findIndex((word) => tokenize(word).map(stem).includes(wanted))
  const start = Math.max(0, matchIndex - WORDS_BEFORE_MATCH)
  const end = start + EXCERPT_WORDS
  return `${start > 0 ? '…' : ''}${words.slice(start, end).join(' ')}${end < words.length ? '…' : ''}`
}
