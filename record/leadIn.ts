// A lead-in may announce an event, and usually ends by saying what to watch. Only that ending stays true as its step plays.
import type { Language } from '../src/text/localizedText.ts'

/** A verb in the imperative, with the conjunction that may come before it. */
const ORDERS = {
  en: '(?:so |then |and )?(?=(?:watch|follow|compare|keep|count|look|read|see) )',
  fr: '(?:alors |puis |et )?(?=(?!assez|chez)\\p{L}+ez[ -])',
}
const REST_OF_SENTENCE = '((?:[^.?!]|\\.\\d)+[.?!])$'

export interface SplitLeadIn {
  /** Such as “Watch the replies.” Empty if there is none. */
  readonly instruction: string
  /** The share of the text that comes before the instruction. */
  readonly announcedShare: number
}

export function splitLeadIn(text: string, lang: Language): SplitLeadIn {
  const ending = new RegExp(`(?:^|[.?!:,] )${ORDERS[lang]}${REST_OF_SENTENCE}`, 'iu').exec(text)?.[1] ?? ''
  return {
    instruction: ending.charAt(0).toUpperCase() + ending.slice(1),
    announcedShare: 1 - ending.length / text.length,
  }
}
