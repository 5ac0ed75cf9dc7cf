// Times the first picture of a first visit on a slow connection: when it shows, and when it first moves. It measures the
// built page, and with `--against` that of another checkout, in turn, so that a busy machine slows both alike.
import { join } from 'node:path'
import { type Browser, chromium } from '@playwright/test'
import { median } from 'd3-array'
import { serve } from '../../src/cli/staticServer.ts'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import { startSlowLink } from './firstPicture/slowLink.ts'
import { measureInTurn } from './inTurn.ts'
import type { BenchResult, Options } from './run.ts'

const CONNECTION = { bitsPerSecond: 1_600_000, latencyMs: 150 }
const ROUNDS = 5

/** In ms from the start of the navigation, and in kB received by the time the picture moves. */
interface Visit {
  readonly shows: number
  readonly moves: number
  readonly kB: number
}

export async function measure({ against, pattern = ['consensus'] }: Options): Promise<BenchResult> {
  const roots = [join(import.meta.dirname, '../..'), ...(against ? [against] : [])]
  const servers = await Promise.all(roots.map((root) => serve(join(root, 'dist'), { port: 0, isPublic: false })))
  const executablePath = await findChromium()
  const browser = await chromium.launch({ args: chromiumArgs, ...(executablePath && { executablePath }) })
  const table: object[] = []
  for (const hash of ['#/', ...pattern.map((id) => `#/${id}`)]) {
    const builds = await measureInTurn(servers, ROUNDS, ({ localUrl }) => visit(browser, localUrl, hash))
    for (const [index, visits] of builds.entries()) {
      const root = roots[index]
      const middle = (key: keyof Visit) => Math.round(median(visits, (times) => times[key]) ?? Number.NaN)
      table.push({ hash, root, 'shows (ms)': middle('shows'), 'moves (ms)': middle('moves'), kB: middle('kB') })
    }
  }
  await browser.close()
  for (const server of servers) server.close()
  return { name: 'The first picture at 1.6 Mb/s with 150 ms of latency, in the median visit', table }
}

async function visit(browser: Browser, site: string, hash: string): Promise<Visit> {
  const link = await startSlowLink(site, CONNECTION)
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en', serviceWorkers: 'block' })
  await page.goto(link.url + hash, { waitUntil: 'commit' })
  const times = await page.evaluate(watchPicture)
  const kB = link.bytesSent() / 1000
  await page.close()
  link.close()
  return { ...times, kB }
}

/** Runs in the page. Looks at every frame for a still or a live picture, and then for a change while it plays. */
async function watchPicture(): Promise<Omit<Visit, 'kB'>> {
  const frameWhere = async (holds: () => unknown) => {
    while (!holds()) await new Promise(requestAnimationFrame)
    return performance.now()
  }
  const shows = await frameWhere(() => document.querySelector(':is([data-still=true], svg[data-eases]) path'))
  const playing = () => document.querySelector('svg[data-eases=true]')?.innerHTML
  await frameWhere(playing)
  const first = playing()
  return { shows, moves: await frameWhere(() => playing() !== first) }
}
