import { expect, test } from 'vitest'
import { interventionKindsOf } from './toolKinds.ts'

test('a tool covers the kinds of all its options, and an option only its own', () => {
  expect(new Set(interventionKindsOf({ kind: 'slow' }))).toEqual(new Set(['slow', 'slowCall']))
  expect(interventionKindsOf({ kind: 'slow', choice: 'once' })).toEqual(['slowCall'])
  expect(interventionKindsOf({ kind: 'disk' })).toEqual(['diskLose', 'diskCorrupt', 'diskFull', 'diskSlow'])
  expect(interventionKindsOf({ kind: 'select' })).toEqual([])
})
