import { expect, test } from 'vitest'
import { printCall } from './printData.ts'

test('a save leaves its records to the table of fields, unless they are overwritten', () => {
  const save = ['save', 'term', 2, 'log', [{ term: 1 }]] as const
  expect(printCall(save, [])).toBe('save({ term: 2, log: … })')
  expect(printCall(save, [['save', 'log', []]])).toBe('save({ term: 2, log: [{ term: 1 }] })')
  expect(printCall(['save', 'log 1', { tx: 1 }], [['send', 'log 1', 'ACK']])).toBe("save('log 1', …)")
})
