// Draws the picture of a preview: its title above a still.
import { LAYERS } from '../../src/drawing/canvas/canvas.ts'
import { textWidthOf } from '../../src/drawing/canvas/primitives.ts'
import { TEXT_STYLES } from '../../src/drawing/canvas/style.ts'
import { createComposer } from '../../src/drawing/compose.ts'
import { element, openTag } from '../../src/text/xmlMarkup.ts'
import { lightColoursOf, printShapes } from '../../src/view/picture/printShapes.ts'
import { FONT_FAMILY, writeSvgFile } from '../../src/view/picture/svgFile.ts'
import type { Scene } from '../lessonPages/scenes.ts'
import { COVER_SIZE, type Preview } from './previewTags.ts'

// In px.
const MARGIN = 48
const HEADER_HEIGHT = 112
const TITLE_SIZE = 48
const TITLE_WIDTH = 900
/** A preview is shown at about half its size, so the drawing may be larger than in the app. */
const AREA = { width: COVER_SIZE.width - MARGIN, height: COVER_SIZE.height - HEADER_HEIGHT - MARGIN / 2, maxScale: 2 }

export function drawCover({ language, title }: Preview, { picture, momentIn }: Scene, theme: string): string {
  const colourOf = lightColoursOf(theme)
  const { shapes, width } = createComposer(picture)(momentIn(language), AREA)
  const layered = LAYERS.flatMap((layer) => shapes.filter((shape) => shape.layer === layer))
  const titleSize = Math.min(TITLE_SIZE, (TEXT_STYLES.title.size * TITLE_WIDTH) / textWidthOf(title, 'title'))
  const heading = { y: 72, 'font-family': FONT_FAMILY, 'font-weight': 700 }
  const name = { x: COVER_SIZE.width - MARGIN, 'text-anchor': 'end', 'font-size': 32, fill: colourOf('var(--accent)') }
  return writeSvgFile(COVER_SIZE, '', [
    element('rect', { ...COVER_SIZE, fill: colourOf('var(--paper)') }),
    element('text', { ...heading, x: MARGIN, 'font-size': titleSize, fill: colourOf('var(--ink)') }, title),
    element('text', { ...heading, ...name }, 'Faultline'),
    openTag('g', { transform: `translate(${MARGIN / 2} ${HEADER_HEIGHT})scale(${AREA.width / width})` }),
    ...printShapes(layered, colourOf),
    '</g>',
  ])
}
