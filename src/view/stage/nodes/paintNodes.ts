// Writes the changing parts of each node directly to the DOM: paint, marks, label, accessible name and the arc of the
// election timer. The drawing kit decides how they look, and StageNode.tsx renders the rest.
import { createSheet } from '../../../drawing/canvas/canvas.ts'
import { faultToneOf, nodePaintOf, notableToneOf, ROUTINE_TONES } from '../../../drawing/canvas/nodeLook.ts'
import { type Hue, textColour } from '../../../drawing/canvas/style.ts'
import type { FaultTag } from '../../../drawing/moment.ts'
import type { Tone } from '../../../pattern-api/role.ts'
import { clamp } from '../../../sim/clamp.ts'
import type { Faults } from '../../../sim/interventions/activeFaults.ts'
import type { Topology } from '../../../sim/model.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import { isAlive } from '../../../sim/replay/nodeSnapshot.ts'
import type { Language } from '../../../text/localizedText.ts'
import { nodeNamer } from '../../../text/nodeNames.ts'
import type { Frame } from '../../frame.ts'
import { displayedNode, type PatternStyles } from '../../patternStyles.ts'
import { createShapePainter } from '../../picture/paintShapes.ts'
import { updateText } from '../../updateText.ts'
import type { Layout, PlacedNode } from '../layout/geometry.ts'
import type { StageTexts } from '../texts.ts'
import { type DiskStatus, drawMarks, type Marks } from './drawMarks.ts'
import { ICON_TITLES } from './iconTitles.ts'
import { describeNode, fitLabel, nodeBadgeTags } from './labelTexts.ts'

export interface NodePaintOptions {
  readonly topology: Topology
  readonly layout: Layout
  readonly patternStyles: PatternStyles
  readonly texts: StageTexts
  readonly lang: Language
  readonly reducedMotion: boolean
}

interface NodeView {
  readonly id: string
  readonly name: string
  readonly role: string
  readonly group: SVGGElement
  readonly isUnlabelledPeer: boolean
  readonly body: SVGElement
  paintMarks(marks: Marks): void
  readonly arc: SVGElement | null
  readonly tooltip: SVGElement | null
  readonly label: HTMLElement | null
  /** The values at the last paint, kept in order to skip DOM writes that would change nothing. */
  node: NodeSnapshot | null
  faults: Faults | null
  arcDash: string
}

/** The timer whose remaining time is drawn as an arc. */
const ARC_TIMER = 'electionTimeout'

/**
 * Returns a function that paints the nodes inside `root` and returns true if a label may have changed. The painter
 * caches the nodes' DOM elements, so create a new one whenever React renders different nodes or labels.
 */
export function createNodePainter(root: HTMLElement, options: NodePaintOptions): (frame: Frame) => boolean {
  const nameOf = nodeNamer(options.topology, options.lang)
  const views = options.topology.nodes.flatMap(({ id, role }): NodeView[] => {
    const group = findNodeElement<SVGGElement>(root, 'g', id)
    const placed = options.layout.nodes.get(id)
    const body = group?.querySelector<SVGElement>('[data-body]')
    const marks = group?.querySelector<SVGElement>('[data-marks]')
    if (!group || !placed || !body || !marks) return []
    const isUnlabelledPeer = placed.kind === 'peer' && !options.layout.labels.has(id)
    const paintMarks = createMarkPainter(marks, placed)
    const label = findNodeElement<HTMLElement>(root, 'div', id)
    const arc = group.querySelector<SVGElement>('[data-arc]')
    const tooltip = group.querySelector<SVGElement>(':scope > title')
    return [
      {
        id,
        name: nameOf(id),
        role,
        group,
        isUnlabelledPeer,
        body,
        paintMarks,
        arc,
        tooltip,
        label,
        node: null,
        faults: null,
        arcDash: '',
      },
    ]
  })

  return (frame) => {
    let hasLabelChanged = false
    for (const view of views) {
      const node = displayedNode(options.patternStyles, view, frame.snapshot)
      if (!node) continue
      if (frame.faults !== view.faults || !looksTheSame(node, view.node)) {
        if (paintState(view, node, frame.faults, options)) hasLabelChanged = true
        view.faults = frame.faults
      }
      view.node = node
      paintArc(view, node, frame.t, options.reducedMotion)
    }
    return hasLabelChanged
  }
}

