import { extent } from 'd3-array'
import { expect, test } from 'vitest'
import { faultsAt } from '../../../sim/interventions/activeFaults.ts'
import { tearOfBoundary } from './tearOfBoundary.ts'

test('the network’s tear has a narrow gap at each working link, and none at a severed one', () => {
  // Three vertical links cross a horizontal boundary.
  const columns = [50, 75, 100]
  const nodeAt = (id: string, x: number, y: number) =>
    [id, { id, x, y, halfWidth: 5, halfHeight: 5, cornerRadius: 5 }] as const
  const nodes = new Map(columns.flatMap((x) => [nodeAt(`a${x}`, x, -50), nodeAt(`b${x}`, x, 60)]))
  const links = columns.map((x) => ({ a: `a${x}`, b: `b${x}` }))
  const line = [0, 90, 200].map((x) => ({ x, y: 0 }))
  const faults = faultsAt([{ kind: 'partition', groups: [['a75'], ['b75']], at: 0 }], 0)
  const tear = tearOfBoundary({ lines: [line], sides: [] }, { nodes, links }, faults)
  expect(tear.map((corners) => extent(corners, ({ x }) => Math.round(x)))).toEqual([
    [0, 45],
    [55, 95],
    [105, 200],
  ])
})
