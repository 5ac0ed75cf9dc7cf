// What the generals will decide on the next order, if the faults stay and every other message arrives in time.
import type { Present } from '../../../pattern-api/status.ts'
import { type ByzantineSettings, quorumOf } from '../parameters.ts'
import { orderToldTo } from '../protocol/general.ts'
import { type ByzantineTrace, COMMANDER, type Order, type Treason } from '../protocol/trace.ts'
import type { Orders } from './recentOrders.ts'

export interface Army extends Present<Orders, ByzantineTrace> {
  readonly settings: ByzantineSettings
  readonly generals: readonly string[]
  treasonOf(general: string): Treason | null
}

/** What arrives when a general passes an order on. */
function hear({ canSend, treasonOf }: Army, from: string, to: string, order: Order | null): Order | null {
  if (order === null || !canSend(from, to)) return null
  return from === to ? order : orderToldTo(to, order, treasonOf(from))
}

const orderAt = (army: Army, general: string) => hear(army, COMMANDER, general, army.settings.order)

/** A lieutenant follows the majority of the order and the reports. A missing one counts as "retreat". */
export function forecastOral(army: Army, lieutenant: string): Order {
  const others = army.generals.filter((other) => army.settings.relay && other !== COMMANDER && other !== lieutenant)
  const reports = others.map((other) => hear(army, other, lieutenant, orderAt(army, other) ?? 'retreat'))
  const votes = [orderAt(army, lieutenant), ...reports]
  return 2 * votes.filter((vote) => vote === 'attack').length > votes.length ? 'attack' : 'retreat'
}

/** A replica decides after a quorum of matching prepares, and another of matching commits. */
export function forecastPbft(army: Army, replica: string): Order | null {
  const hasQuorum = (to: string, senders: readonly string[]) => {
    const order = orderAt(army, to)
    const matching = senders.filter((from) => hear(army, from, to, orderAt(army, from)) === order)
    return order !== null && matching.length >= quorumOf(army.settings)
  }
  const prepared = army.generals.filter((id) => army.treasonOf(id) !== null || hasQuorum(id, army.generals))
  return prepared.includes(replica) && hasQuorum(replica, prepared) ? orderAt(army, replica) : null
}
