// The stage's key bindings and arrow key navigation. Arrows move from a node to one of its links, and from a link to
// one of its ends or to the next link. Other keys, such as Space and F, are left to the page.

import type { Point } from '../geometry/boxes.ts'
import type { RoutedLink } from '../geometry/targets.ts'
import type { TopologyPart } from '../selection.ts'

export type Direction = 'left' | 'right' | 'up' | 'down'

export type KeyCommand =
  | { readonly type: 'move'; readonly direction: Direction }
  | {
      readonly type: 'applyTool' | 'toggleMark' | 'crash' | 'restart' | 'pause' | 'cut' | 'isolate' | 'cancel' | 'menu'
    }
  | { readonly type: 'drop' | 'delay' | 'nextMessage' | 'previousMessage' }

export interface KeyPress {
  readonly key: string
  readonly shiftKey: boolean
  readonly ctrlKey: boolean
  readonly metaKey: boolean
  readonly altKey: boolean
}

const ARROW_DIRECTIONS: Readonly<Record<string, Direction>> = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
}

/** Returns the command for a key, given what has the focus, or null if the page should handle the key. */
export function commandForKey(
  { key, shiftKey, ctrlKey, metaKey, altKey }: KeyPress,
  focus: TopologyPart['kind'],
): KeyCommand | null {
  if (ctrlKey || metaKey || altKey) return null
  // Checked before Shift, because some keyboard layouts need Shift for these characters.
  if (key === '.' || key === ',') return { type: key === '.' ? 'nextMessage' : 'previousMessage' }
  if (key === 'ContextMenu' || (key === 'F10' && shiftKey)) return { type: 'menu' }
  if (key === 'Enter') return { type: shiftKey && focus === 'node' ? 'toggleMark' : 'applyTool' }
  if (shiftKey) return null
  const direction = ARROW_DIRECTIONS[key]
  if (direction) return { type: 'move', direction }
  switch (key.toLowerCase()) {
    case 'escape':
      return { type: 'cancel' }
    case 'i':
      return { type: 'isolate' }
    case 'd':
      return { type: 'drop' }
    case 'l':
      return { type: 'delay' }
    case 'a':
      return { type: 'menu' }
    case 'm':
      return focus === 'node' ? { type: 'toggleMark' } : null
    case 'c':
      return focus === 'node' ? { type: 'crash' } : null
    case 'r':
      return focus === 'node' ? { type: 'restart' } : null
    case 'p':
      return focus === 'node' ? { type: 'pause' } : null
    case 'x':
      return focus === 'link' ? { type: 'cut' } : null
    default:
      return null
  }
}

const HEADINGS: Readonly<Record<Direction, number>> = {
  right: 0,
  down: Math.PI / 2,
  left: Math.PI,
  up: -Math.PI / 2,
}

/** An arrow key moves the focus from a node onto a link only if their directions are within this angle (radians). */
const MAX_ANGLE_TO_LINK = (75 / 180) * Math.PI
/** An arrow key moves the focus from a link to one of its ends if their directions are within this angle (radians). */
const MAX_ANGLE_ALONG_LINK = (46 / 180) * Math.PI

/** Returns the signed angle from one heading to another, between -π and π. */
function angleDifference(from: number, to: number): number {
  const raw = to - from
  return raw - 2 * Math.PI * Math.round(raw / (2 * Math.PI))
}

/**
 * Returns the node or link that an arrow key moves to, or null if there is none in that direction. In both the argument
 * and the result, a link's `a` is the end that the focus came from, which may differ from the topology's order.
 */
