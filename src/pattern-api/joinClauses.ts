// Joins whole clauses. The comma keeps “cannot reach A, and B is down” from reading as “A and B”.
import type { LocalizedText } from '../text/localizedText.ts'
import { inBoth } from '../text/sentences.ts'

const AND = { en: 'and', fr: 'et' }
const SUBJECT = /^(?:the links of |les liens de )?@[\w-]+ (?!and |et )/

/** A subject is not repeated: "@a is slow and lacks 2 writes". Clauses that were already joined make one list. */
export const joinClauses = (clauses: readonly (LocalizedText | false | undefined)[]): LocalizedText =>
  inBoth((lang) => {
    const conjunction = `, ${AND[lang]} `
    const texts: string[] = []
    for (const clause of clauses)
      for (const text of clause ? clause[lang].split(conjunction) : []) {
        const [subject] = SUBJECT.exec(texts.at(-1) ?? '') ?? []
        if (subject && SUBJECT.exec(text)?.[0] === subject)
          texts.push(`${texts.pop()} ${AND[lang]} ${text.slice(subject.length)}`)
        else texts.push(text)
      }
    const last = texts.pop() ?? ''
    return texts.length > 0 ? texts.join(', ') + conjunction + last : last
  })
