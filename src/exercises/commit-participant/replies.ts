// The monitors of a bank's replies. Each one is sent in time, and agrees with the log.

import { isDecision } from '../../patterns/two-phase-commit/protocol/messages.ts'
import type { ParticipantRecord } from '../../patterns/two-phase-commit/protocol/participant.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import type { MessageDelivered, MessageSent } from '../../sim/trace.ts'
import { answersRequests } from '../common/answersRequests.ts'
import { ruleMonitor } from '../common/ruleMonitor.ts'
import { type Banks, banksFold, inboxOf, isBank, isLocked, lacksFunds, loggedAt, sending } from './banks.ts'

/** The time that a bank may take to react. Delayed messages arrive in a burst, and each of them may need a disk sync. */
export const REACTION_MS = 200

/** A `PREPARE` needs a vote only if the transaction is neither logged nor decided. */
function requestKey({ to, message }: MessageDelivered<TwoPhaseTrace>, banks: Banks): string | null {
  if (isDecision(message)) return `decision ${message.tx}`
  if (message.type !== 'PREPARE') return null
  const { tx } = message
  return loggedAt(banks, to, tx).now || inboxOf(banks, to, tx).decision ? null : `vote ${tx}`
}

function replyKey({ message }: MessageSent<TwoPhaseTrace>): string | null {
  if (message.type === 'ACK') return `decision ${message.tx}`
  return message.type === 'VOTE_COMMIT' || message.type === 'VOTE_ABORT' ? `vote ${message.tx}` : null
}

export function repliesInTime() {
  return answersRequests({ isServer: isBank, withinMs: REACTION_MS, fold: banksFold, requestKey, replyKey })
}

/** Requires one of these records to be durable whenever a message of that type is sent. A commit must be decided. */
export function loggedBefore(
  type: 'VOTE_COMMIT' | 'VOTE_ABORT' | 'ACK',
  records: readonly ParticipantRecord['record'][],
) {
  return ruleMonitor(banksFold, sending(type), ({ from, message }, banks) => {
    const record = loggedAt(banks, from, message.tx).durable?.record
    if (record === 'committed' && !inboxOf(banks, from, message.tx).decision) return false
    return record !== undefined && records.includes(record)
  })
}

/** A repeated no is not judged, because its reason may have gone. A no without any reason is a needless veto. */
export function givesTrueReason() {
  return ruleMonitor(banksFold, sending('VOTE_ABORT'), ({ from, message: { tx, why } }, banks) => {
    const { work = [], prepareIds = [], decision } = inboxOf(banks, from, tx)
    const reasons = { locked: isLocked(banks, from, work), funds: lacksFunds(banks, from, work) }
    if (prepareIds.length > 1 || decision || !(reasons.locked || reasons.funds)) return null
    return why === 'locked' ? reasons.locked : reasons.funds
  })
}
