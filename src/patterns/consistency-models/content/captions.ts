// Captions that name each anomaly, and explain what the stronger stores do to prevent it.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import { accessesOf, isReadOnly } from '../../../sim/history/transactions.ts'
import type { OperationCompleted } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { type CheckedHistory, type CheckedOperation, checkedHistoryFold, violationOf } from '../claims/checkers.ts'
import type { ConsistencySettings } from '../parameters.ts'
import { replicaFields } from '../protocol/replica.ts'
import type { ConsistencyTrace, FailureReason } from '../protocol/trace.ts'
import { ANOMALIES } from './anomalies.ts'

const WRITES: LocalizedText = {
  en: 'writes to one replica, which then updates the others',
  fr: 'écrit sur un seul réplica, qui met ensuite les autres à jour',
}

const HOLDS_BACK: LocalizedText = {
  en: 'receives an update but holds it back, because a write on which it depends has not arrived',
  fr: 'reçoit une mise à jour, mais la met en attente, car une écriture dont elle dépend n’est pas arrivée',
}

const IN_DOUBT: LocalizedText = {
  en: 'gets no response from the primary, and cannot tell whether the write took effect',
  fr: 'ne reçoit pas de réponse du primaire, et ignore si l’écriture a pris effet',
}

/** For a reader who only witnesses an anomaly between writers. */
const WITNESSES: LocalizedText = {
  en: 'sees the result of only some of the conflicting transactions',
  fr: 'ne voit le résultat que d’une partie des transactions en conflit',
}

const FAILURES: Readonly<Record<FailureReason, LocalizedText>> = {
  conflict: {
    en: 'read a value that has changed since, so the transaction is aborted',
    fr: 'a lu une valeur qui a changé depuis : sa transaction est donc annulée',
  },
  timeout: {
    en: 'gets no response from the primary, so the read fails',
    fr: 'ne reçoit pas de réponse du primaire : sa lecture échoue',
  },
  invalid: {
    en: 'sent an invalid request: the keys are x and y, as in “get key=x” or “deposit y=10”',
    fr: 'a envoyé une requête invalide : les clés sont x et y, comme dans « get key=x » ou « deposit y=10 »',
  },
}

function captionFor(node: string, { en, fr }: LocalizedText): Caption {
  return { node, once: `${node} ${en}`, says: { en: `@${node} ${en}.`, fr: `@${node} ${fr}.` } }
}

export function captions(settings: ConsistencySettings, variant: string): Captions<CheckedHistory, ConsistencyTrace> {
  return captionsFromFold(checkedHistoryFold(settings), (event, _, { operations }) => {
    if (event.type === 'node.context' && replicaFields.changedBy(event).held) return captionFor(event.node, HOLDS_BACK)
    if (event.type !== 'operation.completed') return null
    const operation = operations.find(({ invoked }) => invoked.id === event.id)
    const failure = failureCaption(event)
    if (failure || !operation) return failure
    return anomalyCaption(operation) ?? localWriteCaption(operation, variant)
  })
}

function failureCaption({ client, outcome, value }: OperationCompleted<ConsistencyTrace>): Caption | null {
  if (typeof value !== 'string') return null
  return captionFor(client, outcome === 'unknown' && value === 'timeout' ? IN_DOUBT : FAILURES[value])
}

function anomalyCaption(operation: CheckedOperation): Caption | null {
  const anomaly = violationOf(operation)?.anomaly
  if (!anomaly) return null
  const isWitness = isReadOnly(accessesOf(operation.completed)) && (anomaly === 'lostUpdate' || anomaly === 'writeSkew')
  const { name } = ANOMALIES[anomaly]
  const does = isWitness ? WITNESSES : ANOMALIES[anomaly].does
  return captionFor(operation.invoked.client, { en: `${does.en} (${name.en})`, fr: `${does.fr} (${name.fr})` })
}

function localWriteCaption({ invoked }: CheckedOperation, variant: string): Caption | null {
  if (invoked.operation.type !== 'put' || variant === 'strong') return null
  return { ...captionFor(invoked.client, WRITES), once: 'write' }
}
