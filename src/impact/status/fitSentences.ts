// Keeps a status within its length, which is measured in English words, once its nodes have their names.
import type { Topology } from '../../sim/model.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { sentenceNamer } from '../../text/nodeNames.ts'
import { joinSentences } from '../../text/sentences.ts'

const WORDS_MAX = 24
/** Matches a word, and captures its id if it is a mention. A number and its unit are one word. */
const WORD = /@([\w-]+)[^ ]*|\d[^ ]* (?:m?s|min)\b[^ ]*|[^ ]+/g

type Fitter = (sentences: readonly [LocalizedText, ...(LocalizedText | undefined)[]]) => LocalizedText

/** The first sentence always stays, and each of the others if it still fits. */
export function createFitter(topology: Topology): Fitter {
  const nameOf = sentenceNamer(topology, 'en')
  function countWords({ en }: LocalizedText): number {
    let count = 0
    for (const [, id] of en.matchAll(WORD)) count += id ? nameOf(id).split(' ').length : 1
    return count
  }
  return ([first, ...others]) => {
    if (!others.some(Boolean)) return first
    const kept = [first]
    let room = WORDS_MAX - countWords(first)
    for (const sentence of others) {
      const count = sentence ? countWords(sentence) : Infinity
      if (!sentence || count > room) continue
      kept.push(sentence)
      room -= count
    }
    return joinSentences(kept)
  }
}
