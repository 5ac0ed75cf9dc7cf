// Columns from left to right: a client, a balancer, its servers, their database. Neighbours of one role (or of what the
// pattern calls one line) share a column, so that twenty services make no row of twenty.
import { FEW_LABELS, fewLabels, LABELLED, labelsFor } from './labels.ts'
import type { Area, Arranged, Layout, Point, Unplaced } from './places.ts'
import { halfFor, heightOf, isTall, pointIn, radiusFor, roomWithLabels, spacingOf, widthOf, within } from './room.ts'
import { inRows } from './rows.ts'
import { inStack } from './stack.ts'

/** Places in the list of nodes, by column. */
type Columns = readonly (readonly number[])[]

/** A column's width (px), with which it stands beside others; they are no further apart than the second, two than the third. */
const [COLUMN, COLUMN_MAX, TWO_MAX] = [145, 330, 500]

export function inColumns(nodes: readonly Unplaced[], stage: Area): Arranged {
  const columns = columnsOf(nodes)
  const longest = Math.max(...columns.map((column) => column.length))
  const isLow = longest > 1 && (heightOf(stage) - 160) / longest < FEW_LABELS
  if (widthOf(stage) < columns.length * COLUMN && (!isLow || isTall(stage)))
    return longest === 1 ? inStack(nodes, stage) : inRows(nodes, columns, stage)
  return isLow ? low(nodes, columns, stage) : high(nodes, columns, stage)
}

function columnsOf(nodes: readonly Unplaced[]): Columns {
  const columns: number[][] = []
  nodes.forEach(({ line }, at) => {
    if (nodes[at - 1]?.line === line) columns.at(-1)?.push(at)
    else columns.push([at])
  })
  return columns.length === 1 ? nodes.map((_, at) => [at]) : columns
}

function high(nodes: readonly Unplaced[], columns: Columns, stage: Area): Arranged {
  const places = spread(nodes, columns, roomWithLabels(stage, 0))
  const spacing = spacingOf(places)
  return withLabels(places, radiusFor(spacing), labelsFor(spacing, places))
}

/** Nodes need not be larger than this where they stand closer than usual, px. */
const LOW_RADIUS = 20

/** Without room for a label under each node of the longest column, nodes may stand closer, too. */
function low(nodes: readonly Unplaced[], columns: Columns, stage: Area): Arranged {
  const lastHalves = (columns.at(-1) ?? []).map((at) => halfFor(nodes[at]?.title ?? ''))
  const area = within(stage, 56, Math.max(40, ...lastHalves), { over: 34, under: 24 })
  const fits = columns.every((column, at) => column.length * STEP <= heightOf(area) || isStaggered(columns, at, area))
  const places = fits ? spread(nodes, columns, area) : packed(columns, stage)
  const spacing = spacingOf(places)
  const radius = Math.max(radiusFor(spacing), Math.min(radiusFor(spacing * 1.45), LOW_RADIUS))
  return withLabels(places, Math.min(radius, freeOfWide(nodes, places)), fewLabels(spacing))
}

/** What a label takes below its node, px. */
const UNDER_NODE = 32

/** A label must not cover the node below: nodes are smaller for it, or there is none. */
function withLabels(places: readonly Point[], radius: number, labels: Layout['labels']): Arranged {
  const gaps = places.flatMap((a) => places.map((b) => (Math.abs(a.x - b.x) < FEW_LABELS ? b.y - a.y : 0)))
  const clear = Math.floor((Math.min(...gaps.filter((gap) => gap > 0)) - UNDER_NODE) / 2)
  if (labels === null || clear < LABELLED) return { places, radius, labels: null }
  return { places, radius: Math.min(radius, clear), labels }
}

/** The radius (px) for which no node lies under one that is wide for its name. */
function freeOfWide(nodes: readonly Unplaced[], places: readonly Point[]): number {
  const free = nodes.flatMap(({ title }, wide) => {
    const { x, y } = places[wide] as Point
    const reach = halfFor(title) + 16
    if (halfFor(title) <= LOW_RADIUS) return []
    return places.flatMap((one, at) =>
      at !== wide && Math.abs(one.x - x) < reach ? [Math.abs(one.y - y) / 2 - 1] : [],
    )
  })
  return Math.max(9, Math.floor(Math.min(...free)))
}

/** Nodes of a column are no nearer to each other than this, px. */
const STEP = 26
/**
 * Nodes of a column between others that are closer than this (px) stand by turns left and right of its middle: so far from
 * it at most, by that share of what lies between columns, and so far from the next one at least.
 */
const [CLOSE, ASIDE, ASIDE_SHARE, ASIDE_FREE] = [76, 38, 0.24, 20]

function isStaggered(columns: Columns, at: number, area: Area): boolean {
  const count = columns[at]?.length ?? 0
  const own = heightOf(area) / count
  return at > 0 && at < columns.length - 1 && count > 2 && own < CLOSE && 2 * own >= STEP
}

function spread(nodes: readonly Unplaced[], columns: Columns, area: Area): Point[] {
  const steps = columns.length - 1
  const between = steps === 0 ? widthOf(area) : Math.min(steps === 1 ? TWO_MAX : COLUMN_MAX, widthOf(area) / steps)
  const middle = pointIn(area, 0.5, 0.5).x
  const places: Point[] = []
  columns.forEach((column, c) => {
    const x = middle + (c - steps / 2) * between
    const isByTurns = isStaggered(columns, c, area)
    column.forEach((at, index) => {
      // The wider it is, the less aside there is room for.
      const free = between - halfFor(nodes[at]?.title ?? '') - ASIDE_FREE
      const aside = isByTurns ? Math.max(0, Math.min(ASIDE, ASIDE_SHARE * between, free)) : 0
      const { y } = pointIn(area, 0, (index + 0.5) / column.length)
      places[at] = { x: x + (index % 2 === 0 ? -aside : aside), y }
    })
  })
  return places
}

/** Columns that are too long for the stage are folded, and share its width by what that makes of them. */
function packed(columns: Columns, stage: Area): Point[] {
  const area = within(stage, 16, 16, { over: 38, under: 26 })
  const rows = Math.floor(heightOf(area) / STEP) + 1
  const folds = columns.map((column) => Math.ceil(column.length / rows))
  const all = folds.reduce((sum, count) => sum + count, 0)
  const places: Point[] = []
  let before = 0
  columns.forEach((column, c) => {
    const own = folds[c] as number
    const each = Math.ceil(column.length / own)
    column.forEach((at, index) => {
      const down = each === 1 ? 0.5 : Math.floor(index / own) / (each - 1)
      places[at] = pointIn(area, (before + (index % own) + 0.5) / all, down)
    })
    before += own
  })
  return places
}
