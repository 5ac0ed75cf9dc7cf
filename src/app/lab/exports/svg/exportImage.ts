// Exports the visible views as one self-contained SVG or PNG image, with a title line and the page's font embedded.

import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { toBase64 } from '../../../../runs/files/base64.ts'
import { usePreferences } from '../../../../session/persistence/preferences.ts'
import { frames } from '../../../../session/playback/playback.ts'
import type { Side } from '../../../../session/side.ts'
import { useSession } from '../../../../session/store.ts'
import { twin } from '../../../../session/twin.ts'
import type { Run } from '../../../../sim/run.ts'
import { element, openTag } from '../../../../text/xmlMarkup.ts'
import { PNG_SCALE, type SvgImage, writeSvgFile } from '../../../../view/picture/svgFile.ts'
import { nameSides } from '../../../display/narration/comparedFields.ts'
import { type VisibleView, visibleViews } from '../../../display/views/visibleViews.ts'
import type { Messages } from '../../../ui/i18n/allTexts.ts'
import { MESSAGES } from '../../../ui/i18n/messages.ts'
import { ExportError } from '../exportFailure.ts'
import { exportText, exportTexts } from '../texts.ts'
import { isTransparent } from './htmlToSvg.ts'
import { fontAttributes, paintAttributes } from './svgAttributes.ts'
import { drawView } from './viewToSvg.ts'

/** The height of the title line, in px. */
const TITLE_HEIGHT = 44
/** The height of the label above each view of a comparison, in px. */
const LABEL_HEIGHT = 30
/** The horizontal gap between the views of a comparison, in px. */
const GAP = 12
/** The space to the left of titles and labels, and above and below the stage's content, in px. */
const MARGIN = 16

export async function exportSvg(run: Run, pattern: Pattern): Promise<Blob> {
  return toSvgBlob(await drawImage(run, pattern))
}

export async function exportPng(run: Run, pattern: Pattern): Promise<Blob> {
  return toPngBlob(await drawImage(run, pattern))
}

export function toSvgBlob({ svg }: SvgImage): Blob {
  return new Blob([svg], { type: 'image/svg+xml' })
}

export async function toPngBlob(image: SvgImage): Promise<Blob> {
  const { canvas } = await rasterize(image)
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'))
  if (!blob) throw new ExportError(exportText((exports) => exports.noPng))
  return blob
}

