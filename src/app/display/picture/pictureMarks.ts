// Where a picture has drawn its nodes, links and messages, for the layers that make it interactive. All lengths are in
// px, from the top left corner of the picture's area.
import { least } from 'd3-array'
import { type RefObject, useLayoutEffect, useState } from 'react'
import type { ClockHandle } from '../../../drawing/canvas/canvas.ts'
import { type Box, centreOf, distanceBetween, type Point, sizeOf } from '../../../drawing/canvas/geometry.ts'
import { RADIUS } from '../../../drawing/canvas/style.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import type { DrawnMessage } from '../../../drawing/links/drawMessages.ts'
import type { Tear } from '../../../drawing/links/tear.ts'
import type { MessageLayer } from '../../../view/input/messageLayer.ts'

/** The bounding box of something drawn. `x` and `y` are its centre. */
export interface MarkedBox extends Point {
  readonly id: string
  readonly halfWidth: number
  readonly halfHeight: number
  readonly cornerRadius?: number
  /** The boxes of a node's name and note. */
  readonly labels?: readonly MarkedBox[]
  /** For a replica: the id of the stack in which it is drawn. */
  readonly stack?: string | undefined
  /** For a clock's handle. Its unit is the px. */
  readonly clock?: ClockHandle | undefined
}

export interface MarkedLink {
  readonly a: string
  readonly b: string
  /** From `a` to `b`. */
  readonly points: readonly Point[]
  readonly isHidden: boolean
}

/** Each function describes the picture as it is now. */
export interface MarkSource {
  /** Nodes, and the other parts that a story can highlight. */
  boxes(): readonly MarkedBox[]
  links(): readonly MarkedLink[]
  tear(): Tear
  messages(): readonly DrawnMessage[]
}

export interface PictureMarks {
  readonly boxes: readonly MarkedBox[]
  readonly links: readonly MarkedLink[]
  readonly tear: Tear
}

const NO_MARKS: PictureMarks = { boxes: [], links: [], tear: [] }

/**
 * Reads the marks after every render, since any frame may move the picture's parts. The result keeps its identity until
 * something moves.
 */
export function usePictureMarks(source: MarkSource): PictureMarks {
  const [marks, setMarks] = useState(NO_MARKS)
  useLayoutEffect(() => {
    const current = { boxes: source.boxes(), links: source.links(), tear: source.tear() }
    if (JSON.stringify(current) !== JSON.stringify(marks)) setMarks(current)
  })
  return marks
}

export function createDrawingMarks(drawing: RefObject<Drawing | null>): MarkSource {
  const scale = () => drawing.current?.fit.scale ?? 1
  const toPx = (length: number) => Math.round(length * scale())
  const pointToPx = ({ x, y }: Point): Point => ({ x: toPx(x), y: toPx(y) })
  const markBox = (id: string, box: Box): MarkedBox => {
    const { width, height } = sizeOf(box)
    return { id, ...pointToPx(centreOf(box)), halfWidth: toPx(width / 2), halfHeight: toPx(height / 2) }
  }
  return {
    boxes: () =>
      [...(drawing.current?.places ?? [])].map(([id, { box, isRound, stack, clock, labels = [] }]) => ({
        ...markBox(id, box),
        stack,
        clock: clock && { ...clock, usPerUnit: clock.usPerUnit / scale() },
        cornerRadius: toPx(isRound ? sizeOf(box).width / 2 : RADIUS.node),
        labels: labels.map((label) => markBox(id, label)),
      })),
    links: () =>
      (drawing.current?.links ?? []).map(({ a, b, route, isVisible }) => ({
        a,
        b,
        points: route.points.map(pointToPx),
        isHidden: !isVisible,
      })),
    tear: () => (drawing.current?.tear ?? []).map((corners) => corners.map(pointToPx)),
    messages: () => (drawing.current?.messages ?? []).map((message) => ({ ...message, ...pointToPx(message) })),
  }
}

/** A dot in a stream needs a closer hit (px), or its link could never be selected. */
const STREAM_DOT_REACH = 14

/** Lets the fault tools find the messages in flight. */
export function createMessageLayer({ messages }: MarkSource): MessageLayer {
  return {
    messageAt(x, y, maxDistance) {
      const nearest = least(messages(), (message) => distanceBetween(message, { x, y }))
      const reach = nearest?.hasLanded ? Math.min(maxDistance, STREAM_DOT_REACH) : maxDistance
      return nearest && distanceBetween(nearest, { x, y }) <= reach ? nearest.id : null
    },
    positionOf: (message) => messages().find(({ id }) => id === message) ?? null,
    setHovered() {},
  }
}
