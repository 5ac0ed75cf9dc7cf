// What the changes to a node's fields mean, for the evidence of a violation.

import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { joinWithAnd } from '../../../text/grammar.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { storeFields } from '../protocol/store.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const { table, replayed = 0 } = storeFields.read(changes)
  if (!table) return null
  // A corrupt record can hold control characters, which would be invisible.
  const rows = table.map((row) => row.replace('=', ' = ').replace(/\p{Cc}/gu, '\ufffd'))
  const holds =
    rows.length === 0
      ? { en: 'has an empty table', fr: 'a une table vide' }
      : { en: `holds ${joinWithAnd(rows, 'en')}`, fr: `contient ${joinWithAnd(rows, 'fr')}` }
  if (replayed === 0) return holds
  return {
    en: `${holds.en} after replaying ${replayed} ${pluralize('en', replayed, 'record', 'records')}`,
    fr: `${holds.fr} après avoir rejoué ${replayed} ${pluralize('fr', replayed, 'enregistrement', 'enregistrements')}`,
  }
}
