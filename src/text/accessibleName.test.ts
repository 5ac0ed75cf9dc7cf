import { expect, test } from 'vitest'
import { accessibleName } from './accessibleName.ts'

test.each([
  [undefined, 'Network healed at 2 s'],
  ['network healed', 'Network healed at 2 s'],
  ['heal', 'Network healed at 2 s, heal'],
])('a control that shows “%s” is named “%s”', (shown, name) => {
  expect(accessibleName('Network healed at 2 s', shown)).toBe(name)
})
