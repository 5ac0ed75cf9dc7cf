import { expect, test } from 'vitest'
import { sliderStops } from './sliderStops.ts'

test('a wide range stops at its limits, at the current value and at round values', () => {
  expect(sliderStops({ min: 100, max: 12_000, step: 100 }, 700)).toEqual([
    100, 200, 300, 400, 500, 600, 700, 800, 1000, 1500, 2000, 2500, 3000, 4000, 5000, 6000, 8000, 10_000, 12_000,
  ])
})

test('a range may start at zero and have decimal steps', () => {
  expect(sliderStops({ min: 0, max: 50, step: 0.1 }, 1)?.slice(0, 5)).toEqual([0, 0.1, 0.2, 0.3, 0.4])
})

test.each([
  { min: 0, max: 100, step: 1 },
  { min: 100, max: 1000, step: 1 },
  { min: -5000, max: 5000, step: 1 },
])('the range from $min to $max stays linear', (range) => {
  expect(sliderStops(range, 100)).toBeNull()
})
