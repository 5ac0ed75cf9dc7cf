// Cuts the texts of a film into subtitles.
import { minIndex, sum } from 'd3-array'
import { type Cue, withEnds } from './vtt.ts'

/** Two lines of 42 characters, the usual limit. */
const MAX_SUBTITLE_LENGTH = 84
/** A shorter part would be on screen for less than a second. */
const MIN_PART_LENGTH = 20

const CONJUNCTIONS = [
  'and|but|or|so|because|although|while|when|until|unless|before|after|if|since|whether',
  'et|mais|ou|donc|car|parce|puis|alors|tandis|pendant|quand|lorsque|puisque|avant|après|si',
].join('|')
const RELATIVES = 'which|that|who|whose|where|qui|que|dont|où'
const PREPOSITIONS =
  'to|in|on|at|for|from|with|without|by|into|than|as|à|au|aux|dans|sur|pour|par|avec|sans|en|vers|entre'
/** These words lead into what follows them, so they must not end a subtitle. */
const NOT_AFTER = `(?<! (?:${CONJUNCTIONS}|${RELATIVES}|${PREPOSITIONS}|even|only|rather|même|dès|tant|bien|plutôt|ce))`

/** The spaces at which a text may be cut, from the best kind to the worst. */
const CUTS: readonly RegExp[] = [
  /(?<=[.?!…](?:”|\s»)?) /gu,
  /(?<=[:;]) /g,
  new RegExp(`(?<=,) (?=(?:${CONJUNCTIONS}|${RELATIVES}) )`, 'g'),
  /(?<=,) /g,
  new RegExp(`${NOT_AFTER} (?=(?:${CONJUNCTIONS}) |(?:lors|puis|jus)qu’)`, 'g'),
  new RegExp(`${NOT_AFTER} (?=(?:${RELATIVES}) |qu’)`, 'g'),
  new RegExp(`${NOT_AFTER} (?=(?:${PREPOSITIONS}) )`, 'g'),
  // Neither after a short word, which may be an article, nor between a name and its number, as in “Acceptor 1”.
  /(?<=\p{L}{4}) (?!\d)/gu,
  / /g,
]

/** Each of the `texts` lasts until the next. Its subtitles share that time, in proportion to their lengths. */
export function toSubtitles(texts: readonly Cue[], lastSeconds: number): Cue[] {
  // In a film that is cut short, the last line's subtitles must still follow its speech.
  return withEnds(texts, Math.max(lastSeconds, texts.at(-1)?.startSeconds ?? 0)).flatMap(
    ({ text, startSeconds, endSeconds }) => {
      const parts = splitAtClauses(text, MAX_SUBTITLE_LENGTH)
      const lengthOf = (count: number) => sum(parts.slice(0, count), ({ length }) => length)
      const startOf = (index: number) =>
        startSeconds + ((endSeconds - startSeconds) * lengthOf(index)) / lengthOf(parts.length)
      return [
        ...parts.map((part, index) => ({ startSeconds: startOf(index), text: part })),
        { startSeconds: endSeconds, text: '' },
      ]
    },
  )
}

/** Cuts a text that is too long at the best kind of space it has, nearest to its middle. */
export function splitAtClauses(text: string, maxLength: number): string[] {
  if (text.length <= maxLength) return [text]
  for (const kind of CUTS) {
    const cuts = [...text.matchAll(kind)]
      .map(({ index }) => index)
      .filter((index) => index >= MIN_PART_LENGTH && index < text.length - MIN_PART_LENGTH)
    const cut = cuts[minIndex(cuts, (index) => Math.abs(index - text.length / 2))]
    if (cut) return [text.slice(0, cut), text.slice(cut + 1)].flatMap((part) => splitAtClauses(part, maxLength))
  }
  return [text]
}
