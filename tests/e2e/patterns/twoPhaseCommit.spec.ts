// Follows the steps of a lecture on two-phase commit. One transfer commits, then the coordinator crashes after the next
// vote, which blocks the participants with their locks held.
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const TRANSFERS = ['from=a to=b amount=100 at 100ms', 'from=b to=c amount=250 at 600ms'].map(
  (transfer) => `do=${encodeURIComponent(`ask client transfer ${transfer}`)}`,
)
const RUN = `#/two-phase-commit?variant=presumed-abort&requestRate=0&jitter=0&until=3s&${TRANSFERS.join('&')}`

test('if the coordinator crashes after the vote, the participants stay blocked until it restarts', async ({ page }) => {
  const lab = labOf(page)
  const { stage, tool, node } = lab
  await lab.open(RUN)
  await lab.pause()

  await test.step('the first transfer is prepared, then committed', async () => {
    await lab.seek(0.15)
    await expect(node('p1', 'prepared')).toBeVisible()
    await expect(stage.getByText('in doubt')).toHaveCount(2)
    await lab.seek(0.3)
    await expect(node('p1', 'committed')).toContainText('900')
    await expect(node('p2', 'committed')).toContainText('1100')
  })

  await test.step('the coordinator crashes after both participants have voted on the second transfer', async () => {
    await lab.seek(0.66)
    await tool('crash').click()
    await node('coordinator').click()
    await lab.waitForSimulation()
    await expect(node('coordinator', 'crashed')).toBeVisible()
    await lab.seek(1.6)
    await expect(node('p2', 'prepared')).toContainText('t2')
    await expect(node('p3', 'prepared')).toContainText('t2')
    await expect(stage.getByText('blocked 955')).toHaveCount(2)
    await expect(stage.getByText('blocked 1.0')).toBeVisible()
    await expect(node('client', 'waiting')).toBeVisible()
  })

  await test.step('the restarted coordinator has no record, so the transfer aborts and frees its locks', async () => {
    await tool('select').click()
    await node('coordinator').press('r')
    await lab.waitForSimulation()
    await lab.seek(2.5)
    await expect(node('p2', 'aborted')).toContainText('1100')
    await expect(stage.getByText('blocked')).toHaveCount(1)
    await expect(page.getByRole('button', { name: /^Violated/ })).toHaveCount(0)
  })
})

test.describe('on a small screen in French', () => {
  test.use({ viewport: { width: 1280, height: 720 }, locale: 'fr' })

  test('the Overview has room for the picture @exhaustive', async ({ page }) => {
    await page.goto('./#/two-phase-commit')
    // Until then, a still with the same labels stands in for the picture.
    await expect(labOf(page, 'fr').pictureParts).toBeVisible()
    await expect(page.getByRole('main').getByText('Banque C', { exact: true })).toBeVisible()
  })
})
