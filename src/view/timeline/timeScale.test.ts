import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  clampView,
  dragStep,
  MIN_SPAN_US,
  nudgeTime,
  scrollToReveal,
  ticksOf,
  timeAt,
  xOf,
  zoomView,
} from './timeScale.ts'

const S = 1_000_000
const fullScale = { from: 0, span: 30 * S, width: 1000 }
const zoomCases = fc
  .record({
    untilUs: fc.integer({ min: MIN_SPAN_US, max: 3600 * S }),
    fraction: fc.double({ min: 0, max: 1, noNaN: true }),
  })
  .chain(({ untilUs, fraction }) =>
    fc.record({
      untilUs: fc.constant(untilUs),
      view: fc.constant(
        clampView({ from: fraction * untilUs, span: MIN_SPAN_US + fraction * (untilUs - MIN_SPAN_US) }, untilUs),
      ),
      anchor: fc.double({ min: 0, max: 1, noNaN: true }),
      factor: fc.double({ min: 0.01, max: 100, noNaN: true }),
    }),
  )

describe('converting between time and x', () => {
  test('converts between x and time to within a pixel', async () => {
    const times = fc.integer({ min: 1, max: 3600 * S })
    const widths = fc.integer({ min: 50, max: 4000 })
    const property = fc.property(times, widths, fc.double({ min: 0, max: 1, noNaN: true }), (span, width, fraction) => {
      const scale = { from: 0, span, width }
      expect(Math.abs(xOf(scale, timeAt(scale, fraction * width)) - fraction * width)).toBeLessThanOrEqual(
        Math.max(1, width / span),
      )
    })
    await fc.assert(property)
  })

  test('rounds the time at x and clamps it to the view', () => {
    expect(timeAt(fullScale, 473.3)).toBe(14.2 * S)
    expect(timeAt({ from: 14 * S, span: 100_000, width: 1000 }, 200)).toBe(14_020_000)
    expect(timeAt(fullScale, -50)).toBe(0)
    expect(timeAt(fullScale, 5000)).toBe(30 * S)
  })
})

describe('the visible time range', () => {
  test('keeps the anchor in place when zooming, unless the view would leave the run', () => {
    expect(zoomView({ from: 10 * S, span: 10 * S }, 0.5, 12 * S, 30 * S)).toEqual({ from: 11 * S, span: 5 * S })
    expect(zoomView({ from: 10 * S, span: 10 * S }, 2, 10 * S, 30 * S)).toEqual({ from: 10 * S, span: 20 * S })
    expect(zoomView({ from: 20 * S, span: 10 * S }, 2, 20 * S, 30 * S)).toEqual({ from: 10 * S, span: 20 * S })
  })

  test('never zooms outside the run or below the minimum span', async () => {
    const property = fc.property(zoomCases, ({ untilUs, view: start, anchor, factor }) => {
      const { from, span } = zoomView(start, factor, start.from + anchor * start.span, untilUs)
      expect(from).toBeGreaterThanOrEqual(0)
      expect(from + span).toBeLessThanOrEqual(untilUs * (1 + 1e-12))
      expect(span).toBeGreaterThanOrEqual(MIN_SPAN_US)
    })
    await fc.assert(property)
  })

  test('shows all of a run that is shorter than the minimum span', () => {
    expect(zoomView({ from: 0, span: 1000 }, 0.5, 500, 1000)).toEqual({ from: 0, span: 1000 })
  })

  test('scrolls only when the playhead leaves the view, or nears its right edge during playback', () => {
    const view = { from: 10 * S, span: 5 * S }
    expect(scrollToReveal(view, 12 * S, 30 * S, true)).toBe(view)
    expect(scrollToReveal(view, 14.9 * S, 30 * S, false)).toBe(view)
    expect(scrollToReveal(view, 14.9 * S, 30 * S, true)).toEqual({ from: 14.3 * S, span: 5 * S })
    expect(scrollToReveal(view, 2 * S, 30 * S, false)).toEqual({ from: 1.4 * S, span: 5 * S })
  })

  test('does not scroll when the view already shows the end of the run', () => {
    const view = { from: 25 * S, span: 5 * S }
    expect(scrollToReveal(view, 29.9 * S, 30 * S, true)).toBe(view)
  })
})

describe('ticksOf', () => {
  test.each([
    [fullScale, 5, 7],
    [{ from: 0, span: 60 * S, width: 300 }, 30, 3],
    [{ from: 0, span: 600 * S, width: 1000 }, 60, 11],
    [{ from: 12.25 * S, span: S / 4, width: 1000 }, 0.05, 6],
    [{ from: 0, span: 40_000 * S, width: 500 }, 7200, 6],
  ])('chooses round ticks for %j', (scale, stepS, count) => {
    const { step, times } = ticksOf(scale)
    expect(step).toBe(stepS * S)
    expect(times).toHaveLength(count)
    for (const t of times) expect(xOf(scale, t)).toBeGreaterThanOrEqual(0)
  })
})

test('snaps dragged and nudged markers to round times', () => {
  const scale = { from: 0, span: 30_000_000, width: 860 }
  expect(dragStep(scale)).toBe(200_000)
  expect(timeAt(scale, 143, dragStep(scale))).toBe(5_000_000)
  expect(nudgeTime(scale, 5_123_456, 1, 30_000_000)).toBe(5_200_000)
  expect(nudgeTime(scale, 5_123_456, -1, 30_000_000)).toBe(5_000_000)
  expect(nudgeTime(scale, 5_200_000, 1, 30_000_000)).toBe(5_400_000)
  expect(nudgeTime(scale, 29_950_000, 1, 29_990_000)).toBe(29_990_000)
  expect(nudgeTime(scale, 0, -1, 30_000_000)).toBe(0)
  expect(dragStep({ ...scale, span: 5000 })).toBe(20)
})
