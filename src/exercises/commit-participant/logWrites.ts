// The monitors of a bank's log. Each record must follow from what the bank has received.

import type { Change } from '../../patterns/two-phase-commit/protocol/messages.ts'
import type { ParticipantRecord } from '../../patterns/two-phase-commit/protocol/participant.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import type { DiskWritten, TraceEvent } from '../../sim/trace.ts'
import { ruleMonitor } from '../common/ruleMonitor.ts'
import {
  type Banks,
  banksFold,
  type Delivery,
  type Inbox,
  inboxOf,
  isDeliveryToBank,
  isLocked,
  isLogWrite,
  lacksFunds,
  loggedAt,
  recordIn,
} from './banks.ts'

interface LogWrite {
  readonly record: ParticipantRecord['record']
  readonly work: readonly Change[]
  /** The transaction's previous record at this bank. */
  readonly previous: ParticipantRecord['record'] | undefined
  readonly inbox: Inbox
  /** True if a `PREPARE` made the bank write a transaction that was already in its log. */
  readonly isSecondVote: boolean
}

function readLogWrite(event: DiskWritten, banks: Banks): LogWrite {
  const { node, cause = -1 } = event
  const { tx, record, work = [] } = recordIn(event)
  const inbox = inboxOf(banks, node, tx)
  const previous = loggedAt(banks, node, tx).now?.record
  const isSecondVote = previous !== undefined && inbox.prepareIds?.includes(cause) === true
  return { record, work, previous, inbox, isSecondVote }
}

/** A transaction's first record, and the reasons that the bank had to vote no. */
interface Vote extends LogWrite {
  readonly isLocked: boolean
  readonly lacksFunds: boolean
}

function checkVotes(isAllowed: (vote: Vote) => boolean | null) {
  return ruleMonitor(banksFold, isLogWrite, (event, banks) => {
    const write = readLogWrite(event, banks)
    if (write.previous) return null
    const { work = [] } = write.inbox
    return isAllowed({
      ...write,
      isLocked: isLocked(banks, event.node, work),
      lacksFunds: lacksFunds(banks, event.node, work),
    })
  })
}

export function preparesOnlyIfAble() {
  return checkVotes(({ record, work, inbox, lacksFunds }) =>
    record === 'prepared' ? !lacksFunds && JSON.stringify(work) === JSON.stringify(inbox.work) : null,
  )
}

export function respectsLocks() {
  return checkVotes(({ record, isLocked }) => (isLocked ? record === 'aborted' : null))
}

export function vetoesOnlyIfUnable() {
  return checkVotes(({ record, inbox, isLocked, lacksFunds }) => {
    if (inbox.decision || isLocked || lacksFunds) return null
    return record !== 'aborted' || !inbox.work
  })
}

export function followsDecision() {
  return ruleMonitor(banksFold, isLogWrite, (event, banks) => {
    const { record, previous, inbox, isSecondVote } = readLogWrite(event, banks)
    const needsDecision = record === 'committed' || (record === 'aborted' && previous === 'prepared')
    return needsDecision && previous !== record && !isSecondVote ? inbox.decision === record : null
  })
}

const isPrepareOrLogWrite = (event: TraceEvent<TwoPhaseTrace>): event is Delivery | DiskWritten =>
  isLogWrite(event) || (isDeliveryToBank(event) && event.message.type === 'PREPARE')

/** A `PREPARE` for a logged transaction tests the rule, since a correct bank then writes nothing. */
export function keepsRecord() {
  return ruleMonitor(banksFold, isPrepareOrLogWrite, (event, banks) => {
    if (event.type === 'message.delivered') return loggedAt(banks, event.to, event.message.tx).now ? true : null
    const { record, previous, isSecondVote } = readLogWrite(event, banks)
    return isSecondVote ? record === previous : null
  })
}
