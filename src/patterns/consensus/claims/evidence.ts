// What the changes to a node's fields mean, for the evidence of a violation.

import { type ChangeDescriber, joinPhrases } from '../../../pattern-api/evidence.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { serverFields } from '../protocol/fields.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const { committed, log } = serverFields.read(changes)
  const phrases: LocalizedText[] = []
  if (log) phrases.push(describeLog(log))
  if (committed !== undefined)
    phrases.push({
      en: `commits the entries up to index ${committed}`,
      fr: `valide les entrées jusqu’à l’index ${committed}`,
    })
  return joinPhrases(phrases)
}

/** An entry is shown as its term, followed by its command if it has one. */
function describeLog(entries: readonly string[]): LocalizedText {
  const last = entries.at(-1)
  if (last === undefined) return { en: 'has an empty log', fr: 'a un journal vide' }
  const [term, ...words] = last.split(' ')
  const command = words.join(' ')
  return {
    en: `has a log that ends with ${command || 'an empty entry'}, from term ${term}`,
    fr: `a un journal qui se termine par ${command || 'une entrée vide'}, du mandat ${term}`,
  }
}
