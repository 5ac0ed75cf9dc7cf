// A plan at a short address, on a real static server: what its teacher does, what students get, and the cover's code.
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { decodeQR } from 'qr/decode.js'
import { readPng } from '../../../record/readPng.ts'
import { MAX_QR_LENGTH } from '../../../src/app/lab/share/encodeQr.ts'
import { shareTexts } from '../../../src/app/lab/share/texts.ts'
import { BUILT_INS } from '../../../src/app/learn/course/builtIns.ts'
import { slideTexts } from '../../../src/app/teach/materials/slides/texts.ts'
import { materialTexts } from '../../../src/app/teach/materials/texts.ts'
import { offlineTexts } from '../../../src/app/ui/offline/texts.ts'
import { MIME_TYPES } from '../../../src/cli/staticServer.ts'
import { type PlanContent, type PlanPart, untranslated } from '../../../src/runs/plans/plan.ts'
import { writePlanFile } from '../../../src/runs/plans/planFile.ts'
import { readPlanLink, writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { audit } from '../support/audit.ts'
import { copyWith } from '../support/clipboard.ts'
import { test as base, expect } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

const FOLDER = '/~ada/faultline/'
const moodlePath = (resource: number, revision: number) =>
  `/pluginfile.php/${resource}/mod_resource/content/${revision}/index.html`

interface Host {
  readonly origin: string
  /** The plans' files by path. A Moodle resource serves its own under any revision, so its paths leave that out. */
  readonly plans: Map<string, string>
  /** The paths of the plans that were requested. */
  readonly requests: string[]
  /** Sends every request for a plan to the login page. */
  needsLogin: boolean
  stop(): void
}

/** Serves the app in any folder. Browsers may cache its files for a year, and it caches the plans like a CDN. */
const test = base.extend<{ host: Host }>({
  host: async ({ pageErrors }, use) => {
    const cache = new Map<string, string | undefined>()
    const server = createServer(({ url = '' }, response) => {
      const path = url.replace(/\?.*/, '').replace(/content\/\d+\//, '')
      const send = (content: string | Buffer | undefined, extension: string) =>
        content === undefined
          ? response.writeHead(404).end()
          : response
              .writeHead(200, { 'Content-Type': MIME_TYPES[extension], 'Cache-Control': 'max-age=31536000' })
              .end(content)
      if (path === '/login') return send('<!doctype html><title>Log in</title>', '.html')
      if (!path.includes('/plans/')) {
        const file = join('dist', /(?:assets\/|stills\/)?[^/]+$/.exec(path)?.[0] ?? 'index.html')
        return send(existsSync(file) ? readFileSync(file) : undefined, extname(file))
      }
      host.requests.push(path)
      if (host.needsLogin) return response.writeHead(303, { Location: '/login' }).end()
      if (!cache.has(url)) cache.set(url, host.plans.get(path))
      return send(cache.get(url), '.json')
    })
    await once(server.listen(0, 'localhost'), 'listening')
    const host: Host = {
      origin: `http://localhost:${(server.address() as AddressInfo).port}`,
      plans: new Map(),
      requests: [],
      needsLogin: false,
      stop: () => server.close().closeAllConnections(),
    }
    await use(host)
    // The browser logs a plan that is missing. Any other missing file still produces an error that names it.
    const expected = /\/plans\/|Failed to load resource|service-worker\.js|fetching the script/
    const unexpected = pageErrors.filter((error) => !expected.test(error))
    host.stop()
    pageErrors.splice(0, pageErrors.length, ...unexpected)
  },
})

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true })
const myPlans = (page: Page) => page.getByRole('region', { name: 'My plans' }).getByRole('button')
const statusOf = (page: Page) => page.getByRole('region', { name: 'Short address' }).getByRole('status')
const codeOf = (page: Page) => page.getByRole('img', { name: shareTexts.en.qr.name })
const named = (title: string) => ({ title: untranslated(title), minutes: 5 })
const slide = (title: string, points: string): PlanPart => ({
  kind: 'slide',
  points: untranslated(points),
  ...named(title),
})
const planWith = (deadline: string): PlanContent => ({
  title: untranslated('Week 3'),
  parts: [slide('Homework', deadline), { kind: 'story', pattern: 'saga', id: 'half-done', ...named('A stuck saga') }],
})

/** A digest does not compress, so it makes a link as long as a class's real sentences do. */
function noise(length: number, seed = 0): string {
  const digests = [0, 1, 2, 3, 4, 5, 6].map((part) =>
    createHash('sha512').update(`${seed} ${part}`).digest('base64url'),
  )
  return digests.join('').slice(0, length)
}

