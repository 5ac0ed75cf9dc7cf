// The account is a counter with one entry per ATM. Only that ATM's requests change an entry, so diverged copies can be
// merged without counting anything twice (the PN-Counter in Shapiro, Preguiça, Baquero and Zawirski, A comprehensive
// study of convergent and commutative replicated data types, 2011, §3.1.3).

/** In €. */
export const INITIAL_BALANCE = 100

/** Whether the request was accepted, and the balance after it (€). */
export type AtmResponse = {
  readonly done: boolean
  readonly left: number
}

/** The sum of the changes made at one ATM, with the id of its latest request and the response to it. */
type Entry = {
  readonly call: number
  readonly sum: number
  readonly answer: AtmResponse
}

/** By ATM. */
export type Account = Readonly<Record<string, Entry>>

export type BalanceChange = {
  readonly call: number
  /** The amount added to the balance (€). It is 0 for a read. */
  readonly change: number
}

/** `amount` is in €. */
export type AccountOperation =
  { readonly type: 'withdraw' | 'deposit'; readonly amount?: number } | { readonly type: 'balance' }

/** The amount (€) that an operation adds to the balance if it is accepted. */
export function changeOf(operation: AccountOperation): number {
  if (operation.type === 'balance') return 0
  const { type, amount = 100 } = operation
  return type === 'withdraw' ? -amount : amount
}

export function balanceOf(account: Account): number {
  return Object.values(account).reduce((left, { sum }) => left + sum, INITIAL_BALANCE)
}

/** A withdrawal is declined if the balance does not cover it. */
export function respondTo(balance: number, change: number): AtmResponse {
  const done = change >= 0 || balance + change >= 0
  return { done, left: done ? balance + change : balance }
}

/** Applies a request made at `atm`, unless that request or a later one has already been applied. */
export function applyChange(account: Account, atm: string, { call, change }: BalanceChange): Account {
  const { call: last, sum } = account[atm] ?? { call: -1, sum: 0 }
  if (last >= call) return account
  const answer = respondTo(balanceOf(account), change)
  return { ...account, [atm]: { call, sum: answer.done ? sum + change : sum, answer } }
}

/**
 * Keeps the later version of each entry. If the primary and an ATM that timed out have both decided a request, the
 * ATM's decision stands, since it is the one that the customer got. `sender` is the ATM that `other` comes from.
 */
export function mergeAccounts(one: Account, other: Account, sender?: string): Account {
  const newer = Object.entries(other).filter(([atm, { call }]) => {
    const last = one[atm]?.call ?? -1
    return call > last || (call === last && atm === sender)
  })
  return newer.length > 0 ? { ...one, ...Object.fromEntries(newer) } : one
}
