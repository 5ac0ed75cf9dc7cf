// What a client and its node send each other. The messages between nodes are up to the learner.
import type { Json } from '../../../sim/json.ts'
import type { Message, Operation } from '../../../sim/trace.ts'

/** A reply answers the request with the same `id` and `operation`. The contract has checked the type of its value. */
export type Reply = { readonly type: 'reply'; readonly id: number; readonly operation: string; readonly value: Json }

/** A program does not see a message's type, so `operation` repeats it. */
export function requestMessage(client: string, id: number, operation: Operation): Message {
  return { ...operation, id, client, operation: operation.type }
}
