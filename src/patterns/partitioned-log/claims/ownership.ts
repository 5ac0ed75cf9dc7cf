// The monitor of `one-consumer-per-partition`. The owner of a partition is the consumer that the coordinator last assigned it to.
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import type { LogSettings } from '../parameters.ts'
import { groupOf } from '../protocol/config.ts'
import type { LogTrace } from '../protocol/trace.ts'

interface Owner {
  readonly consumer: string
  readonly generation: number
  /** The trace event that sent the assignment. */
  readonly id: number
}

interface Ownership {
  /** By group and partition. */
  readonly owners: Readonly<Record<string, Owner>>
  /** True once a partition has moved to another consumer. */
  readonly hasMoved: boolean
}

/** The consumer and the partitions for which a message shows it acting as the owner. */
export function actsAsOwner({ from, to, message }: MessageSent<LogTrace>): readonly [string, readonly string[]] | null {
  if (message.type === 'WRITE') return [from, [String(message.partition)]]
  // Only followers send a start count.
  if (message.type === 'FETCH' && message.boot === null) return [from, Object.keys(message.partitions)]
  const isCommitted = message.type === 'OFFSET_COMMIT_RESPONSE' && message.error === null
  return isCommitted ? [to, Object.keys(message.offsets)] : null
}

export function oneOwnerPerPartition(settings: LogSettings): Monitor<unknown> {
  const keyOf = (consumer: string, partition: string) => `${groupOf(consumer, settings)}.${partition}`
  return exercisedBy(
    (_, { state }) => state.hasMoved,
    safetyMonitor<Ownership, LogTrace>({ owners: {}, hasMoved: false }, (state, event, id, broken) => {
      if (event.type !== 'message.sent') return state
      if (event.message.type !== 'ASSIGNMENT') {
        const [consumer, partitions] = actsAsOwner(event) ?? ['', []]
        for (const partition of partitions) {
          const owner = state.owners[keyOf(consumer, partition)]
          if (owner && owner.consumer !== consumer) broken(owner.id, id)
        }
        return state
      }
      const owner = { consumer: event.to, generation: event.message.generation, id }
      const owners = { ...state.owners }
      let { hasMoved } = state
      for (const partition of Object.keys(event.message.offsets)) {
        const key = keyOf(owner.consumer, partition)
        const previous = owners[key]
        owners[key] = owner
        if (!previous || previous.consumer === owner.consumer) continue
        hasMoved = true
        if (previous.generation === owner.generation) broken(previous.id, id)
      }
      return { owners, hasMoved }
    }),
  )
}
