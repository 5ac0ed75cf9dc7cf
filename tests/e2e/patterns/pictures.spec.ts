// A pattern's picture has an accessible description, and its text is legible in both languages.
import type { Locator } from '@playwright/test'
import { SIDEWAYS_STAGE, STAGES } from '../../patterns/geometry.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Language, labOf } from '../support/lab.ts'

/**
 * The patterns whose text is measured in a real browser. The unit tests check every pattern and situation, but with
 * estimated widths.
 */
const TEXT_HEAVY_PATTERNS = ['leader-election', 'api-gateway', 'consensus', 'circuit-breaker']

/** Returns the texts in an SVG that are too small, clipped or overlapping. */
function findIllegibleText(drawing: Locator): Promise<string[]> {
  return drawing.evaluate((svg: SVGSVGElement) => {
    const frame = svg.getBoundingClientRect()
    const scale = frame.width / svg.viewBox.baseVal.width
    // The smallest text is a 13 px note, which a phone may shrink.
    const minSize = frame.width < 500 ? 10 : 12.9
    const texts = [...svg.querySelectorAll('text')].map((text) => ({
      content: text.textContent,
      size: Number.parseFloat(getComputedStyle(text).fontSize) * scale,
      box: text.getBoundingClientRect(),
    }))
    return texts.flatMap(({ content, size, box }, index) => [
      ...(size < minSize ? [`small: ${content}`] : []),
      ...(box.left < frame.left - 1 || box.right > frame.right + 1 || box.bottom > frame.bottom + 1
        ? [`cut off: ${content}`]
        : []),
      // A small overlap is allowed, because a text's box is taller than its letters.
      ...texts.slice(index + 1).flatMap(({ content: other, box: next }) => {
        const overlapX = Math.min(box.right, next.right) - Math.max(box.left, next.left)
        const overlapY = Math.min(box.bottom, next.bottom) - Math.max(box.top, next.top)
        return overlapX > 2 && overlapY > 4 ? [`overlapping: ${content} | ${other}`] : []
      }),
    ])
  })
}

const screens = [
  { language: 'en', viewport: { width: 1280, height: 720 } },
  { language: 'fr', viewport: { width: 390, height: 844 } },
] as const satisfies readonly { readonly language: Language; readonly viewport: object }[]

for (const [index, { language, viewport }] of screens.entries()) {
  test.describe(`at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport, locale: language })
    for (const id of sample(TEXT_HEAVY_PATTERNS, 1, index)) {
      test(`${id}: the picture has a description and legible text`, async ({ page }) => {
        const lab = labOf(page, language)
        await page.goto(`./#/${id}`)
        await lab.waitForSimulation()
        await lab.pause()
        const drawing = page.getByRole('main').locator('figure').getByRole('img')
        for (const fraction of [0.1, 0.3, 0.6, 0.9]) {
          const end = Number(await lab.playhead.getAttribute('max')) / 1e6
          await lab.seek(Math.round(end * fraction * 10) / 10)
          await expect(drawing).toHaveAccessibleName(/\S+ \S+/)
          expect(await findIllegibleText(drawing), `at ${fraction} of the run`).toEqual([])
        }
      })
    }
  })
}

/** The window of each stage. */
const WINDOWS = [
  { viewport: { width: 1440, height: 900 } },
  { viewport: { width: 1280, height: 720 } },
  { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  { viewport: { width: 844, height: 390 }, hasTouch: true, isMobile: true },
]

for (const [index, { width, height }] of [...STAGES, SIDEWAYS_STAGE].entries()) {
  test.describe(`the stage of ${width} × ${height}`, () => {
    test.use({ ...WINDOWS[index], locale: 'fr' })
    test('in which the unit tests draw is the page’s own', async ({ page }) => {
      const lab = labOf(page, 'fr')
      await page.goto('./#/retry?at=1s')
      await lab.waitForSimulation()
      await expect.poll(() => lab.drawing.boundingBox()).toMatchObject({ width, height })
    })
  })
}

test('the S key cycles through the views, and a comparison shows one picture per run', async ({ page }) => {
  const lab = labOf(page)
  const pictures = page.getByRole('main').locator('figure').getByRole('img')
  await lab.open('#/circuit-breaker?requestRate=20&do=slow+service+x40+from+2s+to+12s&at=2900ms&end')
  await page.keyboard.press('s')
  await expect(lab.diagram).toBeVisible()
  await expect(lab.stage).toHaveCount(0)
  await page.keyboard.press('s')
  await expect(lab.stage).toBeVisible()
  await expect(lab.diagram).toBeVisible()
  await page.keyboard.press('s')
  await expect(pictures).toHaveCount(1)
  await expect(lab.diagram).toHaveCount(0)

  await test.step('faults can be injected from the picture view', async () => {
    await lab.pictureParts.getByRole('button', { name: /^Service, / }).click({ button: 'right' })
    await page.getByRole('menuitem', { name: /^Crash the service/ }).click()
    await expect(lab.changes).toContainText('Crash the service')
    await lab.changes.getByRole('button', { name: lab.labels.playback.undo }).click()
  })

  await page.keyboard.press('v')
  await expect(pictures).toHaveCount(2)
  await expect(pictures.last()).toHaveAccessibleName(/^Breaker, off\. Client, 10\/10 threads\..* 8 pool full\.$/)
})

test('a picture that throws shows an error message, and the rest of the lab keeps working @exhaustive', async ({
  page,
  pageErrors,
}) => {
  const lab = labOf(page)
  await page.route('**/picture-*.js', (route) =>
    route.fulfill({
      contentType: 'text/javascript',
      body: 'export const picture = { describe: () => "", scene() { throw new Error("cannot be drawn") } }',
    }),
  )
  await page.goto('./#/saga?at=1s')
  await expect(page.getByText(lab.labels.stageViews.pictureFailed)).toBeVisible()
  pageErrors.length = 0
  await lab.seek(2)
  await lab.showView('topology')
  await expect(lab.stage).toBeVisible()
  pageErrors.length = 0
})