/** Decodes the code from a screenshot of the whole window, as a phone in the room would. */
async function scanCover(page: Page): Promise<string> {
  await expect(codeOf(page)).toBeInViewport({ ratio: 1 })
  return decodeQR(readPng(await page.screenshot()))
}

async function project(page: Page): Promise<void> {
  await button(page, 'Project').click()
  await page.getByRole('navigation', { name: labOf(page).labels.projector.controls }).waitFor()
}

async function openAsTeacher(page: Page, site: string, plan: PlanContent): Promise<void> {
  await page.goto(site + (await writePlanLink(plan)).hash)
  await unfoldForTeachers(page)
}

async function giveName(page: Page, name: string): Promise<void> {
  await button(page, 'Give it a short address').click()
  await page.getByRole('textbox', { name: 'Name in the address' }).fill(name)
  await page.keyboard.press('Enter')
}

/** Returns the file that was hosted. */
async function upload(page: Page, host: Host, folder: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the file to host').click()])
  const file = readFileSync(await download.path(), 'utf8')
  host.plans.set(`${folder}plans/${download.suggestedFilename()}`, file)
  await button(page, 'Check again').click()
  await expect(statusOf(page)).toContainText('is up to date')
  return file
}

test('a class is hosted, scanned, corrected and copied, past every cache', async ({ page, visitor: phone, host }) => {
  const site = host.origin + FOLDER
  const address = `${site}#/plan?name=week-3`
  const notes = untranslated('The answer is 3.')
  const slides = [1, 2, 3, 4, 5].map((seed) => ({ ...slide(`Slide ${seed}`, noise(250, seed)), notes }))
  const reading: PlanPart = { kind: 'lesson', id: 'saga', section: 'in-short', ...named('Reading') }
  const { title, parts } = planWith('Due on Monday')
  const dialog = page.getByRole('dialog')
  await openAsTeacher(page, site, { title, notes, parts: [...parts, ...slides, reading] })
  await expect(dialog.getByText('too long for a QR code')).toContainText('short address')
  expect(host.requests).toEqual([])

  await button(page, 'Give it a short address').click()
  await expect(page.getByRole('textbox', { name: 'Name in the address' })).toHaveValue('week-3')
  await audit(page, 'naming a plan', 'dialog')
  await page.keyboard.press('Enter')
  await expect(button(page, 'Save the file to host')).toBeFocused()
  await expect(statusOf(page)).toContainText('is missing')
  await audit(page, 'named plan', 'dialog')
  expect(await copyWith(button(page, 'Copy plan link'))).toContain('#/plan?z=')
  expect(await upload(page, host, FOLDER)).not.toMatch(/notes|The answer/)
  await expect(dialog.getByText('too long for a QR code')).toHaveCount(0)
  expect(await copyWith(button(page, 'Copy plan link'))).toBe(address)
  await dialog.getByRole('checkbox', { name: 'Include the notes in the link' }).check()
  expect(await copyWith(button(page, 'Copy plan link'))).toContain('#/plan?z=')
  await project(page)
  expect(await scanCover(page)).toBe(address)
  await page.keyboard.press('Escape')

  await phone.setViewportSize({ width: 390, height: 844 })
  await phone.goto(address)
  await expect(phone.getByText('Due on Monday')).toBeVisible()
  await audit(phone, 'hosted plan', 'dialog')
  await phone
    .getByRole('dialog')
    .getByRole('link', { name: /^Reading/ })
    .click()
  await phone.getByRole('checkbox', { name: 'Done' }).check()
  await phone.getByRole('link', { name: 'Part 8 of 8' }).click()
  await expect(phone).toHaveURL(address)
  await expect(phone.getByText('Checked for a newer version')).toBeVisible()
  await phone.keyboard.press('Escape')

  await button(page, 'Edit').click()
  await dialog.getByLabel('Points, one per line').first().fill('Due on Friday ')
  await button(dialog, 'Done').click()
  await expect(statusOf(page)).toContainText('is out of date')
  expect(await copyWith(button(page, 'Copy plan link'))).toContain('#/plan?z=')
  await upload(page, host, FOLDER)

  await myPlans(phone).click()
  await expect(phone.getByText('Due on Friday')).toBeVisible()
  await unfoldForTeachers(phone)
  await expect(button(phone, 'Edit a copy')).toBeVisible()
  await expect(button(phone, 'Edit')).toHaveCount(0)
  await phone.getByRole('link', { name: 'Test yourself' }).click()
  await expect(phone).toHaveURL(`${site}#/quiz?name=week-3`)
  await phone.getByRole('link', { name: 'Week 3' }).click()
  await expect(phone).toHaveURL(address)
  await expect(phone.getByText('Checked for a newer version')).toBeVisible()
  await phone.keyboard.press('Escape')
  await expect(myPlans(phone)).toHaveText([/^Week 31 of 2 done/])

  await button(page, 'Edit a copy').click()
  await button(dialog, 'Done').click()
  await button(page, 'Give it a short address').click()
  await expect(page.getByRole('textbox', { name: 'Name in the address' })).toHaveValue('week-3-2')
  await page.getByRole('textbox', { name: 'Name in the address' }).fill('week-3')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('alert')).toContainText('Your plan “Week 3” also has this name')
  await page.goto(address)
  await expect(page.getByText('Checked for a newer version')).toBeVisible()
  await unfoldForTeachers(page)
  await expect(page.getByRole('checkbox', { name: /notes/ })).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(myPlans(page)).toHaveText([/^Week 3.* \d+:\d\d:\d\d.* hosted copy/, /^Week 3.*:\d\d/, /^Week 3.*:\d\d/])
  await myPlans(page).last().click()
  await unfoldForTeachers(page)
  await expect(statusOf(page)).toContainText('is up to date')
  await expect(page.getByRole('checkbox', { name: 'Show the notes for the teacher' })).toBeVisible()
})

