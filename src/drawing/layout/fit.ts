// Chooses how a picture fills its area: its form, how far its gaps spread, and a scale.
import type { Size } from '../canvas/geometry.ts'
import { TEXT_STYLES } from '../canvas/style.ts'
import type { Fit, Form } from './part.ts'

/** In order of preference. */
const FORMS: readonly Form[] = [
  { isTall: false, isCompact: false },
  { isTall: false, isCompact: true },
  { isTall: true, isCompact: false },
  { isTall: true, isCompact: true },
]

/** The last resort, in a wide area in which no other form would be legible. */
const LOW_FORM: Form = { isTall: false, isCompact: true, isLow: true }
/** In px. */
const LOW_HEIGHT = 320
/** At this scale, the smallest text is 10 px. */
const LEGIBLE_SCALE = 10 / TEXT_STYLES.note.size

/** The space around a picture. Faults that affect the whole network are written in the top margin. */
export const MARGIN = { top: 22, bottom: 8, side: 8 } as const

/** When a picture is enlarged, it keeps this much of its spread, so that it does not look cramped. */
const ENLARGED_SPREAD = 0.25
/** On a projector, the gaps only grow once the labels are this large, which matters for two pictures side by side. */
const PROJECTED_SCALE = 1.3
/** Gaps stop growing when the picture takes this share of its area. */
const COMFORTABLE_SHARE = 0.97
/** A picture that prefers a direction shrinks this far before it turns. */
const SMALLEST_PREFERRED_SCALE = 0.72
/** In px. */
export const PHONE_WIDTH = 480
const BISECTIONS = 6

/** Beyond this, the names on a screen would be larger than its headline. A projector has no limit. */
export const MAX_SCALE = 1.5

export interface Area extends Size {
  /** How far the picture may be enlarged to fill the area. Any room that remains widens its gaps. */
  readonly maxScale: number
  /** The picture is wide or tall as it would be at this size, so that it does not turn when its area shrinks. */
  readonly turnsAsIn?: Size | undefined
}

export interface ScaledFit extends Fit {
  readonly scale: number
}

interface Preference {
  readonly prefersWide?: boolean
  readonly prefersTall?: boolean
}

/**
 * Returns the form, spread and scale in which a picture best fills the area. `measure` returns the size of the picture
 * for a given fit.
 */
export function chooseFit(area: Area, measure: (fit: Fit) => Size, preference: Preference = {}): ScaledFit {
  const { prefersWide, prefersTall } = preference
  const scaleOf = (form: Form, spread: number) => {
    const { width, height } = withMargin(measure({ ...form, spread: { x: spread, y: spread } }))
    return Math.min(area.width / width, area.height / height)
  }
  const staysWide =
    prefersWide &&
    area.width > area.height &&
    scaleOf({ isTall: false, isCompact: true }, 0) >= SMALLEST_PREFERRED_SCALE
  const staysTall =
    prefersTall &&
    area.width <= PHONE_WIDTH &&
    scaleOf({ isTall: true, isCompact: true }, 0) >= SMALLEST_PREFERRED_SCALE
  // A projector sets no limit.
  const isProjected = area.maxScale === Number.POSITIVE_INFINITY
  const model = area.turnsAsIn && chooseFit({ ...area.turnsAsIn, maxScale: area.maxScale }, measure, preference)
  const forms = FORMS.filter(({ isTall }) => (model ? isTall === model.isTall : isTall ? !staysWide : !staysTall))
  const needsLowForm =
    area.height < LOW_HEIGHT && area.width > 2 * area.height && forms.every((form) => scaleOf(form, 0) < LEGIBLE_SCALE)
  const candidates = (needsLowForm ? [...forms, LOW_FORM] : forms).map((form) => {
    const tightScale = scaleOf(form, 0)
    const leastScale = isProjected ? Math.min(tightScale, PROJECTED_SCALE) : 1
    const enlargedScale = Math.max(leastScale, Math.min(area.maxScale, scaleOf(form, ENLARGED_SPREAD)))
    return { form, scale: tightScale < 1 ? tightScale : enlargedScale }
  })
  const largestScale = Math.max(...candidates.map(({ scale }) => scale))
  // A later form shows less, so it must be clearly larger to be preferred.
  // On a projector, size matters more.
  const share = isProjected ? 0.92 : 1 / MAX_SCALE
  const isLargeEnough = (scale: number) => scale >= Math.min(largestScale, Math.max(1, share * largestScale))
  const { form, scale } = candidates.find((candidate) => isLargeEnough(candidate.scale)) as (typeof candidates)[number]

  const sizeAt = (x: number, y: number) => withMargin(measure({ ...form, spread: { x, y } }))
  const tight = sizeAt(0, 0)
  const fits = (x: number, y: number) => {
    const { width, height } = sizeAt(x, y)
    const room = COMFORTABLE_SHARE / scale
    return width <= Math.max(tight.width, area.width * room) && height <= Math.max(tight.height, area.height * room)
  }
  // Spread both ways first, because a ring needs that. Then use what is left in either direction.
  const both = findLargest(0, (spread) => fits(spread, spread))
  const x = findLargest(both, (spread) => fits(spread, both))
  const y = findLargest(both, (spread) => fits(x, spread))
  return { ...form, spread: { x, y }, scale }
}

function withMargin({ width, height }: Size): Size {
  return { width: width + 2 * MARGIN.side, height: height + MARGIN.top + MARGIN.bottom }
}

/** Returns the largest value from `min` to 1 that is accepted, or else `min`. */
function findLargest(min: number, accepts: (value: number) => boolean): number {
  if (accepts(1)) return 1
  let low = min
  let high = 1
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2
    if (accepts(middle)) low = middle
    else high = middle
  }
  return low
}
