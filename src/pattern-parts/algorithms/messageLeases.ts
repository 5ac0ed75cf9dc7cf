// The rules for a message that is leased to consumers and kept until it is acknowledged. They
// follow the Amazon SQS API: ReceiveMessage, RedrivePolicy (`maxReceiveCount`) and DeleteMessage (only the latest
// receipt is valid, and it stays valid after the lease expires, until the message is received again).
// Simplified: our queues offer their oldest visible message first, whereas a standard SQS queue is only roughly ordered.

export type LeasedMessage = {
  readonly id: number
  /** The receive count, which is also the number of the latest receipt. */
  readonly received: number
  /** The consumer that holds the lease; null while the message is visible. */
  readonly holder: string | null
}

/** True if the next consumer must not get the message, which goes to the dead letters instead. */
export function isExhausted({ received }: LeasedMessage, maxReceiveCount = Number.POSITIVE_INFINITY): boolean {
  return received >= maxReceiveCount
}

export function leaseTo<Item extends LeasedMessage>(message: Item, holder: string): Item {
  return { ...message, received: message.received + 1, holder }
}

/** False if the message has been leased again since that receipt. */
export function isLatestReceipt({ received }: LeasedMessage, receipt: number): boolean {
  return received === receipt
}

/** Makes the message visible again. */
export function releaseLease<Item extends LeasedMessage>(message: Item): Item {
  return { ...message, holder: null }
}
