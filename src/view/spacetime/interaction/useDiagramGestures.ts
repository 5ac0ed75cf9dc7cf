// Pointer and wheel gestures on the diagram: hovering, clicking, panning, pinching, and zooming at the pointer. d3-zoom
// tracks the mouse and touches. The camera also moves automatically during playback, so it remains the source of truth,
// and only changes in d3's zoom transform are applied to it.
import { pointer, pointers, select } from 'd3-selection'
import { type D3ZoomEvent, type ZoomTransform, zoom } from 'd3-zoom'
import { type MouseEvent, type PointerEvent, type RefObject, useEffect, useEffectEvent, useRef } from 'react'
import { clamp } from '../../../sim/clamp.ts'
import type { TimeRange } from '../../timeline/timeScale.ts'
import type { Controller } from '../controller.ts'
import type { Hit } from './hitTest.ts'

interface GestureOptions {
  readonly surface: RefObject<HTMLElement | null>
  readonly controller: RefObject<Controller | null>
  /** The plot's left edge and width, in px. */
  readonly left: number
  readonly width: number
  /** True if the lanes are taller than the plot. The wheel then scrolls them instead of zooming. */
  readonly canScroll: boolean
  onHover(hit: Hit | null, x: number, y: number): void
  onClick(hit: Hit | null): void
  onDoubleClick(hit: Hit | null, t: number): void
}

type ZoomEvent = D3ZoomEvent<HTMLElement, unknown>

interface Gesture {
  /** Where the gesture started, in px from the top left corner of the surface. */
  readonly start: readonly [x: number, y: number]
  /** The transform that was last applied to the camera. */
  transform: ZoomTransform
  hasMoved: boolean
  pinch?: Pinch
}

/** The view and the transform at the time when a second finger joined the gesture. */
interface Pinch {
  readonly view: TimeRange
  readonly transform: ZoomTransform
}

/**
 * A gesture that moves less than the threshold counts as a click. The tolerances are how far a click may miss its
 * target.
 */
const DRAG_THRESHOLD_PX = 4
const MOUSE_TOLERANCE_PX = 8
const TOUCH_TOLERANCE_PX = 20

export function useDiagramGestures(options: GestureOptions) {
  const { surface, controller, left, width, canScroll, onHover, onClick, onDoubleClick } = options
  const gesture = useRef<Gesture | null>(null)
  const isMultiTouch = useRef(false)
  const hitAt = (x: number, y: number, tolerance = MOUSE_TOLERANCE_PX) =>
    controller.current?.hitTest(x, y, tolerance) ?? null

  const handleStart = useEffectEvent(({ sourceEvent, transform }: ZoomEvent) => {
    const [start = [0, 0]] = pointers(sourceEvent, surface.current)
    gesture.current = { start, transform, hasMoved: false }
  })

  const handleZoom = useEffectEvent(({ sourceEvent, transform }: ZoomEvent) => {
    const { current } = gesture
    if (!current || !controller.current) return
    if (isMultiTouch.current) current.pinch ??= { view: controller.current.view(), transform: current.transform }
    const dx = transform.x - current.transform.x
    const dy = transform.y - current.transform.y
    if (!current.hasMoved && !current.pinch && Math.hypot(dx, dy) < DRAG_THRESHOLD_PX) return
    if (!current.hasMoved) onHover(null, 0, 0)
    current.hasMoved = true
    current.transform = transform
    if (!current.pinch) controller.current.pan(dx, dy)
    else if (sourceEvent.touches?.length > 1)
      controller.current.setView(pinchView(current.pinch, transform, left, width))
  })

  const handleEnd = useEffectEvent(({ sourceEvent }: ZoomEvent) => {
    const { current } = gesture
    gesture.current = null
    if (!current || current.hasMoved || isMultiTouch.current) return
    if (sourceEvent.type === 'mouseup') onClick(hitAt(...current.start))
    else if (sourceEvent.type === 'touchend') onClick(hitAt(...current.start, TOUCH_TOLERANCE_PX))
  })

  // Replaces d3-zoom's wheel handler, which cannot pan.
  const handleWheel = useEffectEvent((event: WheelEvent) => {
    // A `deltaMode` of 0 means pixels. Any other unit is treated as a line of 16 px.
    const pxPerUnit = event.deltaMode === 0 ? 1 : 16
    const isHorizontal = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)
    event.preventDefault()
    // Browsers report a trackpad pinch as a wheel event with `ctrlKey` set.
    if (event.ctrlKey || event.metaKey || !(isHorizontal || canScroll)) {
      const delta = clamp(event.deltaY * pxPerUnit, -60, 60)
      controller.current?.zoom(Math.exp(delta / 160), pointer(event)[0])
    } else if (isHorizontal) controller.current?.pan(-(event.deltaX || event.deltaY) * pxPerUnit, 0)
    else controller.current?.pan(0, -event.deltaY * pxPerUnit)
    onHover(null, 0, 0)
  })

  useEffect(() => {
    const behaviour = zoom<HTMLElement, unknown>()
      // Accept only the primary button. Unlike the default filter, this also accepts a drag with Ctrl held.
      .filter((event) => !event.button)
      .on('start', handleStart)
      .on('zoom', handleZoom)
      .on('end', handleEnd)
    const selection = select(surface.current as HTMLElement).call(behaviour)
    selection.on('dblclick.zoom', null).on('wheel.zoom', handleWheel, { passive: false })
    return () => void selection.on('.zoom', null)
  }, [surface])

  return {
    onPointerDown(event: PointerEvent) {
      isMultiTouch.current = !event.isPrimary
    },
    onPointerMove(event: PointerEvent) {
      const [x, y] = pointer(event)
      if (event.pointerType !== 'touch' && !gesture.current) onHover(hitAt(x, y), x, y)
    },
    onPointerLeave: () => onHover(null, 0, 0),
    onDoubleClick(event: MouseEvent) {
      const [x, y] = pointer(event)
      onDoubleClick(hitAt(x, y), controller.current?.timeAt(x) ?? 0)
    },
  }
}

/** Returns the view during a pinch, chosen so that each finger stays over the time where it started. */
function pinchView(start: Pinch, transform: ZoomTransform, left: number, width: number): TimeRange {
  const { from, span } = start.view
  const shiftPx = start.transform.applyX(transform.invertX(left)) - left
  return { from: from + (shiftPx / width) * span, span: (span * start.transform.k) / transform.k }
}
