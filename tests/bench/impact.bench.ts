// Measures, in the built page, the wall-clock time from a crash to its answer, and the main thread's time per frame
// while the run plays on. It covers each lab's “Your turn”, a heavy load, and the end of a long run, which BENCH_MINUTES
// shortens. With `--against`, it measures another checkout's page too, in turn.
import { join } from 'node:path'
import { type Browser, chromium, type Page } from '@playwright/test'
import { mean, median } from 'd3-array'
import { preview } from 'vite'
import { yourTurnOf } from '../../src/pattern-api/initialRuns.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { registry } from '../../src/patterns/registry.ts'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import { measureFrameTimes, round } from './frames/frameTimes.ts'
import { measureInTurn } from './inTurn.ts'
import type { BenchResult, Options } from './run.ts'

const LONG_RUN_S = 60 * Number(process.env.BENCH_MINUTES ?? 60)
const DEMANDING_RUNS = {
  '500 requests per second':
    'partitioned-log?partitions=12&consumers=12&producers=3&keys=100&requestRate=500&processingTime=5&until=30s&at=10s',
  'the end of a long run': `leader-election?variant=raft&until=${LONG_RUN_S}s&at=${LONG_RUN_S - 20}s`,
}
/** The time that a user takes between selecting a node and crashing it. */
const REACTION_MS = 700
const TIMEOUT_MS = 600_000

interface Sample {
  readonly answer: number
  readonly frame: number
}

export async function measure({ against, pattern }: Options): Promise<BenchResult> {
  const roots = [join(import.meta.dirname, '../..'), ...(against ? [against] : [])]
  const servers = await Promise.all(roots.map((root) => preview({ root, configFile: false, preview: { port: 0 } })))
  const executablePath = await findChromium()
  const browser = await chromium.launch({ args: chromiumArgs, ...(executablePath && { executablePath }) })
  async function compare(link: string): Promise<Sample[]> {
    const sides = await measureInTurn(servers, 1, ({ resolvedUrls }) =>
      crashAndPlay(browser, `${resolvedUrls?.local[0]}#/${link}`),
    )
    return sides.map((samples) => ({
      answer: Math.round(mean(samples, ({ answer }) => answer) ?? Number.NaN),
      frame: round(mean(samples, ({ frame }) => frame) ?? Number.NaN),
    }))
  }
  const labs = new Map<string, Sample[]>()
  for (const id of pattern ?? registry.map((entry) => entry.id)) labs.set(id, await compare(await yourTurnLinkOf(id)))
  const medians = roots.map((_, side) => ({
    answer: median(labs.values(), (samples) => samples[side]?.answer) ?? Number.NaN,
    frame: median(labs.values(), (samples) => samples[side]?.frame) ?? Number.NaN,
  }))
  const rows = new Map([...labs, ['median', medians]])
  for (const [name, link] of Object.entries(DEMANDING_RUNS)) rows.set(name, await compare(link))
  await browser.close()
  for (const server of servers) await server.close()
  const table = [...rows].map(([run, [own, other]]) => ({
    run,
    ...own,
    ...(other && { 'other answer': other.answer, 'other frame': other.frame }),
  }))
  return { name: 'From a crash to its answer, and the mean time per frame afterwards (ms)', table }
}

/** It opens paused, a quarter of the way through. */
async function yourTurnLinkOf(id: string): Promise<string> {
  const pattern = await loadPattern(id)
  if (!pattern) throw new Error(`There is no pattern “${id}”.`)
  const situation = yourTurnOf(pattern)
  return `${id}?situation=${situation?.id}&at=${Math.round((situation?.untilMs ?? 0) / 4)}ms`
}

async function crashAndPlay(browser: Browser, url: string): Promise<Sample> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en', serviceWorkers: 'block' })
  page.setDefaultTimeout(TIMEOUT_MS)
  await page.goto(url)
  await selectFirstNode(page)
  await page.getByRole('region', { name: 'Playback' }).getByRole('button', { name: 'Play', exact: true }).click()
  // Both start at the crash, so that two versions are measured over the same frames, however soon they answer.
  const [frameTimes, answer] = await Promise.all([measureFrameTimes(browser, page), page.evaluate(timeAnswer)])
  await page.close()
  return { answer, frame: mean(frameTimes) ?? Number.NaN }
}

/** The network has the same nodes in every lab. The picture is what a user then watches. */
async function selectFirstNode(page: Page): Promise<void> {
  const views = page.getByRole('combobox', { name: 'All views' })
  await views.selectOption('topology')
  await page.locator('[role=button][data-node]').first().press('Enter')
  await views.selectOption('overview')
  await page.getByText('simulating').waitFor({ state: 'hidden' })
  await page.waitForLoadState('networkidle')
  await page.waitForTimeout(REACTION_MS)
}

/** Runs in the page. The second selector is for release 1.2.0, whose “Too early” counts as an answer. */
function timeAnswer(): Promise<number> {
  const answer =
    '[data-level][aria-busy=false], [data-impact]:not([data-impact=comparing], [data-impact=watching], [data-impact=noFault])'
  return new Promise((resolve, reject) => {
    const start = performance.now()
    const observer = new MutationObserver(() => {
      if (!document.querySelector(answer)) return
      observer.disconnect()
      resolve(performance.now() - start)
    })
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ['aria-busy', 'data-impact'] })
    setTimeout(() => reject(new Error(`No answer in ${location.hash}`)), 120_000)
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'c', bubbles: true }))
  })
}
