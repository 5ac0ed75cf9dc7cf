// A curve plots one or two metrics against a parameter. Each of its points is the mean of a few recorded runs.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { mean } from 'd3-array'
import type { RunDescription } from '../../src/api/simulate.ts'
import type { LocalizedText } from '../../src/text/localizedText.ts'

export interface Axis {
  readonly title: LocalizedText
  /** These are the same in both languages. */
  readonly unit?: 'ms' | '%'
}

export interface Curve {
  /** The run that the points share, but for their seed and the parameter. */
  readonly run: RunDescription
  /** The seeds go from 1 to this number. */
  readonly seeds: number
  /** A point's link plays its run from this time. Default: it opens paused at the end, where the totals are complete. */
  readonly playsFrom?: string
  readonly x: Axis & {
    /** For an axis without a unit, a value with the noun that it counts. */
    readonly count?: (value: number) => LocalizedText
    readonly parameter: string
    /** One for each point, in the axis's unit. */
    readonly values: readonly number[]
    /** Returns the parameter's value, if the axis does not show the parameter itself. */
    readonly toSetting?: (value: number) => number
    readonly ticks: readonly number[]
    readonly isLog?: boolean
    /** The point whose values are shown until the reader picks another, and on paper. */
    readonly featured: number
  }
  /** Each metric has its own panel. On two axes of one panel, their crossing would look like an optimum. */
  readonly y: readonly (Axis & { readonly metric: string })[]
}

export interface Point {
  readonly x: number
  /** For each metric, its value with each seed. */
  readonly metrics: Readonly<Record<string, readonly number[]>>
  /** The seed whose metrics are nearest to the means, and the link to its run. */
  readonly seed: number
  readonly link: string
}

export const pointsFileOf = (id: string): string => join(import.meta.dirname, 'points', `${id}.json`)

export function readPoints(id: string): readonly Point[] {
  return JSON.parse(readFileSync(pointsFileOf(id), 'utf8'))
}

export function summarize({ metrics }: Point, metric: string): Readonly<Record<'mean' | 'min' | 'max', number>> {
  const values = metrics[metric]
  if (!values) throw new Error(`“${metric}” has not been recorded. Run \`npm run curves\`.`)
  return { mean: mean(values) ?? 0, min: Math.min(...values), max: Math.max(...values) }
}

/** Keeps the digits that a few seeds can support: 4.3, 48, 229 and 1,060. */
export function roundMeasure(value: number): number {
  return Number(value.toPrecision(value < 100 ? 2 : 3))
}
