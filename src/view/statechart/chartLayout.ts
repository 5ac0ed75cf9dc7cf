// Lays out a statechart: nested boxes, the edges between them, and labels that never overlap. The result is the same
// everywhere, because text widths come from measureText.ts and not from the DOM.
import { max, sum } from 'd3-array'
import type { ChartState, Statechart } from '../../sim/machine/statechart.ts'
import { type Box, boxAround, type Point, type Size } from '../geometry/boxes.ts'
import { type Arrow, findArrows, isAncestor } from './arrows.ts'
import { attachEdges } from './attachEdges.ts'
import {
  type BoxContent,
  FRAME_PADDING,
  INITIAL_MARKER_WIDTH,
  type Label,
  LOOP_WIDTH,
  measureBoxContent,
  measureLabel,
} from './boxContent.ts'
import { ANY_STATE, BORDER, type EdgeSegment, splitIntoSegments } from './edges.ts'
import type { Labeller } from './labeller.ts'
import { type Arrangement, crossesBorder, type Level, layOutLevel, type Side, type Spacing } from './levelLayout.ts'

/**
 * A state's box. If `isAnyState` is true, it is instead the "any state" box inside that state, which is the source of
 * the transitions that apply to all of its children.
 */
export interface StateBox extends Box {
  readonly id: string
  readonly state: ChartState
  readonly isAnyState: boolean
  /** Whether it contains other boxes. */
  readonly isCompound: boolean
  readonly content: BoxContent
  readonly loops: readonly Loop[]
}

/** An arrow of a state's self-transitions, on the right of its box. Several share one curve, and stack their labels. */
export interface Loop extends Arrow {
  readonly label: Label | null
}

export interface PlacedEdge extends Arrow {
  /** From source to target. The edge meets both boxes vertically. */
  readonly points: readonly Point[]
  readonly label: (Point & Label) | null
}

export interface ChartLayout extends Size {
  /** Parents come before their children. */
  readonly boxes: readonly StateBox[]
  readonly edges: readonly PlacedEdge[]
}

export interface ChartStyle {
  /** The width (px) at which a state's name and condition wrap. */
  readonly maxTitleWidth: number
  /** The width (px) at which an arrow's words wrap. Without it, the chart has no labels. */
  readonly maxLabelWidth?: number
  readonly spacing: Spacing
}

const MARGIN = 8
const LOOP_LABEL_GAP = 10

/** Returns the id of the box where an edge starts. */
export function sourceBoxId({ source, target }: Arrow): string {
  return isAncestor(source, target) ? `${source}${ANY_STATE}` : source
}

/** Returns the arrows that start at a box, with its loops. */
export function arrowsFrom({ id, loops }: StateBox, { edges }: ChartLayout): Arrow[] {
  return [...edges.filter((edge) => sourceBoxId(edge) === id), ...loops]
}

/** Returns the distance from the top of a box's first loop label to that of the label after these. */
const offsetAfter = (loops: readonly Loop[]) => sum(loops, ({ label }) => (label ? label.height + LOOP_LABEL_GAP : 0))
const heightOfLabels = (loops: readonly Loop[]) => Math.max(0, offsetAfter(loops) - LOOP_LABEL_GAP)

/** Returns the loops of a box that have a label, with its position. */
export function placeLoopLabels({
  x,
  y,
  width,
  height,
  loops,
}: StateBox): (Arrow & { readonly label: Point & Label })[] {
  const top = y + (height - heightOfLabels(loops)) / 2
  return loops.flatMap(({ label, ...arrow }, index) =>
    label
      ? { ...arrow, label: { ...label, x: x + width + LOOP_WIDTH, y: top + offsetAfter(loops.slice(0, index)) } }
      : [],
  )
}

/** Returns the area of a compound state's name: its top left corner, or the right one if an edge is in the way. */
export function nameAreaOf({ x, y, width, content }: StateBox, edges: readonly PlacedEdge[]): Box {
  const left = { x, y, ...sizeOf(content) }
  const isCrossed = edges.some(({ points }) =>
    points.slice(1, -1).some((point) => Math.abs(point.y - y) < 1 && point.x > x && point.x < x + left.width),
  )
  return isCrossed ? { ...left, x: x + width - left.width } : left
}

