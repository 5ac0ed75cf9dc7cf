// The diagram's colours and textures for the current theme. `bands`, `strokes` and `texts` are the fill, outline and
// title colours of each kind of state band, and `sides` shades the groups of a partition. Notable states have the same
// textures as in the timeline, so that colour is never the only cue.
import type { Tone } from '../../../pattern-api/role.ts'
import { type Colours, readColours, readTokens } from '../../colours.ts'
import type { BandKind } from '../../timeline/lanes/lanePaths.ts'

export interface Palette extends Colours {
  readonly bands: Readonly<Record<BandKind, string>>
  readonly strokes: Readonly<Record<BandKind, string>>
  readonly texts: Readonly<Record<BandKind, string>>
  readonly track: string
  readonly client: string
  readonly accentWash: string
  readonly dangerInk: string
  readonly networkFault: string
  readonly partitionGap: string
  readonly sides: readonly string[]
}

const TONES: readonly Tone[] = ['calm', 'leading', 'trying', 'waiting', 'good', 'warning', 'bad', 'neutral']
const SIDES = ['side-1', 'side-2', 'side-3', 'side-4'] as const

/** Reads the palette from the element's computed styles. This is too slow to do on every frame. */
export function readPalette(element: HTMLElement): Palette {
  const tokens = readTokens(element, [
    'surface',
    'surface-sunken',
    'ink-faint',
    'ink-soft',
    'client',
    'accent-wash',
    'danger-ink',
    'network-fault',
    'partition-gap',
    ...SIDES,
  ])
  const readTones = (suffix: string) => {
    const colours = readTokens(
      element,
      TONES.map((tone) => `tone-${tone}${suffix}`),
    )
    return Object.fromEntries(TONES.map((tone) => [tone, colours[`tone-${tone}${suffix}`]])) as Record<Tone, string>
  }
  return {
    ...readColours(element),
    bands: { ...readTones('-band'), paused: tokens.surface, crashed: tokens.surface },
    strokes: { ...readTones(''), paused: tokens['ink-soft'], crashed: tokens['ink-faint'] },
    texts: { ...readTones('-ink'), paused: tokens['ink-soft'], crashed: tokens['ink-soft'] },
    track: tokens['surface-sunken'],
    client: tokens.client,
    accentWash: tokens['accent-wash'],
    dangerInk: tokens['danger-ink'],
    networkFault: tokens['network-fault'],
    partitionGap: tokens['partition-gap'],
    sides: SIDES.map((side) => tokens[side]),
  }
}

export interface Texture {
  readonly pattern: CanvasPattern
  /** The size of the repeating tile, in px. */
  readonly size: number
}

export type Textures = Readonly<Partial<Record<BandKind | 'unsimulated', Texture>>>

export function createTextures(palette: Palette, pixelRatio: number): Textures {
  const texture = (size: number, d: string, stroke: string, width: number, filled = false): Texture => {
    const canvas = document.createElement('canvas')
    canvas.width = canvas.height = Math.round(size * pixelRatio)
    const context = canvas.getContext('2d') as CanvasRenderingContext2D
    context.scale(canvas.width / size, canvas.height / size)
    context.strokeStyle = context.fillStyle = stroke
    context.lineWidth = width
    if (filled) context.fill(new Path2D(d))
    else context.stroke(new Path2D(d))
    return { pattern: context.createPattern(canvas, 'repeat') as CanvasPattern, size }
  }
  const { strokes } = palette
  return {
    unsimulated: texture(6, 'M-1 7L7 -1M-1 1L1 -1M5 7L7 5', palette.line, 1),
    trying: texture(4, 'M1 1h1.4v1.4h-1.4z', strokes.trying, 1, true),
    warning: texture(7, 'M-1 8L8 -1M-1 1L1 -1M6 8L8 6', strokes.warning, 1.25),
    bad: texture(6, 'M0 0L6 6M6 0L0 6', strokes.bad, 1),
    paused: texture(4, 'M1 0v4', strokes.paused, 1.5),
    crashed: texture(5, 'M-1 -1L6 6M-1 4L1 6M4 -1L6 1', strokes.crashed, 1),
  }
}

/**
 * Returns the texture's pattern, shifted so that it scrolls with the content. `offsetPx` is the distance from the start
 * of the run to the left edge.
 */
export function alignedPattern({ pattern, size }: Texture, pixelRatio: number, offsetPx: number): CanvasPattern {
  pattern.setTransform(new DOMMatrix([1 / pixelRatio, 0, 0, 1 / pixelRatio, -(offsetPx % size), 0]))
  return pattern
}
