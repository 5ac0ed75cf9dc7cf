// Enlarges label slots into the free space around them, so that labels can show more than a node's state. All lengths
// are in px.
import { type Box, isFree, moveInside, overlaps, pad } from '../../geometry/boxes.ts'
import { hostBoundsOf, minSlotOf, partsOf } from './footprint.ts'
import type { HostBox, LabelSlot } from './geometry.ts'
import type { SizedNode } from './sizeNodes.ts'
import type { NodeStyle } from './styles.ts'
import { labelHeightOf } from './textSize.ts'

const STEP = 10
/**
 * Widths in em. A slot first grows to the `useful` width, then to two lines, then to the `max` width. On a small stage
 * it stops after the first step, so that labels leave the links visible.
 */
const WIDTHS = { useful: 10.5, max: 17 }

type Growth = (slot: LabelSlot) => LabelSlot | null

/** Returns the label slots by node id. The slots grow in turns, so that neighbours share the space between them. */
export function growLabelSlots(
  nodes: readonly SizedNode[],
  hosts: readonly HostBox[],
  area: Box,
  fontSize: number,
  { smallText }: NodeStyle,
): Map<string, LabelSlot> {
  const slots = new Map(
    nodes.flatMap((node) =>
      node.minLabel ? [[node.id, moveInside(minSlotOf(node) as LabelSlot, area)] as const] : [],
    ),
  )
  const growing = nodes
    .filter(({ id }) => slots.has(id))
    .map((node) => {
      const host = hosts.find(({ id }) => id === node.source.host)
      const others = [
        ...nodes.filter((other) => other !== node).flatMap(partsOf),
        ...hosts.filter((other) => other !== host).map(hostBoundsOf),
      ]
      return { id: node.id, bounds: host ? pad(host, -2) : area, obstacles: others.map((box) => pad(box, 2)) }
    })

  function growAll(growths: readonly Growth[]): void {
    let pending = growing.flatMap((node) => growths.map((grow) => ({ ...node, grow })))
    while (pending.length > 0) {
      pending = pending.filter(({ id, bounds, obstacles, grow }) => {
        const grown = grow(slots.get(id) as LabelSlot)
        if (!grown || !isFree(grown, obstacles, bounds)) return false
        const padded = pad(grown, 2)
        for (const [other, slot] of slots) if (other !== id && overlaps(padded, slot)) return false
        slots.set(id, grown)
        return true
      })
    }
  }

  growAll(widenTo(WIDTHS.useful * fontSize))
  if (smallText) return slots
  growAll([heightenTo(labelHeightOf(2, fontSize))])
  growAll(widenTo(WIDTHS.max * fontSize))
  return slots
}

/** Returns one growth for each edge. A slot beside its node grows only away from the node. */
function widenTo(maxWidth: number): Growth[] {
  return (['left', 'right'] as const).map((edge) => (slot) => {
    if (slot.width >= maxWidth || (slot.side !== 'below' && slot.side !== edge)) return null
    return { ...slot, x: edge === 'left' ? slot.x - STEP : slot.x, width: slot.width + STEP }
  })
}

function heightenTo(height: number): Growth {
  return (slot) => (slot.height >= height ? null : { ...slot, height })
}
