import { convertIndexedToRgb, decode } from 'fast-png'
import { expect, test } from 'vitest'
import { encodePalettePng } from './palettePng.ts'

type Rgb = readonly [number, number, number]

/** Encodes the image, and returns its pixels before and after, with three bytes each. */
function roundTrip(width: number, height: number, colourAt: (x: number, y: number) => Rgb) {
  const pixels = Array.from({ length: width * height }, (_, n) => colourAt(n % width, Math.floor(n / width)))
  const data = Uint8ClampedArray.from(pixels.flatMap((colour) => [...colour, 255]))
  const decoded = decode(encodePalettePng({ width, height, data }), { checkCrc: true })
  expect(decoded).toMatchObject({ width, height, channels: 1 })
  return { before: pixels.flat(), after: [...convertIndexedToRgb(decoded)] }
}

test('an image with few colours is unchanged', () => {
  const { before, after } = roundTrip(7, 5, (x, y) => [40 * x, 60 * y, 255])

  expect(after).toEqual(before)
})

test('among many shades, similar fills stay exact and a small mark keeps its colour', () => {
  const width = 256
  const { before, after } = roundTrip(width, 41, (x, y) => {
    if (y < 20) return [255, 255, 255]
    if (y < 40) return [251, 250, 247]
    return x === 0 ? [200, 30, 30] : [x, x, x]
  })

  const fillsAndMark = 3 * (40 * width + 1)
  expect(after.slice(0, fillsAndMark)).toEqual(before.slice(0, fillsAndMark))
  expect(after.filter((value, index) => Math.abs(value - (before[index] ?? 0)) > 8)).toEqual([])
})
