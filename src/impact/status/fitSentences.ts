// Keeps a status within its length, which is measured in English words, once its nodes have their names.
import type { Topology } from '../../sim/model.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { sentenceNamer } from '../../text/nodeNames.ts'
import { inBoth, joinSentences } from '../../text/sentences.ts'

const WORDS_MAX = 24
/** Matches a word, and captures its id if it is a mention. A number and its unit are one word. */
const WORD = /@([\w-]+)[^ ]*|\d[^ ]* (?:m?s|min)\b[^ ]*|[^ ]+/g

const LATER_SENTENCES = /(?<=\.) .*/
/** A text of fewer characters is not worth counting. */
const SURELY_SHORT = 80

type Fitter = (sentences: readonly [LocalizedText, ...(LocalizedText | undefined)[]]) => LocalizedText

/** The first text always stays, or at least its opening sentence, and each of the others if it still fits. */
export function createFitter(topology: Topology): Fitter {
  const nameOf = sentenceNamer(topology, 'en')
  function countWords({ en }: LocalizedText): number {
    let count = 0
    for (const [, id] of en.matchAll(WORD)) count += id ? nameOf(id).split(' ').length : 1
    return count
  }
  return ([first, ...others]) => {
    if (first.en.length < SURELY_SHORT && !others.some(Boolean)) return first
    const kept = [countWords(first) > WORDS_MAX ? inBoth((lang) => first[lang].replace(LATER_SENTENCES, '')) : first]
    let room = WORDS_MAX - countWords(kept[0] as LocalizedText)
    for (const sentence of others) {
      const count = sentence ? countWords(sentence) : Infinity
      if (!sentence || count > room) continue
      kept.push(sentence)
      room -= count
    }
    return joinSentences(kept)
  }
}
