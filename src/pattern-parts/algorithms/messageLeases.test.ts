import { expect, test } from 'vitest'
import { isExhausted, isLatestReceipt, type LeasedMessage, leaseTo, releaseLease } from './messageLeases.ts'

const NEW: LeasedMessage = { id: 1, received: 0, holder: null }

test('a released message is visible again, and keeps its receive count', () => {
  expect(leaseTo(NEW, 'a')).toEqual({ id: 1, received: 1, holder: 'a' })
  expect(releaseLease(leaseTo(NEW, 'a'))).toEqual({ id: 1, received: 1, holder: null })
})

test('only the latest receipt is valid, even after its lease has expired', () => {
  const afterFirstLease = releaseLease(leaseTo(NEW, 'a'))
  expect(isLatestReceipt(afterFirstLease, 1)).toBe(true)
  const afterSecondLease = leaseTo(afterFirstLease, 'b')
  expect([1, 2].map((receipt) => isLatestReceipt(afterSecondLease, receipt))).toEqual([false, true])
})

test('a maxReceiveCount of 3 dead-letters a message on its fourth receive', () => {
  expect([2, 3].map((received) => isExhausted({ ...NEW, received }, 3))).toEqual([false, true])
  expect(isExhausted({ ...NEW, received: 1000 })).toBe(false)
})
