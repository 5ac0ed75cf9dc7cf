// The lab's card: the status at the playhead, and one next step.
import type { Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const texts = statusTexts.en
const RAFT = '#/leader-election?variant=raft&seed=1&until=10s'
const DEAD_CLUSTER = `${RAFT}&do=crash+n1+at+1s&do=crash+n3+at+1s&do=crash+n5+at+1s&at=4s`
const BROKER_OUTAGE = '#/transactional-outbox?seed=1&until=20s&do=crash+broker+at+4s&do=restart+broker+at+7s&at=16s'

async function visit(page: Page, hash: string) {
  const lab = labOf(page)
  await page.goto(`./${hash}`)
  await lab.waitForSimulation()
  const card = page.getByRole('region', { name: texts.title })
  return {
    ...lab,
    card,
    level: card.getByRole('heading', { level: 3 }),
    announcement: page.locator('[aria-live]', { hasText: texts.title }),
  }
}

test('an unedited situation keeps its texts, and a fault is answered without waiting for a second simulation', async ({
  page,
  context,
}) => {
  // The next step never arrives.
  await context.route('**/impactJobs-*', () => {})
  const lab = await visit(page, '#/leader-election')
  const summary = lab.panel.getByText(/^n2 wins the first election/)
  await lab.pause()
  await lab.seek(2)
  await expect(summary).toBeVisible()
  await expect(lab.card).toHaveCount(0)
  expect(page.workers()).toHaveLength(1)

  await lab.selectTool('crash')
  await lab.pictureParts.getByRole('button', { name: /^n1, / }).click()
  await expect(lab.level).toBeVisible()
  await expect(lab.panel.getByRole('heading', { name: 'Try this' })).toBeVisible()
  await expect(summary).toHaveCount(0)
  await page.keyboard.press('z')
  await expect(summary).toBeVisible()
  await expect.poll(() => page.workers().length).toBe(1)
})

test('a dead cluster is explained, and its repair is an edit at the playhead that brings it back', async ({ page }) => {
  const lab = await visit(page, DEAD_CLUSTER)
  const safeguard = lab.panel.getByRole('checkbox').first()
  const repair = lab.card.getByRole('button', { name: 'Restart n1' })
  await expect(lab.level).toHaveText('Stopped')
  await expect(lab.card).toContainText('2 of 5 nodes')
  await expect(lab.claimsChip).toHaveText(/^\d+ claims/)
  await expect(lab.announcement).toHaveText(/^Status: Stopped\. .*2 of 5 nodes/)
  const safeguardBox = await safeguard.boundingBox()
  await expect(repair).toBeVisible()
  await audit(page, 'the status')

  // The repair was found at an earlier instant.
  await lab.seek(5)
  await repair.press('Enter')
  await expect(page).toHaveURL(/restart\+n1\+at\+5s/)
  await expect(lab.card.locator(':focus')).toContainText(/./)
  await expect(lab.drawing).toHaveAttribute('data-playing', 'true')
  await lab.pause()
  await lab.seek('end')
  await expect(lab.level).toHaveText('Working')
  await expect(lab.announcement).toHaveText(/^Status: Working\./)
  await expect(repair).toHaveCount(0)

  await page.keyboard.press('z')
  await expect(lab.level).toHaveText('Stopped')
  expect(await safeguard.boundingBox()).toEqual(safeguardBox)
})

test('a run that ends stopped claims nothing, and its repair extends it', async ({ page }) => {
  const lab = await visit(page, `${RAFT}&do=crash+n1+at+1s&do=crash+n3+at+1s&at=2s`)
  await lab.pictureParts.getByRole('button', { name: /^n5, / }).press('c')
  await lab.seek(9.9)
  await lab.playback.getByRole('button', { name: lab.labels.playback.play }).click()
  await expect(page.getByRole('main').getByText(texts.endings.stopped, { exact: true })).toBeVisible()
  // The smallest repair would restart n1, and leave the user's own crash.
  await lab.card.getByRole('button', { name: texts.repairEverything }).click()
  await expect(page).toHaveURL(/restart\+n5\+at\+10s/)
  await expect(lab.level).toHaveText('Working')
})

test('a change of setting gets a card too @exhaustive', async ({ page }) => {
  const lab = await visit(page, `${RAFT}&at=4s`)
  await expect(lab.card).toHaveCount(0)
  await lab.panel.getByRole('checkbox').first().click()
  await expect(lab.card).toContainText(/leader/)
})

test('turning off the safeguard that saved a run leads to the violation, which takes precedence', async ({ page }) => {
  const lab = await visit(page, BROKER_OUTAGE)
  await lab.card.getByRole('button', { name: 'Try without this safeguard' }).click()
  await expect(lab.panel.getByRole('checkbox', { name: /acknowledgement/ })).not.toBeChecked()
  await expect(lab.claimsChip).toHaveAccessibleName('1 claim violated')
  await expect(lab.card).toContainText(/1 claim violated at [\d.]+\ss: “.+”/)
  await expect(lab.card).not.toContainText('Working')
  await expect(lab.drawing).toHaveAttribute('data-playing', 'false')
})

test('after the user’s own fault, the bar marks a violation only once the playhead has reached it @exhaustive', async ({
  page,
}) => {
  const lab = await visit(page, '#/load-balancing?seed=1&until=10s&healthChecks=off&at=1s')
  const violation = lab.marker(/^Violated at/).first()
  await lab.selectTool('crash')
  await lab.pictureParts.getByRole('button', { name: /^Server 2, / }).click()
  await expect(lab.marker(/^crash of Server 2/)).toBeVisible()
  await lab.waitForSimulation()
  await expect(violation).toHaveCount(0)
  await lab.seek('end')
  await expect(violation).toBeVisible()
  await lab.seek(1)
  await expect(violation).toBeVisible()
})

test('a lucky run offers the search, and a task offers nothing', async ({ page }) => {
  const lucky = '#/two-phase-commit?seed=1&until=10s&decisionLog=off&do=crash+p1+at+2.3s&do=restart+p1+at+2.5s&at=8s'
  const lab = await visit(page, lucky)
  const search = lab.card.getByRole('button', { name: 'Search for a violation' })
  await search.click()
  await expect(lab.dialog).toHaveAccessibleName(lab.labels.claims.searchForViolation)
  await page.keyboard.press('Escape')
  await expect(search).toBeFocused()

  await page.goto('about:blank')
  await visit(page, `${lucky}&note=Find+a+violation`)
  await expect(lab.card.getByRole('paragraph')).toBeVisible()
  await expect(search).toHaveCount(0)
  expect(page.workers()).toHaveLength(1)
})

test('at 720 px of height, a long list of faults and their answer leave the safeguards in view @exhaustive', async ({
  page,
}) => {
  const lab = await visit(page, '#/consensus?situation=your-turn&at=1s')
  for (const [index, id] of ['s1', 's2', 's3', 's4', 's5'].entries()) {
    await lab.seek(2 + index)
    await lab.pictureParts.getByRole('button', { name: new RegExp(`^${id}, `) }).press('c')
  }
  await lab.seek(12)
  await expect(lab.level).toHaveText('Stopped')
  await expect(lab.panel.getByRole('listitem').filter({ hasText: 'Crash s5' })).toBeInViewport({ ratio: 0.9 })
  await expect(lab.level).toBeInViewport({ ratio: 1 })
  await expect(lab.panel.getByRole('checkbox').first()).toBeInViewport({ ratio: 1 })
})

test('a failing worker can be tried again @exhaustive', async ({ page, context, pageErrors }) => {
  await context.route('**/impactJobs-*', (route) => route.abort())
  const lab = await visit(page, DEAD_CLUSTER)
  await expect(lab.card).toContainText(texts.stepFailed)
  await context.unrouteAll()
  await lab.card.getByRole('button', { name: lab.labels.page.retry }).click()
  await expect(lab.card.getByRole('button', { name: 'Restart n1' })).toBeVisible()
  pageErrors.length = 0
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a tap on the bar moves the playhead, even on a marker', async ({ page }) => {
    const lab = await visit(page, BROKER_OUTAGE)
    const { x = 0, y = 0 } = (await lab.marker('crash broker at 4s').boundingBox()) ?? {}
    await page.touchscreen.tap(x + 9, y + 12)
    await expect.poll(async () => Math.round(Number(await lab.playhead.inputValue()) / 1e6)).toBe(4)
  })

  test('the answer is below the picture, which keeps its size', async ({ page }) => {
    const lab = await visit(page, DEAD_CLUSTER)
    const repair = lab.card.getByRole('button', { name: 'Restart n1' })
    await expect(lab.card.getByText('2 of 5 nodes')).toBeInViewport({ ratio: 1 })
    await expect(repair).toBeInViewport({ ratio: 1 })
    await audit(page, 'the status on a phone')
    const [drawing, card] = [await lab.drawing.boundingBox(), await lab.card.boundingBox()]
    expect(card?.y).toBeGreaterThanOrEqual((drawing?.y ?? Infinity) + (drawing?.height ?? 0))

    await lab.seek(0.5)
    await expect(lab.card).not.toContainText('Stopped')
    expect(await lab.drawing.boundingBox()).toEqual(drawing)
  })

  test('a next step that needs a sentence unfolds @exhaustive', async ({ page }) => {
    const lab = await visit(page, BROKER_OUTAGE)
    await lab.card.getByRole('button', { name: texts.unfold }).tap()
    await expect(lab.card.getByText(/^If you turn off/)).toBeInViewport({ ratio: 1 })
    await expect(lab.card.getByRole('button', { name: 'Try without this safeguard' })).toBeInViewport({ ratio: 1 })
  })
})

test('a repair of two faults acts when it is pressed @exhaustive', async ({ page }) => {
  const lab = await visit(page, '#/mutual-exclusion?until=12s&do=crash+n5+at+0.5s&do=cut+n1-n2+from+2s&at=3.4s')
  await expect(lab.level).toHaveText('Stopped')
  await lab.card.getByRole('button', { name: /^Restart n5 and / }).click()
  await lab.waitForSimulation()
  await lab.seek('end')
  await expect(lab.card).toContainText('The peers can take turns')
})
