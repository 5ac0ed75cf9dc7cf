// A lab's first situation pauses once its point is made, and hands over to the user, whose faults take over from it.
import { audit } from '../support/audit.ts'
import { expect, test, withMotion } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const CONCLUSION = /^Splitting the monolith did not remove the bottleneck/

test('says what happened, suggests something to try, replays from the keyboard, and plays on when asked', async ({
  page,
}) => {
  await page.goto('./#/monolith-to-microservices?situation=split')
  const main = page.getByRole('main')
  const conclusion = main.getByText(CONCLUSION)
  await expect(conclusion).toBeVisible()
  await expect(page.getByText(/Switch to microservices with a cache/)).toHaveCount(1)
  await expect(page.getByRole('button', { name: /^Play\b/ })).toBeVisible()

  await main.getByRole('button', { name: 'Replay' }).press('Enter')
  await expect(conclusion).toHaveCount(0)
  await expect(main.locator(':focus')).toHaveCount(1)
  await expect(conclusion).toBeVisible()

  await page.getByRole('button', { name: /^Play\b/ }).click()
  await expect(conclusion).toHaveCount(0)
  await expect(main.getByText('The run ends with the system degraded.')).toBeVisible()
  await expect(main.getByRole('button', { name: 'Continue' })).toBeVisible()

  // The run has left its last caption behind. There is no card, so the status takes its place.
  await labOf(page).seek(5.99)
  await expect(main.locator('p[data-status]')).toHaveText(/\w/)
  await expect(main.getByTitle(/^The product service is the bottleneck/)).toHaveCount(0)
})

test('“Show me” carries out the suggestion, and pauses on its answer', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('./#/leader-election')
  await lab.panel.getByRole('button', { name: 'Show me' }).click()
  await expect(lab.panel.getByRole('region', { name: 'What you did' }).getByRole('listitem')).toHaveCount(3)
  await lab.playhead.fill('5400000')
  await expect(page.getByRole('main').getByText(/^No\. A write needs a copy on 3 of the 5 nodes/)).toBeVisible()
  await expect(lab.panel.getByRole('heading', { name: 'Stopped' })).toBeVisible()
  await audit(page, 'the answer to a suggestion')
})

test('the user’s fault stops the script, and each change can be taken back', async ({ page }) => {
  const lab = labOf(page)
  const changes = lab.panel.getByRole('region', { name: 'What you did' })
  await page.goto('./#/leader-election')
  await lab.pause()
  await lab.seek(0.5)
  await lab.selectTool('crash')
  await lab.pictureParts.getByRole('button', { name: /^n1, / }).click()
  await expect(changes.getByRole('listitem')).toHaveText([/^Crash n1 0\.5\ss$/, 'Cancelled 2 scripted faults'])
  await expect(page).not.toHaveURL(/partition/)
  await expect(lab.panel.getByText('New to this topic?')).toHaveCount(0)
  await expect(lab.panel.getByRole('region', { name: 'Status' })).toBeVisible()

  await changes.getByRole('button', { name: /^Remove: Crash of n1/ }).press('Enter')
  await expect(changes).toBeFocused()
  await changes.getByRole('button', { name: 'Restore the script' }).press('Enter')
  await expect(lab.situationPicker).not.toContainText('edited')
  await expect(lab.panel.getByRole('heading', { name: 'Try this' })).toBeVisible()
})

test('an unedited situation that ends broken offers its repair', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/two-phase-commit?situation=commit-then-block&at=1s')
  const repair = lab.panel.getByRole('button', { name: 'Restart the coordinator' })
  await expect(repair).toHaveCount(0)
  await page.keyboard.press('End')
  await expect(page.getByRole('main').getByText('The run ends with the system stopped.')).toBeVisible()
  await repair.click()
  await expect(lab.panel.getByRole('heading', { name: 'Working' })).toBeVisible()
})

test('a question that was followed with one’s own timing is answered from the ending', async ({ page }) => {
  const lab = labOf(page)
  const conclusion = page.getByRole('main').locator('[data-conclusion]')
  const stock = lab.pictureParts.getByRole('button', { name: /^Stock/ })
  await page.goto('./#/saga')
  await lab.playhead.fill('679000')
  await expect(conclusion).toContainText('Try this: Crash the Stock service')
  await stock.press('c')
  await lab.seek(1.5)
  await stock.press('r')
  await lab.playback.getByRole('button', { name: lab.labels.playback.play }).press('End')
  await expect(conclusion).toContainText(/^The run ends with the system working\./)
  await expect(conclusion.getByRole('button')).toHaveText(['Your turn', 'Show the answer', 'Continue'])
  await expect(page.getByText(/^Try this/)).toHaveCount(0)

  await conclusion.getByRole('button', { name: 'Show the answer' }).press('Enter')
  await lab.playhead.fill('1799000')
  await expect(conclusion).toContainText(/Does the second order still finish\?Yes\./)
  await lab.playback.getByRole('button', { name: lab.labels.playback.play }).press('End')
  await expect(conclusion.getByRole('button')).toHaveText(['Your turn', 'Continue', 'Replay'])
  // The user's own attempt is one step of Undo away.
  await page.keyboard.press('z')
  await expect(page).toHaveURL(/restart\+stock\+at\+1\.5s/)
})

