// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { deliveryRecord } from '../protocol/member.ts'

export const describeRecord: RecordDescriber = (key, value) => {
  const message = deliveryRecord.read(key, value)
  return message ? { en: `delivers ${message.value}`, fr: `livre ${message.value}` } : null
}
