// The types that the layout produces and that the stage's drawings read. All lengths are in CSS pixels.
import type { NodeKind } from '../../../pattern-api/role.ts'
import type { Box, Point, Size } from '../../geometry/boxes.ts'
import type { NodeOutline, Targets } from '../../geometry/targets.ts'

export interface PlacedNode extends NodeOutline {
  readonly role: string
  readonly kind: NodeKind
  /** The size of its icon, or 0 if it has none. The icon is centred, or to the left of a name that is inside. */
  readonly iconSize: number
  /** The display name, on one or two lines. */
  readonly nameLines: readonly string[]
  /** If false, the name is on the same side as the label, and before it. */
  readonly isNameInside: boolean
  readonly labelSide: LabelSide
  /** The font size of the name, or null if the node is a dot, which has no room for it. */
  readonly nameSize: number | null
  /** The factor by which the node's glyph is shrunk, or null if it has no glyph. */
  readonly glyphScale: number | null
  /** Whether the glyph is rotated by 90°, as in a vertical stack. */
  readonly upright: boolean
  /** The height of the crown above a leader, or 0 if the node can never lead. */
  readonly crownSize: number
  /** The space kept free above the node for the tag that the pattern's overlay draws, or null if there is none. */
  readonly tagSize: Size | null
}

export type LabelSide = 'below' | 'left' | 'right'

/** The space kept free for a node's label. The label shows as much of the node's state as fits in it. */
export interface LabelSlot extends Box {
  readonly side: LabelSide
}

export interface HostBox extends Box {
  readonly id: string
  readonly nodes: readonly string[]
}

/** `width` and `height` are those of the stage, or larger if the nodes do not fit, in which case the stage scrolls. */
export interface Layout extends Targets, Size {
  readonly nodes: ReadonlyMap<string, PlacedNode>
  /** Label slots by node id. A crowded stage has none. */
  readonly labels: ReadonlyMap<string, LabelSlot>
  /** The font size of labels. */
  readonly labelSize: number
  /** If false, only nodes in a notable state are labelled. */
  readonly labelsRoutineStates: boolean
  readonly hosts: readonly HostBox[]
  /** In a ring layout, returns the point at a fraction (0 to 1) of the ring, clockwise from the first node. */
  readonly ringPoint: ((fraction: number) => Point) | null
}
