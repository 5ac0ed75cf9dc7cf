// Turns a picture into the shapes of one frame: fits it to its area, draws its parts, then its links and messages.
import { createSheet, type Place, type Shape, type Way } from './canvas/canvas.ts'
import { centreOf, moveBox, type Size, sizeOf } from './canvas/geometry.ts'
import { looksTheSame } from './canvas/looksTheSame.ts'
import { drawText } from './canvas/primitives.ts'
import { TEXT_STYLES } from './canvas/style.ts'
import { emphasize } from './emphasis.ts'
import { type Area, chooseFit, MARGIN, PHONE_WIDTH, type ScaledFit } from './layout/fit.ts'
import type { Context, Fit } from './layout/part.ts'
import { type DrawnLinks, drawLinks } from './links/drawLinks.ts'
import { createRouter } from './links/router.ts'
import type { Moment } from './moment.ts'
import { boxOfText, isTrackedLabel, withoutOverprints } from './overprint.ts'
import { boxOfCrown } from './parts/node.ts'
import type { Picture, Scene } from './picture.ts'
import { drawRegions } from './regions.ts'
import { drawViolationMarks } from './violation/marks.ts'

/** Its lengths are in the picture's own units, each of which is `fit.scale` px. */
export interface Drawing extends Size, DrawnLinks {
  readonly fit: ScaledFit
  readonly shapes: readonly Shape[]
  readonly places: ReadonlyMap<string, Place>
  /** The nodes that the picture has chosen not to draw. */
  readonly omitted: readonly string[]
  /** True if the parts looked the same the last two times that they were drawn. */
  readonly hasStillParts: boolean
}

/** The parts of a picture, without its links and messages. */
interface DrawnParts {
  readonly fit: ScaledFit
  readonly shapes: readonly Shape[]
  readonly places: ReadonlyMap<string, Place>
  readonly ways: readonly Way[]
  readonly areStill: boolean
  /** The free height above the picture's top margin. */
  readonly headroom: number
}

/** With `keepsParts`, only the links and messages are drawn again, and the parts stay as the previous call drew them. */
export type Composer<State> = (moment: Moment<State>, area: Area, options?: { keepsParts: boolean }) => Drawing

/** How far a phone's caption may reach into the drawing, in px. */
const CAPTION_REACH = 40

const WIDE: Fit = { isTall: false, isCompact: false, spread: { x: 0, y: 0 } }

