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

/** A link has room to pass between two regions. */
const ROW_GAP = { min: 28, max: 44 }
const LINE = TEXT_STYLES.note.height
/** In a tall picture, a zone's name takes two lines beside the queue, which end this far above the middle of the card. */
const NAME_CLEARANCE = 36
const DOWN_OPACITY = 0.1

/** A zone has one region for each run of columns that no other component interrupts. */
export function graphInRegions(options: Omit<GraphOptions, 'nodes'> & { nodes: readonly Node[] }, props: Props): Part {
  const inside = options.nodes.filter(({ zone }) => zone)
  const outside = options.nodes.filter(({ zone }) => !zone)
  const zones = sort(new Map(inside.flatMap(({ zone, at }) => (zone ? [[zoneId(zone), at.y]] : []))), ([, y]) => y)
  const columns = sort(
    groups(inside, ({ at }) => at.x),
    ([x]) => x,
  )
  return (context) => {
    const { isTall } = context
    const measured = new Map(inside.map((node) => [node, node.part(context)]))
    const extentOf = (nodes: readonly Node[]) => enclose(nodes.map((node) => (measured.get(node) as Measured).extent))
    const all = extentOf(inside)
    const nameWidth = Math.max(...zones.map(([id]) => textWidthOf(titleOf(id, true, props), 'note')))
    // Empty cells take their room too, so that every region is a rectangle.
    const cells = columns.flatMap(([x, nodes]) => {
      const own = extentOf(nodes)
      const room = isTall
        ? { ...all, top: Math.min(own.top, -NAME_CLEARANCE - 2 * LINE), bottom: own.bottom }
        : {
            ...all,
            top: all.top - LINE - SPACE.text,
            left: Math.min(own.left, own.right - nameWidth),
            right: own.right,
          }
      const run = outside.filter(({ at }) => at.x < x).length
      return zones.map(([zone, y]) => {
        const node = nodes.find(({ at }) => at.y === y)
        const cell = { extent: padBox(room, SPACE.box), draw: (node && measured.get(node)?.draw) ?? (() => {}) }
        return { id: node?.id ?? `${x} ${y}`, at: { x, y }, part: () => cell, zone, run }
      })
    })
    const backdrop: GraphOptions['backdrop'] = (canvas, boxOf) => {
      // The last one to be drawn is the zone's place.
      for (const [zone, own] of groups(cells, (cell) => cell.zone))
        for (const [run, members] of groups(own, (cell) => cell.run).reverse())
          drawRegion(
            canvas.identified(`${zone} ${run}`),
            zone,
            enclose(members.map(({ id }) => boxOf(id))),
            isTall,
            props,
          )
    }
    return graph({ ...options, nodes: [...outside, ...cells], rowGap: ROW_GAP, backdrop })(context)
  }
}

export function zoneList(props: Props): Part {
  const names = [...hostsOf(props.topology.nodes).keys()].sort().map((id): Part => {
    const extent = padBox(textBoxOf(titleOf(id, true, props), 'note'), SPACE.box)
    return () => ({ extent, draw: (at, canvas) => drawRegion(canvas, id, moveBox(extent, at), false, props) })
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
function drawRegion(parent: Canvas, id: string, box: Box, isTall: boolean, props: Props): void {
  const canvas = parent.within(id)
  const isDown = props.folded.downZones.includes(id)
  const shape = { layer: 'link', ...centreOf(box), path: roundedPath(sizeOf(box), RADIUS.node) } as const
  canvas.add('wash', { ...shape, fill: toneColour('bad'), opacity: isDown ? DOWN_OPACITY : 0 })
  const stroke = isDown ? toneColour('bad') : 'var(--link)'
  canvas.add('outline', { ...shape, stroke, strokeWidth: OUTLINE.normal, dashes: DASHES })
  const lines = isTall
    ? [props.nameOf(id), ...(isDown ? [TEXTS[props.lang].isDown] : [])]
    : [titleOf(id, isDown, props)]
  const style = { style: 'note', hue: isDown ? 'bad' : 'soft', anchor: isTall ? 'end' : 'start' } as const
  const x = isTall ? box.right - SPACE.box : box.left + SPACE.box
  const boxes = lines.map((line, index) =>
    drawText(canvas, `name ${index}`, { x, y: box.top + SPACE.box + (index + 0.5) * LINE }, line, style),
  )
  canvas.place(id, { box: enclose(boxes) })
}
