import { pairs, range } from 'd3-array'
import { expect, test } from 'vitest'
import { imported } from '../../../../designer/exchange/testing.ts'
import { autoLayout } from '../../../../designer/layout/positions.ts'
import { boxAround, contains, pointBetween } from '../../../../drawing/canvas/geometry.ts'
import { elementsOf } from './elements.ts'

const nodes = (count: number) => range(count).map((index) => `n${index}`)

test.each([
  ['a fan', `API --> ${nodes(16).join(' & ')} --> DB`],
  ['a chain with shortcuts', `${nodes(18).join(' --> ')}; n1 --> n3 & n9; n4 --> n6 & n17`],
  [
    'a database per service',
    `GW; ${range(8)
      .map((n) => `GW --> s${n} --> d${n}[(d${n})] & Auth`)
      .join(';')}`,
  ],
])('%s of 19 components fits the canvas, and no arrow crosses a box', { tags: 'long' }, (_, body) => {
  const { design } = imported(`graph LR\nUsers --> ${body}`)
  const layout = autoLayout(design)
  expect(new Set(Object.values(layout).map(String)).size).toBe(19)
  expect(Object.values(layout).filter(([x, y]) => x > 1400 || y < 0 || y > 650)).toEqual([])

  const elements = elementsOf(design, layout, { kind: 'design' }, 'en')
  const boxes = elements.nodes.map(({ position }) => boxAround(position, { width: 64, height: 64 }))
  const crossing = elements.edges.filter(({ data }) =>
    pairs(data?.route.points ?? [])
      .flatMap(([a, b]) => range(0, 1, 0.05).map((share) => pointBetween(a, b, share)))
      .some((point) => boxes.some((box) => contains(box, point))),
  )
  expect(crossing.map(({ id }) => id)).toEqual([])
})
