// What the changes to a node's fields mean, for the evidence of a violation.

import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { joinWithAnd } from '../../../text/grammar.ts'
import { keysIn, replicaFields } from '../protocol/fields.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const copies = keysIn(replicaFields.read(changes)).flatMap(([key, versions]) =>
    versions.map(({ value }) => `${key} = ${value}`),
  )
  if (copies.length === 0) return null
  return { en: `holds ${joinWithAnd(copies, 'en')}`, fr: `détient ${joinWithAnd(copies, 'fr')}` }
}
