// Folds the trace into what each transfer asks of the banks, and the votes that the coordinator has received for it.

import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { type Change, COORDINATOR, isProtocolMessage } from '../protocol/messages.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'

export type Vote = 'yes' | 'no'

export interface Transfer {
  readonly tx: number
  /** The number of times that the coordinator had crashed when the transfer began. */
  readonly crashes: number
  /** By bank. */
  readonly work: Readonly<Record<string, readonly Change[]>>
  /** By bank. A vote that arrives after the decision is not counted. */
  readonly votes: Readonly<Record<string, Vote>>
  readonly isDecided: boolean
}

export interface Transfers {
  readonly byTx: SortedMap<Transfer>
  /** The transfer of the most recent message. */
  readonly latestTx: number
  /** The number of times that the coordinator has crashed. */
  readonly crashes: number
}

export const transfersFold: TraceFold<Transfers, TwoPhaseTrace> = {
  start: { byTx: SortedMap.EMPTY, latestTx: 0, crashes: 0 },
  next: (before, event) => {
    const { byTx, crashes } = before
    if (event.type === 'node.crashed' && event.node === COORDINATOR) return { ...before, crashes: crashes + 1 }
    if (event.type !== 'message.sent' && event.type !== 'message.delivered') return before
    const { from, to, message } = event
    if (!isProtocolMessage(message)) return before
    const { tx, type } = message
    const known = byTx.get(tx)
    const save = (transfer: Transfer): Transfers => ({ crashes, byTx: byTx.set(tx, transfer), latestTx: tx })
    if (event.type === 'message.sent' && message.type === 'PREPARE') {
      // A coordinator that has lost its disk uses the same ids again.
      const transfer = known?.crashes === crashes ? known : { tx, crashes, work: {}, votes: {}, isDecided: false }
      return save({ ...transfer, work: withKey(transfer.work, to, message.work) })
    }
    if (!known) return before
    if (event.type === 'message.sent') return from === COORDINATOR ? save({ ...known, isDecided: true }) : before
    if (known.isDecided || (type !== 'VOTE_COMMIT' && type !== 'VOTE_ABORT')) return before
    return save({ ...known, votes: withKey<Vote>(known.votes, from, type === 'VOTE_COMMIT' ? 'yes' : 'no') })
  },
}
