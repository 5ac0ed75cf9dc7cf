// Makes stills by mounting a story's own drawing off screen, in the light theme, and converting it to SVG.

import { createRoot } from 'react-dom/client'
import type { Size } from '../../../drawing/canvas/geometry.ts'
import { createFrozenSide } from '../../../session/clips/recordedSide.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import type { Side } from '../../../session/side.ts'
import { comparedFieldsOf, describeSettings } from '../../display/narration/comparedFields.ts'
import { preloadDrawings } from '../../display/picture/useDrawings.ts'
import { visibleViews } from '../../display/views/visibleViews.ts'
import { drawViews } from '../../lab/exports/svg/exportImage.ts'
import { StepDrawing } from '../../learn/walkthrough/StepDrawing.tsx'
import { MESSAGES } from '../../ui/i18n/messages.ts'
import css from './captureStills.module.css'
import type { Still, StillSubject } from './still.ts'

/** In px. A run that is drawn alone gets the picture's wide layout, and each run of a comparison the narrow one. */
const SINGLE_SIZE: Size = { width: 800, height: 380 }
const COMPARED_SIZE: Size = { width: 400, height: 340 }
/** The number of animation frames after which a drawing that has not appeared is considered to have failed. */
const MAX_FRAMES = 300

/** Returns one still, or two for a comparison, in the page's language. */
export async function captureStills(subject: StillSubject): Promise<Still[]> {
  const { recorded, comparison, atUs } = subject
  const { pattern, twin } = recorded
  const m = MESSAGES[usePreferences.getState().lang]
  await preloadDrawings(pattern.card.id)
  return Promise.all(
    (twin ? [recorded, twin] : [recorded]).map(async (shown) => ({
      ...(await capture(subject, createFrozenSide(shown, atUs), twin ? COMPARED_SIZE : SINGLE_SIZE)),
      title: comparison && describeSettings(shown.run, comparedFieldsOf(comparison, pattern), pattern, m),
    })),
  )
}

async function capture(subject: StillSubject, side: Side, { width, height }: Size): Promise<Omit<Still, 'title'>> {
  const container = Object.assign(document.createElement('div'), { className: css.offScreen, inert: true })
  container.dataset.theme = 'light'
  Object.assign(container.style, { width: `${width}px`, height: `${height}px` })
  document.body.append(container)
  const root = createRoot(container)
  try {
    root.render(<StepDrawing {...subject} pattern={subject.recorded.pattern} side={side} />)
    const drawings = await waitForDrawings(container, subject.shows === 'both' ? 2 : 1)
    const views = visibleViews().filter((view) => view.side === side)
    const description = drawings.map((drawing) => drawing.getAttribute('aria-label')).join(' ')
    return { ...(await drawViews(views, container)), description }
  } finally {
    root.unmount()
    container.remove()
  }
}

/** A view draws itself only after it has measured its area, which takes a few animation frames. */
async function waitForDrawings(container: HTMLElement, count: number): Promise<Element[]> {
  for (let frame = 0; frame < MAX_FRAMES; frame++) {
    await new Promise(requestAnimationFrame)
    const drawings = [...container.querySelectorAll('svg[aria-label]:not(svg *)')].filter(
      (drawing) => getComputedStyle(drawing).visibility === 'visible',
    )
    if (drawings.length < count) continue
    // The drawing may use a subset of the font that has not been needed before.
    await document.fonts.ready
    return drawings
  }
  throw new Error('A picture could not be drawn.')
}
