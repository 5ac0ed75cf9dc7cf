// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { formatEuros } from '../../../text/numbers.ts'
import { valueRecords } from '../protocol/service.ts'

export const describeRecord: RecordDescriber = (key, value) => {
  const balance = valueRecords.read(key, value)?.value
  if (key !== 'balance' || typeof balance !== 'number') return null
  return {
    en: `updates the balance to ${formatEuros(balance, 'en')}`,
    fr: `fait passer le solde à ${formatEuros(balance, 'fr')}`,
  }
}
