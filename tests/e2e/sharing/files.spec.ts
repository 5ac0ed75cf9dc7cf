// Saving and opening run files, and restoring a run after the tab was closed.
import { readFile } from 'node:fs/promises'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const RUN = '#/circuit-breaker?variant=rate&seed=5&until=30s&do=fail+80%25+at+service+from+3s+to+9s'

test('a saved run opens from the file picker or by drag and drop', async ({ page, visitor }) => {
  const lab = labOf(page)
  const { labels } = lab
  await lab.open(RUN)
  await lab.pause()
  const { hash } = await lab.readShareDialog()
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    lab.dialog.getByRole('button', { name: labels.share.save }).click(),
  ])
  expect(download.suggestedFilename()).toMatch(/^circuit-breaker.*\.json$/)
  const content = await readFile(await download.path(), 'utf8')

  const visitorLab = labOf(visitor)
  await visitor.goto('.')
  await visitor.getByRole('button', { name: labels.topBar.open, exact: true }).click()
  const file = { name: 'run.json', mimeType: 'application/json', buffer: Buffer.from(content) }
  await visitorLab.dialog.locator('input[type=file]').setInputFiles(file)
  await expect(visitorLab.dialog).toHaveCount(0)
  await expect(visitorLab.marker(/^80% errors on the service/)).toBeVisible()
  await visitorLab.waitForSimulation()
  expect((await visitorLab.readShareDialog()).hash).toBe(hash)

  await visitorLab.open('#/leader-election?seed=3')
  const dataTransfer = await visitor.evaluateHandle((text) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([text], 'run.json', { type: 'application/json' }))
    return transfer
  }, content)
  await visitor.dispatchEvent('body', 'dragenter', { dataTransfer })
  await expect(visitor.getByText(labels.open.dropHere)).toBeVisible()
  await visitor.dispatchEvent('body', 'drop', { dataTransfer })
  await expect(visitor.getByText(labels.open.dropHere)).toHaveCount(0)
  await expect(visitorLab.marker(/^80% errors on the service/)).toBeVisible()
  await visitorLab.waitForSimulation()
  expect((await visitorLab.readShareDialog()).hash).toBe(hash)
})

test('closing the tab and coming back restores the run and the playhead @exhaustive', async ({ page, context }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?variant=raft&seed=7')
  await lab.pause()
  await lab.seek(4)
  await lab.node('n3').click()
  await page.keyboard.press('c')
  await expect(lab.marker('crash n3 at 4s')).toBeVisible()
  const { hash } = await lab.readShareDialog()

  await page.reload()
  await lab.waitForSimulation()
  await expect(lab.marker('crash n3 at 4s')).toBeVisible()
  await expect(lab.playback.getByRole('timer')).toHaveText(/^4\.000/)

  await page.close({ runBeforeUnload: true })
  const reopened = labOf(await context.newPage())
  await reopened.open()
  await expect(reopened.marker('crash n3 at 4s')).toBeVisible()
  await expect(reopened.playback.getByRole('timer')).toHaveText(/^4\.000/)
  expect((await reopened.readShareDialog()).hash).toBe(hash)
})

test('the language changes without a reload, and is remembered', async ({ page }) => {
  const english = labOf(page, 'en')
  const french = labOf(page, 'fr')
  await english.open('#/leader-election?seed=7')
  await page.evaluate(() => Object.assign(window, { sameDocument: true }))
  await english.selectLanguage('FR')
  await expect(french.tab('claims')).toBeVisible()
  await expect(page.locator('html')).toHaveAttribute('lang', 'fr')
  expect(await page.evaluate(() => 'sameDocument' in window)).toBe(true)
  await page.reload()
  await french.waitForSimulation()
  await expect(french.timeline).toBeVisible()
})

test('dropping a fault script adds its lines to the open run, as one undo step', async ({ page }) => {
  const lab = labOf(page)
  const drop = async (name: string, content: string) => {
    const dataTransfer = await page.evaluateHandle(
      ([fileName, text]) => {
        const transfer = new DataTransfer()
        transfer.items.add(new File([text], fileName))
        return transfer
      },
      [name, content] as const,
    )
    await page.dispatchEvent('body', 'drop', { dataTransfer })
  }
  await lab.open('#/leader-election?variant=raft&seed=7&until=10s&do=heal+at+9s')
  await lab.pause()
  await drop('faults.txt', '# two of them\ncrash n1 at 2s\r\n// and back\nrestart n1 at 4s\n')
  await expect(lab.notices.getByRole('alert')).toHaveText(lab.labels.open.added(2))
  await expect(lab.marker('crash n1 at 2s')).toBeVisible()
  await page.keyboard.press('z')
  await expect(lab.marker('crash n1 at 2s')).toHaveCount(0)
  await expect(lab.marker('heal at 9s')).toBeVisible()

  await drop('faults.txt', 'crash n1 at 2s\ncrash n42 at 3s')
  await expect(lab.notices.getByRole('alert')).toHaveText(/^faults\.txt: Line 2: There is no node “n42”/)
  await expect(lab.marker('crash n1 at 2s')).toHaveCount(0)
})

test('a UTF-16 run file with comments opens, and its notes are shown as plain text @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?seed=3')
  const text = `{
    "faultline": 1, "pattern": "leader-election", "variant": "raft", "seed": 7, // by hand
    "notes": [{ "at": "2s", "text": "Qui est élu ? <b>Regardez</b>" }, { "text": "Pour le cours 3" },],
  }`
  const buffer = Buffer.from(`\uFEFF${text}`, 'utf16le')
  await lab.chooseFromMenu(lab.labels.topBar.open)
  await lab.dialog.locator('input[type=file]').setInputFiles({ name: 'run.json', mimeType: 'application/json', buffer })
  await expect(lab.dialog).toHaveCount(0)
  await expect.poll(() => page.url()).toMatch(/seed=7&.*&note=2s:.*&end$/)
  const notes = page.getByRole('region', { name: lab.labels.notes.title })
  await expect(notes.getByRole('listitem')).toHaveText([/<b>Regardez<\/b>/])
  await expect(page.getByRole('main').getByText('Pour le cours 3')).toBeVisible()
  await notes
    .getByRole('button', { name: lab.labels.playback.goTo('Qui est élu ? <b>Regardez</b>', 2_000_000) })
    .click()
  await expect(lab.playback.getByRole('timer')).toHaveText(/^2\.000/)
})

test('a saved marking opens on the marking page, whatever its name @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?seed=3')
  await lab.chooseFromMenu(lab.labels.topBar.open)
  const buffer = await readFile('tests/compat/files/marking.json')
  await lab.dialog
    .getByLabel(lab.labels.open.choose)
    .setInputFiles({ name: 'week-3.json', mimeType: 'application/json', buffer })
  await expect(page).toHaveURL(/#\/marking$/)
  await expect(page.getByRole('row', { name: /^Student A/ })).toBeVisible()
})

test('opens a link that names a catalogue card, and a link wrapped in an email client’s redirect', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/hinted-handoff')
  await expect.poll(() => page.url()).toMatch(/#\/quorum-store\?.*do=crash/)
  await lab.chooseFromMenu(lab.labels.topBar.open)
  const encodedLink = encodeURIComponent('https://example.org/#/leader-election?variant=raft&seed=12')
  const field = lab.dialog.getByRole('textbox', { name: lab.labels.open.link })
  await field.fill(`See <https://nam02.safelinks.protection.outlook.com/?url=${encodedLink}&data=05&reserved=0>.`)
  await field.press('Enter')
  await expect(lab.dialog).toHaveCount(0)
  await expect.poll(() => page.url()).toContain('seed=12')
})
