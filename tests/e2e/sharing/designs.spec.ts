// A design file opens in the lab, where it is broken, reloaded and compared like any other run.

import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const shop = (name: string, replicas: number) =>
  JSON.stringify({
    faultlineDesign: 1,
    name,
    components: [
      { id: 'users', name: 'Buyers', kind: 'client', rate: 5 },
      { id: 'api', name: 'Store', kind: 'service', replicas },
    ],
    connections: [{ from: 'users', to: 'api', timeoutMs: 200 }],
  })

test('a dropped design takes a fault, survives a reload, and is compared with another', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/retry')
  await dropFile(page, 'shop.json', shop('Shop', 0))
  await expect(lab.notices).toContainText('components[1].replicas (api): The value must be at least 1, not 0.')
  await dropFile(page, 'shop.json', shop('Shop', 1))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Shop')
  await expect(page.getByRole('link', { name: lab.labels.panels.lesson })).toHaveCount(0)
  await dropFile(page, 'faults.txt', 'crash api at 2s')
  await expect(lab.marker(/Store/)).toBeVisible()

  await page.reload()
  await expect(lab.marker(/Store/)).toBeVisible()
  await page.keyboard.press('v')
  const twin = page.getByRole('main').getByRole('region', { name: /^([^:]+ \(2\)|Larger shop)$/ })
  const file = { name: 'larger.json', mimeType: 'application/json', buffer: Buffer.from(shop('Larger shop', 2)) }
  await twin.getByLabel('Open a design…').setInputFiles(file)
  await expect(twin.getByRole('button', { name: /^Store 2/ })).toBeVisible()
  await lab.waitForSimulation()
  await lab.seek(12)
  await expect(twin.getByRole('button', { name: /^Store 1, crashed/ })).toBeVisible()
  await expect(
    page
      .getByRole('main')
      .getByText(/^With the other design, \d+ requests have succeeded instead of \d+\.$/)
      .first(),
  ).toBeVisible()
})
