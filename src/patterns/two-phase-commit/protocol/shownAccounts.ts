// How a participant shows its accounts. Each has two fields: `a` is its balance, and `lock a` names the transfer that holds
// its lock, such as `t1`, or is null.

type LockField = `lock ${string}`

/** The balances have no type of their own, because a key that can be any string would also match a misspelt field. */
type AccountFields = { readonly [field: LockField]: string | null }

const LOCK_PREFIX = 'lock '

export const lockFieldOf = (account: string): LockField => `${LOCK_PREFIX}${account}`

export function showAccounts(
  balances: Readonly<Record<string, number>>,
  holderOf: (account: string) => number | undefined,
): AccountFields {
  const shown: Record<string, number | string | null> = {}
  for (const [account, balance] of Object.entries(balances)) {
    const tx = holderOf(account)
    shown[account] = balance
    shown[lockFieldOf(account)] = tx === undefined ? null : `t${tx}`
  }
  return shown as AccountFields
}

export const lockFieldsIn = (shown: Partial<AccountFields>) =>
  Object.keys(shown).filter((field): field is LockField => field.startsWith(LOCK_PREFIX))

export const heldLocks = (shown: Partial<AccountFields>) => lockFieldsIn(shown).filter((field) => shown[field] !== null)

export function accountsIn(shown: Partial<AccountFields>) {
  return lockFieldsIn(shown).map((field) => {
    const name = field.slice(LOCK_PREFIX.length)
    return { name, balance: (shown as Readonly<Record<string, unknown>>)[name] as number, holder: shown[field] ?? null }
  })
}