test('in Moodle, a copy outlasts a new number and a login page, and each course has its own', async ({
  page,
  host,
}) => {
  const address = (resource: number, revision: number) =>
    `${host.origin}${moodlePath(resource, revision)}#/plan?name=week-3`
  const file = '/pluginfile.php/4021/mod_resource/plans/week-3.json'
  host.plans.set(file, writePlanFile(planWith('Due on Monday')))
  host.needsLogin = true
  await page.goto(address(4021, 1))
  await expect(page.getByRole('alert')).toHaveText(/“plans\/week-3\.json” .* login page/)
  host.needsLogin = false
  await button(page, labOf(page).labels.page.retry).click()
  await expect(page.getByText('Due on Monday')).toBeVisible()

  host.plans.set(file, writePlanFile(planWith('Due on Friday')))
  host.needsLogin = true
  await page.goto(address(4021, 2))
  await expect(page.getByText('may be out of date')).toContainText('login page')
  await expect(page.getByText('Due on Monday')).toBeVisible()
  await page.keyboard.press('Escape')
  host.needsLogin = false
  const paste = async (text: string) => {
    await page.getByRole('dialog').getByRole('textbox').fill(text)
    await page.keyboard.press('Enter')
  }
  await button(page, labOf(page).labels.topBar.open).click()
  await paste(address(4022, 2))
  await expect(page.getByRole('alert')).toContainText('another site')
  await paste('#/plan?name=week-4')
  await expect(page.getByRole('alert')).toHaveText(/“plans\/week-4\.json” .* no such file/)
  await paste(`This week: ${address(4021, 1)}.`)
  await expect(page.getByText('Due on Friday')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(myPlans(page)).toHaveCount(1)

  await page.goto(address(4022, 2))
  await expect(page.getByRole('alert')).toContainText('no such file')
  await page.keyboard.press('Escape')
  await expect(myPlans(page)).toHaveCount(0)

  // A phone's keyboard may have added the capital.
  await page.goto(address(4021, 3).replace('week', 'Week'))
  await expect(page).toHaveURL(address(4021, 3))
  await expect(page.getByText('Checked for a newer version')).toBeVisible()
  await unfoldForTeachers(page)
  await project(page)
  expect(await scanCover(page)).toBe(address(4021, 3))
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('heading', { level: 2, name: 'Homework' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByText('Checked for a newer version')).toBeVisible()
  await unfoldForTeachers(page)
  for (const name of ['Delete plan', 'Delete permanently']) await button(page, name).click()
  await expect(myPlans(page)).toHaveCount(0)
})

test('a teacher who types a name is told what its file holds, and exports its address @exhaustive', async ({
  page,
  host,
}) => {
  const file = `${FOLDER}plans/week-3.json`
  const plan = { title: untranslated('Week 3'), parts: [slide('Homework', 'Due on Monday')] }
  host.plans.set(file, writePlanFile({ ...plan, notes: untranslated('The answer is 3.') }))
  await openAsTeacher(page, host.origin + FOLDER, plan)
  await giveName(page, 'week-3')
  await expect(statusOf(page)).toContainText('contains notes')
  host.plans.set(file, writePlanFile({ ...plan, title: untranslated('Week 2') }))
  await button(page, 'Check again').click()
  await expect(statusOf(page)).toContainText('another title, “Week 2”')

  const [guide] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: 'How to host a plan' }).click(),
  ])
  await expect(guide.getByRole('heading', { name: 'A plan at a short address' })).toBeInViewport()
  await guide.close()

  // The export asks the host again by itself.
  host.plans.set(file, writePlanFile(plan))
  for (const name of [materialTexts.en.open, slideTexts.en.prepare]) await page.getByRole('button', { name }).click()
  await expect(page.getByRole('article').getByRole('link').first()).toHaveText(/#\/plan\?name=week-3$/)
  await page.keyboard.press('Escape')
  await button(page, 'Change the name').click()
  await button(page, 'Remove the short address').click()
  await expect(button(page, 'Give it a short address')).toBeFocused()
  expect(await copyWith(button(page, 'Copy plan link'))).toContain('#/plan?z=')
})

