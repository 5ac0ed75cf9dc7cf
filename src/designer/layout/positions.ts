// Where the components of a design are drawn: their centres in px, with requests going from left to right.
import { Graph, layout } from '@dagrejs/dagre'
import type { Design } from '../design.ts'
import { foldIntoGrid, GRID, type Place } from './foldIntoGrid.ts'

type Layout = Design['layout']
type Position = Layout[string]

/** The distance between the centres of neighbouring components. */
export const PITCH = { x: 200, y: 130 }

/** Places every component, whatever the design's own layout says. */
export function autoLayout({ components, connections }: Design): Layout {
  // Dagre keeps its nodes in plain objects, so it is given numbers rather than the user's ids.
  const keyOf = (id: string) => `#${components.findIndex((component) => component.id === id)}`
  const graph = new Graph()
  graph.setGraph({ rankdir: 'LR', ranksep: PITCH.x - 1, nodesep: 0, edgesep: PITCH.y / 2 })
  for (const { id } of components) graph.setNode(keyOf(id), { width: 1, height: PITCH.y })
  for (const { from, to } of connections) graph.setEdge(keyOf(from), keyOf(to), {})
  layout(graph)
  const centres = components.map(({ id }) => ({ id, ...(graph.node(keyOf(id)) as { x: number; y: number }) }))
  const left = Math.min(...centres.map(({ x }) => x))
  // Dagre puts the first of several targets at the bottom, so its layout is turned upside down.
  const bottom = Math.max(...centres.map(({ y }) => y))
  const places = centres.map(({ id, x, y }) => ({ id, x: Math.round(x - left), y: toHalfRows(bottom - y) }))
  clearLanes(places, connections)
  const fits = places.every(({ x, y }) => x <= (GRID.columns - 1) * PITCH.x && y <= (GRID.rows - 1) * PITCH.y)
  const arranged = fits ? places : foldIntoGrid(places, connections).flatMap(centreColumn)
  return Object.fromEntries(arranged.map(({ id, x, y }) => [id, [x, y]]))
}

/** Rows stay in line, so that a long connection can run straight between two of them. */
function centreColumn(column: readonly Place[], index: number): Place[] {
  const firstRow = Math.floor((GRID.rows - column.length) / 2)
  return column.map(({ id }, row) => ({ id, x: index * PITCH.x, y: (firstRow + row) * PITCH.y }))
}

/**
 * A connection arrives along its target's row, and seems to start from any other component on that stretch. Such a
 * target moves down, and pushes those under it.
 */
function clearLanes(places: readonly Place[], connections: Design['connections']): void {
  for (const target of places.toSorted((a, b) => a.x - b.x || a.y - b.y)) {
    const callers = places.filter(({ id }) => connections.some(({ from, to }) => from === id && to === target.id))
    const start = Math.min(...callers.map(({ x }) => x))
    const obstacles = places.filter((other) => other.x >= start && other.x < target.x && !callers.includes(other))
    const pushed = places.filter(({ x, y }) => x === target.x && y >= target.y)
    while (obstacles.some(({ y }) => y === target.y)) for (const place of pushed) place.y += PITCH.y / 2
  }
}

const toHalfRows = (y: number) => (Math.round((2 * y) / PITCH.y) * PITCH.y) / 2

/** Returns the design's layout, completed with a free place for each component that has none. */
export function positionsOf(design: Design): Layout {
  const placed = new Map(Object.entries(design.layout))
  if (placed.size === 0) return autoLayout(design)
  for (const { id } of design.components) {
    if (placed.has(id)) continue
    const [x, y] = preferredPosition(design, id, placed)
    const isTaken = (row: number) =>
      [...placed.values()].some((other) => Math.abs(other[0] - x) < PITCH.x && Math.abs(other[1] - row) < PITCH.y)
    let row = y
    while (isTaken(row)) row += PITCH.y
    placed.set(id, [x, row])
  }
  return Object.fromEntries(placed)
}

/** After a component that calls it, or else before one that it calls, or else after the last one. */
function preferredPosition({ connections }: Design, id: string, placed: ReadonlyMap<string, Position>): Position {
  const fromRight = [...placed].sort(([, a], [, b]) => b[0] - a[0])
  const connects = (a: string, b: string) => connections.some(({ from, to }) => from === a && to === b)
  const caller = fromRight.find(([other]) => connects(other, id))
  const callee = fromRight.findLast(([other]) => connects(id, other))
  const [x, y] = (caller ?? callee ?? fromRight[0])?.[1] ?? [0, 0]
  return [callee && !caller ? x - PITCH.x : x + PITCH.x, y]
}
