// Offline use and updates. Each test starts its own server and really stops it, because Playwright's offline mode would
// still let the HTTP cache respond.
import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import type { Page } from '@playwright/test'
import { writeServiceWorker } from '../../../build/offline.ts'
import { exerciseTexts } from '../../../src/app/learn/exercise/texts.ts'
import { offlineTexts } from '../../../src/app/ui/offline/texts.ts'
import { MIME_TYPES } from '../../../src/cli/staticServer.ts'
import { SERVICE_WORKER } from '../../../src/offline/protocol.ts'
import { dropFile } from '../support/dropFile.ts'
import { test as base, expect } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const BASE_PATH = '/~ada/faultline/'
/** Moodle serves a resource under any revision number, and raises the number in its links at each save. */
const moodlePath = (revision: number) => `/pluginfile.php/4021/mod_resource/content/${revision}/`
const RUN = '#/leader-election?variant=raft&seed=1&until=5s&at=2s'

interface TestSite {
  readonly origin: string
  /** The folder served under each base path. */
  readonly folders: Map<string, string>
  /** Paths that get a login page instead of the file, as behind a captive portal. */
  readonly intercepted: Set<string>
  readonly requests: string[]
  stop(): void
}

const test = base.extend<{ site: TestSite }>({
  site: async ({ pageErrors }, use) => {
    const folders = new Map([[BASE_PATH, 'dist']])
    const intercepted = new Set<string>()
    const requests: string[] = []
    const server = createServer(({ url = '' }, response) => {
      const [basePath = '', folder = ''] = [...folders].find(([path]) => url.startsWith(path)) ?? []
      const path = url.slice(basePath.length) || 'index.html'
      requests.push(path)
      // Redirect index.html to its folder, as some static hosts do.
      if (url.endsWith('/index.html')) return response.writeHead(301, { Location: basePath }).end()
      if (intercepted.has(path)) return response.end('Please log in')
      if (!folder || !existsSync(join(folder, path))) return response.writeHead(404).end('Another site')
      response.writeHead(200, {
        'Content-Type': MIME_TYPES[extname(path)],
        'Cache-Control': 'no-store',
        Vary: 'Origin',
      })
      return response.end(readFileSync(join(folder, path)))
    })
    await once(server.listen(0, 'localhost'), 'listening')
    const origin = `http://localhost:${(server.address() as AddressInfo).port}`
    const stop = () => server.close().closeAllConnections()
    await use({ origin, folders, intercepted, requests, stop })
    stop()
    // Ignore the errors from the update check and the favicon, which fail once the server is gone. Any other missing
    // file still produces an error that names it.
    const expectedErrors = /service-worker\.js|fetching the script|Failed to load resource|favicon\.svg/
    pageErrors.splice(0, pageErrors.length, ...pageErrors.filter((error) => !expectedErrors.test(error)))
  },
})

test.use({ serviceWorkers: 'allow', preloads: true })

test('an interrupted download resumes, and the app then works without the server', async ({
  page,
  site,
  pageErrors,
}) => {
  const assets = readdirSync('dist/assets').map((name) => `assets/${name}`)
  site.intercepted.add('favicon.svg')
  await page.goto(`${site.origin}${BASE_PATH}#/`)
  await expect.poll(() => site.requests).toContain('licences.txt')
  await expect.poll(() => isInstalling(page)).toBe(false)
  await expect(page.getByText(offlineTexts.incomplete.en)).toBeVisible()

  site.intercepted.clear()
  site.requests.length = 0
  await reconnect(page)
  await expect(page.getByText(offlineTexts.saved.en)).toBeVisible()
  // Only the files that were in flight may be requested again.
  expect(site.requests.filter((path) => assets.includes(path)).length).toBeLessThan(3)

  site.stop()
  await page.goto(`${site.origin}${BASE_PATH}#/saga?at=1s`)
  await labOf(page).waitForSimulation()
  await labOf(page).selectLanguage('FR')
  await page.reload()
  const lab = labOf(page, 'fr')
  await lab.waitForSimulation()
  // A plain HTML lesson is not saved, and leads to the live one.
  await page.goto(`${site.origin}${BASE_PATH}lessons/fr/saga.html`)
  await expect(page.getByRole('article', { name: lab.labels.panels.lesson })).toContainText('compensation')
  // The service worker tried the stopped server first.
  pageErrors.splice(0, pageErrors.length, ...pageErrors.filter((error) => !error.endsWith('lessons/fr/saga.html')))
  // A shared link needs neither the server nor its page.
  await page.goto(`${site.origin}${BASE_PATH}share/fr/lab/rate-limiter.html#/rate-limiter?exercise=token-bucket`)
  await expect(page.getByText(exerciseTexts.fr.mark(10))).toBeAttached()
  await page.goto(`${site.origin}${BASE_PATH}#/glossary/retry-storm`)
  await expect(page.getByRole('link', { name: 'Tempête de retries' })).toBeInViewport()
  await page.goto(`${site.origin}${BASE_PATH}#/designer`)
  await page.getByRole('button', { name: 'Petite boutique' }).click()
  await expect(page.getByRole('group', { name: 'Expédition × 2', exact: true })).toBeVisible()
  await page.getByRole('tab', { name: 'Exécuter' }).click()
  await lab.waitForSimulation()
  expect(await listCachedFiles(page)).toEqual(expect.arrayContaining(assets.map((path) => BASE_PATH + path)))
})

