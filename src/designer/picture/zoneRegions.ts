// Draws the zones: as regions around their cards or, if the cards are not split by zone, as a row of names.
import { groups, sort } from 'd3-array'
import {
  type Box,
  type Canvas,
  centreOf,
  DASHES,
  drawText,
  enclose,
  type Measured,
  moveBox,
  OUTLINE,
  type Part,
  padBox,
  RADIUS,
  roundedPath,
  row,
  SPACE,
  sizeOf,
  stretch,
  TEXT_STYLES,
  textBoxOf,
  textWidthOf,
  toneColour,
} from '../../drawing/kit.ts'
import { hostsOf } from '../../sim/interventions/hosts.ts'
import { zoneId } from '../zones.ts'
import type { PlacedCard } from './arrangement.ts'
import { type GraphOptions, graph } from './graph/graph.ts'
import type { Props } from './props.ts'
import { TEXTS } from './texts.ts'

type Node = PlacedCard & { readonly part: Part }

/** Between the cards of two zones. A link has room to pass there. */
const ROW_GAP = { min: 28, max: 100 }
/** A region is this much larger than its cards, across the flow. Along it, the margin is always the smallest. */
const MARGIN = { min: SPACE.box, max: 24 }
/** The room for a zone's name, above its first card. */
const NAME_HEIGHT = TEXT_STYLES.note.height + SPACE.box
/** In a tall picture, the name stays this far to the right of the link that enters the card. */
const NAME_CLEARANCE = 16
const DOWN_OPACITY = 0.1

/** A zone has one region for each run of columns that no other component interrupts. */
export function graphInRegions(options: Omit<GraphOptions, 'nodes'> & { nodes: readonly Node[] }, props: Props): Part {
  const inside = options.nodes.filter(({ zone }) => zone)
  const outside = options.nodes.filter(({ zone }) => !zone)
  const rows = new Map(inside.flatMap(({ zone, at }) => (zone ? [[zoneId(zone), at.y]] : [])))
  const columns = sort(
    groups(inside, ({ at }) => at.x),
    ([x]) => x,
  )
  const runs = columns.map(([x]) => outside.filter(({ at }) => at.x < x).length)
  const nameWidth = Math.max(...[...rows.keys()].map((id) => textWidthOf(titleOf(id, true, props), 'note')))
  return (context) => {
    const { isTall, spread } = context
    const measured = new Map(inside.map((node) => [node, node.part(context)]))
    const extentOf = (nodes: readonly Node[]) => enclose(nodes.map((node) => (measured.get(node) as Measured).extent))
    const all = extentOf(inside)
    // Empty cells take their room too, so that every region is a rectangle.
    const cells = columns.flatMap(([x, nodes], index) => {
      const { left, top, right, bottom } = extentOf(nodes)
      const hasName = runs[index] !== runs[index - 1]
      const extent = isTall
        ? padBox(
            {
              ...all,
              right: Math.max(all.right, NAME_CLEARANCE + nameWidth),
              top: hasName ? top - NAME_HEIGHT : top,
              bottom,
            },
            0,
            SPACE.box,
          )
        : padBox({ ...all, top: all.top - NAME_HEIGHT, left: Math.min(left, right - nameWidth), right }, SPACE.box, 0)
      return [...rows].map(([zone, y]) => {
        const node = nodes.find(({ at }) => at.y === y)
        const cell = { extent, draw: (node && measured.get(node)?.draw) ?? (() => {}) }
        return { id: node?.id ?? `${x} ${y}`, at: { x, y }, part: () => cell, zone, run: runs[index] }
      })
    })
    const margin = stretch(MARGIN.min, MARGIN.max, isTall ? 0 : Math.min(spread.y, spread.x + 0.3))
    const withMargin = (box: Box) => (isTall ? padBox(box, margin, 0) : padBox(box, 0, margin))
    const backdrop: GraphOptions['backdrop'] = (canvas, boxOf) => {
      // The first region of a zone is drawn last, so that it gives the zone's place.
      for (const [key, members] of groups(cells, ({ zone, run }) => `${zone} ${run}`).reverse()) {
        const box = withMargin(enclose(members.map(({ id }) => boxOf(id))))
        drawRegion(canvas.identified(key), members[0]?.zone ?? '', box, isTall ? 'end' : 'start', props)
      }
    }
    const { extent, draw } = graph({ ...options, nodes: [...outside, ...cells], rowGap: ROW_GAP, backdrop })(context)
    return { extent: withMargin(extent), draw }
  }
}

export function zoneList(props: Props): Part {
  const names = [...hostsOf(props.topology.nodes).keys()].sort().map((id): Part => {
    const extent = padBox(textBoxOf(titleOf(id, true, props), 'note'), SPACE.box)
    return () => ({ extent, draw: (at, canvas) => drawRegion(canvas, id, moveBox(extent, at), 'start', props) })
  })
  return row(names)
}

export function describeZones({ topology, phases, ...props }: Props): string[] {
  return sort(hostsOf(topology.nodes), ([id]) => id).map(([id, nodes]) => {
    const title = titleOf(id, props.folded.downZones.includes(id), props)
    const names = nodes.filter((node) => phases[node] !== 'off').map(props.nameOf)
    return names.length > 0 ? TEXTS[props.lang].about(title, names.join(', ')) : title
  })
}

function titleOf(id: string, isDown: boolean, { nameOf, lang }: Pick<Props, 'nameOf' | 'lang'>): string {
  return isDown ? `${nameOf(id)} ${TEXTS[lang].isDown}` : nameOf(id)
}

/** Its place is its name, which opens its menu. */
function drawRegion(parent: Canvas, id: string, box: Box, anchor: 'start' | 'end', props: Props): void {
  const canvas = parent.within(id)
  const isDown = props.folded.downZones.includes(id)
  const shape = { layer: 'link', ...centreOf(box), path: roundedPath(sizeOf(box), RADIUS.node) } as const
  canvas.add('wash', { ...shape, fill: toneColour('bad'), opacity: isDown ? DOWN_OPACITY : 0 })
  const stroke = isDown ? toneColour('bad') : 'var(--link)'
  canvas.add('outline', { ...shape, stroke, strokeWidth: OUTLINE.normal, dashes: DASHES })
  const at = {
    x: anchor === 'end' ? box.right - SPACE.box : box.left + SPACE.box,
    y: box.top + SPACE.box + TEXT_STYLES.note.height / 2,
  }
  const style = { style: 'note', hue: isDown ? 'bad' : 'soft', anchor } as const
  canvas.place(id, { box: drawText(canvas, 'name', at, titleOf(id, isDown, props), style) })
}
