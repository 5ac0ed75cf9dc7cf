import { afterEach, expect, test, vi } from 'vitest'
import { sample, sampleSize } from './level.ts'

const CASES = ['a', 'b', 'c', 'd', 'e']

afterEach(() => vi.unstubAllEnvs())

test('a sample has the first cases, and the next ones at each turn', () => {
  vi.stubEnv('FAULTLINE_EXHAUSTIVE', undefined)
  expect(sample(CASES)).toEqual(['a'])
  expect([0, 1, 2].map((turn) => sample(CASES, 2, turn).join(''))).toEqual(['ab', 'cd', 'ae'])
  expect(sample(CASES, 9, 1)).toEqual(CASES)
  expect(sampleSize(3, 20)).toBe(3)
})

test('the exhaustive level has every case', () => {
  vi.stubEnv('FAULTLINE_EXHAUSTIVE', '1')
  expect(sample(CASES, 2, 1)).toEqual(CASES)
  expect(sampleSize(3, 20)).toBe(20)
})