export function toDataUrl({ svg }: SvgImage): string {
  return `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
}

/** Draws the image on a new canvas. */
export async function rasterize(source: SvgImage): Promise<CanvasRenderingContext2D> {
  const { width, height } = source
  const image = new Image(width, height)
  image.src = toDataUrl(source)
  await image.decode()
  const canvas = document.createElement('canvas')
  canvas.width = width * PNG_SCALE
  canvas.height = height * PNG_SCALE
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  return context
}

/** Returns an image of the area that `frame` covers. It contains these views, and has no title. */
export async function drawViews(views: readonly VisibleView[], frame: HTMLElement): Promise<SvgImage> {
  const defs: string[] = []
  const { left, top, width, height } = frame.getBoundingClientRect()
  const groups = views.map((view) => {
    const { shapes, root } = drawView(view, defs)
    const box = root.getBoundingClientRect()
    return `${openTag('g', { transform: `translate(${box.left - left} ${box.top - top})` })}${shapes}</g>`
  })
  const size = { width, height }
  return { svg: await writeSvg(size, backgroundOf(frame), defs, groups), ...size }
}

async function writeSvg(
  size: Omit<SvgImage, 'svg'>,
  backgroundColour: string,
  defs: readonly string[],
  content: readonly string[],
  title?: string,
): Promise<string> {
  return writeSvgFile(size, await fetchFont(), [
    ...(title === undefined ? [] : [element('title', {}, title)]),
    `<defs>${defs.join('')}</defs>`,
    element('rect', { ...size, ...paintAttributes('fill', backgroundColour) }),
    ...content,
  ])
}

async function drawImage(run: Run, pattern: Pattern): Promise<SvgImage> {
  const defs: string[] = []
  const drawnViews = [...new Set(visibleViews().map(({ side }) => side))].map((side) => {
    const views = visibleViews().filter((view) => view.side === side)
    return drawPanel(views, sideLabel(side, run, pattern), defs)
  })
  const [first] = drawnViews
  if (!first) throw new ExportError(exportText((exports) => exports.noView))
  // Crops both stages of a comparison to the same vertical range, so that each node appears at the same height in both.
  const top = Math.min(...drawnViews.map((drawnView) => drawnView.top))
  const bottom = Math.max(...drawnViews.map((drawnView) => drawnView.bottom))
  const headerHeight = TITLE_HEIGHT + (first.label === '' ? 0 : LABEL_HEIGHT)
  const width = drawnViews.reduce((sum, drawnView) => sum + drawnView.width, GAP * (drawnViews.length - 1))
  const size = { width, height: headerHeight + bottom - top }
  const title = titleOf(run, pattern)
  const textAttributes = { ...first.font, x: MARGIN, ...paintAttributes('fill', first.textColour), 'font-weight': 600 }
  let left = 0
  const panels = drawnViews.map((drawnView, index) => {
    const id = `stage-${index}`
    defs.push(
      `<clipPath id="${id}">${element('rect', { x: 0, y: top, width: drawnView.width, height: bottom - top })}</clipPath>`,
    )
    const groupTag = openTag('g', { transform: `translate(${left} ${headerHeight - top})`, 'clip-path': `url(#${id})` })
    const label = { ...textAttributes, x: left + MARGIN, y: TITLE_HEIGHT + LABEL_HEIGHT / 2 + 5, 'font-size': 14 }
    left += drawnView.width + GAP
    return `${groupTag}${drawnView.shapes}</g>${drawnView.label === '' ? '' : element('text', label, drawnView.label)}`
  })
  // The offsets added to `y` (5 for labels, 6 for the title) lower the baseline so that the text is vertically centred.
  const titleLine = element('text', { ...textAttributes, y: TITLE_HEIGHT / 2 + 6, 'font-size': 16 }, title)
  return { svg: await writeSvg(size, first.backgroundColour, defs, [...panels, titleLine], title), ...size }
}

/**
 * Converts the views of one run to SVG shapes, arranged as they are on screen, and returns them with their extent,
 * colours and font. `label` will be written above them, unless it is empty.
 */
