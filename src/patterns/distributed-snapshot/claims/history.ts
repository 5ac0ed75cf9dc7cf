// A fold that keeps the recent balances and transfers, and follows the latest snapshot. The picture, the captions and
// the chart share it. Times are in µs. An `order` is a trace event id, which also orders the events of one instant.

import { ids } from '../../../pattern-parts/topologies.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { isSending, type TraceEvent } from '../../../sim/trace.ts'
import { INITIAL_BALANCE, type SnapshotSettings } from '../parameters.ts'
import { type GlobalState, snapshotOf } from '../protocol/messages.ts'
import { accountIn, recordIn, resultIn, type SnapshotTrace } from '../protocol/trace.ts'

/** A message between two banks. */
interface Journey {
  readonly id: number
  readonly from: string
  readonly to: string
  readonly sent: number
  readonly due: number
  readonly sentOrder: number
  readonly arrivalOrder?: number
  readonly lostAt?: number
}

export interface Transfer extends Journey {
  readonly transfer: number
  readonly amount: number
  readonly isDuplicate: boolean
  readonly creditOrder?: number
}

/** A bank's balance at time `t`. */
export interface BalancePoint {
  readonly t: number
  readonly order: number
  readonly balance: number
  /** True until the balance is on disk. A crash before then undoes the change. */
  readonly isUnsynced?: boolean
}

export interface Activity {
  /** By bank, the successive values of its balance. */
  readonly balances: Readonly<Record<string, readonly BalancePoint[]>>
  readonly transfers: readonly Transfer[]
}

export interface Snapshot {
  readonly id: number
  /** Its position among the run's snapshots, from 0. */
  readonly position: number
  readonly initiator: string
  /** By bank, the balance that it recorded. */
  readonly cut: Readonly<Record<string, BalancePoint>>
  /** The markers or, in the naive variant, the balance requests. */
  readonly markers: readonly Journey[]
  /** The transfers that arrived on a channel while it was being recorded, if the banks record their channels. */
  readonly caught: readonly Transfer[]
  /** The banks that have crashed since they recorded their balance, and so no longer record their channels. */
  readonly crashed: readonly string[]
  readonly result: GlobalState | null
}

export interface History {
  readonly activity: Activity
  readonly snapshot: Snapshot | null
}

/** How many transfers are kept, and how many balances per bank. */
const KEPT = 100

export function historyFold(settings: SnapshotSettings): TraceFold<History, SnapshotTrace> {
  const opening = [{ t: 0, order: -1, balance: INITIAL_BALANCE }]
  const balances = Object.fromEntries(ids('n', settings.nodes).map((id) => [id, opening]))
  return {
    start: { activity: { balances, transfers: [] }, snapshot: null },
    next: (before, event, order) => {
      const activity = nextActivity(before.activity, event, order)
      const snapshot = nextSnapshot(before.snapshot, activity, event, order)
      return activity === before.activity && snapshot === before.snapshot ? before : { activity, snapshot }
    },
  }
}

function nextActivity(activity: Activity, event: TraceEvent<SnapshotTrace>, order: number): Activity {
  const { balances, transfers } = activity
  if (isSending(event) && event.message.type === 'Transfer') {
    const { id, from, to, due, message } = event
    // The money leaves with the debit, which is one disk sync before the message.
    const sent = balances[from]?.at(-1)?.t ?? event.t
    const transfer = {
      id,
      from,
      to,
      sent,
      due,
      sentOrder: order,
      transfer: message.transfer,
      amount: message.amount,
      isDuplicate: event.type === 'message.duplicated',
    }
    return { balances, transfers: [...transfers, transfer].slice(-KEPT) }
  }
  const account = accountIn(event)
  if (account) {
    const { node, balance } = account
    const point = { t: event.t, order, balance, isUnsynced: true }
    const credited = transfers.find(
      (each) => each.transfer === account.transfer && each.arrivalOrder && !each.creditOrder,
    )
    return {
      balances: { ...balances, [node]: [...(balances[node] ?? []), point].slice(-KEPT) },
      transfers: transfers.map((each) => (each === credited ? { ...each, creditOrder: order } : each)),
    }
  }
  if (event.type === 'disk.synced') {
    const points = balances[event.node] ?? []
    const synced = points.map((point) => (point.isUnsynced ? { ...point, isUnsynced: false } : point))
    return { balances: { ...balances, [event.node]: synced }, transfers }
  }
  if (event.type === 'node.crashed') return afterCrash(activity, event.node)
  const moved = followJourneys(transfers, event, order)
  return moved === transfers ? activity : { balances, transfers: moved }
}

/** A bank that crashes loses its unsynced balance, and the transfers that have arrived but are not on disk yet. */
function afterCrash({ balances, transfers }: Activity, bank: string): Activity {
  const kept = (balances[bank] ?? []).filter(({ isUnsynced }) => !isUnsynced)
  const lastSynced = kept.at(-1)?.order ?? -1
  return {
    balances: { ...balances, [bank]: kept },
    transfers: transfers.map((transfer) => {
      const { creditOrder = Number.POSITIVE_INFINITY, ...uncredited } = transfer
      const isLost = transfer.to === bank && transfer.arrivalOrder !== undefined && creditOrder > lastSynced
      return isLost ? { ...uncredited, lostAt: transfer.due } : transfer
    }),
  }
}

