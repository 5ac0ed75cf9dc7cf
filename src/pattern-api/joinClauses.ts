// Joins whole clauses. The comma keeps “cannot reach A, and B is down” from reading as “A and B”.
import type { LocalizedText } from '../text/localizedText.ts'
import { inBoth } from '../text/sentences.ts'

const AND = { en: 'and', fr: 'et' }
const SUBJECT = /^@[\w-]+ (?!and |et )/

/** A subject is not repeated: "@a is slow and lacks 2 writes". */
export const joinClauses = (clauses: readonly (LocalizedText | false | undefined)[]): LocalizedText =>
  inBoth((lang) => {
    const texts = clauses.flatMap((clause) => (clause ? clause[lang] : []))
    const continuations = texts.slice(1).map((text, index) => {
      const [subject] = SUBJECT.exec(texts[index] as string) ?? []
      return subject && SUBJECT.exec(text)?.[0] === subject
        ? ` ${AND[lang]} ${text.slice(subject.length)}`
        : `, ${AND[lang]} ${text}`
    })
    return [texts[0], ...continuations].join('')
  })
