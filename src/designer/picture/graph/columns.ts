// Tidies hand-made positions into columns. What was to the left stays to the left, what was above stays above, and what
// was in line stays in line.
import { max, pairs, sort } from 'd3-array'
import { type Box, enclose, NODE_SIZE, type Point, SPACE } from '../../../drawing/kit.ts'

export interface Item {
  readonly id: string
  readonly at: Point
  /** The room that it needs around `at`. */
  readonly extent: Box
}

export interface Column<T extends Item = Item> {
  readonly left: number
  readonly right: number
  readonly items: readonly T[]
}

interface Gaps {
  /** The room between two columns, and between two items of a column. */
  readonly gutter: number
  readonly row: number
  /** The least distance between the centres of two columns. */
  readonly pitch: number
}

/** In the user's drawing: how far apart two items may be and still count as in line, and the usual height of a row. */
const IN_LINE = { x: 80, y: 16 }
const ROW_HEIGHT = 130

/** Returns the items at their new positions. `heading` goes above the first column. */
export function placeInColumns<T extends Item>(items: readonly T[], gaps: Gaps, heading?: T): Column<T>[] {
  const groups = groupInLine(items, 'x').map((group) => sort(group, ({ at }) => at.y))
  const heights = heightsOf(groups, gaps.row)
  const first = groups[0]?.[0]
  if (heading && first) {
    heights.set(heading, (heights.get(first) ?? 0) - distanceFor(heading, first, Math.max(SPACE.group, gaps.row)))
    groups[0]?.unshift(heading)
  }
  let x = 0
  let previousRight = 0
  return groups.map((group) => {
    const { left, right } = enclose(group.map(({ extent }) => extent))
    x += Math.ceil(Math.max(gaps.pitch, previousRight + gaps.gutter - left))
    previousRight = right
    const placed = group.map((item) => ({ ...item, at: { x, y: heights.get(item) ?? 0 } }))
    return { left: x + left, right: x + right, items: placed }
  })
}

export function groupInLine<T extends Pick<Item, 'at'>>(items: readonly T[], axis: keyof Point): [T, ...T[]][] {
  const groups: [T, ...T[]][] = []
  for (const item of sort(items, ({ at }) => at[axis])) {
    const group = groups.at(-1)
    if (group && item.at[axis] - group[0].at[axis] <= IN_LINE[axis]) group.push(item)
    else groups.push([item])
  }
  return groups
}

const distanceFor = (upper: Item, lower: Item, gap: number) => Math.ceil(upper.extent.bottom + gap - lower.extent.top)

/** Scales all rows alike, so that a fan stays symmetrical. Empty bands shrink, and items that would overlap move down. */
function heightsOf(columns: readonly (readonly Item[])[], gap: number): Map<Item, number> {
  const neighbours = columns.flatMap((column) => pairs(column))
  const rowHeight = max(neighbours, ([upper, lower]) => distanceFor(upper, lower, gap)) ?? NODE_SIZE.normal + gap
  const above = new Map(neighbours.map(([upper, lower]) => [lower, upper]))
  const heights = new Map<Item, number>()
  const firstFreeHeight = (item: Item) => {
    const upper = above.get(item)
    const height = upper && heights.get(upper)
    return upper && height !== undefined ? height + distanceFor(upper, item, gap) : 0
  }
  let y = 0
  let previous = Number.NEGATIVE_INFINITY
  for (const row of groupInLine(columns.flat(), 'y')) {
    const step = rowHeight * Math.min(1, (row[0].at.y - previous) / ROW_HEIGHT)
    y = Math.max(Math.round(y + step), ...row.map(firstFreeHeight))
    previous = row[0].at.y
    for (const item of row) heights.set(item, Math.max(y, firstFreeHeight(item)))
  }
  return heights
}
