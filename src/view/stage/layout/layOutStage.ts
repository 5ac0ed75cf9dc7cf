// Lays out a pattern's whole stage: its nodes, and its board (a panel for tables and logs) if it has one. All lengths
// are in px.
import { kindOf } from '../../../drawing/canvas/nodeLook.ts'
import type { Glyphs, StageOverlay } from '../../../pattern-api/drawing.ts'
import type { NodePositions } from '../../../pattern-api/walkthrough.ts'
import type { Topology } from '../../../sim/model.ts'
import type { Settings } from '../../../sim/run.ts'
import type { Language } from '../../../text/localizedText.ts'
import { nodeNamer } from '../../../text/nodeNames.ts'
import type { Box, Size } from '../../geometry/boxes.ts'
import type { PatternStyles } from '../../patternStyles.ts'
import { stageTexts } from '../texts.ts'
import type { Layout } from './geometry.ts'
import { layOut } from './layout.ts'
import type { RoleShape } from './sizeNodes.ts'

export interface StageContent {
  readonly topology: Topology
  readonly patternStyles: PatternStyles
  readonly glyphs: Glyphs
  readonly overlay: StageOverlay
  readonly settings: Settings
  readonly lang: Language
  /** The font size of labels. */
  readonly labelSize?: number | undefined
  readonly fixedPositions?: NodePositions | null
}

export interface StageLayout extends Layout {
  readonly board: Box | null
}

const BOARD_MARGIN = 10
/** The distance from the board's outer edge to its contents, including the 1 px border. */
export const BOARD_PADDING = 9
/** How much of a board that is under the nodes stays in view, to show that the stage scrolls. */
const BOARD_PEEK = 42

/**
 * The board always has the height that it asks for. It goes above the nodes if that leaves them enough room, and
 * otherwise under them, where the user scrolls to it.
 */
export function layOutStage(content: StageContent, stage: Size): StageLayout {
  const { topology, overlay, settings, lang, labelSize, fixedPositions } = content
  const layOutIn = (height: number, top = 0) =>
    layOut(
      topology,
      (role) => shapeOf(role, content),
      { width: stage.width, height },
      { nameOf: nodeNamer(topology, lang), top, labelSize, fixedPositions },
    )
  if (!overlay.board || stage.width === 0) return { ...layOutIn(stage.height), board: null }
  const width = stage.width - 2 * BOARD_MARGIN
  const height = overlay.board.height(width - 2 * BOARD_PADDING, topology, settings, stage.height) + 2 * BOARD_PADDING
  const board = { x: BOARD_MARGIN, y: BOARD_MARGIN, width, height }
  const top = BOARD_MARGIN + height
  if (fixedPositions || stage.height - top >= comfortableHeightOf(content))
    return { ...layOutIn(stage.height, top), board }
  const layout = layOutIn(stage.height - BOARD_PEEK)
  return { ...layout, height: layout.height + top, board: { ...board, y: layout.height } }
}

/** Returns roughly the height below which the nodes would lose their labels. */
function comfortableHeightOf({ topology, overlay }: StageContent): number {
  return Math.min(230, 80 + 14 * topology.nodes.length + (overlay.tagSize ? 30 : 0))
}

function shapeOf(role: string, { topology, patternStyles, glyphs, overlay, lang }: StageContent): RoleShape {
  const { crashed, paused, away } = stageTexts[lang]
  const canLeave = topology.nodes.some((node) => node.role === role && node.member !== undefined)
  const { client = false, states = {} } = patternStyles.roles[role] ?? {}
  return {
    client,
    kind: kindOf(patternStyles.roles[role]),
    glyph: glyphs[role],
    tag: overlay.tagSize?.(role),
    states: Object.values(states).map(({ title }) => title[lang]),
    statuses: canLeave ? [crashed, paused, away] : [crashed, paused],
    canLead: Object.values(states).some(({ tone }) => tone === 'leading'),
  }
}
