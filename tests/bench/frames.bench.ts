// Measures the main thread's work per frame (scripts, style, layout and paint) on a busy stage. It uses CPU time, which
// depends less on the machine's other load. Targets: 5 ms with 50 nodes and 1,000 messages in flight, and 8 ms for the
// largest real patterns at real-time speed. The baseline is a page that only clears a canvas of the same size.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { build, preview } from 'vite'
import { openDesign } from '../../src/designer/openDesign.ts'
import { defaultRun } from '../../src/pattern-api/initialRuns.ts'
import { writeLink } from '../../src/runs/links/link.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { chromiumArgs, findChromium } from '../tools/chromium.ts'
import { measureFrameTimes, quantile, round, SAMPLE_MS } from './frames/frameTimes.ts'
import type { BenchResult } from './run.ts'

const HEAVY_LOAD_QUERY = '&until=5s&at=2s'
const LIGHT_LOAD_QUERY = '&nodes=5&everyMs=200&until=5s&at=2s'

const PARTITIONED_LOG_RUN =
  '#/partitioned-log?partitions=12&consumers=12&producers=3&keys=100&requestRate=500&processingTime=5&until=20s&at=5s'
const RAFT_RUN = '#/consensus?nodes=7&requestRate=20&until=20s&at=2s'
const QUORUM_STORE_RUN = '#/quorum-store?replicas=50&keys=12&requestRate=40&until=20s&at=5s'
/** Playback starts at 3 s, so that it covers the five gossip rounds in which most peers are reached. */
const PEER_TO_PEER_RUN = '#/peer-to-peer?nodes=200&until=20s&at=3s'

/** Projected, with the statechart of a node beside the picture. */
const CHART_SCENARIOS = {
  'projector: a busy queue and a message’s chart': {
    url: '#/message-queue?consumers=10&requestRate=50&serviceTime=150&until=20s&at=2s',
    node: 'queue',
  },
  'projector: Raft, 7 servers, and a server’s chart': { url: RAFT_RUN, node: 's1' },
}

const labScenarios = {
  'baseline: clearing a canvas': null,
  '5 nodes, 50 messages': `#/crowd?variant=plain${LIGHT_LOAD_QUERY}`,
  '50 nodes, 1,000 messages': `?embed#/crowd?variant=plain${HEAVY_LOAD_QUERY}`,
  '… with countdowns': `?embed#/crowd?variant=countdown${HEAVY_LOAD_QUERY}`,
  '… with panels and timeline': `#/crowd?variant=plain${HEAVY_LOAD_QUERY}`,
  '200 nodes, 4,000 messages': `?embed#/crowd?variant=plain&nodes=200${HEAVY_LOAD_QUERY}`,
  'load balancing, opening situation': '#/load-balancing?situation=queue-builds-up&at=100ms',
  'circuit breaker, opening situation': '#/circuit-breaker?situation=opens-and-closes&at=1200ms',
  'Raft, opening situation': '#/consensus?situation=majority-commits&at=400ms',
  'partitioned log, opening situation': '#/partitioned-log?situation=group-falls-behind&at=1s',
  'load balancing, 8 servers, 150 requests per second': '#/load-balancing?servers=8&requestRate=150&until=20s&at=2s',
  'circuit breaker, 80 requests per second': '#/circuit-breaker?requestRate=80&do=fail+60%25+at+service+from+4s&at=2s',
  'Raft, 7 servers, 20 requests per second': RAFT_RUN,
  'partitioned log, 500 records per second, 24 consumers': PARTITIONED_LOG_RUN,
  '… log, stage only': `?embed${PARTITIONED_LOG_RUN}`,
  'quorum store, 50 replicas': QUORUM_STORE_RUN,
  '… store, stage only': `?embed${QUORUM_STORE_RUN}`,
  'peer-to-peer, 200 nodes': PEER_TO_PEER_RUN,
  'design with five tiers, 500 requests per second': await linkToExample('five-tier'),
}

