// The space that a node occupies: its body, the crown and tag above it, its name, and its label. All lengths are
// in px.
import { type Box, boundsOf, boxAround, overlaps, pad } from '../../geometry/boxes.ts'
import { gapBetween, type NodeOutline } from '../../geometry/targets.ts'
import type { HostBox, LabelSlot, PlacedNode } from './geometry.ts'
import { NAME_LINE_HEIGHT, type SizedNode } from './sizeNodes.ts'
import { textWidth } from './textSize.ts'

/** Returns the smallest distance allowed between the outlines of two nodes. */
export type MinGap = (a: SizedNode, b: SizedNode) => number

/** The distance from a node to its label or tag, and between the footprints of neighbours. */
export const GAP = 5
/** The distance from a node to a name beside it, and from a peer to its label, which must clear its timer. */
const WIDE_GAP = 8

export function bodyOf(node: NodeOutline): Box {
  return boxAround(node, { width: 2 * node.halfWidth, height: 2 * node.halfHeight })
}

/** Returns the box of a name that is outside its node, or null. Beside a node, it ends where the label starts. */
export function outerNameBoxOf(node: PlacedNode): Box | null {
  const { x, y, halfWidth, halfHeight, nameLines, nameSize, labelSide } = node
  if (node.isNameInside || nameSize === null) return null
  const width = textWidth(nameLines, nameSize)
  const height = Math.ceil(nameLines.length * NAME_LINE_HEIGHT * nameSize)
  if (labelSide === 'below') return { x: x - width / 2, y: y + halfHeight + GAP, width, height }
  const offset = halfWidth + WIDE_GAP
  return { x: labelSide === 'right' ? x + offset : x - offset - width, y: y - height, width, height }
}

/** Returns the boxes of everything that may be drawn for a node, except its label. The body comes first. */
export function partsOf(node: PlacedNode): Box[] {
  const { x, y, halfHeight, crownSize, tagSize } = node
  const crown = { x: x - crownSize / 2, y: y - halfHeight - crownSize, width: crownSize, height: crownSize }
  const tag = tagSize && boxAround({ x, y: y - halfHeight - GAP - tagSize.height / 2 }, tagSize)
  return [bodyOf(node), crownSize > 0 ? crown : null, tag, outerNameBoxOf(node)].filter((box) => box !== null)
}

/** Returns the smallest slot for a node's label, or null if it has none. */
export function minSlotOf(node: SizedNode): LabelSlot | null {
  const { x, y, halfWidth, halfHeight, minLabel, labelSide: side } = node
  if (!minLabel) return null
  const { width, height } = minLabel
  const name = outerNameBoxOf(node)
  const gap = node.kind === 'peer' ? WIDE_GAP : GAP
  const top = name ? name.y + name.height : side === 'below' ? y + halfHeight + gap : y - height / 2
  const offset = halfWidth + gap
  const left = { below: x - width / 2, right: x + offset, left: x - offset - width }[side]
  return { side, x: left, y: top, width, height }
}

function occupiedBy(node: SizedNode): Box[] {
  const slot = minSlotOf(node)
  return slot ? [...partsOf(node), slot] : partsOf(node)
}

/** The padding inside a host box, and the extra space at the top for the host's name, which straddles the edge. */
const HOST_PADDING = 6
const HOST_NAME_HEIGHT = 24

/** Returns the box around everything that a node needs, including its share of a host box. */
export function footprintOf(node: SizedNode): Box {
  const bounds = boundsOf(occupiedBy(node))
  if (node.source.host === undefined) return bounds
  const padded = pad(bounds, HOST_PADDING)
  return { ...padded, y: padded.y - HOST_NAME_HEIGHT, height: padded.height + HOST_NAME_HEIGHT }
}

export function hostBoxesOf(nodes: readonly SizedNode[]): HostBox[] {
  return [...new Set(nodes.flatMap(({ source }) => source.host ?? []))].map((id) => {
    const members = nodes.filter(({ source }) => source.host === id)
    const { x, y, width, height } = boundsOf(members.map(footprintOf))
    const inset = HOST_NAME_HEIGHT / 2
    return { id, nodes: members.map((member) => member.id), x, y: y + inset, width, height: height - inset }
  })
}

/** Returns the strip along the top edge of a host box, which holds the host's name. */
export function hostNameBoxOf({ x, y, width }: HostBox): Box {
  return { x, y: y - HOST_NAME_HEIGHT / 2, width, height: HOST_NAME_HEIGHT }
}

/** Returns the box around a host and its name. */
export function hostBoundsOf(host: HostBox): Box {
  return boundsOf([host, hostNameBoxOf(host)])
}

/** True if two nodes are too close, or if anything drawn for one would cover another. */
export function hasCollisions(nodes: readonly SizedNode[], minGap: MinGap): boolean {
  const isTooClose = (a: SizedNode, b: SizedNode) => gapBetween(a, b) < minGap(a, b) - 0.01
  if (nodes.some((a, i) => nodes.some((b, j) => j > i && isTooClose(a, b)))) return true
  const boxes = nodes.map(occupiedBy)
  // The bodies, which come first, were compared above by their rounded outlines.
  const coversAnother = (own: readonly Box[]) =>
    own
      .slice(1)
      .some((box) => boxes.some((other) => other !== own && other.some((part) => overlaps(pad(box, 2), part))))
  if (boxes.some(coversAnother)) return true
  const hosts = hostBoxesOf(nodes)
  return hosts.some(
    (host) =>
      hosts.some((other) => other !== host && overlaps(hostBoundsOf(host), other)) ||
      nodes.some((node) => !host.nodes.includes(node.id) && overlaps(hostBoundsOf(host), footprintOf(node))),
  )
}
