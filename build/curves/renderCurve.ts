// Draws a curve as HTML that needs no script, so the page and the plain lessons show the same figure. Its x coordinates
// are percentages, so it fits any width without scaling its text. `curve.css` reveals the selected point's values.
import { max } from 'd3-array'
import { type ScaleLinear, scaleLinear, scaleLog } from 'd3-scale'
import { area, line } from 'd3-shape'
import type { Language } from '../../src/text/localizedText.ts'
import { formatNumber } from '../../src/text/numbers.ts'
import { element, formatCoordinate, openTag } from '../../src/text/xmlMarkup.ts'
import { type Axis, type Curve, type Point, readPoints, roundMeasure, summarize } from './curve.ts'
import { curves } from './curves.ts'
import { curveTexts } from './texts.ts'

/** Heights, in px. The panels share `plots`. Each has a `header` for its title and the selected value. */
const HEIGHT = { plots: 230, header: 64, axis: 46, link: 44 }
/** The panels share these too. */
const Y_TICKS = 6

interface Panel {
  readonly axis: Curve['y'][number]
  readonly top: number
  readonly toY: ScaleLinear<number, number>
}

interface Chart {
  readonly curve: Curve
  readonly points: readonly Point[]
  readonly language: Language
  readonly panels: readonly Panel[]
  /** Returns a percentage of the width. */
  readonly toX: (value: number) => number
  /** Where the last panel ends. */
  readonly bottom: number
}

/** `description` is HTML. */
export function renderCurve(id: string, description: string, language: Language): string {
  const curve = curves[id]
  if (!curve) throw new Error(`There is no curve “${id}” in build/curves/curves.ts.`)
  const chart = layOut(curve, readPoints(id), language)
  const svg = wrap('svg', { width: '100%', height: chart.bottom + HEIGHT.axis + HEIGHT.link }, [
    wrap('g', { 'aria-hidden': 'true' }, [...chart.panels.map((panel) => drawPanel(chart, panel)), drawAxis(chart)]),
    ...chart.points.map((point, index) => drawPoint(chart, point, index)),
  ])
  const { method, hint } = curveTexts[language]
  const caption = wrap('figcaption', {}, [
    `${description} ${method(curve.seeds)} `,
    element('span', { class: 'curve-hint' }, hint),
  ])
  return wrap('figure', { class: 'prose-figure curve' }, [caption, printTable(chart), svg])
}

function layOut(curve: Curve, points: readonly Point[], language: Language): Chart {
  const { values, ticks, isLog } = curve.x
  const domain = [Math.min(...values, ...ticks), Math.max(...values, ...ticks)]
  const step = HEIGHT.header + HEIGHT.plots / curve.y.length
  const panels = curve.y.map((axis, index) => {
    const top = index * step
    const highest = max(points, (point) => summarize(point, axis.metric).max) ?? 0
    return {
      axis,
      top,
      toY: scaleLinear([0, highest], [top + step, top + HEIGHT.header]).nice(Y_TICKS / curve.y.length),
    }
  })
  const toX = isLog ? scaleLog(domain, [0, 100]) : scaleLinear(domain, [0, 100])
  return { curve, points, language, panels, toX, bottom: step * panels.length }
}

function drawPanel({ points, language, panels, toX, bottom }: Chart, { axis, top, toY }: Panel): string {
  const xOf = ({ x }: Point) => toX(x)
  const yOf = (statistic: 'mean' | 'min' | 'max') => (point: Point) => toY(summarize(point, axis.metric)[statistic])
  const grid = toY
    .ticks(Y_TICKS / panels.length)
    .flatMap((tick) => [
      element('line', { class: 'curve-grid', x2: '100%', y1: toY(tick), y2: toY(tick) }),
      element('text', { x: -10, y: toY(tick) + 4, 'text-anchor': 'end' }, formatNumber(tick, language)),
    ])
  // A path cannot have percentages, so it is drawn in a box that is 100 wide, and stretched.
  const paths = wrap('svg', { viewBox: `0 0 100 ${bottom}`, height: bottom, preserveAspectRatio: 'none' }, [
    element('path', { class: 'curve-band', d: area(xOf, yOf('min'), yOf('max'))(points) ?? '' }),
    element('path', { class: 'curve-line', d: line(xOf, yOf('mean'))(points) ?? '' }),
  ])
  return element('text', { class: 'curve-title', y: top + 32 }, titleOf(axis, language)) + grid.join('') + paths
}

