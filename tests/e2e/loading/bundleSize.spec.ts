// The initial download contains little JavaScript and no pattern code. The rest loads lazily, and the page recovers if
// it fails to load.

import { readdirSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import type { APIRequestContext } from '@playwright/test'
import { SCREENS } from '../../../build/chunks.ts'
import { exerciseCards, loadExercise } from '../../../src/exercises/registry.ts'
import { resolveSettings } from '../../../src/pattern-api/settings.ts'
import { readAnswer } from '../../exercises/answers.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { patterns } from '../support/names.ts'

/** The size limits are for gzipped code, in units of 1,000 bytes. */
const MAX_PAGE_KB = 142
/** What the worker adds to the page’s initial JavaScript, part of which it shares. */
const MAX_WORKER_KB = 42

const MAX_SCRIPTS_PER_SCREEN = 16
/** Counts the page, its simulation's worker and what it preloads, but not the service worker's offline copy. */
const MAX_START_PAGE_REQUESTS = 60

/** Strings that occur only in CodeMirror, and only in QuickJS. */
const EDITOR_MARKER = 'cm-scroller'
const SANDBOX_MARKER = 'QTS_NewRuntime'
/** Likewise for the designer's own code, React Flow, the YAML reader and Zod. */
const DESIGNER_MARKERS = [
  'hotKeyPercent',
  'mustSurvive',
  'faultlineSavedDesign',
  'react-flow__',
  'YAMLParseError',
  'ZodError',
]

test.use({ preloads: true })

test('the initial JavaScript is small and contains no pattern code', async ({ page, request, baseURL }) => {
  const html = await (await request.get('.')).text()
  const scripts = [...html.matchAll(/<(?:script|link rel="modulepreload")[^>]* (?:src|href)="([^"]+)"/g)]
  const initialModules = await fetchAll(
    request,
    scripts.map(([, path]) => new URL(path as string, baseURL).href),
  )
  expect(initialModules.size).toBeGreaterThan(0)
  const largestModules = [...initialModules].sort(([, a], [, b]) => gzipKb(b) - gzipKb(a)).slice(0, 5)
  const largestSummary = largestModules
    .map(([url, code]) => `${url.split('/').at(-1)} ${gzipKb(code).toFixed(1)} kB`)
    .join(', ')
  const initialCode = [...initialModules.values()]
  const pageKb = initialCode.reduce((sum, code) => sum + gzipKb(code), 0)
  console.log(`before a pattern is opened: ${pageKb.toFixed(1)} kB of JavaScript (gzip)`)
  expect(
    pageKb,
    `Use lazyComponent for code that is not needed at startup. Largest modules: ${largestSummary}`,
  ).toBeLessThan(MAX_PAGE_KB)

  const allCode = [...readChunks().values()]
  for (const pattern of patterns.values()) {
    const { claims, situations } = pattern
    const nodeNames = situations.flatMap(({ variant, parameters, seed }) =>
      pattern
        .topology(resolveSettings(pattern, variant, parameters), variant, seed)
        .nodes.flatMap(({ id, name }) => [name?.en ?? id, name?.inSentence?.en ?? id]),
    )
    // Use only texts with no characters that the bundler would escape, and no numbers or names, which may be inserted.
    const patternTexts = [
      ...claims.map(({ sentence }) => sentence.en),
      ...situations.map(({ summary }) => summary.en),
    ].filter(
      (text) =>
        /^[a-z ,.:;-]+$/i.test(text) && !nodeNames.some((name) => text.toLowerCase().includes(name.toLowerCase())),
    )
    expect(patternTexts.filter((text) => initialCode.some((code) => code.includes(text)))).toEqual([])
    // As a control, the same texts must be found somewhere in the build.
    expect(patternTexts.filter((text) => !allCode.some((code) => code.includes(text)))).toEqual([])
  }

  const worker = page.waitForEvent('worker')
  await labOf(page).open('#/leader-election')
  const workerModules = await fetchAll(request, [(await worker).url()])
  const workerKb = [...workerModules].reduce(
    (sum, [url, code]) => sum + (initialModules.has(url) ? 0 : gzipKb(code)),
    0,
  )
  console.log(`the worker: ${workerKb.toFixed(1)} kB`)
  expect(workerKb).toBeLessThan(MAX_WORKER_KB)
  for (const marker of [EDITOR_MARKER, SANDBOX_MARKER]) {
    expect([...initialCode, ...workerModules.values()].some((code) => code.includes(marker))).toBe(false)
    expect(allCode.some((code) => code.includes(marker))).toBe(true)
  }
})

test('each screen loads in a few requests', async ({ request, baseURL }) => {
  const names = [...readChunks().keys()]
  for (const screen of SCREENS) {
    const chunks = names.filter((name) => name.startsWith(`${screen.name}-`))
    expect(chunks, screen.name).toHaveLength(1)
    const scripts = await fetchAll(request, [new URL(`assets/${chunks[0]}`, baseURL).href])
    expect(scripts.size, screen.name).toBeLessThanOrEqual(MAX_SCRIPTS_PER_SCREEN)
  }
})

test('the start page makes few requests, and neither it, its search nor a lab fetches the designer', async ({
  page,
  context,
}) => {
  const fetched: string[] = []
  context.on('request', (request) => fetched.push(request.url().split('/').at(-1) ?? ''))
  await page.goto('./#/')
  await expect(page.getByRole('button', { name: 'Crash a server' })).toBeEnabled()
  await expect.poll(() => fetched.join()).toContain(',WalkthroughPlayer-')
  // The worker finds the page's files in the browser's cache.
  const { size } = new Set(fetched)
  console.log(`the start page: ${size} requests`)
  expect(size, fetched.join(' ')).toBeLessThanOrEqual(MAX_START_PAGE_REQUESTS)
  await page.keyboard.press('/')
  await page.getByRole('combobox').fill('system design')
  await expect(page.getByRole('option').first()).toContainText('Design a system')
  await page.keyboard.press('Escape')
  await labOf(page).open('#/saga?at=1s')
  // This chunk is among the last to be preloaded.
  await expect.poll(() => fetched.join()).toContain('CompareCharts-')

  const chunks = [...readChunks()]
  for (const marker of DESIGNER_MARKERS) {
    const names = chunks.filter(([, code]) => code.includes(marker)).map(([name]) => name)
    expect(names, marker).not.toEqual([])
    expect(
      names.filter((name) => fetched.includes(name)),
      marker,
    ).toEqual([])
  }
})

test('no script that the page can load contains the sandbox', () => {
  const chunks = readChunks()
  const pageCode = [readFileSync('dist/index.html', 'utf8')]
  const unvisited = new Set([...chunks.keys()].filter((name) => !name.startsWith('simulation.worker')))
  // Follows every mention of a chunk's name, which covers both static and dynamic imports.
  for (const code of pageCode)
    for (const [name] of code.matchAll(/[\w.-]+\.js\b/g))
      if (unvisited.delete(name)) pageCode.push(chunks.get(name) ?? '')
  expect(pageCode.some((code) => code.includes(EDITOR_MARKER))).toBe(true)
  expect(pageCode.some((code) => code.includes(SANDBOX_MARKER))).toBe(false)
})

test('the build contains the templates of the exercises, but not their answers', async () => {
  const allCode = [...readChunks().values()].join()
  const linesOf = (code: string) => code.split('\n').flatMap((line) => (line.trim().length > 30 ? [line.trim()] : []))
  for (const { id } of exerciseCards) {
    const template = (await loadExercise(id))?.template.en ?? ''
    // The build holds a comment's text apart from its slashes.
    expect(linesOf(template.replaceAll('// ', '')).some((line) => allCode.includes(line))).toBe(true)
    for (const file of ['solution.js', 'alternative.ts'] as const) {
      const ownLines = linesOf(readAnswer(id, file)).filter((line) => !template.includes(line))
      const lines = sample(ownLines, 12)
      // A hint may quote a line or two.
      expect(lines.filter((line) => allCode.includes(line)).length, `${id}/${file}`).toBeLessThan(lines.length / 3)
    }
  }
})

// The bundler's loader makes the second request, so an update of Vite can break this.
for (const kind of ['js', 'css']) {
  test(`shows an error if a screen’s ${kind} fails to load, and recovers on retry`, async ({ page, pageErrors }) => {
    const lab = labOf(page)
    const chunk = `**/Lab-*.${kind}`
    await page.route(chunk, (route) => route.abort())
    await page.goto('./#/leader-election')
    await expect(page.getByRole('alert')).toHaveText(lab.labels.loading.failed)

    await page.unroute(chunk)
    await page.getByRole('button', { name: lab.labels.page.retry }).click()
    await lab.waitForSimulation()
    await expect(page.getByRole('banner')).toHaveCSS('display', 'flex')
    expect(pageErrors.filter((error) => !/Lab|net::ERR_FAILED/.test(error))).toEqual([])
    pageErrors.length = 0
  })
}

test('shows an error if a dialog fails to load, and recovers on retry', async ({ page, pageErrors }) => {
  const lab = labOf(page)
  const chunk = '**/HelpDialog-*.js'
  await page.route(chunk, (route) => route.abort())
  await lab.open('#/saga')
  await lab.chooseFromMenu(lab.labels.topBar.help)
  await expect(lab.notices.getByRole('alert')).toHaveText(lab.labels.loading.failed)

  await page.unroute(chunk)
  await lab.chooseFromMenu(lab.labels.topBar.help)
  await expect(lab.dialog).toBeVisible()
  // Ignore the errors about this chunk, however many there are. It is requested at least twice: once as a prefetch and
  // once on the click.
  expect(pageErrors.filter((error) => !/HelpDialog|net::ERR_FAILED/.test(error))).toEqual([])
  pageErrors.length = 0
})

/** Returns the code of every script in the build, by file name. */
function readChunks(): Map<string, string> {
  const names = readdirSync('dist/assets').filter((name) => name.endsWith('.js'))
  return new Map(names.map((name) => [name, readFileSync(`dist/assets/${name}`, 'utf8')]))
}

function gzipKb(code: string): number {
  return gzipSync(code).length / 1000
}

/** Fetches these modules and their static imports recursively. Returns the code by URL. */
async function fetchAll(request: APIRequestContext, urls: readonly string[]): Promise<Map<string, string>> {
  const fetched = new Map<string, string>()
  const queue = [...urls]
  for (let url = queue.pop(); url !== undefined; url = queue.pop()) {
    if (fetched.has(url)) continue
    const code = await (await request.get(url)).text()
    fetched.set(url, code)
    for (const [, path] of code.matchAll(/\b(?:import|from)\s*"(\.[^"]+)"/g)) {
      queue.push(new URL(path as string, url).href)
    }
  }
  return fetched
}
