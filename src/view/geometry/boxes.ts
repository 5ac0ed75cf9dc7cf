// Points and axis-aligned rectangles, in px.

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

/** `x` and `y` are the top left corner. */
export interface Box extends Point, Size {}

/** Absorbs rounding errors, so that boxes that only touch do not count as overlapping. */
const EPSILON = 0.01

export function overlaps(a: Box, b: Box): boolean {
  return (
    a.x + EPSILON < b.x + b.width &&
    b.x + EPSILON < a.x + a.width &&
    a.y + EPSILON < b.y + b.height &&
    b.y + EPSILON < a.y + a.height
  )
}

export function isInside(box: Box, bounds: Box): boolean {
  return (
    box.x + EPSILON >= bounds.x &&
    box.y + EPSILON >= bounds.y &&
    box.x + box.width <= bounds.x + bounds.width + EPSILON &&
    box.y + box.height <= bounds.y + bounds.height + EPSILON
  )
}

/** True if `box` is inside `bounds` and covers none of the obstacles. */
export function isFree(box: Box, obstacles: readonly Box[], bounds: Box): boolean {
  return isInside(box, bounds) && !obstacles.some((obstacle) => overlaps(box, obstacle))
}

export function boxAround({ x, y }: Point, { width, height }: Size): Box {
  return { x: x - width / 2, y: y - height / 2, width, height }
}

export function centreOfBox({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

/** Enlarges a box on every side, or shrinks it if `by` is negative. */
export function pad({ x, y, width, height }: Box, by: number): Box {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by }
}

export function translate<P extends Point>(shape: P, by: Point): P {
  return { ...shape, x: shape.x + by.x, y: shape.y + by.y }
}

/** Returns the smallest box that contains all the boxes. */
export function boundsOf(boxes: readonly Box[]): Box {
  let x = Infinity
  let y = Infinity
  let right = -Infinity
  let bottom = -Infinity
  for (const box of boxes) {
    x = Math.min(x, box.x)
    y = Math.min(y, box.y)
    right = Math.max(right, box.x + box.width)
    bottom = Math.max(bottom, box.y + box.height)
  }
  return { x, y, width: right - x, height: bottom - y }
}

/** Moves a box by the shortest distance that brings it inside `bounds`. */
export function moveInside<B extends Box>(box: B, bounds: Box): B {
  return {
    ...box,
    x: Math.max(bounds.x, Math.min(box.x, bounds.x + bounds.width - box.width)),
    y: Math.max(bounds.y, Math.min(box.y, bounds.y + bounds.height - box.height)),
  }
}
