// Lays out a statechart: nested boxes, the edges between them, and labels that never overlap. The result is the same
// everywhere, because text widths come from measureText.ts and not from the DOM.
import type { ChartState, ChartTransition, Statechart } from '../../sim/machine/statechart.ts'
import type { Point, Size } from '../geometry/boxes.ts'
import { attachEdges, isAncestor } from './attachEdges.ts'
import {
  type BoxContent,
  type Detail,
  FRAME_PADDING,
  type LabelLine,
  type Labeller,
  labelSizeOf,
  measureBoxContent,
  toLabelLines,
} from './boxContent.ts'
import {
  ANY_STATE,
  BORDER,
  type Edge,
  type EdgeSegment,
  type GroupedTransitions,
  groupTransitions,
  splitIntoSegments,
} from './edges.ts'
import { type Level, layOutLevel, type Side } from './levelLayout.ts'

export interface Rect extends Point, Size {}

/**
 * A state's box. If `isAnyState` is true, it is instead the "any state" box inside that state, which is the source of
 * the transitions that apply to all of its children.
 */
export interface StateBox extends Rect {
  readonly id: string
  readonly state: ChartState
  readonly isAnyState: boolean
  /** Whether it contains other boxes. */
  readonly isCompound: boolean
  readonly content: BoxContent
}

export interface PlacedEdge extends Edge {
  readonly id: string
  /** From source to target. The edge meets both boxes vertically. */
  readonly points: readonly Point[]
  readonly label: (Rect & { readonly lines: readonly LabelLine[] }) | null
}

export interface ChartLayout extends Size {
  /** Parents come before their children. */
  readonly boxes: readonly StateBox[]
  readonly edges: readonly PlacedEdge[]
}

const MARGIN = 8

/** Returns the id of the box where an edge starts. */
export function sourceBoxId({ source, target }: Edge): string {
  return isAncestor(source, target) ? `${source}${ANY_STATE}` : source
}

export function statePathOfBox(id: string): string {
  return id.endsWith(ANY_STATE) ? id.slice(0, -ANY_STATE.length) : id
}

/** The inputs shared by all steps of one layout. */
interface LayoutContext {
  readonly chart: Statechart
  readonly states: ReadonlyMap<string, ChartState>
  readonly transitions: GroupedTransitions
  readonly segments: readonly EdgeSegment[]
  /** The label of each edge, by edge index. */
  readonly labels: readonly (readonly LabelLine[])[]
  readonly labeller: Labeller
  readonly detail: Detail
  /** The width (px) at which a state's name wraps. */
  readonly maxTitleWidth: number
  /** Returns the side through which a segment crosses its parent's border. */
  readonly side: (segment: EdgeSegment) => Side
}

/** A box whose size and contents are laid out, but which has no position yet. */
interface MeasuredBox extends Size {
  readonly state: ChartState
  readonly isAnyState: boolean
  readonly content: BoxContent
  /** The layout of its children, or null if it has none. */
  readonly level: Level | null
  readonly children: readonly MeasuredBox[]
}

/** The widths at which state names wrap, in px. They are tried in order until the chart fits. */
const TITLE_WIDTHS = { small: [116, 92, 72], full: [180] }

/**
 * Lays out a chart. The 'small' layout has no labels, and wraps state names more tightly to try to fit `availableWidth`
 * px.
 */
export function layOutChart(
  chart: Statechart,
  labeller: Labeller,
  detail: Detail,
  availableWidth = Number.POSITIVE_INFINITY,
): ChartLayout {
  const widths = TITLE_WIDTHS[detail]
  const attempts = widths.map((maxTitleWidth) => () => layOutWithTitleWidth(chart, labeller, detail, maxTitleWidth))
  let layout = (attempts[0] as () => ChartLayout)()
  for (const next of attempts.slice(1)) if (layout.width > availableWidth) layout = next()
  return layout
}

function layOutWithTitleWidth(
  chart: Statechart,
  labeller: Labeller,
  detail: Detail,
  maxTitleWidth: number,
): ChartLayout {
  const states = new Map(chart.states.map((state) => [state.path, state]))
  const transitions = groupTransitions(chart)
  const context: LayoutContext = {
    chart,
    states,
    transitions,
    segments: transitions.edges.flatMap((edge, index) => splitIntoSegments(edge, index, states)),
    labels: transitions.edges.map(({ ids }) => (detail === 'full' ? labelLinesOf(chart, labeller, ids) : [])),
    labeller,
    detail,
    maxTitleWidth,
    side: () => 'bottom',
  }
  // Whether an edge should cross a state's border at the top or the bottom depends on where its other end is. A first
  // pass finds those positions.
  const firstPass = runLayout(context)
  return context.segments.some(crossesBorder)
    ? runLayout({ ...context, side: (segment) => sideOf(segment, context, firstPass) })
    : firstPass
}

const crossesBorder = ({ from, to }: EdgeSegment) => from === BORDER || to === BORDER

function labelLinesOf({ transitions }: Statechart, labeller: Labeller, ids: readonly number[]): LabelLine[] {
  return toLabelLines(ids.map((id) => labeller.label(transitions[id] as ChartTransition)))
}

