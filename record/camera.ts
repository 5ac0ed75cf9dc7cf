// Films a page one frame at a time. The page's clock stands still between frames and while the page is loading, so a
// slow machine takes longer but loses no frame.
import type { Locator, Page } from '@playwright/test'
import { CLOCK_SCRIPT, type ClockWindow } from './pageClock.ts'

export const FRAMES_PER_SECOND = 25
const FRAME_MS = 1000 / FRAMES_PER_SECOND
/** In real time. */
const LOADING_TIMEOUT_MS = 300_000
const LOADING_POLL_MS = 20

/** The text of the caption that a run shows: its conclusion, a violation, or an ordinary caption. */
const CAPTION = '[data-conclusion] p, [data-headline] > span, [data-outdated] > :last-child'

/** `state` is that of the projector's `useSlideState`. */
interface Slide {
  readonly state: string
  readonly caption: string
}

export interface Camera {
  /** The length of the film so far. */
  seconds(): number
  /** Waits, without filming, until the element is in the page. */
  waitFor(element: Locator): Promise<void>
  /** Films one frame, and returns what it shows. */
  shoot(): Promise<Slide>
  /** Films for `ms`, during which `pageMs` pass in the page. A difference shortens or stretches one of its waits. */
  roll(ms: number, pageMs?: number): Promise<void>
}

/** Call it before the page is opened. `onFrame` receives a JPEG, which is the same object if nothing has changed. */
export async function createCamera(page: Page, onFrame: (jpeg: Buffer) => Promise<void>): Promise<Camera> {
  await page.addInitScript(CLOCK_SCRIPT)
  const devTools = await page.context().newCDPSession(page)
  let frameCount = 0
  let picture: Buffer | null = null

  async function tick(ms: number): Promise<Slide> {
    const { hasChanged, ...slide } = await page.evaluate(tickAndRead, [ms, CAPTION] as const)
    if (hasChanged) picture = null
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

  async function shoot(pageMs = FRAME_MS): Promise<Slide> {
    let slide = await tick(pageMs)
    if (slide.state === 'loading') slide = await waitUntil(({ state }) => state !== 'loading')
    picture ??= await capture()
    frameCount += 1
    await onFrame(picture)
    return slide
  }

  return {
    seconds: () => frameCount / FRAMES_PER_SECOND,
    waitFor: async (element) => void (await waitUntil(async () => (await element.count()) > 0)),
    shoot,
    async roll(ms, pageMs) {
      const count = Math.ceil(ms / FRAME_MS)
      for (let index = 0; index < count; index++) await shoot(pageMs === undefined ? FRAME_MS : pageMs / count)
    },
  }
}

/** Runs in the page. */
async function tickAndRead([ms, captionSelector]: readonly [number, string]) {
  const hasChanged = await (window as unknown as ClockWindow).tick(ms)
  const isLoading = document.fonts.status === 'loading' || document.querySelector('.loading') !== null
  const state = document.querySelector<HTMLElement>('[data-slide-state]')?.dataset.slideState
  const caption = document.querySelector(captionSelector)?.textContent ?? ''
  return { hasChanged, state: (!isLoading && state) || 'loading', caption }
}
