// What the changes to a node's fields mean, for the evidence of a violation.

import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { joinWithAnd } from '../../../text/grammar.ts'
import { cacheFields } from '../protocol/cache.ts'
import { databaseFields } from '../protocol/database.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const values = cacheFields.read(changes).items ?? databaseFields.read(changes).rows
  if (values === undefined) return null
  const entries = Object.entries(values).map(([key, value]) => `${key} = ${value}`)
  if (entries.length === 0) return { en: 'holds no value', fr: 'ne contient aucune valeur' }
  return { en: `holds ${joinWithAnd(entries, 'en')}`, fr: `contient ${joinWithAnd(entries, 'fr')}` }
}
