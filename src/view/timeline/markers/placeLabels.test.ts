import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { textWidth } from '../../statechart/measureText.ts'
import { LABEL_OFFSET_PX, placeLabels } from './placeLabels.ts'

const labels = ['crash of the payment service', 'crash']
const place = (xs: readonly number[]) =>
  placeLabels(
    xs.map((x) => ({ x, labels })),
    1000,
  )

test('prefers the full label on either side to the short one, and the short one to none', () => {
  expect(place([300, 330, 600, 690, 720, 750])).toMatchObject([
    { text: labels[0], side: 'left' },
    { text: labels[0], side: 'right' },
    { text: 'crash', side: 'right' },
    null,
    null,
    { text: labels[0], side: 'right' },
  ])
})

test('labels a pin at either edge, but not one that is scrolled out of view', () => {
  expect(place([-40, 0, 1000]).map((label) => label?.side)).toEqual([undefined, 'right', 'left'])
})

test('never lets a label cover a pin, another label or an edge', async () => {
  const property = fc.property(fc.uniqueArray(fc.integer({ min: 0, max: 50 })), (slots) => {
    const xs = slots.map((slot) => slot * 20).sort((a, b) => a - b)
    const edges = place(xs).flatMap((label, index) => {
      const x = xs[index] as number
      if (!label) return [x]
      const extent = LABEL_OFFSET_PX + textWidth(label.text)
      return label.side === 'left' ? [x - extent, x] : [x, x + extent]
    })
    expect([0, ...edges, 1000]).toEqual([0, ...edges, 1000].sort((a, b) => a - b))
  })
  await fc.assert(property)
})
