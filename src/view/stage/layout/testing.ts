// Checks a layout as pure geometry, for tests.
import { type Box, isInside, overlaps } from '../../geometry/boxes.ts'
import { curvesOf, distanceToPolyline, flatten } from '../../geometry/curves.ts'
import { distanceToNode, gapBetween } from '../../geometry/targets.ts'
import { hostNameBoxOf, partsOf } from './footprint.ts'
import type { Layout, PlacedNode } from './geometry.ts'
import { NAME_LINE_HEIGHT } from './sizeNodes.ts'
import { textWidth } from './textSize.ts'

export interface NamedBox extends Box {
  readonly name: string
}

/** Describes everything that overlaps or is clipped. `extra` are other boxes on the same stage. */
export function findLayoutProblems(layout: Layout, extra: readonly NamedBox[] = []): string[] {
  const nodes = [...layout.nodes.values()]
  const stage = { x: 0, y: 0, width: layout.width, height: layout.height }
  const parts = nodes.flatMap((node) => partsOf(node).map((box, k) => ({ ...box, name: node.id, isBody: k === 0 })))
  const boxes: (NamedBox & { readonly isBody?: boolean })[] = [
    ...parts,
    ...[...layout.labels].map(([id, slot]) => ({ ...slot, name: `the label of ${id}` })),
    ...layout.hosts.map((host) => ({ ...hostNameBoxOf(host), name: `the name of ${host.id}` })),
    ...extra,
  ]
  return [
    ...pairsOf(nodes).flatMap(([a, b]) => (gapBetween(a, b) < 1 ? `${a.id} touches ${b.id}` : [])),
    ...pairsOf(boxes).flatMap(([a, b]) =>
      a.name !== b.name && !(a.isBody && b.isBody) && overlaps(a, b) ? `${a.name} overlaps ${b.name}` : [],
    ),
    ...boxes.flatMap((box) => (isInside(box, stage) ? [] : `${box.name} is clipped`)),
    ...nodes.flatMap((node) => (nameFits(node) ? [] : `the name of ${node.id} overflows it`)),
  ]
}

/** A link is hidden if it is this close to another one all along its length, in px. */
const HIDDEN_DISTANCE = 3

/** Returns the links that run behind another link from end to end. */
export function findHiddenLinks(layout: Layout): string[] {
  const routes = curvesOf(layout).map(({ a, b, curve }) => ({ name: `${a}–${b}`, points: flatten(curve) }))
  return routes.flatMap((route) => {
    const hides = ({ points }: typeof route) =>
      route.points.every((point) => distanceToPolyline(point, points) < HIDDEN_DISTANCE)
    const other = routes.find((other) => other !== route && hides(other))
    return other ? `${route.name} is hidden behind ${other.name}` : []
  })
}

function pairsOf<T>(items: readonly T[]): (readonly [T, T])[] {
  return items.flatMap((a, k) => items.slice(k + 1).map((b) => [a, b] as const))
}

/** The height of capital letters, in em. */
const CAP_HEIGHT = 0.73

function nameFits(node: PlacedNode): boolean {
  const { x, y, nameLines, nameSize, isNameInside, iconSize } = node
  if (nameSize === null || !isNameInside) return true
  const height = ((nameLines.length - 1) * NAME_LINE_HEIGHT + CAP_HEIGHT) * nameSize
  return distanceToNode({ x: x + (iconSize + textWidth(nameLines, nameSize)) / 2, y: y + height / 2 }, node) < 0
}
