// At a lab's pause, at its answer, after a fault and at the end, no control covers another and no question is clipped.
// French has the longer texts.
import type { Locator, Page } from '@playwright/test'
import { narrationTexts } from '../../../src/app/display/narration/texts.ts'
import { registry } from '../../../src/patterns/registry.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { patterns } from '../support/names.ts'

const TOUCH_PX = 44
const texts = narrationTexts.fr

/** The first have the longest question, the most buttons and the fullest stage. */
const LABS = [...new Set(['saga', 'leader-follower', 'rate-limiter', ...registry.map(({ id }) => id)])]

/** Names the controls that overlap, that leave the window, or whose middle lies under something else. */
function findCoveredControls(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    // The side panel scrolls, and the scrubber's markers lie on their slider.
    const controls = [
      ...document.querySelectorAll(':is(a, button, select, input, [role=button][data-node]):not(aside *)'),
    ]
      .filter(
        (element) =>
          element.checkVisibility({ visibilityProperty: true }) && getComputedStyle(element).clipPath === 'none',
      )
      .filter((element) => !element.closest('section')?.matches(':has(input[type=range]):not(:has(section))'))
      .map((element) => ({
        element,
        box: element.getBoundingClientRect(),
        name: element.ariaLabel ?? element.textContent,
      }))
      .filter(({ box }) => box.width > 1)
    const isDrawn = (element: Element | null) => Boolean(element?.closest('[data-stage]'))
    const overlap = (a: DOMRect, b: DOMRect) =>
      a.left < b.right - 2 && b.left < a.right - 2 && a.top < b.bottom - 2 && b.top < a.bottom - 2
    return controls.flatMap(({ element, box, name }, index) => {
      const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
      // The pictures' own geometry has its tests.
      if (isDrawn(element)) return isDrawn(top) ? [] : `${name} is covered`
      if (!element.contains(top) || box.left < 0 || box.right > innerWidth) return `${name} is covered`
      return controls
        .slice(index + 1)
        .filter((other) => !isDrawn(other.element) && overlap(box, other.box))
        .map((other) => `${name} overlaps ${other.name}`)
    })
  })
}

/** Fails unless the text is on screen exactly once, and whole. */
async function expectWhole(text: Locator): Promise<void> {
  const shown = text.filter({ visible: true })
  await expect(shown).toBeInViewport({ ratio: 0.99 })
  expect(await shown.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBeLessThanOrEqual(2)
}

for (const viewport of [
  { width: 390, height: 844 },
  { width: 1280, height: 720 },
])
  test.describe(`at ${viewport.width}×${viewport.height}`, () => {
    const isPhone = viewport.width < 500
    test.use({ viewport, locale: 'fr', hasTouch: isPhone })

    for (const id of sample(LABS, 3))
      test(`nothing is covered or clipped in the opening of ${id}`, async ({ page }) => {
        const { point, tryThis, showMe } = patterns.get(id)?.situations[0] ?? {}
        if (!point || !tryThis || !showMe) throw new Error(`The opening of ${id} asks no question.`)
        const lab = labOf(page, 'fr')
        const main = page.getByRole('main')
        const question = page.getByText(tryThis.fr)
        const yourTurn = page.getByRole('button', { name: texts.yourTurn })
        const conclusion = main.locator('[data-conclusion]')
        async function playTo(t: number): Promise<void> {
          await lab.playhead.fill(String(t - US_PER_MS))
          await expect(conclusion).toBeVisible()
        }
        await page.goto(`./#/${id}`)
        await lab.waitForSimulation()
        const stage = await lab.drawing.boundingBox()
        async function expectTidy(moment: string): Promise<void> {
          expect.soft(await findCoveredControls(page), moment).toEqual([])
          expect(await lab.drawing.boundingBox(), moment).toEqual(stage)
          await expect(yourTurn).toBeVisible()
        }

        await playTo(point.madeAtMs * US_PER_MS)
        await expectWhole(question)
        await expect(main.locator(yourTurn)).toHaveCount(0)
        await expectTidy('at the pause')

        await page.getByRole('button', { name: texts.showMe }).click()
        await expectWhole(question)
        await playTo(showMe.answeredAtMs * US_PER_MS)
        await expectWhole(question)
        await expectWhole(main.getByText(showMe.answer.fr))
        await expect(main.locator(yourTurn)).toBeVisible()
        await expectTidy('at the answer')

        await page.keyboard.press('ControlOrMeta+z')
        await lab.playhead.fill(String(point.madeAtMs * US_PER_MS))
        await lab.selectTool('crash')
        await lab.drawing
          .getByRole('button', { name: /^(?!.*(en panne|absent))/ })
          .and(page.locator('[data-node]'))
          .nth(1)
          .press('Enter')
        const repair = page.locator('[data-repair]')
        await expect(repair).toBeVisible()
        if (isPhone) expect((await repair.boundingBox())?.height).toBeGreaterThanOrEqual(TOUCH_PX)
        await expectTidy('after a fault')

        await lab.playback.getByRole('button', { name: lab.labels.playback.play }).click()
        await playTo(Number(await lab.playhead.getAttribute('max')))
        await expect(main.getByRole('button', { name: texts.playOn })).toBeVisible()
        await expectTidy('at the end')
      })
  })