test.describe('with the offline copy', () => {
  test.use({ serviceWorkers: 'allow', preloads: true })

  test('the service worker leaves plans to the host, whose last answer stands offline', async ({ page, host }) => {
    const site = host.origin + FOLDER
    const address = `${site}#/plan?name=week-3`
    const servedByWorker: string[] = []
    page.on('response', (response) => response.fromServiceWorker() && servedByWorker.push(response.url()))
    await page.goto(site)
    await expect(page.getByText(offlineTexts.saved.en)).toBeVisible()
    await page.reload()
    await openAsTeacher(page, site, planWith('Due on Monday'))
    await giveName(page, 'week-3')
    await upload(page, host, FOLDER)
    await page.goto(address)
    await expect(page.getByText('Checked for a newer version')).toBeVisible()
    expect(servedByWorker).toContain(site)
    expect(servedByWorker.filter((url) => url.includes('/plans/'))).toEqual([])

    host.stop()
    await page.reload()
    await expect(page.getByText('may be out of date')).toContainText('could not be reached')
    await expect(page.getByText('Due on Monday')).toBeVisible()
    await page.getByRole('link', { name: 'Test yourself' }).click()
    await expect(page.getByText('may be out of date')).toBeVisible()
    await page.goto(`${site}#/plan?name=week-4`)
    await expect(page.getByRole('alert')).toHaveText(/“plans\/week-4\.json” .* could not be reached/)
    await page.keyboard.press('Escape')
    await myPlans(page).last().click()
    await unfoldForTeachers(page)
    await expect(statusOf(page)).toHaveText(/is up to date.* last answer/)
    await project(page)
    expect(await scanCover(page)).toBe(address)
  })
})

/** Opens the plan in a folder whose name makes its link exactly that long. */
async function openAtLength(page: Page, host: Host, plan: PlanContent, length: number): Promise<void> {
  await openAsTeacher(page, `${host.origin}/a/`, plan)
  const link = await copyWith(button(page, 'Copy plan link'))
  await openAsTeacher(page, `${host.origin}/${'a'.repeat(1 + length - link.length)}/`, plan)
}

test('the cover shows the code of the longest link that has one, and says nothing of a longer link', async ({
  page,
  host,
}) => {
  const title = 'Week 3: sagas, compensations and the transactional outbox, with a case study of a shop’s orders'
  const planOf = (size: number) => ({ title: untranslated(title), parts: [slide('Definitions', noise(size))] })
  for (const [plan, length] of [
    [planOf(100), 425],
    [planOf(450), MAX_QR_LENGTH],
  ] as const) {
    await openAtLength(page, host, plan, length)
    await project(page)
    const link = await scanCover(page)
    expect([link.length, await readPlanLink(link, BUILT_INS)]).toEqual([length, { plan }])
    await expect(page.getByText('only works on this computer')).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('paragraph').filter({ hasText: title })).toBeInViewport({ ratio: 1 })
    const [code, main] = [await codeOf(page).boundingBox(), await page.getByRole('main').boundingBox()]
    expect(code?.y).toBeGreaterThanOrEqual(main?.y ?? Number.NaN)
    const modules = await codeOf(page).evaluate((svg: SVGSVGElement) => svg.viewBox.baseVal.width)
    // In this window, a large slide's densest code has 374 px for its 77 modules.
    expect((code?.width ?? 0) / modules).toBeGreaterThan(374 / 77)
    await page.keyboard.press('Escape')
  }

  await openAtLength(page, host, planOf(450), MAX_QR_LENGTH + 1)
  await expect(page.getByText('too long for a QR code')).toBeVisible()
  await project(page)
  await expect(page.getByRole('main')).toHaveText('Definitions')
})
