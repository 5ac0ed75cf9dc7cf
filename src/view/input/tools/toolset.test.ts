import { expect, test } from 'vitest'
import { CHALLENGE, LAB } from './testing.ts'
import { choiceOf, choicesOf, interventionKindsOf, isToolOffered, type Toolset } from './toolset.ts'

test('a tool covers the kinds of all its options, and an option only its own', () => {
  expect(new Set(interventionKindsOf({ kind: 'slow' }, CHALLENGE))).toEqual(new Set(['slow', 'slowCall']))
  expect(interventionKindsOf({ kind: 'slow', choice: 'once' }, LAB)).toEqual(['slowCall'])
  expect(interventionKindsOf({ kind: 'disk' }, LAB)).toEqual(['diskLose', 'diskCorrupt', 'diskFull', 'diskSlow'])
  expect(interventionKindsOf({ kind: 'select' }, LAB)).toEqual([])
})

test('Slow starts with a delay, except on a node whose work is felt', () => {
  const toolset = { ...LAB, busyNodes: ['server'] }
  expect(choiceOf({ kind: 'slow' }, toolset, 'router')).toBe('+400')
  expect(choiceOf({ kind: 'slow' }, toolset, 'server')).toBe('4')
})

test.each([
  ['slow', ['+100', '+400', '+2000', '2', '4', '10', 'once'], '+400'],
  ['drop', ['20', '30', '50', '100'], '30'],
  ['delay', ['100', '300', '1000', 'reorder'], '300'],
  ['duplicate', ['20', '50', '100'], '50'],
  ['skew', ['behind', 'ahead', 'slow', 'fast'], 'ahead'],
  ['fail', ['30', '60', '100'], '60'],
  ['traffic', ['2', '5', '10', 'rise'], '5'],
] as const)('the options of %s ascend, wherever its default is', (kind, choices, byDefault) => {
  expect(choicesOf(kind, LAB)).toEqual(choices)
  expect(choiceOf({ kind }, LAB)).toBe(byDefault)
})

test('a challenge keeps the options that its solutions were written for', () => {
  expect(choicesOf('slow', CHALLENGE)).toEqual(['2', '4', '10', 'once'])
  expect(choicesOf('drop', CHALLENGE)).toEqual(['20', '50', '100'])
})

test('an option that can affect nothing is left out, and so is a tool without any other', () => {
  const toolset: Toolset = { ...LAB, offers: (kind) => !['slow', 'skew', 'drift', 'fail'].includes(kind) }
  expect(choicesOf('slow', toolset)).toEqual(['+100', '+400', '+2000', 'once'])
  const kinds = ['select', 'crash', 'slow', 'skew', 'fail'] as const
  expect(kinds.filter((kind) => isToolOffered({ kind }, toolset))).toEqual(['select', 'crash', 'slow'])
})
