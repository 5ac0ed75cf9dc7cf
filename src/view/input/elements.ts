// Maps between nodes or links and the DOM elements that draw them. A node's element holds its id in `data-node`, and a
// link's element holds the ids of its ends in `data-a` and `data-b`.
import type { MouseEvent } from 'react'
import type { Box, Point } from '../geometry/boxes.ts'
import { isSameSelection, type TopologyPart } from '../selection.ts'

/** Returns the node or link that contains an event's target, or null. A node's label counts as the node. */
export function partOf(target: EventTarget): TopologyPart | null {
  if (!(target instanceof Element)) return null
  const element = target.closest<SVGGElement | HTMLElement>('[data-node], g[data-a]')
  if (!element) return null
  const { node, a, b } = element.dataset
  if (node !== undefined) return { kind: 'node', id: node }
  return a !== undefined && b !== undefined ? { kind: 'link', a, b } : null
}

export function isTear(target: EventTarget): boolean {
  return target instanceof Element && target.hasAttribute('data-tear')
}

export function elementOf(root: HTMLElement | null, part: TopologyPart): SVGGElement | undefined {
  const elements = root?.querySelectorAll<SVGGElement>('g[data-node], g[data-a]') ?? []
  return [...elements].find((element) => isSameSelection(partOf(element), part))
}

/** Returns the centre of an element, in viewport pixels. */
export function centreOf(element: Element | undefined): Point {
  const { left, top, width, height } = element?.getBoundingClientRect() ?? { left: 0, top: 0, width: 0, height: 0 }
  return { x: left + width / 2, y: top + height / 2 }
}

/** Where a menu opens, in viewport pixels. What it is about extends `reach` px above and below that point. */
export interface MenuAnchor extends Point {
  readonly reach?: number
}

export function anchorOf(element: Element): MenuAnchor {
  return { ...centreOf(element), reach: element.getBoundingClientRect().height / 2 }
}

/** Returns the origin of a drawing in the viewport, and its scale, since the projector enlarges it with a transform. */
function placementOf(root: Element) {
  const { left, top, width } = root.getBoundingClientRect()
  return { left, top, scale: root.clientWidth > 0 ? width / root.clientWidth : 1 }
}

export function toDrawingPoint(root: Element, { x, y }: Point): Point {
  const { left, top, scale } = placementOf(root)
  return { x: (x - left) / scale, y: (y - top) / scale }
}

export function toDrawingBox(root: Element, element: Element): Box {
  const { left, top, right, bottom } = element.getBoundingClientRect()
  const start = toDrawingPoint(root, { x: left, y: top })
  const end = toDrawingPoint(root, { x: right, y: bottom })
  return { ...start, width: end.x - start.x, height: end.y - start.y }
}

/** Returns the boxes of a drawing's texts. They may be beside `root`, which can be a layer on top of the drawing. */
export function textBoxesOf(root: Element): Box[] {
  return [...(root.parentElement ?? root).querySelectorAll('svg text')].map((text) => toDrawingBox(root, text))
}

export function toViewportPoint(root: Element, { x, y }: Point): Point {
  const { left, top, scale } = placementOf(root)
  return { x: left + x * scale, y: top + y * scale }
}

/** Returns the pointer's position in the element that is handling the event, in that element's px. */
export function pointerPositionOf({ currentTarget, clientX, clientY }: MouseEvent): Point {
  return toDrawingPoint(currentTarget, { x: clientX, y: clientY })
}
