// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { formatEuros } from '../../../text/numbers.ts'
import { accountRecords, snapshotRecords } from '../protocol/trace.ts'

export const describeRecord: RecordDescriber = (key, value) => {
  const account = accountRecords.read(key, value)
  const balance = account?.balance ?? snapshotRecords.read(key, value)
  if (balance === undefined) return null
  const en = formatEuros(balance, 'en')
  const fr = formatEuros(balance, 'fr')
  return account
    ? { en: `updates its balance to ${en}`, fr: `fait passer son solde à ${fr}` }
    : { en: `records ${en} for the snapshot`, fr: `enregistre ${fr} pour le snapshot` }
}
