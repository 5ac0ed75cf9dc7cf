// The site's zip, served as Moodle serves a File resource: from a deep path, behind a login, and inside a frame.
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname } from 'node:path'
import { MAX_LARGE_QR_LENGTH } from '../../../src/app/lab/share/encodeQr.ts'
import { practice } from '../../../src/app/learn/course/practiceParts.ts'
import { slideTexts } from '../../../src/app/teach/materials/slides/texts.ts'
import { materialTexts } from '../../../src/app/teach/materials/texts.ts'
import { SITE_ZIP } from '../../../src/cli/siteZip.ts'
import { MIME_TYPES } from '../../../src/cli/staticServer.ts'
import { untranslated } from '../../../src/runs/plans/plan.ts'
import { writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { readAnswer } from '../../exercises/answers.ts'
import { readArchive } from '../../tools/archive.ts'
import { readPdfLinks } from '../../tools/pdfPages.ts'
import { copyWith } from '../support/clipboard.ts'
import { dropFile } from '../support/dropFile.ts'
import { test as base, expect } from '../support/fixtures.ts'
import { unfoldForTeachers } from '../teaching/unfoldForTeachers.ts'

const FOLDER = '/moodle/pluginfile.php/4021/mod_resource/content/3/'
const COOKIE = 'session=ada'
const COURSE_PAGE = `<!doctype html><title>Course</title><link rel="icon" href="data:,">
<iframe title="Faultline" src="${FOLDER}index.html" width="1240" height="680"></iframe>`
/** Moodle has an older type for scripts, and none for WebAssembly. */
const TYPES: typeof MIME_TYPES = { ...MIME_TYPES, '.js': 'application/x-javascript', '.wasm': 'document/unknown' }

const test = base.extend<{ origin: string }>({
  origin: async ({ page, pageErrors }, use) => {
    const files = await readArchive(readFileSync(SITE_ZIP))
    const server = createServer(({ url = '', headers }, response) => {
      if (url === '/course')
        return response
          .writeHead(200, { 'Content-Type': 'text/html', 'Set-Cookie': `${COOKIE}; HttpOnly; SameSite=Lax` })
          .end(COURSE_PAGE)
      if (headers.cookie !== COOKIE) return response.writeHead(403).end()
      const path = url.replace(/\?.*/, '').replace(/\/$/, '/index.html')
      const file = path.startsWith(FOLDER) && files[path.slice(FOLDER.length)]
      return file
        ? response.writeHead(200, { 'Content-Type': TYPES[extname(path)] }).end(file)
        : response.writeHead(404).end()
    })
    await once(server.listen(0, 'localhost'), 'listening')
    await use(`http://localhost:${(server.address() as AddressInfo).port}`)
    await page.close()
    // Without its type, the sandbox logs that it is loaded in another way.
    const fallback = /wasm streaming compile failed|falling back to ArrayBuffer/
    pageErrors.splice(0, pageErrors.length, ...pageErrors.filter((error) => !fallback.test(error)))
    server.close().closeAllConnections()
  },
})

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

base('the zip is under 8 MiB, which is PHP’s default limit for a request', () => {
  expect(readFileSync(SITE_ZIP).length).toBeLessThan(8 * 1024 * 1024)
})

test('a student solves an exercise in a course’s frame, and the teacher marks the link', async ({ page, origin }) => {
  const home = `${origin}${FOLDER}index.html`
  expect((await page.request.get(home)).status()).toBe(403)
  await page.goto(`${origin}/course`)
  const frame = page.getByTitle('Faultline', { exact: true }).first().contentFrame()
  await frame
    .getByRole('link', { name: /^Rate limiter/ })
    .first()
    .click()
  await frame.getByRole('tab', { name: 'Challenges' }).click()
  await frame.getByRole('button', { name: 'Token bucket easy' }).click()
  await frame.getByRole('textbox', { name: 'Code', exact: true }).press('ControlOrMeta+a')
  await page.keyboard.insertText(readAnswer('token-bucket'))
  await frame.getByRole('tab', { name: 'Checks' }).click()
  await expect(frame.getByRole('heading', { name: 'All checks pass' })).toBeVisible()
  const link = await copyWith(frame.getByRole('button', { name: 'Copy the link to hand in' }))
  expect(link).toContain(`${home}#/rate-limiter?`)

  await page.goto(link)
  await expect(page.getByRole('textbox', { name: 'Code', exact: true })).toContainText('refilledAt')
  await page.goto(`${home}#/marking`)
  await expect(page.getByRole('button', { name: 'Choose a file' })).toBeVisible()
  await dropFile(page, 'class.txt', `Ada King ${link}`)
  await page.getByRole('checkbox', { name: 'Token bucket' }).check()
  await expect(page.getByRole('row', { name: /^Ada King/ })).toContainText('1 / 1')
})

// The second address is that of a teacher who came from a slide.
for (const start of ['index.html', 'index.html?', '?lang=en'])
  test(`the slides’ PDF that is saved at “${start}” links to each step, and to a long plan @exhaustive`, async ({
    page,
    origin,
  }) => {
    // A digest does not compress, so these titles make a link that no QR code holds.
    const digest = (seed: number) => untranslated(createHash('sha512').update(String(seed)).digest('base64'))
    const title = untranslated('Week 3')
    const parts = [
      { kind: 'story', pattern: 'saga', id: 'half-done', title, minutes: 3 } as const,
      ...Array.from({ length: 45 }, (_, seed) => ({ ...practice('logical-clocks/timestamps'), title: digest(seed) })),
    ]
    const { hash } = await writePlanLink({ title, parts })
    await page.goto(`${origin}/course`)
    await page.goto(`${origin}${FOLDER}${start}${hash}`)
    await unfoldForTeachers(page)
    for (const name of [materialTexts.en.open, slideTexts.en.prepare]) await page.getByRole('button', { name }).click()
    await page.getByRole('button', { name: slideTexts.en.print }).waitFor()
    const slides = await page.getByRole('dialog').getByRole('article').allInnerTexts()
    const links = readPdfLinks(await page.pdf({ preferCSSPageSize: true }))
    expect(links.map((link) => link.page)).toEqual(slides.map((_, index) => index + 1))

    const cover = links[0]?.url ?? ''
    const secondStep = links[slides.findIndex((text) => /Step 2 of/i.test(text))]?.url ?? ''
    expect(cover.length).toBeGreaterThan(MAX_LARGE_QR_LENGTH)
    await page.goto(secondStep)
    await expect(page.getByText(/^Step 2 of/)).toBeVisible()
    await page.goto(cover)
    await expect(page.getByRole('heading', { name: title.en }).first()).toBeVisible()
  })
