// Keeps a status within its length, which is measured in English words, once its nodes have their names.
import type { Topology } from '../../sim/model.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { sentenceNamer } from '../../text/nodeNames.ts'
import { inBoth, joinSentences } from '../../text/sentences.ts'

const WORDS_MAX = 24
/** Matches a word, and captures its id if it is a mention. A number and its unit are one word. */
const WORD = /@([\w-]+)[^ ]*|\d[^ ]* (?:m?s|min)\b[^ ]*|[^ ]+/g

/** The same few sentences come back at every frame, so this many keep their count. */
const COUNTS_MAX = 100

type Fitter = (sentences: readonly [LocalizedText, ...(LocalizedText | undefined)[]]) => LocalizedText

export const firstSentenceOf = (text: LocalizedText): LocalizedText =>
  inBoth((lang) => text[lang].replace(/(?<=\.) .*/, ''))

/**
 * Returns a function that joins texts within the word limit. The first text always stays, or at least its opening
 * sentence, and each of the others if it still fits.
 */
export function createFitter(topology: Topology): Fitter {
  const nameOf = sentenceNamer(topology, 'en')
  const counts = new Map<string, number>()
  function countWords({ en }: LocalizedText): number {
    if (counts.size > COUNTS_MAX) counts.clear()
    let count = counts.get(en)
    if (count !== undefined) return count
    count = 0
    for (const [, id] of en.matchAll(WORD)) count += id ? nameOf(id).split(' ').length : 1
    counts.set(en, count)
    return count
  }
  return ([first, ...others]) => {
    const kept = [countWords(first) > WORDS_MAX ? firstSentenceOf(first) : first]
    let room = WORDS_MAX - countWords(kept[0] as LocalizedText)
    for (const sentence of others) {
      const count = sentence ? countWords(sentence) : Infinity
      if (!sentence || count > room) continue
      kept.push(sentence)
      room -= count
    }
    return kept.length > 1 ? joinSentences(kept) : (kept[0] as LocalizedText)
  }
}
