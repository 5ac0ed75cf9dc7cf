// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { LIST_KEY } from '../protocol/storedList.ts'

export const describeRecord: RecordDescriber = (key) =>
  key === LIST_KEY ? { en: 'saves its copy of the list', fr: 'enregistre sa copie de la liste' } : null
