// Places nodes where a walkthrough wants them.
import type { NodePositions } from '../../../pattern-api/walkthrough.ts'
import { type Box, boundsOf, isFree, moveInside, translate } from '../../geometry/boxes.ts'
import type { Placement } from './arrangement.ts'
import { minSlotOf, outerNameBoxOf, partsOf } from './footprint.ts'
import type { SizedNode } from './sizeNodes.ts'

const CENTRE = [0.5, 0.5] as const

/** `positions` are fractions of `stage`. A node is moved only to keep it inside, and its label takes a free side. */
export function placeFixed(sized: readonly SizedNode[], positions: NodePositions, stage: Box): Placement {
  const placed = sized.map((node) => {
    const [xFraction, yFraction] = positions[node.id] ?? CENTRE
    const wanted = translate(node, { x: stage.x + xFraction * stage.width, y: stage.y + yFraction * stage.height })
    const slot = minSlotOf(wanted)
    // A label can shift sideways, so only its height counts.
    const bounds = boundsOf([...partsOf(wanted), ...(slot ? [{ ...slot, x: wanted.x, width: 0 }] : [])])
    const moved = moveInside(bounds, stage)
    return translate(wanted, { x: moved.x - bounds.x, y: moved.y - bounds.y })
  })
  const nodes = placed.map((node) => {
    const obstacles = placed.filter((other) => other !== node).flatMap(partsOf)
    const options = (['below', 'right', 'left'] as const).map((labelSide): SizedNode => ({ ...node, labelSide }))
    const isUsable = (option: SizedNode) => {
      const slot = minSlotOf(option)
      const name = outerNameBoxOf(option)
      if (name && !isFree(name, obstacles, stage)) return false
      // A label below its node can shift sideways to stay inside.
      return !slot || isFree(slot.side === 'below' ? { ...slot, x: moveInside(slot, stage).x } : slot, obstacles, stage)
    }
    return options.find(isUsable) ?? (options[0] as SizedNode)
  })
  return { nodes }
}
