// The accounts, the banks that hold them, and the changes that a transfer makes.

import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Json } from '../../../sim/json.ts'
import type { NodeSpec } from '../../../sim/model.ts'
import type { Change } from './messages.ts'
import type { TransferOperation } from './trace.ts'

export const OPENING_BALANCE = 1000
const ACCOUNTS_PER_BANK = 2
export const ACCOUNT_LETTERS = 'abcdefghij'
const MAX_AMOUNT = 1_000_000

export function participantsOf(nodes: readonly NodeSpec[]): string[] {
  return idsOf(nodes, 'participant')
}

/** Accounts are assigned to banks in turn: a to p1, b to p2, and so on. */
export function accountsOf(participants: number): string[] {
  return [...ACCOUNT_LETTERS.slice(0, participants * ACCOUNTS_PER_BANK)]
}

/** Tells a balance from a bank's other disk records. */
export function isAccount(key: string): boolean {
  return key.length === 1 && ACCOUNT_LETTERS.includes(key)
}

export function bankOf(account: string, participants: readonly string[]): string | undefined {
  const index = accountsOf(participants.length).indexOf(account)
  return index < 0 ? undefined : participants[index % participants.length]
}

export function accountsAt(participant: string, participants: readonly string[]): string[] {
  return accountsOf(participants.length).filter((account) => bankOf(account, participants) === participant)
}

export interface Transfer {
  readonly from: string
  /** One account, or a comma-separated list. Each of them receives the amount. */
  readonly to: string
  readonly amount: number
}

/** Returns null if the operation is invalid. The default transfer is 100 from a to b. */
export function transferOf(operation: TransferOperation, participants: readonly string[]): Transfer | null {
  const { from = 'a', to = 'b', amount = 100 } = operation
  if (typeof from !== 'string' || typeof to !== 'string' || typeof amount !== 'number') return null
  const accounts = [from, ...to.split(',')]
  const isValid =
    Number.isInteger(amount) &&
    amount > 0 &&
    amount <= MAX_AMOUNT &&
    new Set(accounts).size === accounts.length &&
    accounts.every((account) => bankOf(account, participants) !== undefined)
  return isValid ? { from, to, amount } : null
}

export function changesByParticipant({ from, to, amount }: Transfer, participants: readonly string[]) {
  const receivers = to.split(',')
  const changes: Change[] = [
    [from, -amount * receivers.length],
    ...receivers.map((account): Change => [account, amount]),
  ]
  const work = new Map<string, Change[]>()
  for (const change of changes) {
    const bank = bankOf(change[0], participants) as string
    work.set(bank, [...(work.get(bank) ?? []), change])
  }
  return work
}

/** A balance is written to the disk only once it has changed. */
export const balanceOnDisk = (value: Json | undefined) => (typeof value === 'number' ? value : OPENING_BALANCE)
