// Exporting a story as slides, and a teacher's plan as Moodle questions.
import { readFileSync } from 'node:fs'
import { decode } from 'fast-png'
import { decodeQR } from 'qr/decode.js'
import { type Pixels, readPng } from '../../../record/readPng.ts'
import { shareTexts } from '../../../src/app/lab/share/texts.ts'
import { plans } from '../../../src/app/learn/course/plans.ts'
import { practice } from '../../../src/app/learn/course/practiceParts.ts'
import { quizTexts } from '../../../src/app/teach/materials/quiz/texts.ts'
import { slideTexts } from '../../../src/app/teach/materials/slides/texts.ts'
import { materialTexts } from '../../../src/app/teach/materials/texts.ts'
import { FOR_TEACHERS } from '../../../src/app/ui/i18n/forTeachers.ts'
import { writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { drawPdfPages, readPdfLinks } from '../../tools/pdfPages.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

test.use({ colorScheme: 'dark' })

test('a story prints as one light landscape page per slide, whose link and QR code open its step', async ({ page }) => {
  await page.goto('./#/idempotence?story=ask-again')
  await page.getByRole('button', { name: FOR_TEACHERS.en }).click()
  await page.getByRole('button', { name: materialTexts.en.open }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('button', { name: slideTexts.en.prepare }).press('Space')
  await dialog.getByRole('button', { name: slideTexts.en.print }).waitFor()
  await audit(page, 'slides', 'dialog')

  await page.emulateMedia({ media: 'print' })
  await expect(dialog).toBeHidden()
  const slides = page.getByRole('article')
  const pdf = await page.pdf({ preferCSSPageSize: true })
  expect(pdf.toString('latin1').match(/\/MediaBox \[0 0 960 540\]/g)).toHaveLength(await slides.count())
  const links = readPdfLinks(pdf)
  const written = await slides.getByRole('link').allInnerTexts()
  expect(links).toEqual(written.map((text, index) => ({ page: index + 1, url: text.replace('#', '?#') })))

  const [slide, diagram] = await Promise.all(
    [slides.nth(1), slides.nth(1).getByRole('figure').getByRole('img')].map((element) => element.boundingBox()),
  )
  expect((diagram?.height ?? 0) / (slide?.height ?? 1)).toBeGreaterThan(0.6)

  const comparison = slides.filter({ hasText: /Step 5 of/ })
  await expect(comparison.getByRole('figure')).toHaveCount(2)
  const picture = readPng(await comparison.getByRole('figure').first().getByRole('img').screenshot())
  const middleOfLeftEdge = 4 * (picture.width * Math.floor(picture.height / 2) + 1)
  expect([...picture.data.subarray(middleOfLeftEdge, middleOfLeftEdge + 3)]).toEqual([255, 255, 255])
  const link = decodeQR(readPng(await comparison.getByRole('img', { name: shareTexts.en.qr.name }).screenshot()))
  await expect(comparison.getByRole('link')).toHaveText(link)

  await page.emulateMedia({ media: 'screen' })
  await page.keyboard.press('Escape')
  await expect(page.getByText(/^Step 1 of/)).toBeVisible()
  await page.goto(link)
  await expect(page.getByText(/^Step 5 of/)).toBeVisible()
  await page.goto(links[written.indexOf(link)]?.url ?? '')
  await expect(page.getByText(/^Step 5 of/)).toBeVisible()
})

/** The mean brightness of each square of 16 pixels of a slide, in which antialiasing does not count. */
function measureSquares({ data, width }: Pixels): number[] {
  const means = Array<number>(80 * 45).fill(0)
  for (let y = 0; y < 720; y++)
    for (let x = 0; x < 1280; x++) {
      const square = (y >> 4) * 80 + (x >> 4)
      means[square] = (means[square] ?? 0) + (data[4 * (y * width + x) + 1] ?? 0) / 256
    }
  return means
}

test('each page of the slides’ PDF looks like its preview', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.goto('./#/sharding?story=one-more-machine')
  await page.getByRole('button', { name: FOR_TEACHERS.en }).click()
  for (const name of [materialTexts.en.open, slideTexts.en.prepare]) await page.getByRole('button', { name }).click()
  await page.getByRole('button', { name: slideTexts.en.print }).waitFor()
  await page.evaluate(() => Promise.all([...document.images].map((image) => image.decode())))
  const printed = drawPdfPages(await page.pdf({ preferCSSPageSize: true }), 96).map(measureSquares)
  const slides = await page.getByRole('dialog').getByRole('article').all()
  expect(printed).toHaveLength(slides.length)

  for (const [index, slide] of slides.entries()) {
    // Each slide in turn covers the window.
    await slide.evaluate((element) => element.setAttribute('style', 'position: fixed; inset: 0; z-index: 1'))
    const shown = measureSquares(readPng(await page.screenshot()))
    // Poppler draws text and QR codes a little differently.
    const differing = shown.filter((mean, square) => Math.abs(mean - (printed[index]?.[square] ?? 0)) > 40)
    expect.soft(differing.length, `slide ${index + 1}`).toBeLessThanOrEqual(15)
  }
})

test('a teacher’s plan is saved as well-formed Moodle XML with its pictures, in the chosen language', async ({
  page,
}) => {
  const title = { en: 'Q&A <1/2>', fr: 'Q&A <1/2>' }
  const { hash } = await writePlanLink({
    title,
    parts: [
      { kind: 'story', pattern: 'saga', id: 'half-done', title, minutes: 3 },
      practice('logical-clocks/timestamps'),
    ],
  })
  await page.goto(`./${hash}`)
  await unfoldForTeachers(page)
  await page.getByRole('button', { name: materialTexts.en.open }).click()
  await page
    .getByRole('dialog', { name: materialTexts.en.dialogTitle(title.en) })
    .getByText('FR', { exact: true })
    .click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: quizTexts.fr.save }).click()
  const xml = readFileSync(await (await download).path(), 'utf8')

  const read = (selector: string) =>
    page.evaluate(
      ([source = '', query = '']) =>
        [...new DOMParser().parseFromString(source, 'application/xml').querySelectorAll(query)].map(
          (node) => node.textContent ?? '',
        ),
      [xml, selector],
    )
  const questionCount = (await read('questiontext')).length
  await expect(page.getByText(quizTexts.fr.contents(questionCount, Buffer.byteLength(xml)))).toBeVisible()
  expect(await read('parsererror')).toEqual([])
  const [story, ...cases] = await read('category > text')
  expect(story).toBe('top/Faultline/Q&A <1//2>/Q&A <1//2>')
  for (const path of cases)
    expect(path).toMatch(/^top\/Faultline\/Q&A <1\/\/2>\/Quelles sont les estampilles[^/]+\/[^/]+$/)
  expect(await read('question[type="cloze"]')).toHaveLength(5 * cases.length)
  expect(await read('file[name="diagram.svg"]')).not.toEqual([])
  const [firstQuestion] = await read('question[type="multichoice"] > questiontext > text')
  expect(firstQuestion).toMatch(/orchestrateur.*Que voit-il\s\?<\/strong><\/p>$/)
  const [firstFeedback] = await read('question[type="multichoice"] > generalfeedback > text')
  expect(firstFeedback).toMatch(/<img src="@@PLUGINFILE@@\/figure-1\.png" alt="[^"]/)
  const [file = ''] = await read('generalfeedback > file[name="figure-1.png"]')
  const figure = Buffer.from(file, 'base64')
  expect(decode(figure).palette).toBeDefined()
  expect(readPng(figure).data.some((channel) => channel < 100)).toBe(true)
})