test('a repair after the suggested crash is not asked for that crash again @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const conclusion = page.getByRole('main').locator('[data-conclusion]')
  await page.goto('./#/service-registry')
  await lab.playhead.fill('8899000')
  await expect(conclusion).toContainText('Try this: Crash the registry')
  await lab.pictureParts.getByRole('button', { name: /^Registry/ }).press('c')
  await lab.seek(10)
  await lab.panel.getByRole('button', { name: 'Repair everything' }).click()
  await lab.seek('end')
  await expect(conclusion.getByRole('button', { name: 'Show the answer' })).toBeVisible()
  await expect(page.getByText(/^Try this/)).toHaveCount(0)
  await expect(lab.panel).toContainText(/ignores lookups for 30\ss/)
})

test('a question that overflows the band stays in the side panel, with its button @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const question = /Crash the Stock service/
  await page.goto('./#/saga')
  await lab.playhead.fill('679000')
  await expect(page.getByRole('main').getByText(question)).toBeVisible()
  await page.setViewportSize({ width: 910, height: 720 })
  await lab.claimsChip.click()
  await expect(lab.panel.getByText(question)).toBeVisible()
  await expect(lab.panel.getByRole('button', { name: 'Show me' })).toBeVisible()
  await expect(page.getByText(question)).toHaveCount(1)
})

test('the projector keeps the question after the first of its three crashes @exhaustive', async ({ page }) => {
  await page.goto('./#/leader-election')
  await labOf(page).playhead.fill('3499000')
  await page.keyboard.press('Shift+P')
  await expect(page.getByRole('banner').getByText(/Crash n1, n3 and n5/)).toBeVisible()
  await page.getByRole('button', { name: /^n1, / }).press('c')
  await expect(page.getByRole('region', { name: 'Status' }).getByText(/Crash n1, n3 and n5/)).toBeVisible()
})

test('the repair includes the user’s own fault, and “Start again” brings the situation back', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('./#/load-balancing')
  await lab.playhead.fill('1499000')
  await expect(page.getByRole('main').getByRole('button', { name: 'Show me' })).toBeVisible()
  await lab.selectTool('crash')
  await lab.pictureParts.getByRole('button', { name: /^Server 1, / }).click()
  await page.getByRole('button', { name: /^Play\b/ }).click()
  await lab.playhead.fill('7000000')
  await expect(page.getByRole('main').getByRole('button', { name: 'Your turn' })).toBeVisible()
  await expect(lab.panel.getByRole('button', { name: 'Repair everything' })).toBeVisible()
  await lab.changes.getByRole('button', { name: 'Start again' }).press('Enter')
  await expect(lab.situationPicker).not.toContainText('edited')
})

test.describe('on a phone, with motion', () => {
  test.use({ ...withMotion, viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a question about a setting leads to it, and gets its answer @exhaustive', async ({ page }) => {
    await page.goto('./#/retry')
    await labOf(page).playhead.fill('5259000')
    await page.getByRole('button', { name: 'Parameters' }).tap()
    const variant = page.getByRole('combobox', { name: 'Variant' })
    await expect(variant).toBeInViewport()
    await variant.selectOption('exponential')
    await expect(page.locator('[data-conclusion]')).toContainText(/How many requests fail now\?None\./)
  })

  test('the opening hands over to “Your turn”, where a fault leads to a conclusion', async ({ page }) => {
    const lab = labOf(page)
    const main = page.getByRole('main')
    await page.goto('./#/leader-election?situation=first-election&at=3.45s')
    await page.getByRole('button', { name: /^Play\b/ }).tap()
    await expect(page.getByRole('button', { name: 'Show me' })).toBeVisible()
    await page.getByRole('banner').getByRole('button', { name: 'Your turn' }).tap()
    await expect(page.getByText(/^Crash the leader/)).toBeInViewport()

    await lab.selectTool('crash')
    await lab.leaders().tap()
    await expect(page.getByRole('region', { name: 'Status' })).toBeVisible()
    await lab.playhead.fill(String(Number(await lab.playhead.getAttribute('max')) - 200_000))
    await expect(main.getByText('The run ends with the system working. No claim was violated.')).toBeVisible()
    await main.getByRole('button', { name: 'Continue' }).tap()
    await expect(lab.drawing).toHaveAttribute('data-playing', 'true')
    await page.getByRole('banner').getByRole('button', { name: 'Start again' }).tap()
    await expect(page.getByRole('region', { name: 'Status' })).toBeHidden()
  })
})

test('a newcomer’s turn has at most 30 controls', async ({ page }) => {
  await page.goto('./#/leader-election?situation=your-turn')
  const lab = labOf(page)
  await lab.waitForSimulation()
  const controls = page.locator(':is(a, button, input, select, summary):not([data-stage] *)').filter({ visible: true })
  expect(await controls.count()).toBeLessThanOrEqual(30)
})
