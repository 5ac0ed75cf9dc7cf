// The long texts: the page for teachers, and lessons that lead to each other.
import { expect, test } from './fixtures.ts'
import { studioOf } from './studio.ts'

test('the start page leads to the page for teachers, which scrolls by keyboard', async ({ page }) => {
  await page.goto('./#/')
  await page.getByRole('radio', { name: 'FR', exact: true }).check({ force: true })
  await page.getByRole('button', { name: 'Donner et ramasser un devoir' }).click()
  await expect(page.getByRole('dialog')).toContainText('faultline verify reponses.csv')
  await page.keyboard.press('End')
  await expect(page.getByRole('heading', { name: 'Ce que prouve un lien' })).toBeInViewport()
})

test('a link from one lesson to another shows the new one from its top', async ({ page }) => {
  const studio = studioOf(page)
  await studio.open('#/api-composition?at=0s')
  const panel = studio.panel.getByRole('tabpanel')
  const link = panel.getByRole('link', { name: 'circuit breaker' }).last()
  await link.scrollIntoViewIfNeeded()
  await expect(panel).not.toHaveJSProperty('scrollTop', 0)
  await link.click()
  await expect(page).toHaveTitle(/Circuit breaker/)
  await expect(panel.getByRole('article')).toHaveAttribute('aria-busy', 'false')
  await expect(panel).toHaveJSProperty('scrollTop', 0)
})
