// Measures the responsiveness of the built page in a browser. Targets: a moving message within 1 s of a first visit, a
// crash at the playhead of a ten-minute run within 100 ms, and a keystroke in the log or the palette within 50 ms.
import { type Browser, chromium, type Page } from '@playwright/test'
import { build, preview } from 'vite'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import type { BenchResult } from './run.ts'

const OUT_DIR = '.cache/bench'
const TEN_MINUTE_RUN = '#/leader-election?variant=raft&seed=1&until=600s'
const CROWDED_RUN = '#/leader-election?variant=raft&nodes=9&heartbeatInterval=5&seed=1&until=10s&at=5s'
const WAIT_OPTIONS = { timeout: 90_000 }

export async function measure(): Promise<BenchResult> {
  await build({ logLevel: 'warn', build: { outDir: OUT_DIR } })
  const server = await preview({ build: { outDir: OUT_DIR }, preview: { host: '127.0.0.1', port: 0 } })
  const address = server.resolvedUrls?.local[0] ?? ''
  const executablePath = await findChromium()
  const browser = await chromium.launch({ args: chromiumArgs, ...(executablePath && { executablePath }) })
  const table = [
    ...(await measureFirstMotion(browser, address)),
    ...(await measureLongRun(await openRun(browser, address + TEN_MINUTE_RUN))),
    summarize(
      'diagram frame with thousands of messages',
      await timeDiagramFrames(await openRun(browser, address + CROWDED_RUN)),
    ),
  ]
  await browser.close()
  await server.close()
  return { name: 'Page responsiveness', table }
}

function summarize(action: string, times: readonly number[]): object {
  const sorted = [...times].sort((a, b) => a - b)
  const round = (ms = Number.NaN) => Math.round(ms * 10) / 10
  return { action, 'median (ms)': round(sorted[sorted.length >> 1]), 'worst (ms)': round(sorted.at(-1)) }
}

async function newPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, locale: 'en', serviceWorkers: 'block' })
  page.setDefaultTimeout(WAIT_OPTIONS.timeout)
  return page
}

/** Opens a run, pauses playback and waits until the run is fully simulated. */
async function openRun(browser: Browser, address: string): Promise<Page> {
  const page = await newPage(browser)
  await page.goto(address)
  const playback = page.getByRole('region', { name: 'Playback' })
  const pause = playback.getByRole('button', { name: 'Pause', exact: true })
  await pause.or(playback.getByRole('button', { name: 'Play', exact: true })).waitFor()
  if (await pause.isVisible()) await pause.click()
  await waitUntilIdle(page)
  return page
}

/** Waits until the run is fully simulated and drawn, so that a measurement does not include the previous action. */
async function waitUntilIdle(page: Page): Promise<void> {
  await page.getByText('simulating').waitFor({ state: 'hidden' })
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve))))
}

async function measureFirstMotion(browser: Browser, address: string): Promise<object[]> {
  const rows: object[] = []
  for (const id of ['leader-election', 'load-balancing', 'circuit-breaker', 'consensus', 'partitioned-log'])
    rows.push(
      summarize(`first visit to ${id}, until something moves`, await timeFirstMotion(browser, `${address}#/${id}`)),
    )
  return rows
}

/**
 * Measures the time from navigation, with an empty cache, to the frame in which something first moves. This includes the
 * part of the run that plays before the first message is sent.
 */
async function timeFirstMotion(browser: Browser, address: string): Promise<number[]> {
  const times: number[] = []
  for (let round = 0; round < 5; round++) {
    const page = await newPage(browser)
    await page.addInitScript(() => {
      // In a picture, a shape has moved if its position is rewritten.
      new MutationObserver((changes) => {
        if (
          changes.some(
            ({ target, oldValue }) => oldValue && (target as Element).closest('[data-playing=true] svg[data-eases]'),
          )
        )
          document.documentElement.dataset.moved ??= `${performance.now()}`
      }).observe(document, { subtree: true, attributeFilter: ['transform'], attributeOldValue: true })
      // On the network, messages are drawn with `drawImage`. One has moved if it is drawn where none was in the first frame.
      const drawImage = CanvasRenderingContext2D.prototype.drawImage
      const firstPositions = new Set<string>()
      let isFirstFrame = true
      CanvasRenderingContext2D.prototype.drawImage = function (...args: unknown[]) {
        const position = args.slice(1, 3).join()
        if (this.canvas.isConnected && isFirstFrame) {
          firstPositions.add(position)
          queueMicrotask(() => {
            isFirstFrame = false
          })
        } else if (this.canvas.isConnected && !firstPositions.has(position))
          document.documentElement.dataset.moved ??= `${performance.now()}`
        return Reflect.apply(drawImage, this, args)
      }
    })
    await page.goto(address)
    times.push(Number(await page.locator('[data-moved]').getAttribute('data-moved')))
    await page.close()
  }
  return times
}

