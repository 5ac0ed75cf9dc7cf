import { clamp } from '../../../sim/clamp.ts'

interface Size {
  readonly width: number
  readonly height: number
}

/** In pixels: the space between the popover and its anchor, and between the popover and the viewport's edges. */
const MARGIN = 8

/** Places a popover below its anchor, or above it if it only fits there, and always inside the viewport. */
export function placePopover(
  anchor: Pick<DOMRect, 'left' | 'top' | 'bottom'>,
  popover: Size,
  viewport: Size,
): { readonly left: number; readonly top: number } {
  const maxTop = viewport.height - popover.height - MARGIN
  const below = anchor.bottom + MARGIN
  const above = anchor.top - MARGIN - popover.height
  return {
    left: clamp(anchor.left, MARGIN, viewport.width - popover.width - MARGIN),
    top: clamp(below > maxTop && above >= MARGIN ? above : below, MARGIN, maxTop),
  }
}
