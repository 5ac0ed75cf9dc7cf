// The monitor of the `no-lost-message` objective. A message is lost once it is neither in the memory of its queue nor
// intact on its disk, before it has been acknowledged. A dead letter is kept, so it is not lost.
import { exercisedBy, type Monitor, safetyMonitor } from '../../sim/claim.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { DesignTrace } from '../messages.ts'
import { acceptedMessage, messagesIn } from './queueEvents.ts'

interface Replica {
  /** The unacknowledged messages, each with the id of the event that accepted it. */
  readonly accepted: SortedMap<number>
  /** The messages whose record is synced and intact. */
  readonly durable: SortedMap<true>
  readonly isDown: boolean
}

const EMPTY_REPLICA: Replica = { accepted: SortedMap.EMPTY, durable: SortedMap.EMPTY, isDown: false }

export type Replicas = Readonly<Record<string, Replica>>

/** `lost` has the ids of the events that accepted the messages which this event has destroyed. */
interface Holdings {
  readonly replicas: Replicas
  readonly lost?: readonly number[]
}

/** `nodes` are the replicas of all queues. */
export function trackMessages(
  nodes: ReadonlySet<string>,
  replicas: Replicas,
  event: TraceEvent<DesignTrace>,
  id: number,
): Holdings {
  const node = nodeOf(event)
  if (node === null || !nodes.has(node)) return { replicas }
  const after = followReplica(replicas[node] ?? EMPTY_REPLICA, event, id)
  // A replica that is down changes only through faults, so this search is rare.
  const gone = after.isDown ? after.accepted.keys().filter((message) => !after.durable.has(message)) : []
  return {
    replicas: { ...replicas, [node]: { ...after, accepted: without(after.accepted, gone) } },
    lost: gone.map((message) => after.accepted.get(message) as number),
  }
}

export function lostMessageMonitor(nodes: ReadonlySet<string>): Monitor<unknown> {
  return exercisedBy(
    (event) => event.type === 'message.sent' && acceptedMessage(event) !== null,
    safetyMonitor<Replicas, DesignTrace>({}, (before, event, id, reportViolation) => {
      const { replicas, lost: [first] = [] } = trackMessages(nodes, before, event, id)
      if (first !== undefined) reportViolation(first, id)
      return replicas
    }),
  )
}

/** Returns the node of an event that may change what a queue holds. */
function nodeOf(event: TraceEvent<DesignTrace>): string | null {
  switch (event.type) {
    case 'message.sent':
      return acceptedMessage(event) === null ? null : event.from
    case 'disk.synced':
    case 'disk.erased':
    case 'disk.lost':
    case 'disk.corrupted':
    case 'node.crashed':
    case 'node.restarted':
      return event.node
    default:
      return null
  }
}

function followReplica(before: Replica, event: TraceEvent<DesignTrace>, id: number): Replica {
  const { accepted, durable, isDown } = before
  switch (event.type) {
    case 'message.sent':
      return { accepted: accepted.set(acceptedMessage(event) as number, id), durable, isDown }
    case 'disk.synced': {
      const synced = messagesIn('message', event).reduce((all, message) => all.set(message, true), durable)
      return { accepted, durable: synced, isDown }
    }
    case 'disk.erased': {
      const messages = messagesIn('message', event)
      return { accepted: without(accepted, messages), durable: without(durable, messages), isDown }
    }
    case 'disk.lost':
    case 'disk.corrupted':
      return { accepted, durable: without(durable, messagesIn('message', event)), isDown }
    default:
      return { accepted, durable, isDown: event.type === 'node.crashed' }
  }
}

function without<Value>(map: SortedMap<Value>, messages: readonly number[]): SortedMap<Value> {
  return messages.reduce((rest, message) => rest.delete(message), map)
}
