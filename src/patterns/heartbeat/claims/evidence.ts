// What the changes to a node's fields mean, for the evidence of a violation.

import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { mentionAll, resolveMentions } from '../../../text/mentions.ts'
import { detectorFields } from '../protocol/detector.ts'

export const describeChange: ChangeDescriber = (changes, topology) => {
  const { dead } = detectorFields.read(changes)
  if (!dead) return null
  if (dead.length === 0) return { en: 'considers every server alive', fr: 'considère tous les serveurs comme vivants' }
  const { en, fr } = mentionAll(dead, 'de')
  return resolveMentions({ en: `considers ${en} dead`, fr: `conclut à la mort ${fr}` }, topology)
}
