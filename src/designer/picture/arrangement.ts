// Chooses the cards of a picture, and where they go. With zones, it is a grid: a row for each zone, and a column for each
// component in them. If that would be too large to read, each component is one card, where the user has put it.
import { max, sort } from 'd3-array'
import type { Point } from '../../drawing/kit.ts'
import type { Component, Design } from '../design.ts'
import { PITCH, positionsOf } from '../layout/positions.ts'
import { zoneOf, zonesOf } from '../zones.ts'
import { type Card, smallestCardsOf, wholeCardOf } from './cards.ts'
import { groupInLine } from './graph/columns.ts'

export type PlacedCard = Card & { readonly at: Point }

type Columns<T> = readonly (readonly T[])[]

/** What stays legible, with columns counted along the flow. A design that is already larger may keep its size. */
const LIMITS = { wide: { columns: 10, rows: 4 }, tall: { columns: 7, rows: 3 } }

export function arrangeCards(design: Design): Readonly<Record<keyof typeof LIMITS, readonly PlacedCard[]>> {
  const positions = positionsOf(design)
  const whole = design.components.map((component) => {
    const [x, y] = positions[component.id] ?? [0, 0]
    return { ...wholeCardOf(design, component), at: { x, y } }
  })
  const columns = groupInLine(whole, 'x').map((column) => sort(column, ({ at }) => at.y))
  const hasZones = design.components.some((component) => isInZones(design, component))
  const detailed = hasZones ? gridOf(design, columns) : columns.map((column) => column.flatMap(split(design)))
  const rowsOf = (all: Columns<Card>) => max(all, ({ length }) => length) ?? 0
  const within = (limit: (typeof LIMITS)['wide']) =>
    detailed.length <= Math.max(limit.columns, columns.length) &&
    rowsOf(detailed) <= Math.max(limit.rows, rowsOf(columns))
      ? sort(detailed.flat(), ({ component }) => design.components.indexOf(component))
      : whole
  return { wide: within(LIMITS.wide), tall: within(LIMITS.tall) }
}

const isInZones = (design: Design, component: Component) => zoneOf(design, component, 0) !== null

/** The offset of one of several rows from their middle. */
const offsetOf = (row: number, rows: number) => row - (rows - 1) / 2

/** The cards stay within the component's own row, so that no neighbour comes between them. */
const split =
  (design: Design) =>
  ({ component, at }: PlacedCard): PlacedCard[] =>
    smallestCardsOf(design, component).map((card, row, { length }) => ({
      ...card,
      at: { x: at.x, y: at.y + (offsetOf(row, length) * PITCH.y) / Math.max(1, length - 1) },
    }))

/** A component outside the zones goes after them if it calls nothing. Otherwise it interrupts them. */
function gridOf(design: Design, cards: Columns<Card>): PlacedCard[][] {
  const columns = cards.map((column) => column.map(({ component }) => component))
  const isInside = (component: Component) => isInZones(design, component)
  const first = columns.findIndex((column) => column.some(isInside))
  const last = columns
    .slice(first)
    .flat()
    .filter((component) => !isInside(component) && !design.connections.some(({ from }) => from === component.id))
  const grid = columns
    .flatMap((column, index) => {
      const outside = column.filter((component) => !isInside(component) && !last.includes(component))
      const inside = column.filter(isInside).map((component) => [component])
      return index === first ? [outside, ...inside] : [...inside, outside]
    })
    .concat([last])
    .filter((column) => column.length > 0)
    .map((column) => column.flatMap((component) => smallestCardsOf(design, component)))
  const zones = zonesOf(design).filter((zone) => grid.flat().some((card) => card.zone === zone))
  return grid.map((column, index) =>
    column.map((card, row) => {
      const offset = card.zone ? offsetOf(zones.indexOf(card.zone), zones.length) : offsetOf(row, column.length)
      return { ...card, at: { x: index * PITCH.x, y: offset * PITCH.y } }
    }),
  )
}
