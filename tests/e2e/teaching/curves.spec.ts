// A reader reads the points of a lesson's curve, and opens their runs.
import type { Locator, Page } from '@playwright/test'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const curveOf = (page: Page) => page.getByRole('figure').filter({ has: page.getByRole('table') })
const linkAt = (page: Page, x: string) => curveOf(page).getByRole('link', { name: `Open the run at ${x}` })
const pointAt = (page: Page, x: string) => linkAt(page, x).locator('..').locator('circle').first()

/** The texts that the points show, which are those of the selected one. */
function shownTexts(curve: Locator): Promise<(string | undefined)[]> {
  return curve
    .locator('.curve-point text')
    .evaluateAll((texts) =>
      texts
        .filter((text) => getComputedStyle(text).opacity === '1')
        .map((text) => text.textContent?.replace(/\s/g, ' ')),
    )
}

test('a point gives its values to the mouse, the keyboard and a screen reader, and opens its run', async ({ page }) => {
  await page.goto('./#/lesson/timeout')
  const curve = curveOf(page)
  await expect(curve.getByRole('row', { name: '200 ms 92% (90 to 94)' })).toBeAttached()
  expect(await shownTexts(curve)).toEqual(['10% (9.4 to 12)', 'Open the run at 1,000 ms'])
  await pointAt(page, '400 ms').hover({ force: true })
  expect(await shownTexts(curve)).toEqual(['23% (19 to 27)', 'Open the run at 400 ms'])
  await audit(page, 'curve', '.curve')

  await linkAt(page, '200 ms').focus()
  await page.keyboard.press('Tab')
  expect(await shownTexts(curve)).toEqual(['37% (32 to 40)', 'Open the run at 300 ms'])
  await page.keyboard.press('Enter')
  await labOf(page).waitForSimulation()
  await expect(page).toHaveURL(/#\/timeout\?.*&callTimeout=300&/)
  await expect(labOf(page).situationPicker).toContainText(/Timeout: 300\sms/)
  await expect(labOf(page).playhead).toHaveValue('60000000')
  await page.goBack()
  await expect(curve).toBeInViewport()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  for (const address of ['./#/lesson/retry', './lessons/en/retry.html'])
    test(`a tap selects a point, and a second opens its run, at ${address} @exhaustive`, async ({ page }) => {
      await page.goto(address)
      await pointAt(page, '50 ms').tap({ force: true })
      expect(await shownTexts(curveOf(page))).toEqual([
        '155 (154 to 157)',
        '757 ms (749 to 765)',
        'Open the run at 50 ms',
      ])
      await linkAt(page, '50 ms').tap()
      await expect(page).toHaveURL(/#\/retry\?.*&backoffBase=50&/)
    })
})
