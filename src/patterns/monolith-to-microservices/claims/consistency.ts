// Checks whether each page shows all the orders that its user knows of, as it would with the monolith alone.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { OperationCompleted } from '../../../sim/trace.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { userOf } from '../protocol/workload.ts'

interface Account {
  readonly confirmed: number
  /** The orders that the user knows of, from confirmations or from a page, and the id of the event that revealed the last one. */
  readonly known: number
  readonly learnedAt: number
}

export interface Consistency {
  readonly accounts: ReadonlyMap<string, Account>
  /** For each operation in progress, its user's account when it began. A page need not show orders confirmed later. */
  readonly open: SortedMap<Account & { readonly user: string; readonly isOrder: boolean }>
  /** Pages served to a user who knew of at least one order. */
  readonly checkedPages: number
  readonly wrongPages: number
  readonly lastWrong: {
    readonly user: string
    readonly shown: number
    readonly known: number
    readonly learnedAt: number
  } | null
  readonly orders: number
  readonly emails: number
}

const NEW_ACCOUNT: Account = { confirmed: 0, known: 0, learnedAt: 0 }

export const consistency: TraceFold<Consistency, ShopTrace> = {
  start: {
    accounts: new Map(),
    open: SortedMap.EMPTY,
    checkedPages: 0,
    wrongPages: 0,
    lastWrong: null,
    orders: 0,
    emails: 0,
  },
  next: (before, event, id) => {
    if (event.type === 'note') return { ...before, emails: before.emails + 1 }
    if (event.type === 'operation.completed')
      return { ...recordCompletion(before, event, id), open: before.open.delete(event.id) }
    if (event.type !== 'operation.invoked') return before
    const user = userOf(event.operation)
    const invoked = { ...(before.accounts.get(user) ?? NEW_ACCOUNT), user, isOrder: event.operation.type === 'order' }
    return { ...before, open: before.open.set(event.id, invoked) }
  },
}

function recordCompletion(before: Consistency, event: OperationCompleted<ShopTrace>, id: number): Consistency {
  const invoked = before.open.get(event.id)
  if (!invoked || event.outcome !== 'ok') return before
  const { user, known, learnedAt } = invoked
  const account = before.accounts.get(user) ?? NEW_ACCOUNT
  const withKnownOrders = (count: number, changes: Partial<Account>) =>
    new Map(before.accounts).set(user, {
      ...account,
      ...changes,
      ...(count > account.known && { known: count, learnedAt: id }),
    })
  if (invoked.isOrder) {
    const confirmed = account.confirmed + 1
    // The new order adds to those that the user knew of, which may include orders that were never confirmed.
    return {
      ...before,
      orders: before.orders + 1,
      accounts: withKnownOrders(Math.max(confirmed, known + 1), { confirmed }),
    }
  }
  const shown = event.value?.orders ?? 0
  const accounts = withKnownOrders(shown, {})
  const checked = { ...before, accounts, checkedPages: before.checkedPages + (known > 0 ? 1 : 0) }
  if (shown >= known) return checked
  return { ...checked, wrongPages: before.wrongPages + 1, lastWrong: { user, shown, known, learnedAt } }
}