/** Most changes of state leave the marks as they are, so they are drawn only when they differ. */
function createMarkPainter(element: SVGElement, node: PlacedNode): (marks: Marks) => void {
  const paintShapes = createShapePainter(element)
  let painted = ''
  return (marks) => {
    const key = JSON.stringify(marks)
    if (key === painted) return
    painted = key
    const { canvas, shapes } = createSheet()
    drawMarks(canvas, node, marks)
    paintShapes(shapes)
  }
}

// True if the node does not need repainting. Ignores timers, which change most often and affect only the arc.
function looksTheSame(node: NodeSnapshot, previous: NodeSnapshot | null): boolean {
  return (
    node === previous ||
    (node.state === previous?.state &&
      node.status === previous.status &&
      node.context === previous.context &&
      node.disk === previous.disk)
  )
}

function findNodeElement<E extends HTMLElement | SVGElement>(root: HTMLElement, tag: string, id: string): E | null {
  const elements = [...root.querySelectorAll<E>(`${tag}[data-node]`)]
  return elements.find((element) => element.dataset.node === id) ?? null
}

/** Updates a node's attributes and its label. Returns true if the label's text changed. */
function paintState(view: NodeView, node: NodeSnapshot, faults: Faults, options: NodePaintOptions): boolean {
  const { layout, patternStyles, texts, lang } = options
  const { id, name, role, group, body, tooltip, label } = view
  const tone = notableToneOf(patternStyles.roles[role], node.state)
  const tags = nodeBadgeTags(faults, id, node, texts)
  const isDown = !isAlive(node.status)
  const disk = diskStatusOf(Object.values(node.disk))
  const { fill, stroke, strokeWidth, dashes } = nodePaintOf(node.status, tone, tags[0]?.icon)
  // A crowd has no labels, so only its colour can show how far something has spread.
  const showsGood = view.isUnlabelledPeer && tone === 'good' && !isDown && tags.length === 0
  const paint = {
    fill: showsGood ? 'var(--tone-good-band)' : fill,
    stroke,
    'stroke-width': strokeWidth,
    'stroke-dasharray': dashes,
  }
  for (const [attribute, value = 'none'] of Object.entries(paint)) updateAttribute(body, attribute, String(value))
  view.paintMarks({ isDown, leads: !isDown && tone === 'leading', faults: tags, disk })

  const description = describeNode(node, name, role, faults, patternStyles, texts, lang)
  updateAttribute(group, 'data-status', node.status)
  updateAttribute(group, 'aria-label', description)
  if (tooltip) updateText(tooltip, disk === 'fine' ? description : `${description}\n${ICON_TITLES[disk][lang]}`)

  const slot = layout.labels.get(id)
  if (!slot || !label?.firstElementChild) return false
  const hue = hueOf(isDown ? 'neutral' : tone, tags)
  const isShown = layout.labelsRoutineStates || node.status !== 'up' || hue !== 'soft' || tone === 'good'
  const text = isShown
    ? fitLabel(slot, layout.labelSize, node, role, patternStyles, texts, lang, faults).join('\n')
    : ''
  label.style.color = textColour(hue)
  updateAttribute(label, 'data-empty', String(text === ''))
  return updateText(label.firstElementChild, text)
}

/** A label has the colour of the node's first fault, or else of its state if that is notable. */
function hueOf(tone: Tone, [fault]: readonly FaultTag[]): Hue {
  if (fault) return faultToneOf(fault.icon)
  return ROUTINE_TONES.includes(tone) ? 'soft' : tone
}

function diskStatusOf(records: readonly { readonly synced: boolean; readonly corrupted: boolean }[]): DiskStatus {
  if (records.some(({ corrupted }) => corrupted)) return 'damaged'
  return records.some(({ synced }) => !synced) ? 'unsynced' : 'fine'
}

function updateAttribute(element: Element, name: string, value: string): void {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value)
}

// Draws the timer's remaining time clockwise from the top. With reduced motion it shrinks in twelfths.
function paintArc(view: NodeView, node: NodeSnapshot, t: number, reducedMotion: boolean): void {
  if (!view.arc) return
  const timer = isAlive(node.status) ? node.timers[ARC_TIMER] : undefined
  const remaining = timer && timer.due > timer.set ? clamp((timer.due - t) / (timer.due - timer.set), 0, 1) : 0
  const displayed = reducedMotion ? Math.ceil(remaining * 12) / 12 : remaining
  const dash = displayed === 0 ? '0 1' : `${displayed.toFixed(4)} 1`
  if (dash === view.arcDash) return
  view.arcDash = dash
  view.arc.setAttribute('stroke-dasharray', dash)
}
