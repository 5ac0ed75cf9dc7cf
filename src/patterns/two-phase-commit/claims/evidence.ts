// What the disk records mean, for the evidence of a violation.

import type { RecordDescriber } from '../../../pattern-api/evidence.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { CoordinatorRecord } from '../protocol/coordinator.ts'
import { logRecords } from '../protocol/log.ts'
import type { ParticipantRecord } from '../protocol/participant.ts'

const COMMITTED = { en: 'committed', fr: 'validé' }
const ABORTED = { en: 'aborted', fr: 'annulé' }

/** By type of log record, at a participant or at the coordinator. */
const STATUSES: Readonly<Record<string, LocalizedText>> = {
  prepared: { en: 'prepared', fr: 'préparé' },
  committed: COMMITTED,
  aborted: ABORTED,
  commit: COMMITTED,
  abort: ABORTED,
  end: { en: 'finished', fr: 'terminé' },
} satisfies Record<(ParticipantRecord | CoordinatorRecord)['record'], LocalizedText>

export const describeRecord: RecordDescriber = (key, value) => {
  const logged = logRecords.read(key, value)
  const status = logged && STATUSES[logged.record]
  if (!status) return null
  return {
    en: `logs transfer t${logged.tx} as ${status.en}`,
    fr: `journalise le virement t${logged.tx} comme ${status.fr}`,
  }
}
