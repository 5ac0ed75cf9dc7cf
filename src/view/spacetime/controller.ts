// The diagram's controller. It owns the camera and the highlight, and decides when to repaint. It does not depend on
// React.
import type { Frame, FrameSource } from '../frame.ts'
import { clampView, type TimeRange, type TimeScale, timeAt, xOf } from '../timeline/timeScale.ts'
import { type Camera, panCamera, panToReveal, readableSpan, viewAt, zoomCamera } from './camera.ts'
import { type HighlightTarget, isSameTarget } from './data/highlights.ts'
import type { DiagramConfig, DiagramData } from './diagramModel.ts'
import { type Hit, hitTest } from './interaction/hitTest.ts'
import { laneOf } from './interaction/navigation.ts'
import { laneCentreY, maxScroll } from './layout.ts'
import { type Palette, readPalette } from './paint/palette.ts'
import { createRenderer, type Renderer } from './paint/renderer.ts'

export interface Controller extends CameraActions, PositionQueries {
  /**
   * Sets what to display. `selected` is highlighted whenever nothing is pointed at. If `paged`, the view jumps a page
   * at a time instead of scrolling smoothly.
   */
  update(config: DiagramConfig, data: DiagramData, selected: HighlightTarget | null, paged: boolean): void
  /** Reloads colours and fonts, for example after a theme change. */
  restyle(): void
  highlight(target: HighlightTarget | null): void
  /** Paints the current view on a new canvas, with `pixelRatio` canvas pixels per CSS pixel. */
  renderImage(pixelRatio: number): HTMLCanvasElement
  dispose(): void
}

interface CameraActions {
  /** Scrolls a trace event into view. */
  reveal(eventId: number): void
  /**
   * Multiplies the visible time span by `factor` around `x` px. If `x` is omitted or the camera is following the
   * playhead, it zooms around the playhead if that is visible, and otherwise around the centre.
   */
  zoom(factor: number, x?: number): void
  /** Moves the content by this many px, as dragging it would. */
  pan(dx: number, dy: number): void
  /** Shows this range and stops following the playhead. */
  setView(view: TimeRange): void
  /** Returns to the playhead at a readable zoom level. */
  fit(): void
  /** Resumes following the playhead, at the current zoom level. */
  follow(): void
}

/** Positions are in px from the top left corner of the canvas. */
interface PositionQueries {
  hitTest(x: number, y: number, tolerance: number): Hit | null
  timeAt(x: number): number
  positionOf(eventId: number): { readonly x: number; readonly y: number } | null
  view(): TimeRange
}

export interface ControllerOptions {
  readonly canvas: HTMLCanvasElement
  readonly frames: FrameSource
  /** Called when the camera starts or stops following the playhead. */
  onFollowing(following: boolean): void
  /**
   * Called after each paint, with the number of messages that were too dense to draw individually (0 if each has its
   * own line) and the vertical scroll offset in px.
   */
  onPainted(aggregatedCount: number, scroll: number): void
}

interface State {
  renderer: Renderer
  palette: Palette
  camera: Camera
  input: {
    readonly config: DiagramConfig
    readonly data: DiagramData
    readonly selected: HighlightTarget | null
    readonly paged: boolean
  } | null
  /** The target under the pointer, or the event that has keyboard focus. */
  hovered: HighlightTarget | null
}

interface Viewport {
  readonly config: DiagramConfig
  readonly data: DiagramData
  readonly frame: Frame
  readonly view: TimeRange
  readonly scale: TimeScale
}

/**
 * The zoom level is refitted on each update until the trace has this many events, enough to estimate the message rate.
 */
const AUTO_FIT_EVENTS = 400

export function createController({ canvas, frames, onFollowing, onPainted }: ControllerOptions): Controller {
  const createThemedState = () => ({
    renderer: createRenderer(canvas),
    palette: readPalette(canvas.parentElement as HTMLElement),
  })
  const camera: Camera = { view: { from: 0, span: 0 }, following: true, autoZoom: true, scroll: 0 }
  const state: State = { ...createThemedState(), camera, input: null, hovered: null }
  let pendingFrame = 0

  function currentViewport(): Viewport | null {
    if (!state.input || state.input.data.index.isOutdated()) return null
    const { config, data, paged } = state.input
    const frame = frames.current()
    const view = viewAt(state.camera, frame, config.untilUs, paged)
    return { config, data, frame, view, scale: { ...view, width: config.layout.plotWidth } }
  }

  function paint(): void {
    pendingFrame = 0
    const viewport = currentViewport()
    if (!state.input || !viewport) return
    const { config, data, view, frame } = viewport
    const { renderer, palette, camera, hovered } = state
    const scroll = Math.min(camera.scroll, maxScroll(config.layout))
    // Store where the view starts, because paging continues from there. The span is not stored, so that auto zoom
    // lasts only as long as fast playback does.
    const from = camera.following ? view.from : camera.view.from
    state.camera = { ...camera, view: { ...camera.view, from }, scroll }
    const isAutoScrolling = camera.following && frame.playing && !state.input.paged
    renderer.paint({
      config,
      data,
      palette,
      view,
      scroll,
      frame,
      highlighted: hovered ?? state.input.selected,
      isAutoScrolling,
    })
    onPainted(renderer.dense ? renderer.visible.count : 0, scroll)
  }

  function requestPaint(): void {
    pendingFrame ||= requestAnimationFrame(paint)
  }

  function setCamera(next: Camera): void {
    if (next.following !== state.camera.following) onFollowing(next.following)
    state.camera = next
    requestPaint()
  }

  const unsubscribe = frames.subscribe(paint)
  return {
    ...createCameraActions(state, currentViewport, setCamera),
    ...createPositionQueries(state, currentViewport),
    update(config, data, selected, paged) {
      const hasFewEvents = state.input === null || state.input.data.index.eventCount < AUTO_FIT_EVENTS
      state.input = { config, data, selected, paged }
      const viewport = currentViewport()
      if (hasFewEvents && state.camera.autoZoom && viewport) state.camera = withReadableSpan(state.camera, viewport)
      requestPaint()
    },
    restyle() {
      Object.assign(state, createThemedState())
      requestPaint()
    },
    highlight(next) {
      if (isSameTarget(next, state.hovered)) return
      state.hovered = next
      requestPaint()
    },
    renderImage: (pixelRatio) => renderImage(canvas, state, currentViewport(), pixelRatio),
    dispose() {
      unsubscribe()
      cancelAnimationFrame(pendingFrame)
    },
  }
}

