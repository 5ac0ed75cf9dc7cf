// Says who received an id that had already been given out.
import type { Captions } from '../../../../pattern-api/caption.ts'
import { formatShortValue } from '../../../../sim/formatValue.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../../../sim/persistentMap.ts'
import type { OperationCompleted } from '../../../../sim/trace.ts'
import { formatDuration } from '../../../../text/durations.ts'
import { receivesId } from './claims.ts'

export const captions: Captions<PersistentMap<OperationCompleted>> = {
  start: EMPTY,
  next: (given, event, emit) => {
    if (!receivesId(event)) return given
    const id = String(event.value)
    const first = lookUp(given, id)
    if (!first) return put(given, id, event)
    const ago = formatDuration(event.t - first.t)
    // A word joiner keeps an `@` in the id from being read as the mention of a node.
    const text = formatShortValue(id).replaceAll('@', '@\u2060')
    emit({
      node: event.client,
      once: 'duplicate',
      explains: ['ids-unique'],
      says: {
        en: `@${event.client} gets the id “${text}”, which @${first.client} already got ${ago.en} earlier.`,
        fr: `@${event.client} obtient l’identifiant « ${text} », que @${first.client} a déjà reçu ${ago.fr} plus tôt.`,
      },
    })
    return given
  },
}
