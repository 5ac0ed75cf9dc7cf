// What the banks send to each other, and what a snapshot returns.

/** The amounts recorded on each nonempty channel, in order of arrival: `{ 'n2->n3': [20] }`. */
export type Channels = Readonly<Record<string, readonly number[]>>

/** One bank's part of a snapshot: its balance and its incoming channels. */
export type LocalState = { readonly balance: number; readonly channels: Channels }

/** The result of a snapshot. The balances are in node order. */
export type GlobalState = { readonly balances: readonly number[]; readonly channels: Channels; readonly total: number }

// A transfer or a snapshot is identified by the id of the operation that started it.
export type BankMessage =
  | { readonly type: 'Transfer'; readonly transfer: number; readonly amount: number }
  | { readonly type: 'Marker'; readonly snapshot: number; readonly initiator: string }
  | { readonly type: 'GetBalance'; readonly snapshot: number }
  | ({ readonly type: 'Report'; readonly snapshot: number } & LocalState)

/** The id of the snapshot that a message belongs to. */
export const snapshotOf = (message: BankMessage) => (message.type === 'Transfer' ? null : message.snapshot)

export const sum = (amounts: readonly number[]) => amounts.reduce((total, amount) => total + amount, 0)