async function measureLongRun(page: Page): Promise<object[]> {
  const scrubs = summarize('seeking in a 10-minute run', await timeScrubbing(page))
  await page.locator('[data-node=n3][role=button]').click()
  const crashes: number[] = []
  const undos: number[] = []
  for (const seconds of [120, 299, 400, 450, 590]) {
    await page.getByRole('slider', { name: 'Playhead' }).fill(`${seconds * 1_000_000}`)
    await waitUntilIdle(page)
    // The C key crashes the selected node, and Z undoes the crash.
    crashes.push(await timeEdit(page, 'c', true))
    undos.push(await timeEdit(page, 'z', false))
    await waitUntilIdle(page)
  }
  await page.getByRole('tab', { name: 'Log' }).click()
  await page.getByRole('textbox', { name: 'Search' }).waitFor()
  const typing = summarize('keystroke in the log search', await timeTyping(page))
  const palette = summarize('opening the palette', await timeOpeningPalette(page))
  return [scrubs, summarize('injecting a crash', crashes), summarize('undoing it', undos), typing, palette]
}

/** Measures the time from moving the playhead to the frame in which the clock shows the new time. */
function timeScrubbing(page: Page): Promise<number[]> {
  return page.evaluate(async () => {
    const slider = document.querySelector<HTMLInputElement>('input[aria-label="Playhead"]')
    const clock = document.querySelector('[role=timer]')
    if (!slider || !clock) throw new Error('There is no playhead or no clock.')
    // Use the native setter, because React ignores an input event after a plain assignment to `value`.
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set
    const times: number[] = []
    for (let index = 1; index <= 40; index++) {
      // Golden-ratio steps jump back and forth across the whole run.
      const ms = Math.round(((index * 0.618_034) % 1) * 600_000)
      const start = performance.now()
      setValue?.call(slider, String(ms * 1000))
      slider.dispatchEvent(new Event('input', { bubbles: true }))
      const expectedTime = (ms / 1000).toFixed(3)
      while (!clock.textContent?.startsWith(expectedTime)) await new Promise(requestAnimationFrame)
      times.push(performance.now() - start)
    }
    return times
  })
}

/** Measures the time from a key press to the frame in which the selected node, n3, appears crashed or up again. */
function timeEdit(page: Page, key: string, crashed: boolean): Promise<number> {
  return page.evaluate(
    async ([key, crashed]) => {
      const node = document.querySelector('[data-node=n3][role=button]')
      const start = performance.now()
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
      while (node?.getAttribute('aria-label')?.includes('crashed') !== crashed) await new Promise(requestAnimationFrame)
      return performance.now() - start
    },
    [key, crashed] as const,
  )
}

/** Measures the time from each keystroke to the second frame after it, while the previous search is still running. */
function timeTyping(page: Page): Promise<number[]> {
  return page.getByRole('textbox', { name: 'Search' }).evaluate(async (input) => {
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set
    const text = 'candidate id n99'
    const times: number[] = []
    for (let length = 1; length <= text.length; length++) {
      const start = performance.now()
      setValue?.call(input, text.slice(0, length))
      input.dispatchEvent(new Event('input', { bubbles: true }))
      await new Promise(requestAnimationFrame)
      await new Promise(requestAnimationFrame)
      times.push(performance.now() - start)
    }
    return times
  })
}

/**
 * Measures the time from Ctrl+K until the palette lists its options. The first measurement includes loading the
 * palette's code.
 */
async function timeOpeningPalette(page: Page): Promise<number[]> {
  const times: number[] = []
  for (let round = 0; round < 5; round++) {
    times.push(
      await page.evaluate(async () => {
        const start = performance.now()
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true, bubbles: true }))
        while (!document.querySelector('dialog[open] [role=option]')) await new Promise(requestAnimationFrame)
        return performance.now() - start
      }),
    )
    await page.keyboard.press('Escape')
    await page.locator('dialog[open]').waitFor({ state: 'detached' })
  }
  return times
}

/** Measures the animation callbacks of 90 frames, during playback with the space-time diagram zoomed out. */
async function timeDiagramFrames(page: Page): Promise<number[]> {
  await page.getByRole('main').getByRole('combobox', { name: 'All views' }).selectOption('spaceTime')
  const diagram = page.getByRole('main').getByRole('application')
  for (let presses = 0; presses < 8; presses++) await diagram.press('-')
  await page.keyboard.press('Space')
  return page.evaluate(async () => {
    const requestFrame = window.requestAnimationFrame.bind(window)
    const times = new Map<number, number>()
    window.requestAnimationFrame = (paint) =>
      requestFrame((t) => {
        const start = performance.now()
        paint(t)
        times.set(t, (times.get(t) ?? 0) + performance.now() - start)
      })
    while (times.size < 90) await new Promise((done) => requestFrame(done))
    return [...times.values()]
  })
}