function renderImage(
  canvas: HTMLCanvasElement,
  state: State,
  viewport: Viewport | null,
  pixelRatio: number,
): HTMLCanvasElement {
  if (!viewport) return canvas
  const copy = document.createElement('canvas')
  const { palette, camera, input } = state
  const highlighted = input?.selected ?? null
  createRenderer(copy, canvas).paint(
    { ...viewport, palette, scroll: camera.scroll, highlighted, isAutoScrolling: false, isImage: true },
    pixelRatio,
  )
  return copy
}

function withReadableSpan(camera: Camera, { config, data, frame }: Viewport): Camera {
  const span = readableSpan(data.index, frame.t, frame.speed, config.layout.plotWidth, config.untilUs)
  return { ...camera, view: { from: camera.view.from, span } }
}

function createCameraActions(
  state: State,
  currentViewport: () => Viewport | null,
  setCamera: (camera: Camera) => void,
): CameraActions {
  const updateCamera = (move: (camera: Camera, viewport: Viewport) => Camera) => {
    const viewport = currentViewport()
    if (viewport) setCamera(move(state.camera, viewport))
  }
  return {
    reveal: (eventId) =>
      updateCamera((camera, { config, data, view }) => {
        const event = data.index.events.at(eventId)
        if (!event) return camera
        const scroll = scrollToLane(laneOf(data.index, event), config, camera.scroll)
        return { ...panToReveal(camera, view, event.t, config.untilUs), scroll }
      }),
    zoom: (factor, x) =>
      updateCamera((camera, { config, view, frame, scale }) => {
        const isPlayheadVisible = frame.t >= view.from && frame.t <= view.from + view.span
        const middle = isPlayheadVisible ? frame.t : view.from + view.span / 2
        const anchorUs = x === undefined || camera.following ? middle : timeAt(scale, x - config.layout.left)
        return zoomCamera(camera, view, factor, anchorUs, config.untilUs)
      }),
    pan: (dx, dy) =>
      updateCamera((camera, { config: { layout, untilUs }, view }) => {
        const scroll = Math.min(Math.max(camera.scroll - dy, 0), maxScroll(layout))
        const deltaUs = (-dx / layout.plotWidth) * view.span
        // A purely vertical pan keeps following the playhead.
        return { ...(dx === 0 ? camera : panCamera(camera, view, deltaUs, untilUs)), scroll }
      }),
    setView: (view) =>
      updateCamera((camera, { config }) => ({
        ...camera,
        view: clampView(view, config.untilUs),
        following: false,
        autoZoom: false,
      })),
    fit: () =>
      updateCamera((camera, viewport) => ({ ...withReadableSpan(camera, viewport), following: true, autoZoom: true })),
    follow: () => updateCamera((camera) => ({ ...camera, following: true })),
  }
}

/** Returns the scroll offset (px) closest to `scroll` at which the whole lane is visible. */
function scrollToLane(lane: number, { layout }: DiagramConfig, scroll: number): number {
  if (lane < 0) return scroll
  const top = laneCentreY(layout, lane) - layout.laneHeight / 2
  const bottom = laneCentreY(layout, lane) + layout.laneHeight / 2
  return Math.max(0, Math.min(Math.max(scroll, bottom - layout.plotHeight), top))
}

const NO_MESSAGES = { rows: new Int32Array(0), count: 0 }

function createPositionQueries(state: State, currentViewport: () => Viewport | null): PositionQueries {
  return {
    hitTest(x, y, tolerance) {
      const viewport = currentViewport()
      const { layout } = viewport?.config ?? {}
      if (!viewport || !layout || y < layout.top || y > layout.top + layout.plotHeight) return null
      const inPlot = { x: x - layout.left, y: y - layout.top + state.camera.scroll, tolerance }
      const { dense, visible } = state.renderer
      return hitTest(viewport.data.index, dense ? NO_MESSAGES : visible, layout, viewport.scale, inPlot)
    },
    timeAt(x) {
      const viewport = currentViewport()
      return viewport ? timeAt(viewport.scale, x - viewport.config.layout.left) : 0
    },
    positionOf(eventId) {
      const viewport = currentViewport()
      const event = viewport?.data.index.events.at(eventId)
      if (!viewport || !event) return null
      const { layout } = viewport.config
      const y = laneCentreY(layout, laneOf(viewport.data.index, event)) - state.camera.scroll
      return { x: layout.left + xOf(viewport.scale, event.t), y: layout.top + y }
    },
    view: () => currentViewport()?.view ?? state.camera.view,
  }
}