test('a long plan’s quiz also comes in files that a default Moodle site accepts @exhaustive', async ({ page }) => {
  test.slow()
  const parts = plans.filter(({ id }) => ['leaders', 'orders', 'data'].includes(id)).flatMap((plan) => plan.parts)
  const { hash } = await writePlanLink({ title: { en: 'Long plan', fr: 'Long plan' }, parts })
  await page.goto(`./${hash}`)
  await unfoldForTeachers(page)
  await page.getByRole('button', { name: materialTexts.en.open }).click()
  const whole = page.waitForEvent('download')
  await page.getByRole('button', { name: quizTexts.en.save }).click()
  expect((await whole).suggestedFilename()).toBe('long-plan-moodle.xml')
  const pieces = page.getByRole('button', { name: /^long-plan-moodle-\d\.xml$/ })
  await pieces.first().waitFor()
  const names = await pieces.allInnerTexts()
  await expect(page.getByText(quizTexts.en.split(names.length))).toBeVisible()

  for (const name of names) {
    const download = page.waitForEvent('download')
    await page.getByRole('button', { name }).click()
    const file = readFileSync(await (await download).path())
    const questionCount = file.toString().split('<questiontext').length - 1
    expect(file.length).toBeLessThan(2 * 1024 * 1024)
    await expect(page.getByRole('listitem').filter({ hasText: name })).toContainText(
      quizTexts.en.contents(questionCount, file.length),
    )
  }
})
