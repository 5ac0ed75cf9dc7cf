// Sending late events with the buttons under the windows.
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test('a late event updates a window that is still kept, and a later one is discarded', async ({ page }) => {
  const lab = labOf(page)
  const main = page.getByRole('main')
  const picture = main.locator('figure').getByRole('img')
  await lab.open('#/stream-windows?seed=1&until=10s&at=8.5s', 'overview')

  await main.getByRole('button', { name: /^4\ss late/ }).click()
  await lab.seek(9.1)
  await expect(main.getByText(/^The event stamped 4\.5\ss reopens the window 4–6\ss/).first()).toBeVisible()
  await expect(picture).toHaveAccessibleName(/4–6\ss reopened, 5 of 5\..* 0 in the discard tray/)

  await main.getByRole('button', { name: /^8\ss late/ }).press('Enter')
  await lab.seek(9.9)
  await expect(picture).toHaveAccessibleName(/0–2\ss purged, 4 of 5\..* 1 in the discard tray/)
  const request = page.getByRole('note', { name: 'Your request' })
  await expect(request).toHaveText(/: sent$/)
  await expect(request.locator('[data-own-mark]')).toHaveAttribute('data-own-mark', 'sent')
})
