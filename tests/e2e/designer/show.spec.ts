// Showing a design to others, and scaling one down.
import { spawnSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { decode } from 'fast-png'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'

const shop = (rate: number) =>
  JSON.stringify({
    faultlineDesign: 1,
    name: 'Café',
    components: [
      { id: 'users', name: 'Buyers', kind: 'client', rate },
      { id: 'api', name: '<b>Store</b> | 🛒', kind: 'service', timeMs: 2 },
    ],
    connections: [{ from: 'users', to: 'api', timeoutMs: 200 }],
  })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const showTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click()

async function download(control: Locator): Promise<Buffer> {
  const [file] = await Promise.all([control.page().waitForEvent('download'), control.press('Enter')])
  return readFile(await file.path())
}

function runCommand(input: string, ...args: string[]): string {
  const options = { input, encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } } as const
  return spawnSync(process.execPath, ['lib/faultline.js', ...args], options).stdout
}

test.beforeEach(async ({ page }) => {
  await page.goto('./#/designer')
  await expect(button(page, 'Import')).toBeVisible()
})

test('the page saves the same image and the same report as the command line', async ({ page }) => {
  const design = shop(7)
  await dropFile(page, 'shop.json', design)
  await showTab(page, 'Build')
  await button(page, 'Export').click()
  const svg = String(await download(page.getByRole('menuitem', { name: 'SVG' })))
  expect(svg).toBe(runCommand(design, 'draw', '-'))
  await button(page, 'Export').click()
  const { width, height } = decode(await download(page.getByRole('menuitem', { name: 'PNG' })))
  expect(svg).toContain(`viewBox="0 0 ${width / 2} ${height / 2}"`)

  await showTab(page, 'Weak points')
  const report = String(await download(button(page, 'Save a report (Markdown)')))
  const expected = runCommand(design, 'weak-points', '-', '--markdown', '--site', page.url().replace(/#.*/, ''))
  // A browser and Node may compress a link differently.
  const withoutPacked = (text: string) => text.replace(/z=[^&]+/g, '')
  expect(withoutPacked(report)).toBe(withoutPacked(expected))
})

test('traffic above the limit is scaled down, from a file and from the rate field, in one undo step @exhaustive', async ({
  page,
}) => {
  await dropFile(page, 'shop.json', shop(2000))
  await expect(page.getByRole('dialog')).toContainText('preserves utilisation')
  await button(page, 'Scale down to 1/2').click()

  await page.getByText('Table', { exact: true }).click()
  const select = (name: RegExp) =>
    page.getByRole('table', { name: 'Components' }).getByRole('button', { name }).first().click()
  await select(/Buyers/)
  const rate = page.getByRole('textbox', { name: 'Request rate' })
  await rate.fill('4000')
  await rate.press('Enter')
  await button(page, 'Scale down to 1/4').click()
  await expect(rate).toHaveValue(/^1,?000$/)
  await expect(rate).toBeFocused()
  await select(/Store/)
  const workers = page.getByRole('textbox', { name: 'Workers per replica' })
  await expect(workers).toHaveValue('2')
  await button(page, 'Undo').click()
  await expect(workers).toHaveValue('8')
})
