import type { Point } from '../geometry/boxes.ts'

/** The messages in flight, as a drawing shows them. */
export interface MessageLayer {
  /** Returns the id of the nearest message within `maxDistance` px of (x, y), or null. */
  messageAt(x: number, y: number, maxDistance: number): number | null
  /** Returns the position of a message, or null if it is not in flight. */
  positionOf(message: number): Point | null
  /** Highlights a message and shows its name. */
  setHovered(message: number | null): void
}
