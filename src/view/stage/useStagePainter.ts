// Paints everything on the stage that changes from frame to frame (node states and messages) without going through
// React.

import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef } from 'react'
import type { NodePositions } from '../../pattern-api/walkthrough.ts'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import { messageLabel } from '../../text/messageNames.ts'
import { onThemeChange, readColours } from '../colours.ts'
import type { FrameSource, OwnMessagesAt } from '../frame.ts'
import { type Box, pad } from '../geometry/boxes.ts'
import type { MessageLayer } from '../input/messageLayer.ts'
import { currentTick } from '../throttleFrames.ts'
import { hostNameBoxOf, partsOf } from './layout/footprint.ts'
import type { Layout } from './layout/geometry.ts'
import { createMessageLocator, findNearestMessage, positionOfMessage } from './messages/messagePositions.ts'
import { createMessagePainter, drawMessagesAsVectors, fitCanvas } from './messages/paintMessages.ts'
import type { VectorContext } from './messages/paintOptions.ts'
import { createLinkPainter } from './nodes/paintLinks.ts'
import { createNodePainter, type NodePaintOptions } from './nodes/paintNodes.ts'

export interface PainterProps extends NodePaintOptions {
  readonly walkthrough?: WalkthroughStageOptions | undefined
  readonly frames: FrameSource
  readonly faults: Faults
  readonly selectedMessage: number | null
  readonly ownMessagesAt?: OwnMessagesAt | undefined
  /**
   * Receives the elements and the drawing function needed to export the stage, and null when the painter is disposed.
   */
  registerForExport?(source: StageExportSource | null): void
}

/**
 * Options for a stage shown in a walkthrough, which enlarges it with a CSS transform and may position the nodes itself.
 */
export interface WalkthroughStageOptions {
  /** The factor by which the stage is enlarged. */
  readonly scale: number
  /** Null to use the topology's own arrangement. */
  readonly fixedPositions: NodePositions | null
}

/** The elements and the drawing function needed to export the stage as an image. */
export interface StageExportSource {
  readonly stage: HTMLElement
  readonly canvas: HTMLCanvasElement
  /** Draws the contents of the canvas on `context`. */
  drawMessages(context: VectorContext): void
}

const EMPTY_LAYER: MessageLayer = { messageAt: () => null, positionOf: () => null, setHovered: () => {} }

/** With more nodes than this, nodes are not repainted on every frame. */
const MANY_NODES = 20

