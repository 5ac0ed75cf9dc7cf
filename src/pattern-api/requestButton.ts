// What a pattern may say about the request that the lab's button sends.
import type { AskArgument } from '../sim/intervention.ts'
import type { LocalizedText } from '../text/localizedText.ts'

export interface RequestButton {
  /** Default: the first operation that a client offers. */
  readonly operation?: string
  /** A short command, such as "Place an order". Default: the operation's title. */
  readonly title?: LocalizedText
  /** They take turns. Default: every client that offers the operation. */
  readonly clients?: readonly string[]
  /** `count` is the number of the run's lines that already ask for this operation. Default: the operation's `example`. */
  arguments?(count: number, client: string): Readonly<Record<string, AskArgument[1]>>
  /** For clients that refuse a second request: the states in which they take one, if they have none open. */
  readonly freeStates?: readonly string[]
}

/**
 * A few words in lower case, which follow the outcome in brackets: "owner: @n56". `accepted` replaces "succeeded" for a
 * request whose work is done later, and `sent` for one that nobody acknowledges, so that it may yet be lost or discarded.
 */
export type RequestResult = LocalizedText | 'accepted' | 'sent'

export const WRITE_A_VALUE: LocalizedText = { en: 'Write a value', fr: 'Écrire une valeur' }

/** A value for a write. It stands out from those of the workloads, which count from 1, and its two digits fit in a picture. */
export const newValue = (count: number): number => 71 + count

export function inTurn<T>(items: readonly T[], count: number): T {
  return items[count % items.length] as T
}