export function statePathOfBox(id: string): string {
  return id.endsWith(ANY_STATE) ? id.slice(0, -ANY_STATE.length) : id
}

/** The inputs shared by all steps of one layout. */
interface LayoutContext {
  readonly chart: Statechart
  /** The arrows between two states, and those that return to their source. */
  readonly edges: readonly Arrow[]
  readonly loops: readonly Loop[]
  readonly segments: readonly EdgeSegment[]
  /** The label of each edge, by edge index. */
  readonly labels: readonly (Label | null)[]
  readonly labeller: Labeller
  readonly style: ChartStyle
  readonly arrangement: Arrangement
  /** Returns the side through which a segment crosses its parent's border. */
  readonly side: (segment: EdgeSegment) => Side
}

/** A box whose size and contents are laid out, but which has no position yet. */
interface MeasuredBox extends Size {
  readonly state: ChartState
  readonly isAnyState: boolean
  readonly content: BoxContent
  readonly loops: readonly Loop[]
  /** The layout of its children, or null if it has none. */
  readonly level: Level | null
  readonly children: readonly MeasuredBox[]
}

export function layOutChart(
  chart: Statechart,
  labeller: Labeller,
  style: ChartStyle,
  arrangement: Arrangement,
): ChartLayout {
  const { maxLabelWidth } = style
  const labelOf = (arrow: Arrow) => {
    const words = labeller.words(arrow)
    return maxLabelWidth === undefined || words === '' ? null : measureLabel(words, maxLabelWidth)
  }
  const states = new Map(chart.states.map((state) => [state.path, state]))
  const arrows = findArrows(chart)
  const edges = arrows.filter(({ source, target }) => source !== target)
  const context: LayoutContext = {
    chart,
    edges,
    loops: arrows.filter(({ source, target }) => source === target).map((loop) => ({ ...loop, label: labelOf(loop) })),
    segments: edges.flatMap((edge, index) => splitIntoSegments(edge, index, states)),
    labels: edges.map(labelOf),
    labeller,
    style,
    arrangement,
    side: () => 'bottom',
  }
  // Whether an edge should cross a state's border at the top or the bottom depends on where its other end is. A first
  // pass finds those positions.
  const firstPass = runLayout(context)
  return context.segments.some(crossesBorder)
    ? runLayout({ ...context, side: (segment) => sideOf(segment, context, firstPass) })
    : firstPass
}

function sideOf({ edgeIndex, parent, to }: EdgeSegment, { edges }: LayoutContext, { boxes }: ChartLayout): Side {
  const { source, target } = edges[edgeIndex] as Arrow
  const centreY = (path: string) => {
    const box = boxes.find(({ state, isAnyState }) => state.path === path && !isAnyState)
    return box ? box.y + box.height / 2 : 0
  }
  return centreY(to === BORDER ? target : source) < centreY(parent) ? 'top' : 'bottom'
}

function measureBox(context: LayoutContext, state: ChartState): MeasuredBox {
  const { chart, labeller, style, labels, side } = context
  const childStates = chart.states.filter(({ parent }) => parent === state.path)
  const loops = context.loops.filter(({ source }) => source === state.path)
  const content = measureBoxContent(labeller.title(state), labeller.condition(state), style.maxTitleWidth)
  const leaf = { state, isAnyState: false, content, loops, level: null, children: [], ...sizeOf(content) }
  if (childStates.length === 0) return leaf
  const segments = context.segments.filter(({ parent }) => parent === state.path)
  const children = childStates.map((childState) => measureBox(context, childState))
  if (segments.some(({ from }) => from === ANY_STATE)) {
    const anyState = measureBoxContent(labeller.anyState, '', style.maxTitleWidth)
    children.unshift({ ...leaf, isAnyState: true, content: anyState, loops: [], ...sizeOf(anyState) })
  }
  const level = layOutLevel({
    children: new Map(children.map((child) => [idOf(child), outerSize(child)])),
    segments,
    labelSize: ({ hasLabel, edgeIndex }) => (hasLabel && labels[edgeIndex] ? sizeOf(labels[edgeIndex]) : null),
    side,
    stacked: state.kind === 'parallel' && style.maxLabelWidth === undefined,
    initial: childStates.filter(({ initial }) => initial || state.kind === 'parallel').map(({ path }) => path),
    final: childStates.filter(({ kind }) => kind === 'final').map(({ path }) => path),
    padding: paddingOf(state, content),
    spacing: style.spacing,
    arrangement: context.arrangement,
  })
  const { width, height } = level
  const padding = paddingOf(state, content)
  return {
    ...leaf,
    level,
    children,
    width: Math.max(widthForName(content, level), width + 2 * padding.side),
    height: height + padding.top + padding.bottom,
  }
}

