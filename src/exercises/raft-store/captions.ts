// Adds the results of the reads, which the picture does not show, to the captions of `raft-log`.
import type { Captions } from '../../pattern-api/caption.ts'
import { captionsFromFold, combineCaptions } from '../../pattern-parts/views/folds.ts'
import { captions as logCaptions } from '../raft-log/captions.ts'
import { findCall, storeFold } from './monitors/store.ts'

const readCaptions = captionsFromFold(storeFold, (event, { state: store }) => {
  if (event.type !== 'operation.completed' || event.outcome !== 'ok') return null
  const call = findCall(store, event.id)
  if (!call?.isRead) return null
  const result = `${call.key}=${JSON.stringify(event.value)}`
  return { node: call.client, says: { en: `@${call.client} reads ${result}.`, fr: `@${call.client} lit ${result}.` } }
})

export const captions: Captions = combineCaptions(readCaptions, logCaptions)
