// Spreads nodes along one axis of the stage, as evenly as their sizes allow. All lengths are in px.
import { extent, max, pairs } from 'd3-array'
import type { Box } from '../../geometry/boxes.ts'
import type { SizedNode } from './sizeNodes.ts'

/** The extent of a box on one axis. */
interface Span {
  readonly start: number
  readonly end: number
}

export const horizontal = ({ x, width }: Box): Span => ({ start: x, end: x + width })
export const vertical = ({ y, height }: Box): Span => ({ start: y, end: y + height })
const lengthOf = ({ start, end }: Span) => end - start

export interface Cell {
  readonly node: SizedNode
  /** Its preferred position along the line, from -0.5 to 0.5. */
  readonly fraction: number
  readonly body: Box
  readonly footprint: Box
}

/** One axis of the area, and the shortest distance on it between the centres of two nodes. */
export interface Axis {
  readonly room: Span
  spanOf(box: Box): Span
  minStep(before: Cell, after: Cell): number
}

/** The longest distance between neighbouring lines, and between neighbours in a line. */
const MAX_LINE_STEP = 340
const MAX_CELL_STEP = 260
/** The share of a gap between lines that is left free at each end, for labels to grow into. */
const END_SHARE = 0.3

/** Returns the position of each cell's line, or null if the lines do not fit. */
export function spreadLines(lines: readonly (readonly Cell[])[], across: Axis): number[] | null {
  const cells = lines.flat()
  const lineIndices = lines.flatMap((line, index) => line.map(() => index))
  const minSteps = pairs(lines, (first, second) => max(first, (a) => max(second, (b) => across.minStep(a, b))) ?? 0)
  const positionsWith = (step: number) => {
    const positions = runningTotals(minSteps.map((minStep) => Math.max(minStep, step)))
    return lineIndices.map((index) => positions[index] as number)
  }
  const freeLengthWith = (step: number) => freeLengthOf(cells, positionsWith(step), across)
  const freeLength = freeLengthWith(0)
  if (freeLength < 0) return null
  const keptFree = (freeLength * 2 * END_SHARE) / (minSteps.length + 2 * END_SHARE)
  // Make the steps as equal as possible, by lengthening the shortest ones first.
  return centre(cells, positionsWith(findLargest((step) => freeLengthWith(step) >= keptFree, MAX_LINE_STEP)), across)
}

/** Returns the position of each cell along its line, or null if they do not fit. */
export function spreadCells(lines: readonly (readonly Cell[])[], along: Axis): number[] | null {
  const cells = lines.flat()
  const packed = lines.map((line) => pack(line, along))
  const positionsWith = (scale: number) => lines.flatMap((line, index) => separate(line, packed[index] ?? [], scale))
  const fits = (scale: number) => freeLengthOf(cells, positionsWith(scale), along) >= 0
  if (!fits(0)) return null
  // Gaps at the ends of every line are not worth any space.
  const [first = 0, last = 0] = extent(cells, ({ fraction }) => fraction)
  const count = max(lines, (line) => line.length) ?? 1
  const stretch = Math.max(1, (1 - 1 / count) / (last - first || 1))
  const maxScale = Math.min(lengthOf(along.room), MAX_CELL_STEP * Math.max(count, 3)) * stretch
  return centre(cells, positionsWith(findLargest(fits, maxScale)), along)
}

export function lineFits(line: readonly Cell[], along: Axis): boolean {
  return freeLengthOf(line, pack(line, along), along) >= 0
}

/** Returns the positions of a line's cells when they are as close together as possible. */
function pack(line: readonly Cell[], { minStep }: Axis): number[] {
  return runningTotals(pairs(line, minStep))
}

function runningTotals(steps: readonly number[]): number[] {
  const totals = [0]
  for (const step of steps) totals.push((totals.at(-1) as number) + step)
  return totals
}

/** Returns positions as close to `fraction × scale` as the cells' sizes allow, by pooling adjacent violators. */
function separate(line: readonly Cell[], packed: readonly number[], scale: number): number[] {
  // The cells of a pool touch each other, so they are all shifted from their packed position by the same amount.
  const pools: { shift: number; size: number }[] = []
  line.forEach(({ fraction }, k) => {
    let pool = { shift: fraction * scale - (packed[k] as number), size: 1 }
    for (let last = pools.at(-1); last && last.shift > pool.shift; last = pools.at(-1)) {
      const size = last.size + pool.size
      pool = { shift: (last.shift * last.size + pool.shift * pool.size) / size, size }
      pools.pop()
    }
    pools.push(pool)
  })
  const positions: number[] = []
  for (const { shift, size } of pools)
    for (let k = 0; k < size; k++) positions.push(shift + (packed[positions.length] as number))
  return positions
}

function spanOfCells(
  cells: readonly Cell[],
  positions: readonly number[],
  axis: Axis,
  part: 'body' | 'footprint',
): Span {
  const span = { start: Number.POSITIVE_INFINITY, end: Number.NEGATIVE_INFINITY }
  cells.forEach((cell, k) => {
    const { start, end } = axis.spanOf(cell[part])
    span.start = Math.min(span.start, start + (positions[k] as number))
    span.end = Math.max(span.end, end + (positions[k] as number))
  })
  return span
}

/** Returns the length of the axis that the cells leave free. It is negative if they do not fit. */
function freeLengthOf(cells: readonly Cell[], positions: readonly number[], axis: Axis): number {
  return lengthOf(axis.room) - lengthOf(spanOfCells(cells, positions, axis, 'footprint'))
}

/** Shifts the positions to centre the bodies, as far as that leaves the labels inside the area. */
function centre(cells: readonly Cell[], positions: readonly number[], axis: Axis): number[] {
  const bodies = spanOfCells(cells, positions, axis, 'body')
  const footprints = spanOfCells(cells, positions, axis, 'footprint')
  const { start, end } = axis.room
  const wanted = (start + end - bodies.start - bodies.end) / 2
  const shift = Math.max(start - footprints.start, Math.min(wanted, end - footprints.end))
  return positions.map((position) => position + shift)
}

/** Finds, by bisection, the largest value up to `limit` that passes a test which 0 passes. */
function findLargest(passes: (value: number) => boolean, limit: number): number {
  if (passes(limit)) return limit
  let low = 0
  let high = limit
  while (high - low > 2) {
    const middle = (low + high) / 2
    if (passes(middle)) low = middle
    else high = middle
  }
  return low
}
