// Checks the lessons' curves: their recorded points, the runs that they open, and the numbers in their paragraphs.
import { describe, expect, test } from 'vitest'
import { readPoints, roundMeasure, summarize } from '../../build/curves/curve.ts'
import { curves } from '../../build/curves/curves.ts'
import { measurePoint, readMetric } from '../../build/curves/measurePoint.ts'
import { renderCurve } from '../../build/curves/renderCurve.ts'
import { simulate } from '../../src/api/simulate.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { readLink } from '../../src/runs/links/link.ts'
import type { Language } from '../../src/text/localizedText.ts'
import { sample } from '../tools/level.ts'
import { readLessons } from './shape/lesson.ts'

interface Sources {
  /** A point's place on the x axis, which must exist. */
  x(value: number): number
  /** The mean at that point, in the first or second panel, as the figure rounds it. */
  y(value: number, panel?: number): number
  setting(id: string): number
  /** The numbers in the first fault line. */
  readonly fault: readonly number[]
  readonly requests: number
  readonly seconds: number
}

/** Where each number of a curve's paragraph comes from, in the order of the text. */
// biome-ignore format: one line for each sentence
const NUMBERS: Readonly<Record<string, (sources: Sources) => readonly (number | undefined)[]>> = {
  utilization: ({ x, y, setting }) => [
    setting('serviceTime'), 1000 / setting('serviceTime'),
    y(50, 1), x(50),
    y(70, 1), x(70), y(95, 1), x(95),
    x(85),
    x(70),
  ],
  'call-timeout': ({ x, y, setting, fault }) => [
    setting('workers'), setting('requestRate'),
    setting('workBank'), fault[0],
    x(200), y(200),
    x(10_000), y(10_000),
    x(600), x(4000), y(2000),
    x(1000),
  ],
  'election-spread': ({ x, y, setting }) => [
    setting('latency'),
    setting('electionTimeoutMin'),
    x(5), y(5),
    x(25), y(25),
    x(2250), y(2250),
    setting('electionTimeoutMin'), setting('electionTimeoutMin') + x(150), y(150),
  ],
  'hedging-delay': ({ x, y, setting }) => [
    setting('serviceTime'), setting('slowPercent'),
    x(30), y(30), y(30, 1),
    x(10), y(10), y(10, 1),
    x(30),
  ],
  'heartbeat-timeout': ({ x, y, setting, fault }) => [
    setting('interval'),
    fault[0], fault.at(-1),
    x(700), y(700),
    y(1700, 1) - y(1200, 1), y(1200), y(1700), y(2200),
    x(2700), y(2700), y(2700, 1),
  ],
  'queue-length': ({ y, setting }) => [
    setting('requestRate'), setting('callTimeout') / 1000,
    y(1), y(4), y(8),
    Math.round((y(8, 1) - y(1, 1)) / 70) * 10,
    y(8, 1),
  ],
  backoff: ({ x, y, setting, requests }) => [
    requests, (requests * setting('serviceTime')) / 1000,
    x(20), y(20), x(1000), y(1000),
    y(20, 1), y(1000, 1),
    x(4000), y(4000, 1),
    x(1000),
  ],
  'commit-delay': ({ x, y, setting, seconds }) => [
    setting('requestRate'), seconds,
    y(0), y(0, 1),
    x(10), y(10), y(10, 1),
    x(100), y(100), y(100, 1),
    x(10),
  ],
}

/** Leaves out the digits of a name, such as p99. */
function numbersIn(text: string, language: Language): number[] {
  const plain = language === 'en' ? text.replaceAll(',', '') : text.replaceAll('\u202f', '').replaceAll(',', '.')
  return (plain.match(/\b\d+(\.\d+)?/g) ?? []).map(Number)
}

describe.each(Object.entries(curves))('the curve %s', (id, curve) => {
  const { run, x, y } = curve
  const points = readPoints(id)

  test('is up to date, or else run `npm run curves`', { tags: 'long' }, async () => {
    expect(points.map((point) => point.x)).toEqual(x.values)
    expect(x.values).toContain(x.featured)
    for (const point of sample(points)) expect(point).toEqual(await measurePoint(curve, point.x))
  })

  test('links each point to a run that gives the values of its seed', { tags: 'long' }, async () => {
    const links = renderCurve(id, '', 'en').match(/(?<=<a href=")[^"]+/g) ?? []
    expect(links).toHaveLength(points.length)
    for (const [index, { x: value, metrics, seed }] of points.entries()) {
      const { report } = await simulate(links[index]?.replaceAll('&amp;', '&') ?? '')
      for (const { metric } of y) expect(readMetric(report, metric), `at ${value}`).toBe(metrics[metric]?.[seed - 1])
    }
  })

  test.each(['en', 'fr'] as const)('names each point’s run, and opens it on its result, in %s', async (language) => {
    const links = renderCurve(id, '', language).matchAll(/<a href="([^"]+)".*?([^>]+)<\/text>/g)
    for (const [index, [, href = '', label]] of [...links].entries()) {
      const link = await readLink(href.replaceAll('&amp;', '&'))
      if (!link.ok) throw new Error(link.why.en)
      expect(label).toMatch(/\d\s?[\p{L}%]+$/u)
      expect(link.excerpt?.title).toContain(x.title[language])
      expect(numbersIn(link.excerpt?.title ?? '', language)).toEqual([points[index]?.x])
      expect(link.atUs ?? link.excerpt?.fromUs).toBe(id === 'heartbeat-timeout' ? 55_000_000 : link.run.until)
    }
  })

  test.each(['en', 'fr'] as const)('follows a paragraph whose numbers are right, in %s', async (language) => {
    const pattern = await loadPattern(run.pattern)
    if (!pattern) throw new Error(`There is no pattern “${run.pattern}”.`)
    const settings = resolveSettings(pattern, run.variant ?? '', run.parameters ?? {})
    const pointAt = (value: number) => points.find((point) => point.x === value) ?? expect.fail(`No point at ${value}.`)
    const expected = NUMBERS[id]?.({
      x: (value) => pointAt(value).x,
      y: (value, panel = 0) => roundMeasure(summarize(pointAt(value), y[panel]?.metric ?? '').mean),
      setting: (name) => Number(settings[name]),
      fault: numbersIn(run.interventions?.[0] ?? '', 'en'),
      requests: run.interventions?.length ?? 0,
      seconds: Number.parseFloat(String(run.until)),
    })
    const blocks = readLessons(run.pattern)[language].split('\n\n')
    const paragraph = blocks[blocks.findIndex((block) => block.endsWith(`](curve:${id})`)) - 1] ?? ''
    expect(numbersIn(paragraph, language)).toEqual(expected)
  })
})

test('without hedging, the p95 latency of that curve’s run is about a second', { tags: 'long' }, async () => {
  const { run } = curves['hedging-delay'] ?? expect.fail('The curve is gone.')
  const { report } = await simulate({ ...run, parameters: { ...run.parameters, hedgingDelay: 5000 } })
  expect(readMetric(report, 'latencyP95Ms')).toBeGreaterThan(900)
  expect(readMetric(report, 'latencyP95Ms')).toBeLessThan(1100)
})
