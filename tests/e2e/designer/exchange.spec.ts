// Importing and exporting designs.
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { csvParseRows } from 'd3-dsv'
import { stringify } from 'yaml'
import { exportTexts } from '../../../src/app/lab/exports/texts.ts'
import { audit } from '../support/audit.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const COMPOSE = `services:
  shop: { ports: [80], scale: 2, environment: [STOCK_URL=http://admin:s3cr3t@stock] }
  stock: {}
  grafana: {}`

const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true })

async function download(control: Locator): Promise<{ name: string; text: string }> {
  const [file] = await Promise.all([control.page().waitForEvent('download'), control.press('Enter')])
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') }
}

test.beforeEach(async ({ page }) => {
  await page.goto('./#/designer')
  await expect(button(page, 'Import')).toBeVisible()
})

test('a dropped Compose file is previewed, and its guesses stay marked until they are settled', async ({ page }) => {
  await dropFile(page, 'docker-compose.yml', COMPOSE)
  await expect(page.getByRole('region', { name: 'Skipped' })).toContainText('grafana')
  const keep = page.getByRole('checkbox', { name: 'Keep grafana' })
  await keep.press('Space')
  await expect(page.getByRole('combobox', { name: 'Kind of grafana' })).toBeVisible()
  await expect(keep).toBeFocused()
  await audit(page, 'Import', 'dialog')
  const shop = page.getByRole('combobox', { name: 'Kind of shop' })
  await expect(shop).toHaveAccessibleDescription('for “read” and “write”, calls stock')
  await page.getByRole('combobox', { name: 'Kind of stock' }).selectOption('Database')
  await expect(shop).toHaveAccessibleDescription('for “read” and “write”, queries stock (database)')
  const source = page.getByRole('dialog').getByRole('textbox')
  await source.press('Control+End')
  await source.pressSequentially('\n  pdf:')
  await expect(page.getByRole('combobox', { name: 'Kind of pdf' })).toBeVisible()
  await expect(page.getByRole('combobox', { name: 'Kind of stock' })).toHaveValue('database')
  await expect(keep).toBeChecked()
  // A selection that ends on the backdrop leaves the dialog open.
  await source.hover()
  await page.mouse.down()
  await page.mouse.move(5, 5)
  await page.mouse.up()
  await expect(source).toHaveValue(/pdf:$/)
  for (const close of [
    () => page.mouse.click(5, 5),
    () => page.keyboard.press('Escape'),
    () => button(page, 'Close').click(),
  ]) {
    await close()
    await expect(source).toHaveCount(0)
    await button(page, 'Import').click()
    await expect(source).toHaveValue(/pdf:$/)
    await expect(page.getByRole('combobox', { name: 'Kind of stock' })).toHaveValue('database')
    await expect(keep).toBeChecked()
  }
  await button(page, 'Open the design').click()

  await page.getByRole('group', { name: /^shop\W+2/ }).click()
  const marks = button(page, 'Confirm this guessed value')
  const time = page.getByRole('textbox', { name: 'Average processing time' })
  await expect(time).toHaveAccessibleDescription(/guessed/)
  await expect(marks).toHaveCount(2)
  await marks.first().press('Enter')
  await expect(page.getByRole('textbox', { name: 'Workers per replica' })).toBeFocused()
  await time.fill('25')
  await time.press('Enter')
  await expect(marks).toHaveCount(0)
  await button(page, 'Undo').click()
  await expect(marks).toHaveCount(1)

  await page.getByText('Table', { exact: true }).click()
  await expect(page.getByRole('table', { name: 'Components' })).toContainText(/Database.*≈\s10/)
  await button(page, 'Export').click()
  const { text } = await download(page.getByRole('menuitem', { name: 'JSON' }))
  expect(JSON.parse(text).guessed['components.shop']).toEqual({ queue: 100, timeMs: 10 })
  expect(text + (await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])))).not.toContain('s3cr3t')

  // No view of the run is on screen, so Share exports the picture of the design.
  const { dialog, labels } = labOf(page)
  await button(page, labels.topBar.share).click()
  await button(dialog, labels.exports.open).click()
  const image = await download(button(dialog, labels.exports.saveFormat(labels.exports.titles.svg)))
  expect(image.text).toMatch(/<svg.*stock/s)

  await page.keyboard.press('Escape')
  await page.getByRole('banner').getByRole('link', { name: 'Designer' }).click()
  await button(page, 'Import').click()
  await expect(source).toHaveValue('')
})

test('text is imported by pasting it, by choosing a file, and from the Open dialog @exhaustive', async ({ page }) => {
  const { dialog, labels } = labOf(page)
  await button(page, 'Import').click()
  await dialog.getByRole('textbox').fill('pie\n"a": 1')
  await expect(dialog).toContainText('neither a Mermaid flowchart')
  await expect(button(page, 'Open the design')).toBeHidden()
  // The first flowchart gives no design.
  const buffer = Buffer.from(
    '\uFEFF```mermaid\ngraph LR\nPrometheus --> Grafana\n```\n```mermaid\ngraph LR\nCafé\n```',
    'utf16le',
  )
  await dialog.getByLabel(labels.open.choose).setInputFiles({ name: 'README.md', mimeType: 'text/markdown', buffer })
  await dialog.getByRole('combobox', { name: 'Flowchart' }).selectOption({ index: 1 })
  await expect(dialog.getByRole('list', { name: 'Components' })).toContainText('Café')
  await page.mouse.click(5, 5)
  await expect(dialog).toHaveCount(0)

  await button(page, labels.topBar.open).click()
  await dialog.getByRole('textbox', { name: labels.open.link }).fill('graph LR; Buyer --> Till')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('list', { name: 'Components' })).toContainText('Till')
})

test('names stay text in every export of a design’s run', async ({ page }) => {
  const { dialog, labels, pictureParts } = labOf(page)
  const title = '../<b>"Shop"</b> & end'
  const names = ['=1+1,"a"', '<b>[x]</b>', '%% end', '@s0 **x**']
  const services = names.map((name, index) => ({
    id: `s${index}`,
    kind: 'service',
    name,
    routes: { read: index === 0 ? [{ call: 's1' }, { call: 's2' }, { call: 's3' }] : [] },
  }))
  const design = {
    faultlineDesign: 1,
    name: title,
    components: [{ id: 'users', kind: 'client', rate: 1 }, ...services],
    connections: [{ from: 'users', to: 's0' }],
  }
  const parse = (source: string, type: DOMParserSupportedType) =>
    page.evaluate(
      (input) => {
        const root = new DOMParser().parseFromString(input.source, input.type).documentElement
        return { text: root.textContent, hasMarkup: root.querySelector('b, parsererror') !== null }
      },
      { source, type },
    )
  await dropFile(page, 'shop.yml', stringify(design))
  await expect(pictureParts).toBeAttached()
  await button(page, labels.topBar.share).click()
  await button(dialog, exportTexts.en.exports.openClip).click()
  await expect(button(dialog, labels.share.copyEmbed)).toBeEnabled()
  await dialog.getByText(labels.share.details).click()
  const embed = dialog.getByRole('status', { name: labels.share.html })
  await expect(embed).toContainText('iframe')
  expect(await parse(await embed.innerText(), 'text/html')).toEqual({
    text: expect.stringContaining(title),
    hasMarkup: false,
  })
  await page.keyboard.press('Escape')
  await button(page, labels.topBar.share).click()
  await button(dialog, 'Export').click()
  const flowchart = await download(page.getByRole('menuitem', { name: 'Save as a Mermaid flowchart' }))
  await expect(dialog).toContainText('A flowchart leaves out')

  await button(dialog, labels.exports.open).click()
  const exported = (format: keyof typeof labels.exports.titles) =>
    download(button(dialog, labels.exports.saveFormat(labels.exports.titles[format])))
  const svg = await parse((await exported('svg')).text, 'image/svg+xml')
  const log = await exported('shiviz')
  const csv = await exported('charts')
  const [headings = []] = csvParseRows(csv.text)
  expect([flowchart.name, csv.name]).toEqual(['b-shop-b-end-design.mmd', 'b-shop-b-end-run-1.charts.csv'])
  expect(svg).toEqual({ text: expect.stringContaining(title), hasMarkup: false })
  expect(headings.filter((heading) => /^[=+@-]/.test(heading))).toEqual([])

  await dropFile(page, flowchart.name, flowchart.text)
  for (const name of names) {
    for (const text of [svg.text, log.text, headings.join('\n')]) expect(text).toContain(name)
    await expect(dialog.getByRole('list', { name: 'Components' })).toContainText(name)
  }
})