function drawPanel(views: readonly VisibleView[], label: string, defs: string[]) {
  const drawn = views.map((view) => {
    const { shapes, root, overhang = 0 } = drawView(view, defs)
    const { x, y, width, height } = root.getBoundingClientRect()
    return { kind: view.kind, shapes, root, box: new DOMRect(x, y, width, height + overhang) }
  })
  const boxes = drawn.map(({ box }) => box)
  // A picture is drawn right up to its edges, and gets its margin from the page.
  const margin = drawn.some(({ kind }) => kind === 'picture') ? MARGIN : 0
  const left = Math.min(...boxes.map((box) => box.left)) - margin
  const top = Math.min(...boxes.map((box) => box.top))
  const size = {
    width: Math.round(Math.max(...boxes.map((box) => box.right)) - left + margin),
    height: Math.round(Math.max(...boxes.map((box) => box.bottom)) - top + margin),
  }
  const shapes = drawn
    .map(({ kind, shapes, box }) => {
      const transform = `translate(${box.left - left} ${box.top - top})`
      if (kind !== 'stage') return `${openTag('g', { transform })}${shapes}</g>`
      // A partition's shading extends beyond the stage, and must not cover the view beside it.
      const id = `view-${defs.length}`
      defs.push(`<clipPath id="${id}">${element('rect', { width: box.width, height: box.height })}</clipPath>`)
      return `${openTag('g', { transform, 'clip-path': `url(#${id})` })}${shapes}</g>`
    })
    .join('\n')
  const root = drawn[0]?.root ?? document.body
  const style = getComputedStyle(root)
  // Crops only the stage, which has empty space above and below its content. The other views have labels right at their
  // edges.
  const isStageOnly = drawn.every(({ kind }) => kind === 'stage')
  return {
    shapes,
    ...(isStageOnly ? verticalExtentOf(shapes, size) : { top: 0, bottom: size.height }),
    width: size.width,
    label,
    textColour: style.color,
    backgroundColour: backgroundOf(root),
    font: fontAttributes(style),
  }
}

function backgroundOf(node: Element): string {
  const { backgroundColor } = getComputedStyle(node)
  return isTransparent(backgroundColor) && node.parentElement ? backgroundOf(node.parentElement) : backgroundColor
}

/**
 * Returns the vertical range that the stage's content occupies, in px. Shapes that touch the top or bottom edge count
 * as background.
 */
function verticalExtentOf(shapes: string, { width, height }: Record<'width' | 'height', number>) {
  const container = document.createElement('div')
  container.style.cssText = 'position: fixed; top: 0; left: 0; visibility: hidden'
  container.innerHTML = `${openTag('svg', { width, height })}${shapes}</svg>`
  document.body.append(container)
  const boxes = [...container.querySelectorAll<SVGGraphicsElement>('svg :not(g)')].map((shape) =>
    shape.getBoundingClientRect(),
  )
  container.remove()
  const contentBoxes = boxes.filter(({ top, bottom }) => top > 0 && bottom < height)
  if (contentBoxes.length === 0) return { top: 0, bottom: height }
  return {
    top: Math.max(0, Math.floor(Math.min(...contentBoxes.map(({ top }) => top))) - MARGIN),
    bottom: Math.min(height, Math.ceil(Math.max(...contentBoxes.map(({ bottom }) => bottom))) + MARGIN),
  }
}

/** Returns the title line: the pattern, the variant, the seed and the time. */
function titleOf(run: Run, pattern: Pattern): string {
  const m = messages()
  const variant = pattern.variants.find(({ id }) => id === run.variant)?.title[m.language] ?? run.variant
  const parts = [
    pattern.card.title[m.language],
    variant,
    exportTexts[m.language].exports.seed(run.seed),
    m.format.clock(frames.current().t),
  ]
  return parts.join(' · ')
}

/** Returns the label above one stage of a comparison, or an empty string if there is no comparison. */
function sideLabel(side: Side, run: Run, pattern: Pattern): string {
  const { comparison } = useSession.getState()
  const twinRun = twin.useStore.getState().run
  if (!comparison || !twinRun) return ''
  return nameSides(run, twinRun, comparison, pattern, messages())[side === twin ? 'twin' : 'open']
}

function messages(): Messages {
  return MESSAGES[usePreferences.getState().lang]
}

/** Returns the Latin subset of the page's font in base64, or nothing if it cannot be fetched. */
export const fetchFont = (): Promise<string> => fetchLatinFace().catch(() => '')

async function fetchLatinFace(): Promise<string> {
  const rules = [...document.styleSheets].flatMap((stylesheet) => [...stylesheet.cssRules])
  const face = rules.find((rule) => rule instanceof CSSFontFaceRule && isLatinFace(rule)) as CSSFontFaceRule | undefined
  const [, path] = /url\("?([^")]+)"?\)/.exec(face?.style.getPropertyValue('src') ?? '') ?? []
  if (!face || path === undefined) return ''
  const url = new URL(path, face.parentStyleSheet?.href ?? document.baseURI)
  const response = await fetch(url)
  return response.ok ? toBase64(new Uint8Array(await response.arrayBuffer())) : ''
}

function isLatinFace({ style }: CSSFontFaceRule): boolean {
  return style.getPropertyValue('src').includes('inter-latin-wght-normal')
}
