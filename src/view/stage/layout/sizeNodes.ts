// Works out how large a node and its label are in a given style. All lengths are in px.
import { NODE_SIZE, RADIUS, SPACE, TEXT_STYLES } from '../../../drawing/canvas/style.ts'
import { CROWN_SIZE } from '../../../drawing/parts/node.ts'
import type { NodeKind } from '../../../pattern-api/role.ts'
import { clamp } from '../../../sim/clamp.ts'
import type { Size } from '../../geometry/boxes.ts'
import type { PlacedNode } from './geometry.ts'
import type { NodeStyle } from './styles.ts'
import { breakInTwo, labelHeightOf, labelSizeOf, textWidth } from './textSize.ts'

/** What the layout needs to know about a role. */
export interface RoleShape {
  /** Clients stay outside a circle or a ring. */
  readonly client: boolean
  readonly kind: NodeKind
  /** The size of the pattern's own drawing of the node. */
  readonly glyph?: Size | undefined
  /** The size of the tag that the pattern's overlay draws above the node. */
  readonly tag?: Size | undefined
  /** The names of the states that its label may show. */
  readonly states?: readonly string[]
  /** The words for being down, such as "crashed", which fit even in a brief label. */
  readonly statuses?: readonly string[]
  readonly canLead?: boolean
}

export interface UnplacedNode extends RoleShape {
  readonly id: string
  readonly role: string
  readonly name: string
  readonly host: string | undefined
  /** True if its role has too many nodes to label them. */
  readonly isInCrowd: boolean
}

/** A node with its size. It is centred on (0, 0) until an arrangement moves it. */
export interface SizedNode extends PlacedNode {
  readonly source: UnplacedNode
  /** The smallest slot that its label needs, or null if it has no label. */
  readonly minLabel: Size | null
}

/** The size of an icon that shares its node with the name. */
const SMALL_ICON_SIZE = 16
/** The line height of names, in em. */
export const NAME_LINE_HEIGHT = 1.15
/** The width of a label in the 'brief' style, in em. It fits words such as "crashed" and "candidate". */
const BRIEF_LABEL_WIDTH = 5.8
/** Names and labels narrower than this many em are never wrapped. */
const MIN_WRAPPED_WIDTH = 6

/** `fontSize` is that of labels. */
export function sizeNode(source: UnplacedNode, style: NodeStyle, fontSize: number): SizedNode {
  const { id, role, kind, name, glyph, tag, isInCrowd } = source
  const nameSize = style.smallText ? fontSize : Math.max(fontSize, TEXT_STYLES.label.size)
  const hasTag = style.labels !== 'none' && !isInCrowd
  const hasLabel = hasTag && style.labels !== 'tagsOnly'
  const dotRadius = isInCrowd ? style.dotRadius : undefined
  const radius = dotRadius ?? style.radius
  const nameLines = !glyph && style.wraps ? wrap(name) : [name]
  return {
    source,
    id,
    role,
    kind,
    x: 0,
    y: 0,
    ...measureBody(source, style, { lines: nameLines, size: nameSize }),
    nameLines,
    nameSize: dotRadius ? null : nameSize,
    labelSide: 'below',
    glyphScale: glyph ? style.glyphScale : null,
    upright: false,
    crownSize: source.canLead ? clamp(radius - 2, 10, CROWN_SIZE) : 0,
    tagSize: hasTag && tag ? tag : null,
    minLabel: hasLabel ? minLabelOf(source, style, fontSize) : null,
  }
}

type Body = Pick<PlacedNode, 'halfWidth' | 'halfHeight' | 'cornerRadius' | 'iconSize' | 'isNameInside'>

function measureBody(
  { kind, glyph, isInCrowd }: UnplacedNode,
  { radius, dotRadius, glyphScale, holds }: NodeStyle,
  name: { readonly lines: readonly string[]; readonly size: number },
): Body {
  if (glyph) {
    const halfWidth = (glyph.width * glyphScale) / 2
    const halfHeight = (glyph.height * glyphScale) / 2
    return { halfWidth, halfHeight, cornerRadius: RADIUS.node, iconSize: 0, isNameInside: false }
  }
  if (isInCrowd && dotRadius)
    return { halfWidth: dotRadius, halfHeight: dotRadius, cornerRadius: dotRadius, iconSize: 0, isNameInside: true }
  const halfTextHeight = (name.lines.length * NAME_LINE_HEIGHT * name.size) / 2
  const halfTextWidth = textWidth(name.lines, name.size) / 2
  if (kind === 'peer') {
    const halfHeight = Math.ceil(Math.max(radius, halfTextHeight + SPACE.text))
    // The corners of the text must clear the rounded ends. A name that is too long stretches the circle into a pill.
    const needed = halfTextWidth + halfHeight - Math.sqrt(halfHeight ** 2 - (halfTextHeight - 3) ** 2) + 2
    const halfWidth = needed <= halfHeight ? halfHeight : Math.ceil(needed + radius / 5)
    return { halfWidth, halfHeight, cornerRadius: halfHeight, iconSize: 0, isNameInside: true }
  }
  const cornerRadius = 2 * radius >= NODE_SIZE.compact ? RADIUS.node : RADIUS.cell
  if (holds === 'icon')
    return { halfWidth: radius, halfHeight: radius, cornerRadius, iconSize: Math.max(22, radius), isNameInside: false }
  const iconSize = holds === 'iconAndName' ? SMALL_ICON_SIZE : 0
  const padding = iconSize > 0 ? (iconSize + SPACE.text) / 2 + SPACE.box : SPACE.text
  return {
    halfWidth: Math.ceil(Math.max(radius, halfTextWidth + padding)),
    halfHeight: Math.ceil(Math.max(12, 0.85 * radius, halfTextHeight + SPACE.text)),
    cornerRadius,
    iconSize,
    isNameInside: true,
  }
}

/** Rotates a glyph by 90°, for links that run vertically. Other nodes are returned unchanged. */
export function turnUpright(node: SizedNode): SizedNode {
  if (node.glyphScale === null) return node
  return { ...node, halfWidth: node.halfHeight, halfHeight: node.halfWidth, upright: true }
}

function wrap(text: string): string[] {
  return textWidth([text], 100) > 100 * MIN_WRAPPED_WIDTH ? breakInTwo(text) : [text]
}

function minLabelOf(
  { states = [], statuses = [] }: UnplacedNode,
  { labels, wraps }: NodeStyle,
  fontSize: number,
): Size {
  const brief = {
    width: Math.max(BRIEF_LABEL_WIDTH * fontSize, labelSizeOf(statuses, fontSize).width),
    height: labelHeightOf(1, fontSize),
  }
  if (labels === 'brief') return brief
  const width = Math.max(brief.width, ...states.map((s) => labelSizeOf(wraps ? wrap(s) : [s], fontSize).width))
  const needsTwoLines = states.some((state) => labelSizeOf([state], fontSize).width > width)
  return { width, height: labelHeightOf(needsTwoLines ? 2 : 1, fontSize) }
}