/** Returns a function that draws the picture. It fits the picture again only if the area or the picture's size changes. */
export function createComposer<State>(picture: Picture<State>): Composer<State> {
  const router = createRouter()
  let latestParts: DrawnParts | null = null
  let previous: { readonly key: string; readonly fit: ScaledFit; readonly size: Size } | null = null

  function layOut(moment: Moment<State>, area: Area) {
    const key = `${area.width} ${area.height} ${area.maxScale} ${moment.lang}`
    const sceneIn = createSceneBuilder(picture, moment)
    function measure(fit: Fit) {
      const { scene, context } = sceneIn(fit)
      const content = scene.content(context)
      return { scene, context, content, size: sizeOf(content.extent) }
    }
    if (previous?.key === key) {
      const { fit, size } = previous
      const measured = measure(fit)
      if (measured.size.width === size.width && measured.size.height === size.height) return { fit, ...measured }
    }
    const preference = sceneIn(WIDE).scene
    const fit = chooseFit(area, (candidate) => measure(candidate).size, preference)
    const measured = measure(fit)
    previous = { key, fit, size: measured.size }
    return { fit, ...measured }
  }

  function drawParts(moment: Moment<State>, area: Area) {
    const { fit, scene, context, content } = layOut(moment, area)
    const { canvas, shapes, places, ways } = createSheet()
    const centre = centreOf(content.extent)
    const middle = { x: area.width / fit.scale / 2, y: (MARGIN.top + area.height / fit.scale - MARGIN.bottom) / 2 }
    content.draw({ x: Math.round(middle.x - centre.x), y: Math.round(middle.y - centre.y) }, canvas)
    const inside = shapes.map((shape) => keepNoteInside(shape, area.width / fit.scale))
    const before = latestParts?.shapes
    const areStill =
      before?.length === inside.length && inside.every((shape, index) => looksTheSame(shape, before[index] as Shape))
    const headroom = Math.max(0, middle.y - sizeOf(content.extent).height / 2 - MARGIN.top)
    return { parts: { fit, shapes: inside, places, ways, areStill, headroom }, scene, context }
  }

  return (moment, area, options) => {
    const { parts, scene, context } =
      options?.keepsParts && latestParts
        ? { parts: latestParts, ...createSceneBuilder(picture, moment)(latestParts.fit) }
        : drawParts(moment, area)
    latestParts = parts
    const { fit } = parts
    const width = area.width / fit.scale
    const height = area.height / fit.scale
    const hasHidden = moment.hidden.length > 0
    const isShown = (thing: Pick<Shape, 'parts'>) => !thing.parts.some((id) => moment.hidden.includes(id))
    const shownOf = (all: readonly Shape[]) => (hasHidden ? all.filter(isShown) : all)
    const { canvas, shapes } = createSheet(shownOf(parts.shapes))
    const places = hasHidden ? new Map([...parts.places].filter(([, place]) => isShown(place))) : parts.places
    drawRegions(canvas, context, scene.regions ?? [], places)
    const globalFaults = moment.faultTags.global.map(({ text }) => text).join(' · ')
    const drop = area.width <= PHONE_WIDTH ? Math.floor(Math.min(parts.headroom, CAPTION_REACH / fit.scale)) : 0
    // In the middle, they would read as the title of whatever is under them.
    const corner = { x: MARGIN.side, y: drop + TEXT_STYLES.note.height / 2 + 1 }
    if (globalFaults !== '')
      drawText(canvas, 'faults', corner, globalFaults, { style: 'note', hue: 'bad', anchor: 'start' })
    const sheet = { canvas, shapes, places, ways: parts.ways }
    const {
      links,
      messages: onLinks,
      tear,
      isRushing,
    } = drawLinks(sheet, context, scene, { router, area: { width, height } })
    const { violationMarks = [] } = moment
    if (violationMarks.length > 0) {
      const obstacles = [
        ...shapes.flatMap((shape) => shape.footprint?.box ?? boxOfCrown(shape) ?? []),
        ...shownOf(parts.shapes).filter(isTrackedLabel).map(boxOfText),
      ]
      // A replica is only a lamp, so its mark goes on its stack.
      const placeOf = (id: string) => places.get(places.get(id)?.stack ?? id)
      drawViolationMarks(canvas, violationMarks, { ...moment, ...fit, width, height, obstacles, placeOf })
    }
    const shown = emphasize(
      withoutOverprints(shownOf(shapes)),
      violationMarks.length > 0 ? [] : moment.highlighted,
      places,
    )
    const messages = [...onLinks]
    for (const { message, x, y } of shown) if (message !== undefined) messages.push({ id: message, x, y })
    const omitted = scene.omits ?? []
    const hasStillParts = parts.areStill
    return { width, height, fit, shapes: shown, places, omitted, links, messages, tear, isRushing, hasStillParts }
  }
}

/** Returns a function that gives the scene and the context for a fit. Dozens of spreads are tried, but a scene depends only on the form. */
function createSceneBuilder<State>(picture: Picture<State>, moment: Moment<State>) {
  const scenes = new Map<string, Scene>()
  return (fit: Fit) => {
    const { isTall, isCompact, isLow } = fit
    const key = `${isTall} ${isCompact} ${isLow}`
    const scene = scenes.get(key) ?? picture.scene({ ...moment, isTall, isCompact, isLow })
    scenes.set(key, scene)
    return { scene, context: contextOf(scene, moment, fit) }
  }
}

/**
 * Lists even the fields that have no value yet. V8 gives a new hidden class to each copy that adds a field, as in
 * `{ ...context, stage }`, which slows down every part that reads it.
 */
function contextOf(scene: Scene, moment: Moment, { isTall, isCompact, isLow, spread }: Fit): Context {
  return {
    isTall: scene.flowsDown || (isTall && !scene.neverTurns),
    isNarrow: isTall,
    isCompact,
    isLow,
    spread,
    moment,
    outside: undefined,
    stage: undefined,
    isCrowded: undefined,
  }
}

/** Moves a note back within the picture. A note may be wider than its node, which may be at the very edge of the picture. */
function keepNoteInside(shape: Shape, width: number): Shape {
  const box = shape.footprint?.box
  if (!box || (box.left >= 0 && box.right <= width) || !shape.key.endsWith('/note')) return shape
  const x = box.left < 0 ? -box.left : width - box.right
  return { ...shape, x: shape.x + x, footprint: { kind: 'text', box: moveBox(box, { x, y: 0 }) } }
}
