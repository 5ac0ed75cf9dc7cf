// Works out how many times a snapshot has counted each transfer, to find the one that makes it wrong.
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import type { Violation } from '../../../sim/violation.ts'
import type { SnapshotSettings } from '../parameters.ts'
import { sum } from '../protocol/messages.ts'
import { accountIn, recordIn, type SnapshotTrace } from '../protocol/trace.ts'
import { recordsChannels } from './history.ts'

type Run = Violation<SnapshotSettings, SnapshotTrace>
type Event = TraceEvent<SnapshotTrace>

/** The moment at which a bank recorded its balance. */
export interface Cut {
  readonly event: Event
  readonly node: string
  readonly balance: number
}

export interface CountedTransfer {
  readonly sent: MessageSent<SnapshotTrace>
  readonly amount: number
  readonly snapshot: number
  readonly sender: Cut
  readonly receiver: Cut
  /** The receiver's writes that credit it. There are several if the network duplicated it. */
  readonly credits: readonly Event[]
  readonly isSentAfterCut: boolean
  readonly isCreditedBeforeCut: boolean
  /** How many of the recorded balances and channels include the money. */
  readonly count: number
}

/** The transfers between banks that have both recorded their balance for this snapshot. */
export function countTransfers({ trace, all, settings, variant }: Run, snapshot: number): CountedTransfer[] {
  const order = new Map(trace.map((event, id) => [event, id]))
  const isBefore = (a: Event, b: Event) => (order.get(a) ?? 0) < (order.get(b) ?? 0)
  const cuts = new Map<string, Cut>()
  const creditsOf = new Map<string, Event[]>()
  for (const event of all('disk.written')) {
    const record = recordIn(event)
    if (record?.snapshot === snapshot && !cuts.has(event.node)) cuts.set(event.node, { ...record, event })
    const account = accountIn(event)
    if (!account) continue
    const key = `${account.node} ${account.transfer}`
    creditsOf.set(key, [...(creditsOf.get(key) ?? []), event])
  }
  const markers = all('message.delivered').filter(
    ({ message }) => message.type === 'Marker' && message.snapshot === snapshot,
  )
  return all('message.sent').flatMap((sent) => {
    const { from, to, message } = sent
    const [sender, receiver] = [cuts.get(from), cuts.get(to)]
    if (message.type !== 'Transfer' || !sender || !receiver) return []
    const credits = creditsOf.get(`${to} ${message.transfer}`) ?? []
    const marker = recordsChannels(settings, variant) && markers.find((one) => one.from === from && one.to === to)
    const isInBalance = (credit: Event) => isBefore(credit, receiver.event)
    const isInChannel = (credit: Event) => !!marker && isBefore(trace[credit.cause ?? -1] ?? credit, marker)
    const isSentAfterCut = isBefore(sender.event, sent)
    const count =
      credits.filter((credit) => isInBalance(credit) || isInChannel(credit)).length + (isSentAfterCut ? 1 : 0)
    return [
      {
        sent,
        amount: message.amount,
        snapshot,
        sender,
        receiver,
        credits,
        isSentAfterCut,
        isCreditedBeforeCut: credits.some(isInBalance),
        count,
      },
    ]
  })
}

/** What a transfer adds to the snapshot's total by mistake. It is negative if the transfer is missing. */
export const errorOf = ({ amount, count }: CountedTransfer): number => amount * (count - 1)

/**
 * The transfers that were not counted exactly once. There are none unless they explain the whole `error`, which they may
 * not after a crash or the loss of a disk.
 */
export function findMiscountedTransfers(violation: Run, snapshot: number, error: number): CountedTransfer[] {
  const transfers = countTransfers(violation, snapshot).filter((transfer) => errorOf(transfer) !== 0)
  return sum(transfers.map(errorOf)) === error ? transfers : []
}
