import type { OwnMessages } from '../../../drawing/moment.ts'
import type { Colours } from '../../colours.ts'
import type { Box, Point } from '../../geometry/boxes.ts'
import type { StageTexts } from '../texts.ts'
import type { PaintedShape } from './shapes.ts'

export interface MessagePaintOptions {
  /** True in a walkthrough, whose captions describe the messages instead. */
  readonly hideLabels: boolean
  readonly colours: Colours
  /** Returns the boxes that labels must not cover. */
  obstacles(): readonly Box[]
  /** The part of the stage in which labels may be drawn. */
  readonly bounds: Box
  readonly texts: StageTexts
  /** Returns the display name of a type of message. */
  labelOf(type: string): string
  readonly reducedMotion: boolean
  readonly hovered: number | null
  readonly selected: number | null
  readonly ownMessages?: OwnMessages | undefined
}

/** The part of a canvas context that drawing tails, rings and crosses needs. */
export interface ShapeContext
  extends Pick<CanvasPath, 'moveTo' | 'lineTo' | 'arc' | 'roundRect' | 'closePath'>,
    Pick<CanvasRenderingContext2D, 'fillStyle' | 'strokeStyle' | 'lineWidth' | 'lineCap' | 'globalAlpha'> {
  beginPath(): void
  fill(): void
  stroke(): void
}

/** The part of a canvas context that drawing labels needs. */
export interface TextContext
  extends ShapeContext,
    Pick<CanvasRenderingContext2D, 'font' | 'textAlign' | 'textBaseline' | 'fillText' | 'measureText'> {
  /** Provides the size and the font. */
  readonly canvas: HTMLCanvasElement
}

/** The recorder that the SVG export uses instead of a canvas context. It takes shapes where a canvas takes sprites. */
export interface VectorContext extends TextContext {
  drawShape(shape: PaintedShape, at: Point, radius: number): void
}
