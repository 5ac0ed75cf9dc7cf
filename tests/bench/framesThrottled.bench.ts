// Plays each lab's opening as a cheap laptop would: without a GPU, and with the processor throttled four times. The target
// is 30 frames per second. It measures the built page, and with `--against` that of another checkout, in turn.
import { join } from 'node:path'
import { type Browser, chromium } from '@playwright/test'
import { mean } from 'd3-array'
import { preview } from 'vite'
import { registry } from '../../src/patterns/registry.ts'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import { measureFrameTimes, round, SAMPLE_MS } from './frames/frameTimes.ts'
import { measureInTurn } from './inTurn.ts'
import type { BenchResult, Options } from './run.ts'

const SLOWDOWN = 4

interface Sample {
  readonly ms: number
  readonly fps: number
}

export async function measure({ against, pattern }: Options): Promise<BenchResult> {
  const roots = [join(import.meta.dirname, '../..'), ...(against ? [against] : [])]
  const servers = await Promise.all(roots.map((root) => preview({ root, configFile: false, preview: { port: 0 } })))
  const sites = servers.map(({ resolvedUrls }) => resolvedUrls?.local[0])
  const executablePath = await findChromium()
  const args = [...chromiumArgs, '--disable-gpu']
  const browser = await chromium.launch({ args, ...(executablePath && { executablePath }) })
  const table: object[] = []
  for (const id of pattern ?? registry.map((entry) => entry.id)) {
    const frameTimes = await measureInTurn(sites, 1, (site) => playOpening(browser, `${site}#/${id}`))
    const [own, other] = frameTimes.map(summarize) as [Sample, Sample?]
    const comparison = other && { 'other ms': other.ms, 'other fps': other.fps, ratio: (own.ms / other.ms).toFixed(2) }
    table.push({ id, ...own, ...comparison })
  }
  await browser.close()
  for (const server of servers) await server.close()
  return { name: `Mean main-thread time per frame, throttled ${SLOWDOWN} times`, table }
}

async function playOpening(browser: Browser, url: string): Promise<readonly number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
  await page.goto(url)
  await page.locator('[data-stage] svg[data-eases]').first().waitFor()
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN })
  const frameTimes = await measureFrameTimes(browser, page)
  await page.close()
  return frameTimes
}

function summarize(rounds: readonly (readonly number[])[]): Sample {
  const frameTimes = rounds.flat()
  const fps = Math.round((frameTimes.length * 1000) / (rounds.length * SAMPLE_MS))
  return { ms: round(mean(frameTimes) ?? Number.NaN), fps }
}
