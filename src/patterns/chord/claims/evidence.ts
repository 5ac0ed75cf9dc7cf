// What the changes to a node's fields mean, for the evidence of a violation.
import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { nodeFields } from '../protocol/calls.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const { successor } = nodeFields.read(changes)
  if (successor === undefined) return null
  return successor === null
    ? { en: 'has no successor', fr: 'n’a pas de successeur' }
    : { en: `has ${successor} as its successor`, fr: `a ${successor} pour successeur` }
}