/** Keeps the nodes inside `root` and the messages on `canvas` in sync with the playhead. The returned ref is stable. */
export function useStagePainter(
  root: RefObject<HTMLElement | null>,
  canvas: RefObject<HTMLCanvasElement | null>,
  props: PainterProps,
): RefObject<MessageLayer> {
  const messages = useRef<MessageLayer>(EMPTY_LAYER)
  const repaint = useRef(() => {})
  const selected = useRef(props.selectedMessage)
  const { frames, layout, topology, patternStyles, texts, lang, reducedMotion } = props
  const { walkthrough, faults, selectedMessage, ownMessagesAt, registerForExport } = props

  const nodeOptions = useMemo(
    () => ({ topology, layout, patternStyles, texts, lang, reducedMotion }),
    [topology, layout, patternStyles, texts, lang, reducedMotion],
  )
  useLayoutEffect(() => {
    const { topology, layout, patternStyles, texts, lang, reducedMotion } = nodeOptions
    const element = root.current
    const canvasElement = canvas.current
    if (!element || !canvasElement) return
    const paintNodes = createNodePainter(element, nodeOptions)
    const paintLinks = createLinkPainter(element)
    const locateMessages = createMessageLocator(layout, patternStyles, reducedMotion)
    let paintMessages = createMessagePainter(canvasElement)
    let colours = readColours(element)
    let hovered: number | null = null
    let positions = locateMessages(frames.current())
    const { invalidate, ...space } = createLabelSpace(element, layout, walkthrough?.scale ?? 1)
    const labelOf = (type: string) => messageLabel(patternStyles.messages, type, lang)
    const fixedOptions = { hideLabels: walkthrough !== undefined, texts, labelOf, reducedMotion, ...space }
    const currentOptions = () => ({
      ...fixedOptions,
      colours,
      hovered,
      selected: selected.current,
      ownMessages: ownMessagesAt?.(frames.current().t),
    })
    let lastTick = 0

    function paint(): void {
      const frame = frames.current()
      if (!canvasElement) return
      fitCanvas(canvasElement, layout.width, layout.height, walkthrough?.scale)
      positions = locateMessages(frame)
      // On a busy stage some node changes in almost every frame, and repainting the SVG costs more than drawing a
      // thousand dots on the canvas. During playback, nodes are therefore repainted only 20 times per second, in frames
      // where React renders anyway.
      const isBusy = positions.isCrowded || topology.nodes.length > MANY_NODES
      // The sum changes whenever either tick advances.
      const tick = currentTick('stage') + currentTick('text')
      const shouldPaintNodes = !frame.playing || !isBusy || tick !== lastTick
      if (shouldPaintNodes && paintNodes(frame)) invalidate()
      paintLinks(isBusy ? [] : positions.flights.slice(0, positions.count))
      lastTick = tick
      paintMessages(positions, frame, currentOptions(), walkthrough?.scale)
    }

    messages.current = {
      messageAt: (x, y, maxDistance) => findNearestMessage(positions, x, y, maxDistance),
      positionOf: (message) => positionOfMessage(positions, message),
      setHovered: (message) => {
        if (message === hovered) return
        hovered = message
        paint()
      },
    }
    repaint.current = () => {
      invalidate()
      paint()
    }
    paint()
    registerForExport?.({
      stage: element,
      canvas: canvasElement,
      drawMessages: (context) =>
        drawMessagesAsVectors(context, locateMessages(frames.current()), frames.current(), currentOptions()),
    })
    const unsubscribeFrames = frames.subscribe(paint)
    const unsubscribeTheme = onThemeChange(() => {
      colours = readColours(element)
      paint()
    })
    let isDisposed = false
    // The painter may have measured text in a fallback font, so recreate it once the fonts have loaded.
    document.fonts.ready.then(() => {
      if (isDisposed) return
      paintMessages = createMessagePainter(canvasElement)
      paint()
    })
    return () => {
      isDisposed = true
      unsubscribeFrames()
      unsubscribeTheme()
      messages.current = EMPTY_LAYER
      registerForExport?.(null)
    }
  }, [root, canvas, walkthrough, frames, nodeOptions, ownMessagesAt, registerForExport])

  // Repaints when the selected message, the highlight or the faults change. Faults add and remove labels, so the
  // obstacles are measured again.
  useEffect(() => {
    selected.current = selectedMessage
    repaint.current()
  }, [selectedMessage, faults])

  return messages
}

/** Returns where message labels may go. It caches the obstacles, because measuring them forces a browser reflow. */
function createLabelSpace(root: HTMLElement, layout: Layout, scale: number) {
  let measured: readonly Box[] | null = null
  return {
    bounds: pad({ x: 0, y: 0, width: layout.width, height: layout.height }, -2),
    obstacles: () => {
      measured ??= measureObstacles(root, layout, scale)
      return measured
    },
    invalidate: () => {
      measured = null
    },
  }
}

/** Returns the boxes of all nodes, including crowns and tags, and of all labels, which have a `data-box` attribute. */
function measureObstacles(root: HTMLElement, { nodes, hosts }: Layout, scale: number): Box[] {
  const { left, top } = root.getBoundingClientRect()
  const labels = [...root.querySelectorAll('[data-box]')].map((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return { x: (x - left) / scale, y: (y - top) / scale, width: width / scale, height: height / scale }
  })
  return [...[...nodes.values()].flatMap(partsOf), ...hosts.map(hostNameBoxOf), ...labels]
}
