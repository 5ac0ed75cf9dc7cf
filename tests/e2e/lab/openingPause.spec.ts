// At a lab's pause, at its answer, after a fault, with each tool's options and at the end, no control covers another,
// no question or option is clipped, and no conclusion covers a label. French has the longer texts.
import type { Locator, Page } from '@playwright/test'
import { narrationTexts } from '../../../src/app/display/narration/texts.ts'
import { registry } from '../../../src/patterns/registry.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import { TOOL_CHOICES, type ToolKind } from '../../../src/view/input/tools/toolset.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'
import { patterns } from '../support/names.ts'

const TOUCH_PX = 44
const QUESTION_MIN_PX = 13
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

/** Names the labels of the drawing that lie under the caption. */
function findCoveredLabels(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const bottom = document.querySelector('[data-caption-band]')?.getBoundingClientRect().bottom ?? 0
    return [...document.querySelectorAll('[data-stage] :is(text, h2, h3)')]
      .filter((label) => label.checkVisibility({ opacityProperty: true }) && label.getBoundingClientRect().width > 1)
      .filter((label) => {
        const words = document.createRange()
        words.selectNodeContents(label)
        // The box of a line is a little higher than its letters.
        return words.getBoundingClientRect().top < bottom - 3
      })
      .map((label) => `${label.textContent} is under the caption`)
  })
}

/** Fails unless the text is on screen exactly once, whole, and clear of the toolbar. */
async function expectWhole(text: Locator): Promise<void> {
  const shown = text.filter({ visible: true })
  await expect(shown).toBeInViewport({ ratio: 0.99 })
  const words = `${await shown.textContent()}`
  expect(await shown.evaluate((box) => box.scrollHeight - box.clientHeight), words).toBeLessThanOrEqual(2)
  const [box, tools] = [await shown.boundingBox(), await text.page().getByRole('toolbar').boundingBox()]
  if (box && tools && box.y < tools.y && box.x + box.width > tools.x)
    expect(box.y + box.height, words).toBeLessThanOrEqual(tools.y + 0.5)
}

/** Chooses each tool that has options, and fails unless they and its hint are whole, with at most one of them chosen. */
async function expectWholeOptions(lab: Lab): Promise<void> {
  const more = lab.page.getByRole('toolbar').getByRole('button', { expanded: false })
  for (const kind of Object.keys(TOOL_CHOICES) as ToolKind[]) {
    if (!(await lab.tool(kind).isVisible())) await more.click()
    if (!(await lab.tool(kind).isVisible())) {
      await lab.page.keyboard.press('Escape')
      continue
    }
    await lab.tool(kind).press('Enter')
    const options = lab.page.getByRole('group', { name: lab.stageLabels.choices(lab.stageLabels.tool[kind].name) })
    await expect(options).toBeVisible()
    const hint = lab.page.locator('[data-hint] > p').filter({ visible: true })
    for (const part of await options.getByRole('button').or(hint).all()) await expectWhole(part)
    expect.soft(await options.getByRole('button', { pressed: true }).count(), kind).toBeLessThanOrEqual(1)
    expect.soft(await findCoveredControls(lab.page), kind).toEqual([])
  }
}

for (const viewport of [
  { width: 390, height: 844 },
  { width: 1280, height: 720 },
])
  test.describe(`at ${viewport.width}×${viewport.height}`, () => {
    const isPhone = viewport.width < 500
    test.use({ viewport, locale: 'fr', hasTouch: isPhone })

    for (const id of sample(LABS, 1, Number(isPhone)))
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
          expect.soft(await findCoveredLabels(page), moment).toEqual([])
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
        await lab.playhead.fill(String((point.madeAtMs + 1) * US_PER_MS))
        await lab.selectTool('crash')
        const nodes = lab.drawing
          .getByRole('button', { name: /^(?!.*(en panne|absent))/ })
          .and(page.locator('[data-node]'))
        // The ending only asks its question again of someone who has tried something else.
        const crash = `crash ${await nodes.nth(1).getAttribute('data-node')} `
        const isSuggested = showMe.interventions?.every((line) => line.startsWith(crash))
        await nodes.nth(isSuggested ? 0 : 1).press('Enter')
        const repair = page.locator('[data-repair]')
        await expect(repair).toBeVisible()
        if (isPhone) expect((await repair.boundingBox())?.height).toBeGreaterThanOrEqual(TOUCH_PX)
        await expectWhole(question)
        const size = await question.filter({ visible: true }).evaluate((text) => getComputedStyle(text).fontSize)
        expect(Number.parseFloat(size)).toBeGreaterThanOrEqual(QUESTION_MIN_PX)
        await expectTidy('after a fault')
        if (isPhone) await expectWholeOptions(lab)

        await lab.playback.getByRole('button', { name: lab.labels.playback.play }).click()
        await playTo(Number(await lab.playhead.getAttribute('max')))
        await expectWhole(question)
        await expect(page.getByRole('button', { name: texts.showMe })).toBeVisible()
        // A phone's row has room for three buttons.
        const why = main.getByRole('button', { name: /Pourquoi/ })
        await expect(main.getByRole('button', { name: texts.playOn }).or(why).first()).toBeVisible()
        // The question never takes the place of a violation's sentence.
        if (await why.first().isVisible())
          expect((await main.locator('[data-conclusion] > p').first().boundingBox())?.width).toBeGreaterThan(TOUCH_PX)
        await expectTidy('at the end')
      })
  })
