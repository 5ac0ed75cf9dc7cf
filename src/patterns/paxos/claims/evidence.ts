// What the disk records mean, for the evidence of a violation.
import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { learnedRecord } from '../protocol/learner.ts'

export const describeRecord: RecordDescriber = (key, record) => {
  const value = learnedRecord.read(key, record)
  return value === undefined ? null : { en: `learns the value ${value}`, fr: `apprend la valeur ${value}` }
}
