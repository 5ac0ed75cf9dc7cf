// What the changes to a node's fields mean, for the evidence of a violation.

import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { handledFields } from '../protocol/directCalls.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const { got } = handledFields.read(changes)
  if (got === undefined) return null
  return {
    en: `has processed ${got} ${pluralize('en', got, 'message', 'messages')} since it started`,
    fr: `a traité ${got} ${pluralize('fr', got, 'message', 'messages')} depuis son démarrage`,
  }
}
