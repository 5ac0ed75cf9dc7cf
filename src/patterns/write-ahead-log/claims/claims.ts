// The claims: acknowledged writes survive a crash, corruption is detected, and replay applies each write once.

import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { WalSettings } from '../parameters.ts'
import type { WalTrace } from '../protocol/trace.ts'
import { explainDoubleReplay, explainLostWrite, explainMisread } from './accounts.ts'
import { historyFold } from './history.ts'
import type { LogHistory, Recovery } from './historyState.ts'

/** Judges each recovery. `findEvidence` returns the trace events that prove a violation, or null. */
const atRecovery =
  (isTest: (recovery: Recovery) => boolean, findEvidence: (recovery: Recovery) => readonly number[] | null) => () =>
    exercisedBy(
      (_, { state: { restart } }) => restart !== null && isTest(restart),
      safetyMonitor<LogHistory, WalTrace>(historyFold.start, (before, event, id, broken) => {
        const history = historyFold.next(before, event, id)
        const found = history.restart !== before.restart && history.restart && findEvidence(history.restart)
        if (found) broken(...found)
        return history
      }),
    )

export const claims: readonly Claim<WalSettings>[] = [
  {
    id: 'acked-survives-crash',
    kind: 'safety',
    title: { en: 'Durability', fr: 'Durabilité' },
    sentence: {
      en: 'After a crash, the database recovers every acknowledged write exactly as it was written.',
      fr: 'Après un crash, la base retrouve intactes toutes les écritures qu’elle avait acquittées.',
    },
    assumes: {
      en: 'The database acknowledges a write only after an fsync, verifies checksums and truncates torn writes. The disk never loses data that an fsync has saved.',
      fr: 'La base n’acquitte une écriture qu’après un fsync, vérifie les sommes de contrôle et tronque les écritures partielles. Le disque conserve les données qui y ont été écrites.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainLostWrite,
    counterexample: 'saved-and-gone',
    promised: ({ crc, cutTail }, variant) => variant !== 'background' && crc && cutTail,
    monitor: atRecovery(
      ({ hadAcknowledged }) => hadAcknowledged,
      ({ id, lost: [first], isValueAltered, hadAcknowledged }) => {
        if (first !== undefined) return [first, id]
        return isValueAltered && hadAcknowledged ? [id] : null
      },
    ),
  },
  {
    id: 'corruption-detected',
    kind: 'safety',
    title: { en: 'Corruption detection', fr: 'Détection de la corruption' },
    sentence: {
      en: 'Recovery never accepts a torn or corrupt record as valid. It either discards the record or reports the corruption.',
      fr: 'La reprise n’accepte jamais un enregistrement partiel ou corrompu : elle l’écarte ou signale la corruption.',
    },
    assumes: { en: 'The database verifies checksums.', fr: 'La base vérifie les sommes de contrôle.' },
    tolerates: [...ALL_BUT_DISK_LOSS, 'diskCorrupt'],
    explain: explainMisread,
    counterexample: 'silently-wrong',
    promised: ({ crc }) => crc,
    monitor: atRecovery(
      ({ hadBadBytes }) => hadBadBytes,
      ({ id, isMisread }) => (isMisread ? [id] : null),
    ),
  },
  {
    id: 'replay-idempotent',
    kind: 'safety',
    title: { en: 'Idempotent replay', fr: 'Idempotence du rejeu' },
    sentence: {
      en: 'Each write takes effect only once, however many times the log is replayed.',
      fr: 'Chaque écriture ne prend effet qu’une fois, quel que soit le nombre de rejeux du journal.',
    },
    assumes: {
      en: 'Each checkpoint stores the log sequence number (LSN) of the last record that it includes.',
      fr: 'Chaque checkpoint conserve le numéro (LSN) du dernier enregistrement qu’il contient.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    explain: explainDoubleReplay,
    counterexample: 'counted-twice',
    promised: ({ numbered }) => numbered,
    monitor: atRecovery(
      ({ hadOverlap }) => hadOverlap,
      ({ id, isReplayedTwice }) => (isReplayedTwice ? [id] : null),
    ),
  },
]
