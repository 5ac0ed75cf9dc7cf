// What a long answer, a link or a question must not hide, move or give away.
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test.describe('at 720 px of height, in French', () => {
  test.use({ viewport: { width: 1280, height: 720 }, locale: 'fr' })

  test('the status, its next step and what the user did are all in view', async ({ page }) => {
    const lab = labOf(page, 'fr')
    await page.goto('./#/mutual-exclusion?situation=your-turn&at=2s')
    await lab.waitForSimulation()
    for (const [index, id] of ['n5', 'n2'].entries()) {
      await lab.seek(2 + 4 * index)
      await lab.pictureParts.getByRole('button', { name: new RegExp(`^${id}, `) }).press('c')
    }
    await lab.seek(12)
    const card = page.getByRole('region', { name: statusTexts.fr.title })
    await expect(card.getByRole('button', { name: /^Redémarrer/ })).toBeInViewport({ ratio: 0.99 })
    await expect(card.getByRole('heading', { level: 3 })).toBeInViewport({ ratio: 0.99 })
    await expect(lab.panel.getByRole('listitem').filter({ hasText: 'n2' })).toBeInViewport({ ratio: 0.99 })
  })

  test('a long list of actions shows whole rows, and leaves the safeguards in view @exhaustive', async ({ page }) => {
    const lab = labOf(page, 'fr')
    const rows = lab.changes.getByRole('listitem')
    await page.goto('./#/circuit-breaker?situation=your-turn&at=1s')
    await lab.waitForSimulation()
    for (const [index, key] of [...'pcrpppcrp'].entries()) {
      await lab.seek(1 + index / 2)
      await lab.pictureParts.getByRole('button', { name: index < 1 ? /^Client, / : /^Service, / }).press(key)
    }
    await expect(rows.last()).toBeInViewport({ ratio: 0.99 })
    await expect(rows.first()).not.toBeInViewport({ ratio: 0.05 })
    await expect(lab.panel.getByRole('checkbox').first()).toBeInViewport({ ratio: 0.99 })
    const countCutRows = (list: Element) => {
      const { top } = list.getBoundingClientRect()
      const boxes = [...list.children].map((row) => row.getBoundingClientRect())
      return boxes.filter((box) => box.top < top - 1 && box.bottom > top + 1).length
    }
    await expect.poll(() => lab.changes.getByRole('list').evaluate(countCutRows)).toBe(0)
  })
})

test('the bar gives away no violation of a link’s faults, but the timeline leads to it @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  const violation = lab.marker(/^Violated at/).first()
  await page.goto('./#/load-balancing?seed=1&until=10s&healthChecks=off&do=crash+s2+at+1s&at=1s')
  await lab.waitForSimulation()
  await expect(lab.marker(/^crash of Server 2/)).toBeVisible()
  await expect(violation).toHaveCount(0)
  await page.getByRole('button', { name: lab.labels.panels.timeline, expanded: false }).click()
  await violation.click()
  await expect(lab.claimsChip).toHaveAccessibleName(/violated/)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a story’s question and its verdict leave the picture in place @exhaustive', async ({ page }) => {
    const { walkthrough } = labOf(page).labels
    const picture = page.getByRole('main').getByRole('img')
    const skip = page.getByRole('button', { name: walkthrough.skip })
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await page.goto('./#/load-balancing?story=equal-turns')
    await expect(skip).toBeVisible()
    const box = await picture.boundingBox()
    await skip.tap()
    await expect(page.getByRole('radio').last()).toBeInViewport({ ratio: 1 })
    expect(await picture.boundingBox()).toEqual(box)
    // These buttons share one place, where quick taps would count as a double tap, whose second press is dropped.
    await page.getByRole('button', { name: walkthrough.showAnswer }).click()
    await skip.click()
    await expect(page.getByText(walkthrough.answer)).toBeVisible()
    expect(await picture.boundingBox()).toEqual(box)
  })
})
