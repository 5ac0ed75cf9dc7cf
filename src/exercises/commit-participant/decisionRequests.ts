// The monitors of `DECISION_REQUEST`: a bank asks at regular intervals while it is in doubt, and only then.

import type { TwoPhaseSettings } from '../../patterns/two-phase-commit/parameters.ts'
import type { TwoPhaseTrace } from '../../patterns/two-phase-commit/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import { sharedFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { deadlineMonitor, dueAfter, ruleMonitor } from '../common/ruleMonitor.ts'
import { type Banks, banksFold, isDeliveryToBank, isLogWrite, loggedAt, recordIn, sending } from './banks.ts'
import { REACTION_MS } from './replies.ts'

/** A running bank's wait for one decision. */
interface Wait {
  readonly bank: string
  readonly tx: number
  /** The latest event at which the bank may have started its timer. */
  readonly since: EventRef
  /** True if that event is a request. */
  readonly hasAsked: boolean
}

interface Doubts {
  readonly banks: Banks
  readonly waits: readonly Wait[]
}

const isRequest = sending('DECISION_REQUEST')

const isWaitOf = (bank: string, tx: number) => (wait: Wait) => wait.bank === bank && wait.tx === tx

function nextWaits({ banks, waits }: Doubts, event: TraceEvent<TwoPhaseTrace>, id: number): readonly Wait[] {
  const since = { id, t: event.t }
  const end = (bank: string, tx: number) => waits.filter((wait) => !isWaitOf(bank, tx)(wait))
  const renew = (bank: string, tx: number, hasAsked: boolean) =>
    waits.map((wait) => (isWaitOf(bank, tx)(wait) ? { ...wait, since, hasAsked } : wait))
  if (isRequest(event)) return renew(event.from, event.message.tx, true)
  if (isDeliveryToBank(event)) {
    const { type, tx } = event.message
    return type === 'PREPARE' ? renew(event.to, tx, false) : end(event.to, tx)
  }
  if (isLogWrite(event)) {
    const { tx, record } = recordIn(event)
    const others = end(event.node, tx)
    return record === 'prepared' ? [...others, { bank: event.node, tx, since, hasAsked: false }] : others
  }
  if (event.type === 'node.crashed') return waits.filter(({ bank }) => bank !== event.node)
  if (event.type !== 'node.restarted') return waits
  const doubts = banks.disks.doubts.filter(({ node }) => node === event.node)
  return [...waits, ...doubts.map(({ node, tx }) => ({ bank: node, tx, since, hasAsked: false }))]
}

const doubtsFold = sharedFold<Doubts, TwoPhaseTrace>({
  start: { banks: banksFold.start, waits: [] },
  next: (before, event, id) => {
    const banks = banksFold.next(before.banks, event, id)
    const waits = nextWaits(before, event, id)
    return banks === before.banks && waits === before.waits ? before : { banks, waits }
  },
})

export function asksForDecision({ decisionTimeout }: TwoPhaseSettings) {
  return deadlineMonitor(doubtsFold, isRequest, ({ waits }) =>
    waits.map(({ since }) => dueAfter(since, decisionTimeout + REACTION_MS)),
  )
}

/** The first request may come at any time, because a bank can poll for all its transactions with one timer. */
export function asksOnlyWhenDue({ decisionTimeout }: TwoPhaseSettings) {
  // Disk syncs can hold one request back, and so bring it closer to the next.
  const intervalUsMin = (decisionTimeout * US_PER_MS) / 2
  return ruleMonitor(doubtsFold, isRequest, ({ t, from, message: { tx } }, { banks, waits }) => {
    const record = loggedAt(banks, from, tx).now?.record
    if (!record) return null
    const wait = waits.find(isWaitOf(from, tx))
    return record === 'prepared' && (!wait?.hasAsked || t - wait.since.t >= intervalUsMin)
  })
}
