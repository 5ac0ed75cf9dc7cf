// What an operation does. Each is a small transaction that reads some keys at one instant, and may then write one.
import type { Json } from '../../../sim/json.ts'
import { type Data, KEYS } from './store.ts'
import type { StoreOperation } from './trace.ts'

export function isValid({ type, key, value: _, ...unknown }: StoreOperation): boolean {
  const hasKey = KEYS.includes(String(key)) || (type === 'get' && key === undefined)
  return hasKey && Object.keys(unknown).length === 0
}

export function keysRead({ type, key }: StoreOperation): readonly string[] {
  if (type === 'put' || type === 'delete') return []
  return type === 'withdraw' || key === undefined ? KEYS : [String(key)]
}

/** The value that the operation writes after these reads, if any. An account that holds no number counts as 0. */
export function valueWritten({ type, key, value }: StoreOperation, reads: Data): Json | undefined {
  const balance = (account: unknown) => Number(reads[String(account)]?.value) || 0
  switch (type) {
    case 'put':
      return value
    case 'delete':
      return null
    case 'deposit':
      return balance(key) + Number(value)
    case 'withdraw':
      return balance('x') + balance('y') >= Number(value) ? balance(key) - Number(value) : undefined
    default:
      return undefined
  }
}
