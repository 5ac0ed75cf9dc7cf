// Films a page one frame at a time. The page's clock stands still between frames and while the page is loading, so a
// slow machine takes longer but loses no frame.
import type { Locator, Page } from '@playwright/test'
import type { FrameSize } from './options.ts'
import { CLOCK_SCRIPT, type ClockWindow } from './pageClock.ts'

/** In real time. */
const LOADING_TIMEOUT_MS = 300_000
const LOADING_POLL_MS = 20

/** The text of the caption that a run shows: its conclusion, a violation, or an ordinary caption. */
const CAPTION = '[data-conclusion] p, [data-headline] > span, [data-caption]'

/** `state` is that of the projector's `useSlideState`. */
interface Slide {
  readonly state: string
  readonly caption: string
  /** Not a number unless the slide shows its clock. */
  readonly playheadUs: number
}

interface CameraSettings {
  readonly fps: number
  readonly size?: FrameSize
}

export interface Camera {
  /** The length of the film so far. */
  seconds(): number
  /** Waits, without filming, until the element is in the page. */
  waitFor(element: Locator): Promise<void>
  /** Films one frame, and returns what it shows. */
  shoot(): Promise<Slide>
  /** Lets the time of one frame pass without filming. */
  skip(): Promise<Slide>
  /** Films one frame, without letting time pass. */
  addFrame(): Promise<void>
  /** Films for `ms`, during which `pageMs` pass in the page. A difference shortens or stretches one of its waits. */
  roll(ms: number, pageMs?: number): Promise<void>
  /** Films until the film has this length, if it is shorter. */
  rollUntil(seconds: number): Promise<void>
  /** Films until playback stops. The frame before that is held until the film has the length `minSeconds`. */
  rollWhilePlaying(minSeconds: number): Promise<void>
}

/** Call it before the page is opened. `onFrame` receives a JPEG, which is the same object if nothing has changed. */
export async function createCamera(
  page: Page,
  { fps, size }: CameraSettings,
  onFrame: (jpeg: Buffer) => Promise<void>,
): Promise<Camera> {
  await page.addInitScript(CLOCK_SCRIPT)
  const devTools = await page.context().newCDPSession(page)
  const viewport = page.viewportSize()
  if (size && viewport && size.width !== viewport.width) {
    // A screenshot ignores the scale that Playwright sets, because that belongs to another session.
    const deviceScaleFactor = size.width / viewport.width
    await devTools.send('Emulation.setDeviceMetricsOverride', { ...viewport, deviceScaleFactor, mobile: false })
  }
  const frameMs = 1000 / fps
  const seconds = () => frameCount / fps
  let frameCount = 0
  let picture: Buffer = Buffer.alloc(0)
  let isOutdated = true

  async function tick(ms: number): Promise<Slide> {
    const { hasChanged, ...slide } = await page.evaluate(tickAndRead, [ms, CAPTION] as const)
    isOutdated ||= hasChanged
    if (slide.state === 'failed') throw new Error('The run could not be simulated.')
    return slide
  }

  async function waitUntil(isReady: (slide: Slide) => boolean | Promise<boolean>): Promise<Slide> {
    const deadlineMs = Date.now() + LOADING_TIMEOUT_MS
    while (Date.now() < deadlineMs) {
      const slide = await tick(0)
      if (await isReady(slide)) return slide
      await page.waitForTimeout(LOADING_POLL_MS)
    }
    throw new Error('The page did not finish loading.')
  }

  async function capture(): Promise<Buffer> {
    const options = { format: 'jpeg', quality: 92, optimizeForSpeed: true } as const
    return Buffer.from((await devTools.send('Page.captureScreenshot', options)).data, 'base64')
  }

  async function advance(pageMs: number): Promise<Slide> {
    const slide = await tick(pageMs)
    return slide.state === 'loading' ? waitUntil(({ state }) => state !== 'loading') : slide
  }

  async function repeatFrame(): Promise<void> {
    frameCount += 1
    await onFrame(picture)
  }

  async function addFrame(): Promise<void> {
    if (isOutdated) picture = await capture()
    isOutdated = false
    await repeatFrame()
  }

  async function shoot(pageMs = frameMs): Promise<Slide> {
    const slide = await advance(pageMs)
    await addFrame()
    return slide
  }

  return {
    seconds,
    waitFor: async (element) => void (await waitUntil(async () => (await element.count()) > 0)),
    shoot,
    skip: () => advance(frameMs),
    addFrame,
    async roll(ms, pageMs) {
      const count = Math.ceil((ms * fps) / 1000)
      for (let index = 0; index < count; index++) await shoot(pageMs === undefined ? frameMs : pageMs / count)
    },
    async rollUntil(endSeconds) {
      while (seconds() < endSeconds) await shoot()
    },
    async rollWhilePlaying(minSeconds) {
      while ((await advance(frameMs)).state === 'playing') await addFrame()
      while (seconds() < minSeconds) await repeatFrame()
      await addFrame()
    },
  }
}

/** Runs in the page. */
async function tickAndRead([ms, captionSelector]: readonly [number, string]) {
  const hasChanged = await (window as unknown as ClockWindow).tick(ms)
  const isLoading = document.fonts.status === 'loading' || document.querySelector('.loading') !== null
  const state = document.querySelector<HTMLElement>('[data-slide-state]')?.dataset.slideState
  const caption = document.querySelector(captionSelector)?.textContent ?? ''
  const playheadUs = Number(document.querySelector<HTMLElement>('[data-playhead-us]')?.dataset.playheadUs)
  return { hasChanged, state: (!isLoading && state) || 'loading', caption, playheadUs }
}
