// A fold that tracks the banks' disks, and the messages that they have received.

import { type Disks, disksFold } from '../../patterns/two-phase-commit/claims/disks.ts'
import { OPENING_BALANCE } from '../../patterns/two-phase-commit/protocol/accounts.ts'
import { isLogKey } from '../../patterns/two-phase-commit/protocol/log.ts'
import {
  type Change,
  COORDINATOR,
  type Decision,
  type Prepare,
} from '../../patterns/two-phase-commit/protocol/messages.ts'
import { type ParticipantRecord, participantRecords } from '../../patterns/two-phase-commit/protocol/participant.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import { sharedFold } from '../../sim/replay/traceFold.ts'
import type { DiskWritten, MessageDelivered, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import { sendingTests } from '../common/sentBy.ts'

/** What one bank has received about one transaction. */
export interface Inbox {
  readonly work?: readonly Change[]
  /** The ids of the trace events that delivered its `PREPARE`. */
  readonly prepareIds?: readonly number[]
  readonly decision?: 'committed' | 'aborted'
}

export interface Banks {
  readonly disks: Disks
  readonly inboxes: PersistentMap<Inbox>
}

export const { sending } = sendingTests<TwoPhaseTrace>()

export type Delivery = MessageDelivered<TwoPhaseTrace> & { readonly message: Prepare | Decision }

export const isBank = (node: string) => node !== COORDINATOR && node !== 'client'

export const isDeliveryToBank = (event: TraceEvent<TwoPhaseTrace>): event is Delivery =>
  event.type === 'message.delivered' && isBank(event.to) && event.from === COORDINATOR

export const isLogWrite = (event: TraceEvent<TraceTypes>): event is DiskWritten =>
  event.type === 'disk.written' && isBank(event.node) && isLogKey(event.key)

/** The contract guarantees the format of whatever `isLogWrite` selects. */
export const recordIn = (write: DiskWritten) => participantRecords.writtenBy(write) as ParticipantRecord

export const inboxOf = ({ inboxes }: Banks, bank: string, tx: number): Inbox => lookUp(inboxes, `${bank} ${tx}`) ?? {}

/** The bank's record of the transaction: the latest one written (`now`), and the one that would survive a crash. */
export function loggedAt({ disks }: Banks, bank: string, tx: number) {
  const { now, durable } = disks.banks[bank] ?? {}
  return { now: now?.records.get(tx), durable: durable?.records.get(tx) }
}

/** True if a prepared transaction holds one of the accounts in `work`. */
export function isLocked({ disks }: Banks, bank: string, work: readonly Change[]): boolean {
  const locked = disks.doubts.flatMap((doubt) => (doubt.node === bank ? doubt.work.map(([account]) => account) : []))
  return work.some(([account]) => locked.includes(account))
}

/** True if `work` would make a balance negative. */
export function lacksFunds({ disks }: Banks, bank: string, work: readonly Change[]): boolean {
  const balances = disks.banks[bank]?.now.balances
  return work.some(([account, by]) => (balances?.[account] ?? OPENING_BALANCE) + by < 0)
}

function receive(inbox: Inbox, message: Prepare | Decision, id: number): Inbox {
  if (message.type === 'PREPARE') return { ...inbox, work: message.work, prepareIds: [...(inbox.prepareIds ?? []), id] }
  return { ...inbox, decision: message.type === 'GLOBAL_COMMIT' ? 'committed' : 'aborted' }
}

export const banksFold = sharedFold<Banks, TwoPhaseTrace>({
  start: { disks: disksFold.start, inboxes: EMPTY },
  next: (before, event, id) => {
    if (isDeliveryToBank(event)) {
      const { message } = event
      const inbox = receive(inboxOf(before, event.to, message.tx), message, id)
      return { ...before, inboxes: put(before.inboxes, `${event.to} ${message.tx}`, inbox) }
    }
    const disks = disksFold.next(before.disks, event, id)
    return disks === before.disks ? before : { ...before, disks }
  },
})
