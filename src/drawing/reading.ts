// A reading is a number that a picture shows, with the words for it. The sentence above two compared runs quotes one.
import type { Language, LocalizedText } from '../text/localizedText.ts'
import { formatNumber } from '../text/numbers.ts'
import { pluralize } from '../text/pluralize.ts'
import { NNBSP } from '../text/punctuation.ts'
import { inBoth } from '../text/sentences.ts'

export interface Reading {
  readonly value: number
  /** The value as the picture prints it: "6", "12%". */
  readonly amount: LocalizedText
  /** A clause that "instead of 6" can follow: "1 thread is waiting". */
  readonly says: LocalizedText
  /** Default: a lower value is better. */
  readonly isHigherBetter?: true
}

/** The words that follow the count, in the singular and in the plural. */
type CountWords = Readonly<Record<Language, readonly [string, string]>>

export function countReading(value: number, words: CountWords): Reading {
  const amount = inBoth((lang) => formatNumber(value, lang))
  return { value, amount, says: inBoth((lang) => `${amount[lang]} ${pluralize(lang, value, ...words[lang])}`) }
}

/** `value` is a whole percentage, which `words` follow. */
export function shareReading(value: number, words: LocalizedText): Reading {
  const amount = { en: `${value}%`, fr: `${value}${NNBSP}%` }
  return { value, amount, says: inBoth((lang) => `${amount[lang]} ${words[lang]}`) }
}

export function failedRequests(count: number): Reading {
  return countReading(count, {
    en: ['request has failed', 'requests have failed'],
    fr: ['requête a échoué', 'requêtes ont échoué'],
  })
}

export function waitingRequests(count: number): Reading {
  return countReading(count, {
    en: ['request is waiting', 'requests are waiting'],
    fr: ['requête attend', 'requêtes attendent'],
  })
}
