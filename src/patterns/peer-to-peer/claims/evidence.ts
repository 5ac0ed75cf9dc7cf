// What the changes to a node's fields mean, for the evidence of a violation.
import type { ChangeDescriber } from '../../../pattern-api/evidence.ts'
import { peerFields } from '../protocol/peer.ts'

export const describeChange: ChangeDescriber = (changes) => {
  const { news } = peerFields.read(changes)
  if (news === undefined) return null
  return { en: `has version ${news} of the update`, fr: `possède la version ${news} de la mise à jour` }
}
