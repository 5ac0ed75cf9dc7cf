// The search for violations ("Break it for me"). It runs in workers, can be stopped, and plays its counterexample on
// the stage.
import { searchTexts } from '../../../src/app/lab/search/texts.ts'
import { findViolations } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const searchLabels = searchTexts.en

test('a search can be stopped, finds a counterexample once the safeguard is off, and plays it', async ({ page }) => {
  const lab = labOf(page)
  const { labels, inspector, dialog } = lab
  const press = (name: string) => dialog.getByRole('button', { name }).click()
  const openSearch = async () => {
    const claim = await lab.showClaim(1)
    await claim.getByRole('button', { name: labels.claims.searchForViolation }).click()
  }
  await lab.open('#/leader-election?variant=raft&seed=1&until=3s')
  await openSearch()
  await expect(dialog.getByRole('radio', { name: /^Remove/ }).first()).toBeChecked()
  expect(await findViolations(page, 'dialog')).toEqual([])
  await dialog.getByRole('radio', { name: searchLabels.keepAll }).check()
  await dialog.getByRole('combobox', { name: searchLabels.budget }).selectOption('10000')
  await press(searchLabels.start)
  await expect(dialog.getByRole('progressbar', { name: /^[1-9][\d,]* of 10,000/ })).toBeVisible()
  await press(searchLabels.stop)
  await expect(dialog).toContainText(/Search stopped\. No violation found in [\d,]+ run/)
  // Stopping ends the search workers, which leaves that of the simulation.
  await expect.poll(() => page.workers().length).toBe(1)

  await press(searchLabels.back)
  await dialog
    .getByRole('radio', { name: /^Remove/ })
    .first()
    .check()
  await press(searchLabels.start)
  await expect(dialog.getByRole('list', { name: searchLabels.steps })).toContainText(/crash of .*restart of /)
  expect(await findViolations(page, 'dialog')).toEqual([])
  await press(searchLabels.skip)
  await expect(inspector.getByRole('button', { name: /^Violated/ }).first()).toBeVisible()
  await expect(lab.marker(/^Violated at/).first()).toBeVisible()
  await expect(page).toHaveURL(/votesOnDisk/)

  await lab.node('n1').press('Enter')
  await lab.inspector.getByText('Coverage').click()
  await lab.inspector.getByRole('radio', { name: 'Search' }).check()
  await expect(lab.inspector).toContainText(/[1-9]\d* of \d+ transitions These were reached by the searches/)

  await openSearch()
  await dialog.getByRole('radio', { name: /^Restore/ }).check()
  await dialog.getByRole('combobox', { name: searchLabels.budget }).selectOption('10000')
  await press(searchLabels.start)
  await expect(dialog.getByRole('progressbar', { name: /^[1-9]/ })).toBeVisible()
  await press(searchLabels.stop)
  // Outside the claim's assumptions, it would suggest a longer search instead.
  await expect(dialog).toContainText('A search is not a proof')
})
