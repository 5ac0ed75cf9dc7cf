// The messages that the producer, the queue and the consumers exchange.

import type { Call } from '../../../pattern-parts/roles/messages.ts'
import type { Json } from '../../../sim/json.ts'

/** A user can type any value for `poison`. */
export type SendRequest = Call<'send', { readonly poison: Json }>

/** `receipt` counts the deliveries of a message, and serves as its receipt handle. */
type Receipt = { readonly message: number; readonly receipt: number }

export type Delivery = Receipt & {
  readonly type: 'message'
  readonly request: number
  readonly redelivered: boolean
  readonly poison: boolean
}

export type EmptyResponse = { readonly type: 'nothing'; readonly request: number }

export type QueueMessage = Delivery | EmptyResponse | Call<'sent' | 'full'>

/** `delete` is an acknowledgement, and `release` a negative one. */
export type ReceiptAction = 'delete' | 'release' | 'extend'

export type ConsumerMessage =
  { readonly type: 'receive'; readonly request: number } | (Receipt & { readonly type: ReceiptAction })
