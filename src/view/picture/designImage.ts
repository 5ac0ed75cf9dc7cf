// Draws the picture of a design as an SVG file. It needs no browser, so the page and the command line share it.
import type { Design } from '../../designer/design.ts'
import { requireDesign } from '../../designer/document/readDesign.ts'
import { componentsByNode } from '../../designer/nodeIds.ts'
import { withConfiguredRates } from '../../designer/picture/activity.ts'
import { pictureOf } from '../../designer/picture/picture.ts'
import { LAYERS, type Shape } from '../../drawing/canvas/canvas.ts'
import { sizeOf } from '../../drawing/canvas/geometry.ts'
import { textWidthOf } from '../../drawing/canvas/primitives.ts'
import type { TextStyle } from '../../drawing/canvas/style.ts'
import { createComposer } from '../../drawing/compose.ts'
import type { DrawnLink } from '../../drawing/links/drawLinks.ts'
import type { Moment } from '../../drawing/moment.ts'
import type { Picture } from '../../drawing/picture.ts'
import type { RecordedRun } from '../../runs/walkthroughs/evaluateStep.ts'
import { faultsAt } from '../../sim/interventions/activeFaults.ts'
import { createFoldCache } from '../../sim/replay/traceFold.ts'
import type { DesignDocument, Run } from '../../sim/run.ts'
import { US_PER_S } from '../../sim/time.ts'
import { formatDuration } from '../../text/durations.ts'
import type { Language } from '../../text/localizedText.ts'
import { element } from '../../text/xmlMarkup.ts'
import { createConstantPace } from '../frame.ts'
import { createMomentBuilder } from './moment.ts'
import { lightColoursOf, printShapes } from './printShapes.ts'
import { type SvgImage, writeSvgFile } from './svgFile.ts'

/** The text of theme.css, and the font in base64. An image is always light, whatever the page's theme. */
export interface Look {
  readonly css: string
  readonly font: string
}

/** Long enough for the rates and the figures to appear. */
const SHOWN_US = 3 * US_PER_S
const PADDING = 24
const LINE_HEIGHT = 22
const ARROWHEAD = { length: 9, path: 'M0 0l-9 -4.5v9z' }
const WIDE_FIT = { isTall: false, isCompact: false, spread: { x: 0.4, y: 0.4 } }

const CAPTIONS = {
  en: (time: string, seed: number) => `Simulated by Faultline for ${time}, without faults, with seed ${seed}`,
  fr: (time: string, seed: number) => `Simulation Faultline de ${time}, sans panne, avec la graine ${seed}`,
}

/** The run that an image shows. Only the design and the seed of `run` matter. */
export function imageRunOf({ engine, pattern, variant, seed, design }: Run): Run {
  return { engine, pattern, variant, seed, design, parameters: {}, interventions: [], until: SHOWN_US }
}

export function drawDesignImage(recorded: RecordedRun, lang: Language, { css, font }: Look): SvgImage {
  const { run, pattern } = recorded
  const design = requireDesign(run.design)
  const picture = pictureOf(run.design as DesignDocument)
  const measured = lastMomentOf(picture, recorded, lang)
  const moment = { ...measured, folded: withConfiguredRates(measured.folded, design) }
  const content = sizeOf(picture.scene({ ...moment, ...WIDE_FIT }).content({ ...WIDE_FIT, moment }).extent)
  const title = pattern.card.title[lang]
  const caption = CAPTIONS[lang](formatDuration(moment.t)[lang], run.seed)
  const { shapes, links, ...area } = createComposer(picture)(moment, {
    width: Math.ceil(Math.max(content.width, textWidthOf(title, 'title'), textWidthOf(caption, 'note'))) + 2 * PADDING,
    height: Math.ceil(content.height) + 2 * PADDING,
    maxScale: 1,
  })
  // The picture shortens long names, and a reader cannot point at them as in the page.
  const fullNames = design.components
    .map(({ id, name = id }) => name)
    .filter((name) => !shapes.some(({ text }) => text?.content.startsWith(name)))
  const top = PADDING + LINE_HEIGHT
  const notes = [...fullNames, caption].map((note, index) =>
    lineOf(note, 'note', top + area.height + index * LINE_HEIGHT),
  )
  const size = {
    width: Math.ceil(Math.max(area.width, ...fullNames.map((name) => textWidthOf(name, 'note') + 2 * PADDING))),
    height: Math.ceil(top + area.height + notes.length * LINE_HEIGHT),
  }
  const colourOf = lightColoursOf(css)
  const drawn = [...shapes, ...arrowheadsOf(links, design)]
  const layered = LAYERS.flatMap((layer) => drawn.filter((shape) => shape.layer === layer))
  const all = [lineOf(title, 'title', PADDING), ...layered.map((shape) => ({ ...shape, y: shape.y + top })), ...notes]
  const svg = writeSvgFile(size, font, [
    element('title', {}, title),
    element('desc', {}, picture.describe(moment)),
    element('rect', { ...size, fill: colourOf('var(--paper)'), stroke: 'none' }),
    ...printShapes(all, colourOf),
  ])
  return { svg, ...size }
}

/** Leaves out the messages in flight, which mean nothing in a still image. */
function lastMomentOf<State>(picture: Picture<State>, recorded: RecordedRun, lang: Language): Moment<State> {
  const { run, pattern, recording, frontier } = recorded
  const { variant, parameters: settings } = run
  const t = Math.min(run.until, frontier)
  const snapshot = recording.snapshotAt(t)
  const fold = picture.fold?.(settings, variant)
  const folded = fold && createFoldCache(fold)(recording.events, snapshot.index)
  const subject = { patternStyles: pattern, topology: pattern.topology(settings, variant, run.seed), settings, variant }
  const frame = {
    t,
    snapshot: { ...snapshot, flights: new Map(), lostMessages: [] },
    events: [],
    faults: faultsAt([], t),
    pace: createConstantPace(1),
    playing: false,
  }
  return createMomentBuilder({ ...subject, lang, highlighted: [], hidden: [], reducesMotion: true })(
    frame,
    folded,
  ) as Moment<State>
}

/** In the page, moving messages show the direction of a connection. A link between replicas has none. */
function arrowheadsOf(links: readonly DrawnLink[], design: Design): Shape[] {
  const components = componentsByNode(design)
  const calls = links.filter(({ a, b }) => (components.get(a)?.id ?? a) !== (components.get(b)?.id ?? b))
  return [...new Set(calls.map(({ route }) => route))].map((route, index) => {
    const [base, tip] = [route.pointAt(1 - ARROWHEAD.length / route.length), route.pointAt(1)]
    const turn = (Math.atan2(tip.y - base.y, tip.x - base.x) * 180) / Math.PI
    const fill = 'var(--line-strong)'
    return { key: `arrowhead ${index}`, layer: 'link', parts: [], ...tip, turn, path: ARROWHEAD.path, fill }
  })
}

function lineOf(content: string, style: TextStyle, y: number): Shape {
  const fill = style === 'title' ? 'var(--ink)' : 'var(--ink-soft)'
  const text = { content, style, anchor: 'start', hasHalo: false } as const
  return { key: content, layer: 'text', parts: [], x: PADDING, y, fill, text }
}