function sideOf({ edgeIndex, parent, to }: EdgeSegment, { transitions }: LayoutContext, { boxes }: ChartLayout): Side {
  const { source, target } = transitions.edges[edgeIndex] as Edge
  const centreY = (path: string) => {
    const box = boxes.find(({ state, isAnyState }) => state.path === path && !isAnyState)
    return box ? box.y + box.height / 2 : 0
  }
  return centreY(to === BORDER ? target : source) < centreY(parent) ? 'top' : 'bottom'
}

function measureBox(context: LayoutContext, state: ChartState): MeasuredBox {
  const { chart, transitions, labeller, detail, maxTitleWidth, labels, side } = context
  const childStates = chart.states.filter(({ parent }) => parent === state.path)
  const linesFor = (ids: readonly number[] = []) => (detail === 'full' ? labelLinesOf(chart, labeller, ids) : [])
  const loopIds = transitions.loops.get(state.path) ?? []
  const internalLines = linesFor(transitions.internal.get(state.path))
  const content = measureBoxContent(
    state,
    labeller.title(state),
    // A compound state lists its internal transitions in its "any state" box instead.
    childStates.length > 0 ? [] : internalLines,
    linesFor(loopIds),
    loopIds,
    maxTitleWidth,
  )
  if (childStates.length === 0)
    return { state, isAnyState: false, content, level: null, children: [], ...sizeOf(content) }
  const segments = context.segments.filter(({ parent }) => parent === state.path)
  const children = childStates.map((childState) => measureBox(context, childState))
  if (internalLines.length > 0 || segments.some(({ from }) => from === ANY_STATE)) {
    const anyStateContent = measureBoxContent(
      { ...state, initial: false },
      labeller.anyState,
      internalLines,
      [],
      [],
      maxTitleWidth,
    )
    children.unshift({
      state,
      isAnyState: true,
      content: anyStateContent,
      level: null,
      children: [],
      ...sizeOf(anyStateContent),
    })
  }
  const level = layOutLevel({
    children: new Map(children.map((child) => [idOf(child), outerSize(child)])),
    segments,
    labelSize: ({ hasLabel, edgeIndex }) =>
      hasLabel && labels[edgeIndex]?.length ? labelSizeOf(labels[edgeIndex]) : null,
    side,
    stacked: state.kind === 'parallel' && detail === 'small',
    initial: childStates.filter(({ initial }) => initial || state.kind === 'parallel').map(({ path }) => path),
    padding: paddingOf(state),
    detail,
  })
  const { width, height } = level
  const padding = paddingOf(state)
  return {
    state,
    isAnyState: false,
    content,
    level,
    children,
    width: Math.max(content.width, width + 2 * padding.side),
    height: height + padding.top + padding.bottom,
  }
}

const sizeOf = ({ width, height }: Size): Size => ({ width, height })
const idOf = ({ isAnyState, state }: MeasuredBox) => (isAnyState ? ANY_STATE : state.path)

/** Returns the padding around a state's children. The root state has no frame, only a margin. */
function paddingOf({ parent }: ChartState) {
  return parent === null ? { top: MARGIN, side: MARGIN, bottom: MARGIN } : FRAME_PADDING
}

/** Returns the size of a box including its initial marker and its loop. */
function outerSize({ width, height, content: { marginLeft, marginRight, loopLines } }: MeasuredBox): Size {
  return { width: marginLeft + width + marginRight, height: Math.max(height, labelSizeOf(loopLines).height) }
}

function runLayout(context: LayoutContext): ChartLayout {
  const root = measureBox(context, context.chart.states[0] as ChartState)
  const boxes: StateBox[] = []
  const waypoints: Point[][] = context.transitions.edges.map(() => [])
  const labels: (Point | null)[] = context.transitions.edges.map(() => null)

  function place(box: MeasuredBox, x: number, y: number): void {
    const { state, isAnyState, content, level, children, width, height } = box
    // The root state gets a box only if the machine has no other states.
    if (state.parent !== null || isAnyState || !level) {
      boxes.push({
        id: isAnyState ? `${state.path}${ANY_STATE}` : state.path,
        state,
        isAnyState,
        content,
        isCompound: level !== null,
        x,
        y,
        width,
        height,
      })
    }
    if (!level) return
    const left = x + (width - level.width) / 2
    const top = y + paddingOf(state).top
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
      place(child, centre.x - outer.width / 2 + child.content.marginLeft, centre.y - child.height / 2)
    }
  }

  const rootMargin = root.level ? 0 : MARGIN
  place(root, rootMargin + root.content.marginLeft, rootMargin)
  return {
    width: root.width + 2 * rootMargin,
    height: root.height + 2 * rootMargin,
    boxes,
    edges: attachEdges(context.transitions.edges, waypoints, boxes).map((points, index) => ({
      ...(context.transitions.edges[index] as Edge),
      id: String(index),
      points,
      label: placeEdgeLabel(labels[index] ?? null, context.labels[index] ?? []),
    })),
  }
}

function placeEdgeLabel(centre: Point | null, lines: readonly LabelLine[]): PlacedEdge['label'] {
  if (!centre) return null
  const { width, height } = labelSizeOf(lines)
  return { lines, width, height, x: centre.x - width / 2, y: centre.y - height / 2 }
}
