import { expect, test } from 'vitest'
import type { Intervention } from '../../intervention.ts'
import type { NodeSpec } from '../../model.ts'
import { describeIntervention } from './describe.ts'
import { describeFault } from './describeFault.ts'
import { createWording } from './wording.ts'

const nodes: NodeSpec[] = [
  ...['n1', 'n2', 'n3', 'n4'].map((id) => ({ id, role: 'node' })),
  { id: 'spare', role: 'node', member: 'away' },
]
const wording = createWording({}, { nodes }, 'en')

function partition(sides: string): Intervention {
  return { kind: 'partition', at: 0, groups: sides.split('|').map((side) => side.split(',')) }
}

test.each([
  ['n1|n2,n3,n4,spare', 'partition n1 | the other nodes'],
  ['n1,spare|n2,n3,n4', 'partition n2, n3, n4 | the other nodes'],
  ['spare|n1,n2,n3,n4', 'partition spare | n1, n2, n3, n4'],
  ['n1|n2,spare', 'partition n1 | n2, spare'],
])('%s names a spare node only if it has to', (sides, label) => {
  expect(describeIntervention(partition(sides), wording)).toBe(label)
  expect(describeFault(partition(sides), nodes).en.includes('spare')).toBe(label.includes('spare'))
})

test('a line that the user edits lists every node', () => {
  const line = partition('n1|n2,n3,n4,spare')
  expect(describeIntervention(line, { ...wording, hasRawArguments: true })).toBe('partition n1 | n2, n3, n4, spare')
})