/** Applies the delivery, delay or loss of a message. Returns the same list if the event concerns none of them. */
function followJourneys<J extends Journey>(
  journeys: readonly J[],
  event: TraceEvent<SnapshotTrace>,
  order: number,
): readonly J[] {
  const update = (id: number, change: Partial<Journey>) => {
    const index = journeys.findIndex((journey) => journey.id === id)
    return index < 0 ? journeys : journeys.with(index, { ...(journeys[index] as J), ...change })
  }
  if (event.type === 'message.delivered') return update(event.id, { arrivalOrder: order })
  if (event.type === 'message.delayed') return update(event.id, { due: event.due })
  return event.type === 'message.dropped' ? update(event.id, { lostAt: event.t }) : journeys
}

function nextSnapshot(
  snapshot: Snapshot | null,
  activity: Activity,
  event: TraceEvent<SnapshotTrace>,
  order: number,
): Snapshot | null {
  const { t } = event
  const record = recordIn(event)
  const point = record && { [record.node]: { t, order, balance: record.balance } }
  if (record && point && record.snapshot > (snapshot?.id ?? -1)) {
    const { snapshot: id, node: initiator } = record
    const position = (snapshot?.position ?? -1) + 1
    return { id, position, initiator, cut: point, markers: [], caught: [], crashed: [], result: null }
  }
  if (!snapshot) return null
  if (record?.snapshot === snapshot.id) return { ...snapshot, cut: { ...point, ...snapshot.cut } }
  if (event.type === 'operation.completed' && event.id === snapshot.id) return { ...snapshot, result: resultIn(event) }
  if (event.type === 'node.crashed' && event.node in snapshot.cut)
    return { ...snapshot, crashed: [...snapshot.crashed, event.node] }
  if (isSending(event) && snapshotOf(event.message) === snapshot.id && event.message.type !== 'Report') {
    const { id, from, to, due } = event
    return { ...snapshot, markers: [...snapshot.markers, { id, from, to, sent: t, due, sentOrder: order }] }
  }
  const credited = accountIn(event) && activity.transfers.find(({ creditOrder }) => creditOrder === order)
  if (credited && isRecordedInChannel(credited, snapshot) && !snapshot.crashed.includes(credited.to))
    return { ...snapshot, caught: [...snapshot.caught, credited] }
  const markers = followJourneys(snapshot.markers, event, order)
  return markers === snapshot.markers ? snapshot : { ...snapshot, markers }
}

/** The marker that has ended the recording of a channel, if it has arrived. */
function closingMarker({ markers }: Snapshot, from: string, to: string): Journey | undefined {
  return markers.find((marker) => marker.from === from && marker.to === to && marker.arrivalOrder !== undefined)
}

export function recordsChannels(settings: SnapshotSettings, variant: string): boolean {
  return variant === 'chandyLamport' && settings.recordChannels
}

/** True if the receiver has recorded the transfer as part of its channel. */
function isRecordedInChannel(transfer: Transfer, snapshot: Snapshot): boolean {
  const { from, to, creditOrder = -1, arrivalOrder = -1 } = transfer
  const closedAt = closingMarker(snapshot, from, to)?.arrivalOrder ?? Number.POSITIVE_INFINITY
  return creditOrder > (snapshot.cut[to]?.order ?? Number.POSITIVE_INFINITY) && arrivalOrder < closedAt
}

function isSentAfterCut({ from, sentOrder }: Journey, snapshot: Snapshot | null): boolean {
  return sentOrder > (snapshot?.cut[from]?.order ?? Number.POSITIVE_INFINITY)
}

/** `ordinary` means that the money is in exactly one recorded balance, or that it is too early to tell. */
type TransferStatus = 'ordinary' | 'inTransit' | 'missed' | 'countedTwice' | 'lost' | 'duplicate'

/** How the snapshot accounts for a transfer. Without a snapshot, a transfer is in transit until it is credited. */
export function statusOf(transfer: Transfer, snapshot: Snapshot | null, hasChannels: boolean): TransferStatus {
  const { from, to, creditOrder = Number.POSITIVE_INFINITY } = transfer
  if (transfer.lostAt !== undefined) return 'lost'
  if (transfer.isDuplicate) return 'duplicate'
  if (!snapshot) return transfer.creditOrder === undefined ? 'inTransit' : 'ordinary'
  const sender = snapshot.cut[from]
  const receiver = snapshot.cut[to]
  const isAfterCut = isSentAfterCut(transfer, snapshot)
  if (hasChannels && isRecordedInChannel(transfer, snapshot)) return isAfterCut ? 'countedTwice' : 'inTransit'
  if (!sender || !receiver) return 'ordinary'
  if (creditOrder < receiver.order) return isAfterCut ? 'countedTwice' : 'ordinary'
  const canStillBeRecorded = hasChannels && !closingMarker(snapshot, from, to)
  return isAfterCut || canStillBeRecorded ? 'ordinary' : 'missed'
}
