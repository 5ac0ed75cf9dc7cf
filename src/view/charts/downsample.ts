// Downsamples old parts of a series. The result preserves running totals and the minimum and maximum of levels, and
// approximates the distribution of samples.
import { permute, range, sort } from 'd3-array'
import type { Chart } from '../../pattern-api/chart.ts'
import type { SeriesData } from './seriesData.ts'

/** The range to downsample is split into this many buckets of equal duration. */
const BUCKET_COUNT = 16
/**
 * The number of samples that a spread (percentile) chart keeps per bucket, evenly spaced by rank from minimum to
 * maximum.
 */
const MAX_SAMPLES = 8

/** Returns the indices in [`from`, `to`) to keep, in ascending order. */
export function downsample(kind: Chart['kind'], data: SeriesData, from: number, to: number): readonly number[] {
  const { times } = data
  const startUs = times[from] as number
  // `|| 1` avoids a division by zero when all entries have the same time.
  const bucketUs = ((times[to - 1] as number) - startUs) / BUCKET_COUNT || 1
  const indices: number[] = []
  for (let first = from; first < to;) {
    const bucket = Math.floor(((times[first] as number) - startUs) / bucketUs)
    let end = first + 1
    while (end < to && Math.floor(((times[end] as number) - startUs) / bucketUs) === bucket) end += 1
    indices.push(...SELECTORS[kind](data, first, end))
    first = end
  }
  return indices
}

const SELECTORS: Readonly<Record<Chart['kind'], (data: SeriesData, first: number, end: number) => readonly number[]>> =
  {
    // Counts are running totals, so the last entry is enough.
    count: (_, __, end) => [end - 1],
    level: selectExtremes,
    spread: selectQuantiles,
  }

/** Selects the minimum, the maximum, the last gap (if any) and the last entry. */
function selectExtremes({ times, values, slopes }: SeriesData, first: number, end: number): readonly number[] {
  let minIndex = first
  let maxIndex = first
  let min = Number.POSITIVE_INFINITY
  let max = Number.NEGATIVE_INFINITY
  let gapIndex = -1
  for (let i = first; i < end; i++) {
    const value = values[i] as number
    if (Number.isNaN(value)) gapIndex = i
    const durationUs = (times[i + 1] ?? (times[i] as number)) - (times[i] as number)
    for (const endpoint of [value, value + (slopes[i] as number) * durationUs]) {
      if (endpoint < min) [minIndex, min] = [i, endpoint]
      if (endpoint > max) [maxIndex, max] = [i, endpoint]
    }
  }
  const indices = new Set([minIndex, maxIndex, ...(gapIndex < 0 ? [] : [gapIndex]), end - 1])
  return sort(indices)
}

function selectQuantiles({ values }: SeriesData, first: number, end: number): readonly number[] {
  const indices = range(first, end)
  if (indices.length <= MAX_SAMPLES) return indices
  const byValue = sort(indices, (i) => values[i])
  const ranks = range(MAX_SAMPLES).map((i) => Math.round((i * (indices.length - 1)) / (MAX_SAMPLES - 1)))
  return sort(permute(byValue, ranks))
}
