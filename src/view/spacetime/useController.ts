// Creates the diagram's controller for the lifetime of the component, and passes it each new model.

import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { formatNumber } from '../../text/numbers.ts'
import { onThemeChange } from '../colours.ts'
import type { FrameSource } from '../frame.ts'
import { updateText } from '../updateText.ts'
import { type Controller, createController } from './controller.ts'
import type { DiagramModel } from './diagramModel.ts'

/** The minimum time between updates of the density note's message count, so that it stays readable. */
const NOTE_INTERVAL_MS = 400

interface Elements {
  readonly surface: RefObject<HTMLElement | null>
  readonly canvas: RefObject<HTMLCanvasElement | null>
  /** Tells the user when messages are aggregated. */
  readonly densityNote: RefObject<HTMLElement | null>
}

/** The parts of the diagram that an image export needs. */
export interface DiagramSource extends Pick<Controller, 'renderImage'> {
  /** Contains the canvas and the lane names. */
  readonly surface: HTMLElement
  readonly densityNote: HTMLElement
}

/**
 * If `paged`, the view jumps a page at a time instead of scrolling smoothly. The returned `following` is true while the
 * view follows the playhead.
 */
export function useController(
  { surface, canvas, densityNote }: Elements,
  frames: FrameSource,
  { config, data, selected }: DiagramModel,
  paged: boolean,
): { readonly controller: RefObject<Controller | null>; readonly following: boolean } {
  const controller = useRef<Controller | null>(null)
  const [following, setFollowing] = useState(true)
  const configRef = useRef(config)

  useLayoutEffect(() => {
    if (!canvas.current) return
    let lastNoteMs = 0
    function onPainted(aggregatedCount: number, scroll: number): void {
      surface.current?.style.setProperty('--scroll', `${-scroll}px`)
      const element = densityNote.current
      const now = performance.now()
      // Only changes of the count are throttled. The note appears and disappears immediately.
      if (!element || (now - lastNoteMs < NOTE_INTERVAL_MS && aggregatedCount > 0 === !element.hidden)) return
      lastNoteMs = now
      element.hidden = aggregatedCount === 0
      const text =
        aggregatedCount === 0
          ? ''
          : configRef.current.texts.dense(formatNumber(aggregatedCount, configRef.current.lang))
      updateText(element, text)
    }
    const instance = createController({ canvas: canvas.current, frames, onFollowing: setFollowing, onPainted })
    controller.current = instance
    const unsubscribeTheme = onThemeChange(instance.restyle)
    let isDisposed = false
    // A canvas does not redraw its text when a web font finishes loading.
    document.fonts.ready.then(() => {
      if (!isDisposed) instance.restyle()
    })
    return () => {
      isDisposed = true
      unsubscribeTheme()
      instance.dispose()
      controller.current = null
    }
  }, [canvas, surface, densityNote, frames])

  // A layout effect, so that the controller has its model before the user can act on what was rendered.
  useLayoutEffect(() => {
    configRef.current = config
    // There is no space for the plot until the component has been measured.
    if (config.layout.plotHeight > 0) controller.current?.update(config, data, selected, paged)
  }, [config, data, selected, paged])

  return { controller, following }
}
