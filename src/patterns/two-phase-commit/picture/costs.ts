// Counts the protocol messages and the forced log writes of each transaction.

import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { isLogKey, logRecords } from '../protocol/log.ts'
import { isProtocolMessage } from '../protocol/messages.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'

export const NO_COST = { message: 0, forced: 0 }

interface Costs {
  /** The transaction of each node's latest log record, to which its next forced write is charged. */
  readonly lastLogged: Readonly<Record<string, number>>
  readonly byTx: SortedMap<typeof NO_COST>
}

function charge(costs: Costs, tx: number, kind: keyof typeof NO_COST): Costs {
  const cost = costs.byTx.get(tx) ?? NO_COST
  return { ...costs, byTx: costs.byTx.set(tx, { ...cost, [kind]: cost[kind] + 1 }) }
}

export const costsFold: TraceFold<Costs, TwoPhaseTrace> = {
  start: { lastLogged: {}, byTx: SortedMap.EMPTY },
  next: (costs, event) => {
    if (event.type === 'message.sent' && isProtocolMessage(event.message))
      return charge(costs, event.message.tx, 'message')
    const written = logRecords.writtenBy(event)
    if (event.type === 'disk.written' && written)
      return { ...costs, lastLogged: withKey(costs.lastLogged, event.node, written.tx) }
    const tx = event.type === 'disk.synced' && event.keys.some(isLogKey) ? costs.lastLogged[event.node] : undefined
    return tx === undefined ? costs : charge(costs, tx, 'forced')
  },
}
