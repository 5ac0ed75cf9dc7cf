import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { expectedTotal, SNAPSHOT_LIMIT_MS, type SnapshotSettings } from '../parameters.ts'
import { accountIn, recordIn, resultIn, type SnapshotTrace } from '../protocol/trace.ts'

export function conservation(settings: SnapshotSettings): Monitor<unknown> {
  return exercisedBy(
    (event) => resultIn(event) !== null,
    safetyMonitor<null, SnapshotTrace>(null, (state, event, id, reportViolation) => {
      const result = resultIn(event)
      if (result && result.total !== expectedTotal(settings)) reportViolation(id)
      return state
    }),
  )
}

/** `sent` and `credited` are trace event ids, so comparing them compares the order of events. */
interface Credit {
  readonly channel: string
  readonly sent: number
  readonly credited: number
}

interface Cuts {
  /** By transfer that has not been credited yet, its channel and its sending. */
  readonly inTransit: SortedMap<Omit<Credit, 'credited'>>
  /** By bank, its last write if that was a credit. A credit counts only once it is synced, since a crash can undo it. */
  readonly written: Readonly<Record<string, Credit | undefined>>
  /** By channel, the most recently sent of the transfers that have been credited. */
  readonly newest: Readonly<Record<string, Credit>>
  /** By snapshot and by bank, the id of the event at which the bank first recorded its balance. */
  readonly cuts: SortedMap<Readonly<Record<string, number>>>
}

const NO_CUTS: Cuts = { inTransit: SortedMap.EMPTY, written: {}, newest: {}, cuts: SortedMap.EMPTY }

// When a bank records its balance, it must not have credited a transfer that left after the sender recorded its own.
const cutMonitor = safetyMonitor<Cuts, SnapshotTrace>(NO_CUTS, (state, event, id, reportViolation) => {
  const { inTransit, written, newest, cuts } = state
  if (event.type === 'message.sent' && event.message.type === 'Transfer') {
    const sending = { channel: `${event.from}->${event.to}`, sent: id }
    return { ...state, inTransit: inTransit.set(event.message.transfer, sending) }
  }
  const account = accountIn(event)
  if (account) {
    const sending = inTransit.get(account.transfer)
    const credit = sending && { ...sending, credited: id }
    return { ...state, inTransit: inTransit.delete(account.transfer), written: { ...written, [account.node]: credit } }
  }
  const synced = event.type === 'disk.synced' && written[event.node]
  if (synced && synced.sent > (newest[synced.channel]?.sent ?? -1))
    return { ...state, newest: { ...newest, [synced.channel]: synced } }
  const record = recordIn(event)
  const cut = record && (cuts.get(record.snapshot) ?? {})
  if (!record || !cut || record.node in cut) return state
  for (const [sender, senderRecord] of Object.entries(cut)) {
    const received = newest[`${sender}->${record.node}`]
    if (received && received.sent > senderRecord) reportViolation(senderRecord, received.sent, received.credited, id)
  }
  return { ...state, cuts: cuts.set(record.snapshot, { ...cut, [record.node]: id }) }
})

export const consistentCut: Monitor<unknown> = exercisedBy((event, { state }) => {
  const record = recordIn(event)
  return record !== null && Object.keys(state.cuts.get(record.snapshot) ?? {}).length > 1
}, cutMonitor)

// If its initiator crashes, a snapshot has an unknown outcome. It has not returned a result, so it stays outstanding.
export const termination: Monitor<unknown> = finishesInTime<SortedMap<EventRef>, SnapshotTrace>({
  start: SortedMap.EMPTY,
  next: (open, event, id) => {
    if (event.type === 'operation.invoked' && event.operation.type === 'snapshot')
      return open.set(event.id, { t: event.t, id })
    return event.type === 'operation.completed' && event.outcome === 'ok' ? open.delete(event.id) : open
  },
  outstanding: (open) => open,
  withinMs: SNAPSHOT_LIMIT_MS,
  // No bank reads a clock or returns errors.
  ignoredFaults: { harmless: ['skew', 'drift', 'fail'] },
})
