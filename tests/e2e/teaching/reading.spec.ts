// Tests reading and scrolling the teachers' guide.
import { expect, test } from '../support/fixtures.ts'

test('the start page opens the teachers’ guide, which scrolls by keyboard', async ({ page }) => {
  await page.goto('./#/')
  await page.getByRole('radio', { name: 'FR', exact: true }).check({ force: true })
  await page.getByRole('button', { name: 'Donner un devoir et récupérer les copies' }).click()
  await page.getByRole('radio', { name: 'Guide' }).check({ force: true })
  await expect(page.getByRole('dialog')).toContainText('faultline verify reponses.csv')
  await page.keyboard.press('Tab')
  await page.keyboard.press('End')
  await expect(page.getByText('Identique ne veut pas dire copié')).toBeInViewport()
})
