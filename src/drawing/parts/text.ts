// Texts that take room in a layout. Sentences belong in the caption, so these are names and a few words at most.

import { clamp } from '../../sim/clamp.ts'
import { drawText, textBoxOf } from '../canvas/primitives.ts'
import type { Hue, TextStyle } from '../canvas/style.ts'
import type { Part } from '../layout/part.ts'
import type { Moment } from '../moment.ts'

interface Options {
  readonly hue?: Hue | undefined
  /** A CSS colour that replaces the hue. */
  readonly colour?: string
  /** For a text that changes during a run: its longest value, which decides how much room it takes. */
  readonly longest?: string
  /** Where a text that is shorter than `longest` goes. */
  readonly align?: 'start' | 'middle' | 'end'
  /** Replaces the text in a tall picture. */
  readonly short?: string | undefined
  readonly detail?: string
}

function textPart(text: string, style: TextStyle, options: Options & { readonly opacity?: number }): Part {
  const { hue, colour, longest, short = text, align = 'middle', detail, opacity } = options
  return ({ isTall }) => {
    const content = isTall ? short : text
    const extent = textBoxOf(longest ?? content, style)
    const offset = { start: extent.left, middle: 0, end: extent.right }[align]
    return {
      extent,
      draw({ x, y }, canvas) {
        if (content !== '' && opacity !== 0)
          drawText(canvas, 'text', { x: x + offset, y }, content, {
            style,
            hue,
            colour,
            anchor: align,
            detail,
            opacity,
          })
      },
    }
  }
}

export const note = (text: string, options: Options = {}): Part => textPart(text, 'note', { hue: 'soft', ...options })

export const label = (text: string, options: Options = {}): Part => textPart(text, 'label', options)

export const largeNumber = (text: string, options: Options = {}): Part => textPart(text, 'figure', options)

/** How long a new mark keeps its name, and how long the name then takes to fade, in wall-clock seconds. */
const INTRODUCTION_S = { shown: 5, fading: 0.4 }

/** Names a kind of mark from when the first one appears, at `sinceUs`. The name then fades, but keeps its room. */
export function introduction(text: string, sinceUs: number | undefined, options: Options = {}): Part {
  return (context) => {
    const opacity = sinceUs === undefined ? 0 : opacityOfName(context.moment, sinceUs)
    return textPart(text, 'note', { hue: 'soft', ...options, opacity })(context)
  }
}

/** A paused frame has the name again, since its reader may not have seen the start. */
export function opacityOfName({ t, pace, isPlaying }: Moment, sinceUs: number): number {
  if (!isPlaying) return 1
  const faded = (pace.seconds(sinceUs, t) - INTRODUCTION_S.shown) / INTRODUCTION_S.fading
  return clamp(1 - faded, 0, 1)
}
