// Computes a boundary that separates the groups of a partition.
// Each point of the stage belongs to the group with the most influence there, a score that falls with the distance from
// the group's nodes. All lengths are in px.

import { maxIndex } from 'd3-array'
import { contours } from 'd3-contour'
import type { Point } from '../../geometry/boxes.ts'

export interface PartitionBoundary {
  /** The lines along which the network is torn. */
  readonly lines: readonly (readonly Point[])[]
  /** For each group, the smooth outlines of its region. */
  readonly sides: readonly (readonly (readonly Point[])[])[]
}

/** Influence is sampled on a grid, which extends beyond the stage by `GRID_MARGIN`. */
const CELL_SIZE = 10
const GRID_MARGIN = 40

type Groups = readonly (readonly Point[])[]

/** Returns a group's influence at a point: the mean of 1 / distance³ over its nodes. It peaks sharply at each node. */
function influenceAt(group: readonly Point[], x: number, y: number): number {
  let total = 0
  for (const node of group) {
    // Adding 1 avoids a division by zero at the node itself.
    const squared = (node.x - x) * (node.x - x) + (node.y - y) * (node.y - y) + 1
    total += 1 / (squared * Math.sqrt(squared))
  }
  return group.length === 0 ? 0 : total / group.length
}

/** Returns the index of the group whose region contains (x, y). */
export function groupAt(groups: Groups, x: number, y: number): number {
  return maxIndex(groups, (group) => influenceAt(group, x, y))
}

/** Computes the boundary between groups of nodes on a stage of the given size. */
export function computeBoundary(groups: Groups, width: number, height: number): PartitionBoundary {
  const columns = Math.ceil((width + 2 * GRID_MARGIN) / CELL_SIZE)
  const rows = Math.ceil((height + 2 * GRID_MARGIN) / CELL_SIZE)
  const toStagePoint = (column: number, row: number): Point => ({
    x: column * CELL_SIZE - GRID_MARGIN,
    y: row * CELL_SIZE - GRID_MARGIN,
  })
  const influences = groups.map((group) => {
    const grid = new Float64Array(columns * rows)
    for (let k = 0; k < grid.length; k++) {
      const { x, y } = toStagePoint((k % columns) + 0.5, Math.floor(k / columns) + 0.5)
      grid[k] = influenceAt(group, x, y)
    }
    return grid
  })
  const outlines = groups.map((_, groupIndex) =>
    traceRegion(influences, groupIndex, columns, rows).map((ring) => ring.map(([c, r]) => toStagePoint(c, r))),
  )
  const sampleGrid = { columns, rows, toStagePoint }
  const lines = outlines.flatMap((rings, groupIndex) =>
    rings.flatMap((ring) => boundarySegments(ring, groupIndex, groups, sampleGrid)),
  )
  return { lines, sides: outlines }
}

// Returns the region where a group has the most influence, as closed rings in grid coordinates.
function traceRegion(
  influences: readonly Float64Array[],
  groupIndex: number,
  columns: number,
  rows: number,
): [number, number][][] {
  const ownInfluence = influences[groupIndex] as Float64Array
  const advantage = new Array<number>(ownInfluence.length)
  for (let k = 0; k < ownInfluence.length; k++) {
    let strongestOther = 0
    for (let otherIndex = 0; otherIndex < influences.length; otherIndex++)
      if (otherIndex !== groupIndex)
        strongestOther = Math.max(strongestOther, (influences[otherIndex] as Float64Array)[k] as number)
    const ownValue = ownInfluence[k] as number
    // Cube roots flatten the peaks near nodes, which would distort the linear interpolation between cells.
    advantage[k] = Math.cbrt(ownValue) / (Math.cbrt(ownValue) + Math.cbrt(strongestOther)) - 0.5
  }
  const shape = contours().size([columns, rows]).contour(advantage, 0)
  return shape.coordinates.flatMap((polygon) => polygon.map((ring) => ring as [number, number][]))
}

interface Grid {
  readonly columns: number
  readonly rows: number
  toStagePoint(column: number, row: number): Point
}

// Returns the parts of a region's outline that border a group with a higher index, so that each boundary is drawn only
// once.
function boundarySegments(
  ring: readonly Point[],
  groupIndex: number,
  groups: Groups,
  { columns, rows, toStagePoint }: Grid,
): Point[][] {
  // Points beyond the centres of the outermost cells follow the edge of the grid, not a boundary between groups.
  const low = toStagePoint(0.51, 0.51)
  const high = toStagePoint(columns - 0.51, rows - 0.51)
  const isOnBoundary = ({ x, y }: Point) =>
    x > low.x && y > low.y && x < high.x && y < high.y && strongestOtherGroup(groups, groupIndex, x, y) > groupIndex
  const corners = ring.slice(0, -1)
  // Start at a point off the boundary, so that no part is split where the ring closes.
  const start = corners.findIndex((point) => !isOnBoundary(point))
  if (start < 0) return [[...ring]]
  const parts: Point[][] = [[]]
  for (let k = 1; k <= corners.length; k++) {
    const point = corners[(start + k) % corners.length] as Point
    if (isOnBoundary(point)) parts[parts.length - 1]?.push(point)
    else if (parts[parts.length - 1]?.length) parts.push([])
  }
  return parts.filter((part) => part.length > 2)
}

function strongestOtherGroup(groups: Groups, groupIndex: number, x: number, y: number): number {
  return maxIndex(groups, (group, index) => (index === groupIndex ? undefined : influenceAt(group, x, y)))
}

/**
 * Returns the fraction (0 to 1) of the way from `from` to `to` at which a straight line first crosses the boundary, or
 * 0.5 if it never does.
 */
export function crossingFraction(groups: Groups, from: Point, to: Point): number {
  const side = groupAt(groups, from.x, from.y)
  for (let fraction = 0.05; fraction < 1; fraction += 0.025) {
    if (groupAt(groups, from.x + fraction * (to.x - from.x), from.y + fraction * (to.y - from.y)) !== side)
      return fraction
  }
  return 0.5
}