function drawAxis({ curve, language, toX, bottom }: Chart): string {
  const ticks = curve.x.ticks.flatMap((tick) => {
    const x = percent(toX(tick))
    return [
      element('line', { class: 'curve-grid', x1: x, x2: x, y1: bottom, y2: bottom + 6 }),
      element('text', { x, y: bottom + 21, 'text-anchor': 'middle' }, formatNumber(tick, language)),
    ]
  })
  const title = titleOf(curve.x, language, curve.x.isLog)
  return (
    ticks.join('') + element('text', { class: 'curve-title', x: '50%', y: bottom + 42, 'text-anchor': 'middle' }, title)
  )
}

/** A point reacts in its whole column, which leads down to its link. A tap focuses it, and Tab goes to the link. */
function drawPoint({ curve, points, language, panels, toX, bottom }: Chart, point: Point, index: number): string {
  const centre = toX(point.x)
  const x = percent(centre)
  const [previous, next] = [points[index - 1], points[index + 1]]
  const left = previous ? (toX(previous.x) + centre) / 2 : -5
  const right = next ? (toX(next.x) + centre) / 2 : 105
  const linkTop = bottom + HEIGHT.axis
  const label = { x, 'text-anchor': anchorAt(centre) }
  const marks = panels.flatMap(({ axis, top, toY }) => [
    element('line', { class: 'curve-guide', x1: x, x2: x, y1: top + HEIGHT.header - 6, y2: toY(0) }),
    element('circle', { cx: x, cy: toY(summarize(point, axis.metric).mean), r: 4 }),
    element('text', { ...label, y: top + HEIGHT.header - 12 }, describeValues(point, axis, language)),
  ])
  const linkText = curveTexts[language].open(
    curve.x.count?.(point.x)[language] ?? formatValue(point.x, curve.x, language),
  )
  return wrap(
    'g',
    { class: point.x === curve.x.featured ? 'curve-point curve-featured' : 'curve-point', tabindex: -1 },
    [
      element('rect', { x: percent(left), width: percent(right - left), height: linkTop }),
      wrap('g', { 'aria-hidden': 'true' }, marks),
      wrap('a', { href: linkTo(point, curve, language) }, [
        element('rect', { x: '-5%', width: '110%', y: linkTop, height: HEIGHT.link }),
        element('text', { ...label, y: linkTop + 26 }, linkText),
      ]),
    ],
  )
}

function linkTo({ link, x: value }: Point, { run, playsFrom, x }: Curve, language: Language): string {
  const title = curveTexts[language].runTitle(x.title[language], formatValue(value, x, language))
  const options = new URLSearchParams({ ...(playsFrom ? { from: playsFrom } : { at: String(run.until) }), title })
  return link.replace(/&end$/, `&${options}&end`)
}

/** Keeps a label within the chart, even on a phone. */
function anchorAt(x: number): string {
  if (x < 30) return 'start'
  return x > 70 ? 'end' : 'middle'
}

/** For screen readers. */
function printTable({ curve, points, language }: Chart): string {
  const headers = [curve.x, ...curve.y].map(({ title }) => element('th', { scope: 'col' }, title[language]))
  const rows = points.map((point) =>
    wrap('tr', {}, [
      element('th', { scope: 'row' }, formatValue(point.x, curve.x, language)),
      ...curve.y.map((axis) => element('td', {}, describeValues(point, axis, language))),
    ]),
  )
  return wrap('div', { class: 'visually-hidden' }, [wrap('table', {}, [wrap('tr', {}, headers), ...rows])])
}

function titleOf({ title, unit }: Axis, language: Language, isLog = false): string {
  const notes = [unit, isLog && curveTexts[language].logScale].filter(Boolean)
  return notes.length > 0 ? `${title[language]} (${notes.join(', ')})` : title[language]
}

/** "229 ms (214 to 248)" */
function describeValues(point: Point, axis: Panel['axis'], language: Language): string {
  const { mean, min, max } = summarize(point, axis.metric)
  const [from = '', to = ''] = [min, max].map((value) => formatNumber(roundMeasure(value), language))
  const value = formatValue(roundMeasure(mean), axis, language)
  return from === to ? value : `${value} (${curveTexts[language].range(from, to)})`
}

function formatValue(value: number, { unit }: Axis, language: Language): string {
  const number = formatNumber(value, language)
  if (unit === '%') return curveTexts[language].percent(number)
  return unit ? `${number}\u00a0${unit}` : number
}

function percent(value: number): string {
  return `${formatCoordinate(value)}%`
}

function wrap(name: string, attributes: Parameters<typeof openTag>[1], children: readonly string[]): string {
  return `${openTag(name, attributes)}${children.join('')}</${name}>`
}