const scenarios: readonly { readonly scenario: string; readonly url: string | null; readonly node?: string }[] = [
  ...Object.entries(labScenarios).map(([scenario, url]) => ({ scenario, url })),
  ...Object.entries(CHART_SCENARIOS).map(([scenario, chart]) => ({ scenario, ...chart })),
]

async function linkToExample(name: string): Promise<string> {
  const file = join(import.meta.dirname, `../../examples/designs/${name}.json`)
  const opened = openDesign(JSON.parse(readFileSync(file, 'utf8')))
  if ('why' in opened) throw new Error(opened.why.en)
  const run = { ...defaultRun(opened.pattern), design: opened.design, until: 10 * US_PER_S }
  return (await writeLink(run, opened.pattern, { atUs: 2 * US_PER_S })).hash
}

export async function measure(): Promise<BenchResult> {
  const configFile = join(import.meta.dirname, 'crowd/vite.config.ts')
  await build({ configFile })
  const server = await preview({ configFile, preview: { port: 0 } })
  const executablePath = await findChromium()
  const browser = await chromium.launch({ args: chromiumArgs, ...(executablePath && { executablePath }) })
  const table: object[] = []
  let baselineMs = 0
  for (const { scenario, url, node } of scenarios) {
    // Bypass the page's content security policy, which would block `waitForFunction`.
    const page = await browser.newPage({
      viewport: { width: 1280, height: 720 },
      bypassCSP: true,
      serviceWorkers: 'block',
    })
    if (url === null) await page.setContent(BASELINE_HTML)
    else await play(page, `${server.resolvedUrls?.local[0]}${url}`)
    if (node) await projectChart(page, node)
    const frameTimes = await measureFrameTimes(browser, page)
    await page.close()
    const median = quantile(frameTimes, 0.5)
    // The first scenario is the baseline.
    baselineMs ||= median
    table.push({
      scenario,
      'p50 (ms per frame)': round(median),
      'ratio to baseline': round(median / baselineMs),
      'p95 (ms per frame)': round(quantile(frameTimes, 0.95)),
      'frames per second': Math.round((frameTimes.length * 1000) / SAMPLE_MS),
    })
  }
  await browser.close()
  await server.close()
  return { name: 'Main-thread CPU time per frame', table }
}

const BASELINE_HTML = `<canvas width="1280" height="640"></canvas><script>
  const context = document.querySelector('canvas').getContext('2d')
  function paint() {
    context.clearRect(0, 0, 1280, 640)
    requestAnimationFrame(paint)
  }
  paint()
</script>`

/** Wraps `Worker` so that `window.simulated` becomes true once the whole run has been simulated. */
const SET_SIMULATED_FLAG_SCRIPT = `
  const { Worker } = window
  window.Worker = class extends Worker {
    constructor(...args) {
      super(...args)
      this.addEventListener('message', ({ data }) => {
        if (data.type === 'trace' && data.done) window.simulated = true
      })
    }
  }
`

/** Opens a run, waits until it is fully simulated, and starts playback. */
async function play(page: Page, url: string): Promise<void> {
  await page.addInitScript(SET_SIMULATED_FLAG_SCRIPT)
  await page.goto(url)
  await page.waitForFunction('window.simulated', undefined, { timeout: 120_000 })
  const playback = page.getByRole('region', { name: 'Playback' })
  // A situation plays at the automatic speed. Other real runs play at real-time speed, which is 0 on the logarithmic slider.
  if (!url.includes('crowd') && !url.includes('situation=')) {
    await playback.getByRole('button', { name: 'Speed' }).click()
    await playback.getByRole('slider', { name: 'Speed' }).fill('0')
  }
  await playback.getByRole('button', { name: 'Play', exact: true }).click()
  await playback.getByRole('button', { name: 'Pause', exact: true }).waitFor()
}

/** Projects the run, which goes on playing, and opens the statechart of a node. */
async function projectChart(page: Page, node: string): Promise<void> {
  await page.keyboard.press('Shift+P')
  await page.locator(`[data-slide-state] [data-node="${node}"]`).press('Enter')
  await page.getByRole('menuitem', { name: /^Statechart of / }).press('Enter')
  await page.locator('[data-slide-state=playing] [data-box]').first().waitFor()
}
