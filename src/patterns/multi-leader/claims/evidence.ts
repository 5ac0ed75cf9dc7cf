// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { PRODUCT_KEY } from '../protocol/leader.ts'

export const describeRecord: RecordDescriber = (key) =>
  key === PRODUCT_KEY ? { en: 'saves its copy of the product', fr: 'enregistre sa copie du produit' } : null
