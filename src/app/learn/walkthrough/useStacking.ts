// Decides whether the two runs of a comparison go side by side or one above the other.

import { useMemo } from 'react'
import type { Size } from '../../../drawing/canvas/geometry.ts'
import { createComposer } from '../../../drawing/compose.ts'
import type { Picture } from '../../../drawing/picture.ts'
import type { Step } from '../../../pattern-api/walkthrough.ts'
import { openSide } from '../../../session/side.ts'
import type { Language } from '../../../text/localizedText.ts'
import { createMomentBuilder } from '../../../view/picture/moment.ts'
import { usePicture } from '../../display/picture/usePicture.ts'
import { useMessages } from '../../ui/i18n/messages.ts'

/** The approximate height of a run's title with its margins, in px. */
const TITLE_HEIGHT = 36
/** A compact or tall picture shows less or has shorter links, so its scale counts for this much. */
const REDUCED_FORM_WORTH = 0.8
/** The network adapts to any shape, so only the area's width divided by its height matters. */
const MAX_STACKED_RATIO = 1.15
/** Of the height, for a picture that is above the network. */
const PICTURE_SHARE = 3 / 5

/** Returns true if the step's two drawings are larger when they are stacked in `area`. */
export function useStacking(step: Step | undefined, area: Size): boolean {
  const { language } = useMessages()
  const picture = usePicture(openSide)
  return useMemo(() => {
    const { width, height } = area
    if (!step?.twin || height <= 2 * TITLE_HEIGHT) return false
    if (step.shows !== 'picture' || !picture || picture === 'loading') return width / height < MAX_STACKED_RATIO
    const rate = (isStacked: boolean) => ratePicture(picture, step, language, pictureSizeIn(area, step, isStacked))
    return rate(true) > rate(false)
  }, [step, area, picture, language])
}

/** Returns about how much of `area` each of the step's pictures gets. */
export function pictureSizeIn({ width, height }: Size, { twin, shows }: Step, isStacked: boolean): Size {
  const share = shows === 'both' ? PICTURE_SHARE : 1
  if (!twin) return { width, height: share * height }
  if (isStacked) return { width, height: share * (height / 2 - TITLE_HEIGHT) }
  return { width: width / 2, height: share * (height - TITLE_HEIGHT) }
}

/** A picture's size depends only on the settings and on what is hidden, so the start of the run is enough. */
function ratePicture(picture: Picture<unknown>, { hides = [] }: Step, lang: Language, size: Size): number {
  const { pattern, topology, settings, run } = openSide.useStore.getState()
  if (!pattern || !topology || !run) return 0
  const { variant } = run
  const options = { lang, hidden: hides, highlighted: [], reducesMotion: true }
  const buildMoment = createMomentBuilder({ patternStyles: pattern, topology, settings, variant, ...options })
  const start = { ...openSide.frames.current(), t: 0, snapshot: openSide.recording().snapshotAt(0) }
  const moment = buildMoment(start, picture.fold?.(settings, variant).start)
  const { fit } = createComposer(picture)(moment, { ...size, maxScale: Number.POSITIVE_INFINITY })
  return fit.scale * (fit.isCompact ? REDUCED_FORM_WORTH : 1) * (fit.isTall ? REDUCED_FORM_WORTH : 1)
}