test('an update waits for the user, keeps the run, and does not affect other tabs or installations @exhaustive', async ({
  page,
  context,
  site,
}) => {
  const lab = labOf(page)
  const otherTab = await context.newPage()
  await otherTab.goto(`${site.origin}${BASE_PATH}favicon.svg`)
  // Create a cache that belongs to another installation, in a subfolder of this one. The update must not delete it.
  const otherCopyCache = `faultline ${site.origin}${BASE_PATH}last-year/ 1`
  await otherTab.evaluate(async (name) => void (await caches.open(name)), otherCopyCache)
  await otherTab.goto(`${site.origin}${BASE_PATH}#/`)
  await expect(otherTab.getByText(offlineTexts.saved.en)).toBeVisible()

  site.folders.set(BASE_PATH, await buildNextVersion(test.info().outputPath('next')))
  site.requests.length = 0
  await page.goto(site.origin + BASE_PATH + RUN)
  // The crash comes first because it loads scripts, and Chromium postpones an update while the old worker serves files.
  await lab.waitForSimulation()
  await lab.pictureParts.getByRole('button', { name: /^n2, / }).press('Enter')
  await page.keyboard.press('c')
  await expect(lab.marker('crash n2 at 2s')).toBeVisible()
  const update = page.getByRole('button', { name: offlineTexts.update.en })
  await expect(update).toBeVisible()
  expect(site.requests.filter((path) => path.startsWith('assets/'))).toEqual(['assets/next.js'])
  await expect(page.locator('html')).not.toHaveAttribute('data-version')

  // The notice is read in the page, because the reload usually follows within milliseconds.
  const notice = await update.evaluate(async (button: HTMLElement) => {
    const { parentElement } = button
    button.click()
    await Promise.resolve()
    return parentElement?.textContent
  })
  expect(notice).toBe(offlineTexts.updating.en)
  await expect(page.locator('html')).toHaveAttribute('data-version', 'next')
  await expect(lab.marker('crash n2 at 2s')).toBeVisible()
  await expect(update).toHaveCount(0)

  // The other tab stays on the old version, and can still load a lesson that the new version and the server lack.
  await otherTab.goto(`${site.origin}${BASE_PATH}#/saga?at=1s`)
  await labOf(otherTab).selectLanguage('FR')
  await labOf(otherTab, 'fr').openLesson()
  await expect(otherTab.getByRole('article')).toContainText('compensation')
  await expect(otherTab.getByRole('button', { name: offlineTexts.update.fr })).toBeVisible()
  await expect(otherTab.locator('html')).not.toHaveAttribute('data-version')

  // The page itself asks before an update discards a marking, even from another screen.
  await otherTab.goto(`${site.origin}${BASE_PATH}#/marking`)
  await expect(otherTab.getByRole('button', { name: 'Choisir un fichier' })).toBeVisible()
  await dropFile(otherTab, 'class.txt', 'Ada King #/leader-election?challenge=two-leaders')
  await otherTab.getByRole('checkbox', { name: /deux leaders/ }).check()
  await otherTab.goto(`${site.origin}${BASE_PATH}#/`)
  await otherTab.getByRole('button', { name: offlineTexts.update.fr }).click()
  const question = otherTab.getByRole('dialog', { name: /^Enregistrer la correction/ })
  await question.getByRole('button', { name: 'Annuler' }).click()
  await expect(otherTab.getByRole('row', { name: /^Ada King/ })).toContainText('Réponse manquante')
  await otherTab.getByRole('button', { name: offlineTexts.update.fr }).click()
  await question.getByRole('button', { name: 'Ne pas enregistrer' }).click()
  await expect(otherTab.locator('html')).toHaveAttribute('data-version', 'next')

  await otherTab.close()
  const cacheNames = () => reconnect(page).then(() => page.evaluate(() => caches.keys()))
  await expect
    .poll(cacheNames)
    .toEqual([otherCopyCache, expect.stringContaining(`faultline ${site.origin}${BASE_PATH} `)])

  // Once Faultline is removed from the server, its service worker unregisters itself.
  site.folders.clear()
  await reconnect(page)
  await expect.poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0)
})

