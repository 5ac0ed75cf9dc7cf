// Leads links through a graph's columns. A link crosses a column in a straight line, where nothing is drawn, and bends
// only in the gutters. It therefore never touches a node or a label.
import { least, mean } from 'd3-array'
import { curveBetween, halfEllipse, type Point, type Way } from '../../../drawing/kit.ts'
import type { Column } from './columns.ts'

type Ends = Pick<Way, 'a' | 'b'>

export interface GraphLink extends Ends {
  /** Links with the same trunk merge while they cross other columns. */
  readonly trunk?: Ends | undefined
}

/** The height at which a link crosses a column. */
interface Lane extends Ends {
  readonly column: Column
  readonly y: number
}

/** How far a link stays from what it passes, in px, so that its messages have room too. */
const CLEARANCE = 14

export function findWays(columns: readonly Column[], links: readonly GraphLink[], gutter: number): Way[] {
  const ends = new Map(
    columns.flatMap((column, index) => column.items.map(({ id, at }) => [id, { column, index, y: at.y }])),
  )
  const lanes: Lane[] = []
  return links.flatMap(({ a, b, trunk }) => {
    const from = ends.get(a)
    const to = ends.get(b)
    if (!from || !to) return []
    if (from.column === to.column) {
      const x = from.column.right
      return { a, b, points: halfEllipse({ x, y: from.y }, { x, y: to.y }, { x: Math.min(40, gutter - 4), y: 0 }) }
    }
    const [first, last] = from.index < to.index ? [from, to] : [to, from]
    const between = columns.slice(first.index + 1, last.index)
    const points: Point[] = []
    let exit = { x: first.column.right, y: first.y }
    for (const column of between) {
      const middle = mean(column.items, ({ at }) => at.y) ?? 0
      const y = findLane(column, lanes, trunk ?? { a, b }, trunk ? [middle, middle] : [exit.y, last.y])
      lanes.push({ ...(trunk ?? { a, b }), column, y })
      points.push(...curveBetween(exit, { x: column.left, y }, false))
      exit = { x: column.right, y }
    }
    points.push(...curveBetween(exit, { x: last.column.left, y: last.y }, false))
    return { a, b, points: first === from ? points : points.toReversed() }
  })
}

/** Returns the free height that makes the smallest detour. Only links that have an end in common may share one. */
function findLane(
  column: Column,
  lanes: readonly Lane[],
  { a, b }: Ends,
  [from, to]: readonly [number, number],
): number {
  const others = lanes.filter((lane) => lane.column === column && lane.a !== a && lane.b !== b)
  const taken = [
    ...column.items.map(({ at, extent }) => ({ top: at.y + extent.top, bottom: at.y + extent.bottom })),
    ...others.map(({ y }) => ({ top: y, bottom: y })),
  ].map(({ top, bottom }) => ({ top: top - CLEARANCE, bottom: bottom + CLEARANCE }))
  const candidates = [from, to, ...taken.flatMap(({ top, bottom }) => [top, bottom])]
  const free = candidates.filter((y) => taken.every(({ top, bottom }) => y <= top || y >= bottom))
  return least(free, (y) => Math.round(Math.abs(y - from) + Math.abs(y - to))) ?? from
}