/** Returns the width of a frame in which its name fits beside an edge that crosses its top border. */
function widthForName(name: Size, { width, segments }: Level): number {
  const crossings = segments.flatMap(({ points }) => points.filter(({ y }) => y < 0))
  return Math.max(name.width, ...crossings.map(({ x }) => 2 * (name.width - Math.abs(x - width / 2))))
}

const sizeOf = ({ width, height }: Size): Size => ({ width, height })
const idOf = ({ isAnyState, state }: MeasuredBox) => (isAnyState ? ANY_STATE : state.path)

/** Returns the padding around a state's children. The root state has no frame, only a margin. */
function paddingOf({ parent }: ChartState, title: Size) {
  return parent === null
    ? { top: MARGIN, side: MARGIN, bottom: MARGIN }
    : { ...FRAME_PADDING, top: title.height + FRAME_PADDING.top }
}

/** Returns the size of a box including its initial marker and its loops. */
function outerSize(box: MeasuredBox): Size {
  const { width, height, loops } = box
  const loopWidth = max(loops, ({ label }) => LOOP_WIDTH + (label?.width ?? 0)) ?? 0
  return { width: markerWidthOf(box) + width + loopWidth, height: Math.max(height, heightOfLabels(loops)) }
}

const markerWidthOf = ({ state, isAnyState }: MeasuredBox) => (state.initial && !isAnyState ? INITIAL_MARKER_WIDTH : 0)

function runLayout(context: LayoutContext): ChartLayout {
  const root = measureBox(context, context.chart.states[0] as ChartState)
  const boxes: StateBox[] = []
  const waypoints: Point[][] = context.edges.map(() => [])
  const labels: (Point | null)[] = context.edges.map(() => null)

  function place(box: MeasuredBox, x: number, y: number): void {
    const { state, isAnyState, content, loops, level, children, width, height } = box
    // The root state gets a box only if the machine has no other states.
    if (state.parent !== null || isAnyState || !level) {
      boxes.push({
        id: isAnyState ? `${state.path}${ANY_STATE}` : state.path,
        state,
        isAnyState,
        content,
        loops,
        isCompound: level !== null,
        x,
        y,
        width,
        height,
      })
    }
    if (!level) return
    const left = x + (width - level.width) / 2
    const top = y + paddingOf(state, content).top
    const translate = (point: Point) => ({ x: left + point.x, y: top + point.y })
    for (const { segment, points, label } of level.segments) {
      const edgePoints = waypoints[segment.edgeIndex] as Point[]
      // Outer segments are visited before inner ones, so a segment that leaves its parent state is prepended and any
      // other is appended.
      if (segment.to === BORDER && segment.from !== BORDER) edgePoints.unshift(...points.map(translate))
      else edgePoints.push(...points.map(translate))
      if (label) labels[segment.edgeIndex] = translate(label)
    }
    for (const child of children) {
      const centre = translate(level.centres.get(idOf(child)) as Point)
      const outer = outerSize(child)
      place(child, centre.x - outer.width / 2 + markerWidthOf(child), centre.y - child.height / 2)
    }
  }

  const rootMargin = root.level ? 0 : MARGIN
  place(root, rootMargin, rootMargin)
  const withOverhang = boxes.map((box) => ({
    ...box,
    overhang: Math.max(0, heightOfLabels(box.loops) - box.height) / 2,
  }))
  return {
    width: root.width + 2 * rootMargin,
    height: root.height + 2 * rootMargin,
    boxes,
    edges: attachEdges(context.edges, waypoints, withOverhang).map((points, index) => ({
      ...(context.edges[index] as Arrow),
      points,
      label: placeEdgeLabel(labels[index] ?? null, context.labels[index] ?? null),
    })),
  }
}

function placeEdgeLabel(centre: Point | null, label: Label | null): PlacedEdge['label'] {
  return centre && label && { ...label, ...boxAround(centre, label) }
}