export function findNextFocus(
  focus: TopologyPart,
  direction: Direction,
  nodes: ReadonlyMap<string, StackedPoint>,
  links: readonly RoutedLink[],
): TopologyPart | null {
  const heading = HEADINGS[direction]
  if (focus.kind === 'node')
    return (
      nextReplica(focus.id, direction, nodes) ??
      nearestLink(focus.id, heading, nodes, links) ??
      nearestNode(focus.id, heading, nodes)
    )
  const deviation = angleDifference(headingBetween(nodes, focus.a, focus.b), heading)
  if (Math.abs(deviation) <= MAX_ANGLE_ALONG_LINK) return { kind: 'node', id: focus.b }
  if (Math.abs(deviation) >= Math.PI - MAX_ANGLE_ALONG_LINK) return { kind: 'node', id: focus.a }
  return nextLink(focus.a, focus.b, Math.sign(deviation), nodes, links) ?? nearestNode(focus.a, heading, nodes)
}

type StackedPoint = Point & { readonly stack?: string | undefined }

/** Left and right go through the replicas of a stack before they leave it. */
function nextReplica(
  node: string,
  direction: Direction,
  nodes: ReadonlyMap<string, StackedPoint>,
): TopologyPart | null {
  const stack = nodes.get(node)?.stack
  if (stack === undefined || direction === 'up' || direction === 'down') return null
  const replicas = [...nodes.keys()].filter((id) => nodes.get(id)?.stack === stack)
  const id = replicas[replicas.indexOf(node) + (direction === 'right' ? 1 : -1)]
  return id === undefined ? null : { kind: 'node', id }
}

function headingBetween(nodes: ReadonlyMap<string, Point>, from: string, to: string): number {
  const a = nodes.get(from) as Point
  const b = nodes.get(to) as Point
  return Math.atan2(b.y - a.y, b.x - a.x)
}

function neighboursOf(node: string, links: readonly RoutedLink[]): string[] {
  return links.flatMap(({ a, b }) => (a === node ? [b] : b === node ? [a] : []))
}

function nearestLink(
  node: string,
  heading: number,
  nodes: ReadonlyMap<string, Point>,
  links: readonly RoutedLink[],
): TopologyPart | null {
  const ends = neighboursOf(node, links)
    .map((end) => ({ end, deviation: Math.abs(angleDifference(heading, headingBetween(nodes, node, end))) }))
    .filter(({ deviation }) => deviation <= MAX_ANGLE_TO_LINK)
    .sort((a, b) => a.deviation - b.deviation)
  return ends[0] ? { kind: 'link', a: node, b: ends[0].end } : null
}

// Returns the next link around `node`, clockwise if `rotationSign` is 1 and anticlockwise if it is -1.
function nextLink(
  node: string,
  end: string,
  rotationSign: number,
  nodes: ReadonlyMap<string, Point>,
  links: readonly RoutedLink[],
): TopologyPart | null {
  const neighbours = neighboursOf(node, links)
  // The links to the replicas of a stack can have the very same heading, so their order breaks the tie.
  const headingTo = (other: string) => headingBetween(nodes, node, other) + 1e-9 * neighbours.indexOf(other)
  const start = headingTo(end)
  const rotationTo = (other: string) => {
    const rotation = rotationSign * angleDifference(start, headingTo(other))
    return rotation > 0 ? rotation : rotation + 2 * Math.PI
  }
  const others = neighbours.filter((other) => other !== end).sort((a, b) => rotationTo(a) - rotationTo(b))
  return others[0] === undefined ? null : { kind: 'link', a: node, b: others[0] }
}

function nearestNode(node: string, heading: number, nodes: ReadonlyMap<string, Point>): TopologyPart | null {
  const from = nodes.get(node) as Point
  let best: { readonly id: string; readonly cost: number } | null = null
  for (const [id, { x, y }] of nodes) {
    const dx = x - from.x
    const dy = y - from.y
    const ahead = dx * Math.cos(heading) + dy * Math.sin(heading)
    const sideways = Math.abs(dy * Math.cos(heading) - dx * Math.sin(heading))
    if (ahead <= 1) continue
    // Prefer a node that is straight ahead to a slightly closer one off to the side.
    const cost = ahead + 2 * sideways
    if (best === null || cost < best.cost) best = { id, cost }
  }
  return best && { kind: 'node', id: best.id }
}
