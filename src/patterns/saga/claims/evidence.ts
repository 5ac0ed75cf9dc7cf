// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { parseEntry, sagaOfKey } from '../protocol/ledger.ts'
import type { EntryState } from '../protocol/messages.ts'

const ACTIONS: Readonly<Record<EntryState, LocalizedText>> = {
  done: { en: 'performs', fr: 'exécute' },
  refused: { en: 'rejects', fr: 'refuse' },
  undone: { en: 'compensates', fr: 'compense' },
}
/** A compensation that arrives before its step has nothing to undo. */
const CANCELS = { en: 'cancels', fr: 'annule' }

export const describeRecord: RecordDescriber = (key, value) => {
  const saga = sagaOfKey(key)
  const entry = parseEntry(key, value)
  if (saga === null || !entry) return null
  const times = { done: entry.applied, undone: entry.undone, refused: 1 }[entry.state]
  const { en, fr } = entry.state === 'undone' && times === 0 ? CANCELS : ACTIONS[entry.state]
  return times > 1
    ? { en: `${en} its step of saga ${saga} again`, fr: `${fr} de nouveau son étape de la saga ${saga}` }
    : { en: `${en} its step of saga ${saga}`, fr: `${fr} son étape de la saga ${saga}` }
}
