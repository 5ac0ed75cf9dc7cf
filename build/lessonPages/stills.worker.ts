// Draws the stills as SVG: every figure of every lesson, and the first pictures of the app. Several threads can share
// the lessons.

import { parentPort, workerData } from 'node:worker_threads'
import { DEMO_STILL } from '../../src/app/ui/lazy/firstStill.ts'
import { LAYERS, type Shape } from '../../src/drawing/canvas/canvas.ts'
import { type Size, sizeOf } from '../../src/drawing/canvas/geometry.ts'
import { createComposer, type Drawing } from '../../src/drawing/compose.ts'
import { MAX_SCALE } from '../../src/drawing/layout/fit.ts'
import { registry } from '../../src/patterns/registry.ts'
import { FIGURE_WIDTHS } from '../../src/runs/figures/figureSpec.ts'
import { LESSON_IDS } from '../../src/runs/links/lessonIds.ts'
import type { Language, LocalizedText } from '../../src/text/localizedText.ts'
import { escapeXml } from '../../src/text/xmlMarkup.ts'
import { attributesOf } from '../../src/view/picture/paintShapes.ts'
import { DEMO_PATTERN, demoScene, figureScene, figuresOf, openingScene, type Scene } from './scenes.ts'
import type { Stills } from './stills.ts'

type Areas = Readonly<Record<'wide' | 'narrow', Size>>

/** The room that a picture has on a laptop and on a phone, in px. */
const STAGE: Areas = { wide: { width: 1100, height: 600 }, narrow: { width: 390, height: 460 } }
const DEMO: Areas = { wide: { width: 809, height: 337 }, narrow: { width: 356, height: 388 } }

function printShape(shape: Shape): string {
  const attributes = Object.entries(attributesOf(shape))
    .filter(([name, value]) => value !== undefined && name !== 'data-part')
    .map(([name, value]) => `${name}="${String(value).replace(/(\.\d{2})\d+(?![\de])/g, '$1')}"`)
    .join(' ')
  return shape.text ? `<text ${attributes}>${escapeXml(shape.text.content)}</text>` : `<path ${attributes}/>`
}

/** Invisible boxes that tell which node a tap has landed on. */
function printTargets({ places }: Drawing): string[] {
  return [...places].map(([id, { box }]) => {
    const size = sizeOf(box)
    const [x, y, width, height] = [box.left, box.top, size.width, size.height].map(Math.round)
    return `<rect data-place="${escapeXml(id)}" x="${x}" y="${y}" width="${width}" height="${height}" fill="transparent"/>`
  })
}

function printDrawing(drawing: Drawing, form: string, description: string, takesTaps: boolean): string {
  const { width, height, shapes } = drawing
  const content = LAYERS.flatMap((layer) => shapes.filter((shape) => shape.layer === layer)).map(printShape)
  if (takesTaps) content.push(...printTargets(drawing))
  const viewBox = `0 0 ${Math.round(width)} ${Math.round(height)}`
  return `<svg class="plain-${form}" viewBox="${viewBox}" role="img" aria-label="${escapeXml(description)}">${content.join('')}</svg>`
}

function drawStill({ picture, momentIn }: Scene, areas: Areas, { takesTaps = false } = {}): LocalizedText {
  const drawIn = (language: Language) => {
    const moment = momentIn(language)
    const description = picture.describe(moment)
    const drawings = Object.entries(areas).map(([form, area]) =>
      printDrawing(createComposer(picture)(moment, { ...area, maxScale: MAX_SCALE }), form, description, takesTaps),
    )
    return drawings.join('')
  }
  return { en: drawIn('en'), fr: drawIn('fr') }
}

async function drawFigures(lessonId: string): Promise<LocalizedText[]> {
  const drawings = figuresOf(lessonId).map(async (spec) =>
    drawStill(await figureScene(lessonId, spec), {
      wide: { width: FIGURE_WIDTHS.wide, height: spec.height.wide },
      narrow: { width: FIGURE_WIDTHS.narrow, height: spec.height.narrow },
    }),
  )
  return Promise.all(drawings)
}

/** Yields the lessons that no other thread has taken, and reports each quarter of the work. */
function* takeLessons(taken: Int32Array): Generator<string> {
  const quartersBefore = (index: number) => Math.floor((4 * index) / LESSON_IDS.length)
  for (let index = Atomics.add(taken, 0, 1); index < LESSON_IDS.length; index = Atomics.add(taken, 0, 1)) {
    if (quartersBefore(index) > quartersBefore(index - 1))
      console.error(`  Drawing the figures of lesson ${index + 1} of ${LESSON_IDS.length}`)
    yield LESSON_IDS[index] as string
  }
}

const stills: Stills = { figures: {}, firstPictures: {} }
for (const id of takeLessons(workerData)) {
  try {
    stills.figures[id] = await drawFigures(id)
  } catch (cause) {
    throw new Error(`A figure of the lesson “${id}” cannot be drawn. ${cause}`, { cause })
  }
  if (registry.some((card) => card.id === id))
    stills.firstPictures[id] = drawStill(await openingScene(id), STAGE, { takesTaps: true })
  if (id === DEMO_PATTERN) stills.firstPictures[DEMO_STILL] = drawStill(await demoScene(), DEMO)
}
parentPort?.postMessage(stills)
