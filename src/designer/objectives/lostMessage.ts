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

/** `nodes` are the replicas of all queues. */
export function lostMessageMonitor(nodes: ReadonlySet<string>): Monitor<unknown> {
  const start: Readonly<Record<string, Replica>> = Object.fromEntries([...nodes].map((node) => [node, EMPTY_REPLICA]))
  return exercisedBy(
    (event) => event.type === 'message.sent' && acceptedMessage(event) !== null,
    safetyMonitor<typeof start, DesignTrace>(start, (replicas, event, id, reportViolation) => {
      const node = nodeOf(event)
      const before = node === null ? undefined : replicas[node]
      const after = before && followReplica(before, event, id)
      if (node === null || !after || after === before) return replicas
      // A replica that is down changes only through faults, so this search is rare.
      const lost = after.isDown && after.accepted.keys().find((message) => !after.durable.has(message))
      if (typeof lost === 'number') reportViolation(after.accepted.get(lost) as number, id)
      return { ...replicas, [node]: after }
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
