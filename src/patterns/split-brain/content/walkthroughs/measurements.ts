// The values that the story and the lesson read from their runs.
import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { sellerFields } from '../../protocol/leadership.ts'
import { storageFields } from '../../protocol/storage.ts'

export const sold = ({ nodes }: RunInstant) => Number(storageFields.of(nodes.storage).sold)
export const tokenOf = ({ nodes }: RunInstant, node: string) =>
  Number((node === 'storage' ? storageFields : sellerFields).of(nodes[node]).token)
export const leads = ({ nodes }: RunInstant, node: string) => nodes[node]?.state === 'leader'
