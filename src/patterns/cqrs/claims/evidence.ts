// What the disk records mean, for the evidence of a violation.
import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import { readModelRecords } from '../protocol/readModel.ts'
import { eventRecords, snapshotRecords } from '../protocol/stream.ts'

export const describeRecord: RecordDescriber = (key, value) => {
  const models = readModelRecords.read(key, value)
  if (models) {
    const { orders } = models.live
    return { en: `updates its order count to ${orders}`, fr: `fait passer son nombre de commandes à ${orders}` }
  }
  const snapshot = snapshotRecords.read(key, value)
  // Without event sourcing, this key holds the only row, with the command that last changed it.
  if (snapshot?.call !== undefined)
    return {
      en: `overwrites its row with version ${snapshot.at} (items sold: ${snapshot.pieces})`,
      fr: `remplace sa ligne par la version ${snapshot.at} (articles vendus : ${snapshot.pieces})`,
    }
  if (snapshot) return { en: 'saves a snapshot', fr: 'enregistre un snapshot' }
  const event = eventRecords.read(key, value)
  if (!event) return null
  const { pieces } = event
  return { en: `stores event ${key} (items: ${pieces})`, fr: `enregistre l’événement ${key} (articles : ${pieces})` }
}
