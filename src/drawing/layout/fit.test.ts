import { describe, expect, test } from 'vitest'
import { type Area, chooseFit, MARGIN } from './fit.ts'
import type { Fit } from './part.ts'

/** A picture of 600 × 200 px, or 400 × 150 if compact. Its gaps can double its size, and it can be turned. */
function measure({ isTall, isCompact, spread }: Fit) {
  const along = isCompact ? 400 : 600
  const across = isCompact ? 150 : 200
  return { width: (isTall ? across : along) * (1 + spread.x), height: (isTall ? along : across) * (1 + spread.y) }
}

const fitIn = (width: number, height: number, maxScale = 1) => chooseFit({ width, height, maxScale }, measure)

describe('the form', () => {
  test.each([
    { width: 1000, height: 1000, isTall: false, isCompact: false },
    { width: 500, height: 1000, isTall: false, isCompact: true },
    { width: 300, height: 700, isTall: true, isCompact: false },
    { width: 300, height: 500, isTall: true, isCompact: true },
  ])('in $width × $height is the first that fits at full size', ({ width, height, ...form }) => {
    expect(fitIn(width, height)).toMatchObject({ ...form, scale: 1 })
  })

  test('is the one that shrinks least, if none fits', () => {
    expect(fitIn(200, 344)).toMatchObject({ isTall: true, isCompact: true, scale: 0.8 })
  })

  test('can keep the orientation that it has in another area', () => {
    const [wide, tall] = [
      { width: 1000, height: 700 },
      { width: 300, height: 700 },
    ]
    expect(chooseFit({ ...tall, maxScale: 1, turnsAsIn: wide }, measure).isTall).toBe(false)
    expect(chooseFit({ ...wide, maxScale: 1, turnsAsIn: tall }, measure).isTall).toBe(true)
  })

  test('is low only in a wide area in which no other would be legible', () => {
    const measureColumn = ({ isLow }: Fit) => (isLow ? { width: 600, height: 200 } : { width: 300, height: 370 })
    const isLowIn = (width: number, height: number) => chooseFit({ width, height, maxScale: 1 }, measureColumn).isLow
    expect(isLowIn(844, 255)).toBe(true)
    expect(isLowIn(844, 310)).toBeUndefined()
    expect(isLowIn(500, 255)).toBeUndefined()
  })
})

describe('spare room', () => {
  test('becomes space once the picture is as large as it may be', () => {
    expect(fitIn(5000, 5000)).toMatchObject({ spread: { x: 1, y: 1 }, scale: 1 })
  })

  test('is used in whichever direction has it', () => {
    expect(fitIn(5000, 230).spread).toEqual({ x: 1, y: 0 })
    expect(fitIn(616, 5000).spread).toEqual({ x: 0, y: 1 })
  })
})

describe('a large area', () => {
  test('enlarges the picture up to its limit', () => {
    expect(fitIn(5000, 5000, 2)).toMatchObject({ isCompact: false, scale: 2 })
  })

  test('keeps the full form, unless the compact one would be much larger', () => {
    const { isCompact, scale } = fitIn(1200, 500, 2)
    expect(isCompact).toBe(false)
    expect(scale).toBeGreaterThan(1.5)
    expect(fitIn(800, 500, Number.POSITIVE_INFINITY).isCompact).toBe(true)
  })
})

test('the picture and its margins never exceed the area', () => {
  const lengths = [120, 300, 416, 617, 900, 1500]
  const areas: Area[] = lengths.flatMap((width) =>
    lengths.flatMap((height) => [1, 2].map((maxScale) => ({ width, height, maxScale }))),
  )
  for (const area of areas) {
    const fit = chooseFit(area, measure)
    const { width, height } = measure(fit)
    expect((width + 2 * MARGIN.side) * fit.scale).toBeLessThan(area.width + 0.01)
    expect((height + MARGIN.top + MARGIN.bottom) * fit.scale).toBeLessThan(area.height + 0.01)
  }
})