test('in Moodle, no offline copy is made, and those of earlier releases are removed', async ({ page, site }) => {
  const earlier = await buildEarlierMoodleVersion(test.info().outputPath('earlier'))
  const scopes = () =>
    page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope))
  site.folders.set(moodlePath(1), 'dist').set(moodlePath(2), earlier)
  await page.goto(`${site.origin}${moodlePath(2)}#/`)
  await expect(page.getByText(offlineTexts.saved.en)).toBeVisible()
  // An earlier address of the resource has left a worker and a cache too.
  await page.evaluate(async (url) => void (await navigator.serviceWorker.register(url)), moodlePath(1) + SERVICE_WORKER)
  const otherCaches = ['moodle', `faultline ${site.origin}${BASE_PATH} 1`]
  for (const name of [...otherCaches, `faultline ${site.origin}${moodlePath(1)} 1`])
    await page.evaluate(async (name) => void (await caches.open(name)), name)
  expect(await scopes()).toHaveLength(2)

  // The teacher uploads this release, and a student follows an old link, where the cached page opens.
  site.folders.set(moodlePath(2), 'dist')
  site.requests.length = 0
  await page.reload()
  const update = page.getByRole('button', { name: offlineTexts.update.en })
  await expect(update).toBeVisible()
  await update.click()
  await expect(page.getByText(offlineTexts.unavailable.en)).toBeVisible()
  await expect.poll(scopes).toEqual([])
  await expect.poll(() => page.evaluate(() => caches.keys())).toEqual(otherCaches)
  expect(site.requests).not.toContain('licences.txt')
})

/** Copies the build as one that does not recognise Moodle. Its assets must not change, since they keep their names. */
async function buildEarlierMoodleVersion(folder: string): Promise<string> {
  const ignoreMoodle = `{
    const { includes } = String.prototype
    String.prototype.includes = function (...args) { return args[0] !== 'pluginfile.php/' && includes.apply(this, args) }
  }`
  cpSync('dist', folder, { recursive: true })
  const html = readFileSync('dist/index.html', 'utf8')
  const [entry = ''] = /index-[\w-]+\.js/.exec(html) ?? []
  writeFileSync(join(folder, 'index.html'), html.replace(entry, 'earlier.js'))
  writeFileSync(join(folder, 'assets/earlier.js'), `${ignoreMoodle}; import('./${entry}')`)
  await writeServiceWorker(folder)
  const worker = join(folder, SERVICE_WORKER)
  writeFileSync(worker, `${ignoreMoodle}; ${readFileSync(worker, 'utf8')}`)
  return folder
}

/** Copies the build, adds an entry script that sets `data-version`, and removes the French lessons. */
async function buildNextVersion(folder: string): Promise<string> {
  cpSync('dist', folder, { recursive: true })
  for (const name of readdirSync('dist/assets')) if (name.startsWith('lesson.fr')) rmSync(join(folder, 'assets', name))
  const html = readFileSync('dist/index.html', 'utf8')
  const [entry = ''] = /index-[\w-]+\.js/.exec(html) ?? []
  writeFileSync(join(folder, 'index.html'), html.replace(entry, 'next.js'))
  writeFileSync(
    join(folder, 'assets/next.js'),
    `import './${entry}'; document.documentElement.dataset.version = 'next'`,
  )
  await writeServiceWorker(folder)
  return folder
}

/** Fires the `online` event, which makes the app check for an update and resume an interrupted download. */
function reconnect(page: Page): Promise<boolean> {
  return page.evaluate(() => dispatchEvent(new Event('online')))
}

function isInstalling(page: Page): Promise<boolean> {
  return page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration())?.installing))
}

function listCachedFiles(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    const [name = ''] = await caches.keys()
    return (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname)
  })
}
