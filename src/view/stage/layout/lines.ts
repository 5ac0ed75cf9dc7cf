// Arranges nodes in parallel lines: rows from top to bottom, or columns from left to right. Either can be turned into
// the other to suit the shape of the stage. All lengths are in px.
import { range } from 'd3-array'
import type { Box } from '../../geometry/boxes.ts'
import type { Arrangement, Placement } from './arrangement.ts'
import { bodyOf, footprintOf, GAP, type MinGap } from './footprint.ts'
import type { LabelSide } from './geometry.ts'
import { type SizedNode, turnUpright } from './sizeNodes.ts'
import { type Axis, type Cell, horizontal, lineFits, spreadCells, spreadLines, vertical } from './spread.ts'

/** The indices of the nodes in each line, with -1 for a gap. */
export type Lines = readonly (readonly number[])[]

type Direction = 'rows' | 'columns'

interface Options {
  readonly direction: Direction
  /** Whether labels go beside the nodes where that helps, instead of always below. */
  readonly labelsBeside: boolean
  /** Whether a line that is too long is split into a zigzag. */
  readonly staggers: boolean
}

const COSTS = { otherDirection: 3, otherLabelSide: 0.9, stagger: 3 }

export function lineArrangements(lines: Lines, preferred: Direction): Arrangement[] {
  return (['rows', 'columns'] as const).flatMap((direction) =>
    [false, true].flatMap((labelsBeside) =>
      [false, true].map((staggers) => ({
        cost:
          (direction === preferred ? 0 : COSTS.otherDirection) +
          // A label is best placed where it covers no links.
          (labelsBeside === (direction === 'rows') ? 0 : COSTS.otherLabelSide) +
          (staggers ? COSTS.stagger : 0),
        place: (nodes, area, minGap) => placeLines(lines, nodes, area, minGap, { direction, labelsBeside, staggers }),
      })),
    ),
  )
}

function placeLines(lines: Lines, nodes: readonly SizedNode[], area: Box, minGap: MinGap, options: Options) {
  const axisOf = (spanOf: Axis['spanOf']): Axis => ({
    spanOf,
    room: spanOf(area),
    minStep: (before, after) =>
      Math.max(
        spanOf(before.footprint).end + (before.node.nameSize === null ? 0 : GAP) - spanOf(after.footprint).start,
        spanOf(before.body).end + minGap(before.node, after.node) - spanOf(after.body).start,
      ),
  })
  const isRows = options.direction === 'rows'
  const [along, across] = isRows ? [axisOf(horizontal), axisOf(vertical)] : [axisOf(vertical), axisOf(horizontal)]
  const fits = (line: readonly Cell[]) => lineFits(line, along)
  const cells = cellsOf(lines, nodes, options).flatMap((line) => (options.staggers ? stagger(line, fits) : [line]))
  const linePositions = cells.every(fits) ? spreadLines(cells, across) : null
  const cellPositions = linePositions && spreadCells(cells, along)
  if (!linePositions || !cellPositions) return null
  const [xs, ys] = isRows ? [cellPositions, linePositions] : [linePositions, cellPositions]
  const placed = cells.flat().map(({ node }, k) => ({ ...node, x: xs[k] ?? 0, y: ys[k] ?? 0 }))
  return { nodes: placed } satisfies Placement
}

function cellsOf(lines: Lines, nodes: readonly SizedNode[], { direction, labelsBeside }: Options): Cell[][] {
  const counts = lines.map((line) => line.filter((index) => nodes[index]).length)
  const isStack = direction === 'rows' && counts.every((count) => count === 1)
  const sideIn = (lineIndex: number): LabelSide => {
    if (!labelsBeside) return 'below'
    const isAlone = counts[lineIndex] === 1
    if (direction === 'columns') return isAlone ? 'below' : lineIndex === 0 ? 'left' : 'right'
    return isAlone && (isStack || lineIndex < lines.length - 1) ? 'right' : 'below'
  }
  const cells = lines.map((line, lineIndex) =>
    line.flatMap((index, k) => {
      const sized = nodes[index]
      if (!sized) return []
      const node = { ...(isStack ? turnUpright(sized) : sized), labelSide: sideIn(lineIndex) }
      const fraction = (k + 0.5) / line.length - 0.5
      return { node, fraction, body: bodyOf(node), footprint: footprintOf(node) }
    }),
  )
  return cells.filter((line) => line.length > 0)
}

/** Deals a line's cells out to as few lines as it takes for each to fit. */
function stagger(line: readonly Cell[], fits: (line: readonly Cell[]) => boolean): Cell[][] {
  for (let count = 1; ; count++) {
    const sublines = range(count).map((first) => line.filter((_, k) => k % count === first))
    if (count === line.length || sublines.every(fits)) return sublines
  }
}
