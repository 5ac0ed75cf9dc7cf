// How soon the built page answers, in a browser. Wanted: a message in motion 1.5 s after a first visit begins; any change in
// a run of ten minutes seen after 100 ms; letters typed into its log, and the palette, after 50 ms.
import { type Browser, chromium, type Page } from '@playwright/test'
import { build, preview } from 'vite'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import type { Measured } from './run.ts'

const OUT = '.cache/bench'
const TEN_MINUTES = '#/leader-election?variant=raft&seed=1&until=600s'
const CROWDED = '#/leader-election?variant=raft&nodes=9&heartbeatInterval=5&seed=1&until=10s&at=5s'
const PATIENCE = { timeout: 600_000 }

export async function measure(): Promise<Measured> {
  await build({ logLevel: 'warn', build: { outDir: OUT } })
  const server = await preview({ build: { outDir: OUT }, preview: { host: '127.0.0.1', port: 0 } })
  const address = server.resolvedUrls?.local[0] ?? ''
  const executablePath = await findChromium()
  const browser = await chromium.launch({ args: chromiumArgs, ...(executablePath && { executablePath }) })
  const table = [
    row('a first visit to a run sees a message move', await firstMotions(browser, address)),
    ...(await inTenMinutes(await opened(browser, address + TEN_MINUTES))),
    row('a frame with thousands of messages in the diagram', await frames(await opened(browser, address + CROWDED))),
  ]
  await browser.close()
  await server.close()
  return { name: 'The page', table }
}

function row(what: string, times: readonly number[]): object {
  const sorted = [...times].sort((a, b) => a - b)
  const round = (ms = Number.NaN) => Math.round(ms * 10) / 10
  return { what, 'median (ms)': round(sorted[sorted.length >> 1]), 'worst (ms)': round(sorted.at(-1)) }
}

async function blank(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, locale: 'en', serviceWorkers: 'block' })
  page.setDefaultTimeout(PATIENCE.timeout)
  // What runs this file names functions with a helper that pages do not have.
  await page.addInitScript('globalThis.__name = (named) => named')
  return page
}

/** A page whose run is simulated to its end, and stands. */
async function opened(browser: Browser, address: string): Promise<Page> {
  const page = await blank(browser)
  await page.goto(address)
  const playback = page.getByRole('region', { name: 'Playback' })
  const pause = playback.getByRole('button', { name: 'Pause', exact: true })
  await pause.or(playback.getByRole('button', { name: 'Play', exact: true })).waitFor()
  if (await pause.isVisible()) await pause.click()
  await page.getByText('simulating').waitFor({ state: 'hidden' })
  return page
}

/** From the navigation of somebody who has never been here to the frame after one in which a message moved. */
async function firstMotions(browser: Browser, address: string): Promise<number[]> {
  const times: number[] = []
  for (let round = 0; round < 3; round++) {
    const page = await blank(browser)
    await page.addInitScript(() => {
      const stamp = CanvasRenderingContext2D.prototype.drawImage
      let first = ''
      CanvasRenderingContext2D.prototype.drawImage = function (...parts: unknown[]) {
        const place = parts.slice(1, 3).join()
        if (this.canvas.isConnected) {
          first ||= place
          if (place !== first) requestAnimationFrame((t) => document.documentElement.setAttribute('data-moved', `${t}`))
        }
        return Reflect.apply(stamp, this, parts)
      }
    })
    await page.goto(`${address}#/leader-election`)
    times.push(Number(await page.locator('[data-moved]').getAttribute('data-moved')))
    await page.close()
  }
  return times
}

async function inTenMinutes(page: Page): Promise<object[]> {
  const scrubs = row('the playhead moved anywhere in ten minutes', await scrubTimes(page))
  await page.locator('[data-node=n3][role=button]').click()
  const crashes: number[] = []
  for (const seconds of [120, 299, 400, 450, 590]) {
    await page.getByRole('slider', { name: 'Playhead' }).fill(`${seconds * 1_000_000}`)
    crashes.push(await changeTime(page, 'c', true), await changeTime(page, 'z', false))
  }
  await page.getByRole('tab', { name: 'Log' }).click()
  await page.getByRole('textbox', { name: 'Search' }).waitFor()
  const letters = row('a letter typed into its log', await typingTimes(page))
  const palette = row('the palette opened', await openingTimes(page))
  return [scrubs, row('a crash at the playhead, and its undoing', crashes), letters, palette]
}

/** From moving the playhead to the frame after the clock shows the new time. */
function scrubTimes(page: Page): Promise<number[]> {
  return page.evaluate(async () => {
    const slider = document.querySelector<HTMLInputElement>('input[aria-label="Playhead"]')
    const clock = document.querySelector('[role=timer]')
    if (!slider || !clock) throw new Error('There is no playhead or no clock.')
    const write = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set
    const times: number[] = []
    for (let index = 1; index <= 40; index++) {
      // Golden-ratio steps reach every part of the run, forth and back.
      const ms = Math.round(((index * 0.618_034) % 1) * 600_000)
      const start = performance.now()
      write?.call(slider, String(ms * 1000))
      slider.dispatchEvent(new Event('input', { bubbles: true }))
      const wanted = (ms / 1000).toFixed(3)
      while (!clock.textContent?.startsWith(wanted)) await new Promise(requestAnimationFrame)
      times.push(performance.now() - start)
    }
    return times
  })
}

/** From the key to the frame after the selected node n3 is seen crashed, or up again. */
function changeTime(page: Page, key: string, crashed: boolean): Promise<number> {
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

/** From each letter to the second frame after it, while the rows of the one before are still being looked for. */
function typingTimes(page: Page): Promise<number[]> {
  return page.getByRole('textbox', { name: 'Search' }).evaluate(async (input) => {
    const write = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set
    const text = 'candidate id n99'
    const times: number[] = []
    for (let length = 1; length <= text.length; length++) {
      const start = performance.now()
      write?.call(input, text.slice(0, length))
      input.dispatchEvent(new Event('input', { bubbles: true }))
      await new Promise(requestAnimationFrame)
      await new Promise(requestAnimationFrame)
      times.push(performance.now() - start)
    }
    return times
  })
}

/** The first time its code has to come. */
async function openingTimes(page: Page): Promise<number[]> {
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

/** What the page's animation callbacks take in each of 90 frames, playing, with the diagram zoomed out. */
async function frames(page: Page): Promise<number[]> {
  await page.getByRole('main').getByRole('radio', { name: 'Space-time', exact: true }).check({ force: true })
  const diagram = page.getByRole('main').getByRole('application')
  for (let times = 0; times < 8; times++) await diagram.press('-')
  await page.keyboard.press('Space')
  return page.evaluate(async () => {
    const real = window.requestAnimationFrame.bind(window)
    const times = new Map<number, number>()
    window.requestAnimationFrame = (paint) =>
      real((t) => {
        const start = performance.now()
        paint(t)
        times.set(t, (times.get(t) ?? 0) + performance.now() - start)
      })
    while (times.size < 90) await new Promise((done) => real(done))
    return [...times.values()]
  })
}
