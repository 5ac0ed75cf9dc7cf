// Links are copied as text and as HTML. Copying must also work over plain HTTP, as on a classroom network, where
// `navigator.clipboard` does not exist.
import type { Page } from '@playwright/test'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const hideClipboardApi = (page: Page) =>
  page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'clipboard', { value: undefined }))

/** Reads the clipboard by pasting it into the command palette. */
async function readClipboard(page: Page): Promise<string> {
  await page.keyboard.press('Control+k')
  const field = page.getByRole('dialog').getByRole('combobox')
  await field.press('Control+v')
  const text = await field.inputValue()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  return text
}

test('copies a link from the Share dialog and an intervention line from the stage', async ({ page }) => {
  await hideClipboardApi(page)
  const lab = labOf(page)
  const { labels, dialog } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=3s&at=1500ms')
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  const linkOutput = dialog.getByLabel(labels.share.link, { exact: true })
  await expect(linkOutput).toHaveAttribute('aria-busy', 'false')
  const link = await linkOutput.textContent()
  const copy = dialog.getByRole('button', { name: labels.share.copyLink })
  await copy.press('Enter')
  await expect(copy).toHaveText(labels.copied)
  await expect(copy).toBeFocused()
  await page.keyboard.press('Escape')
  expect(await readClipboard(page)).toBe(link)

  // The notice appears only where “What you did” is not in view.
  await lab.showPanel('stories')
  await lab.node('n2').press('c')
  await page
    .getByRole('group', { name: labels.stageActions.lastEdit })
    .getByRole('button', { name: /crash of n2/ })
    .press('Enter')
  expect(await readClipboard(page)).toBe('crash n2 at 1.5s')
})

test('if copying is not allowed, selects the text and shows the keyboard shortcut @exhaustive', async ({ page }) => {
  await hideClipboardApi(page)
  await page.addInitScript(() => {
    document.execCommand = () => false
  })
  const lab = labOf(page)
  const { labels, dialog } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=3s&at=1500ms')
  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  await dialog.getByText(labels.share.details).click()
  const command = await dialog.getByLabel(labels.share.command, { exact: true }).textContent()
  const copy = dialog.getByRole('button', { name: labels.share.copyCommand })
  await copy.press('Enter')
  await expect(dialog.getByText(labels.copyManually)).toBeVisible()
  await page.keyboard.press('Control+c')
  await expect(copy).toBeFocused()
  await page.keyboard.press('Escape')
  expect(await readClipboard(page)).toBe(command)
})

for (const way of ['the clipboard API', 'the fallback', 'a selection']) {
  test(`a link copied with ${way} is pasted into a rich text editor as a link @exhaustive`, async ({
    page,
    context,
  }) => {
    if (way === 'the fallback') await hideClipboardApi(page)
    if (way === 'the clipboard API') {
      await context.grantPermissions(['clipboard-read', 'clipboard-write'])
      await page.addInitScript(() => Object.assign(document, { execCommand: () => false }))
    }
    const lab = labOf(page)
    const { labels, dialog } = lab
    await lab.open('#/saga?seed=7&note=Why&at=1s')
    await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
    const output = dialog.getByLabel(labels.share.link, { exact: true })
    await expect(output).toHaveAttribute('aria-busy', 'false')
    const link = (await output.textContent()) ?? ''
    if (way === 'a selection') {
      await output.click()
      await page.keyboard.press('Control+c')
    } else {
      const copy = dialog.getByRole('button', { name: labels.share.copyLink })
      await copy.click()
      await expect(copy).toHaveText(labels.copied)
    }

    await page.goto('about:blank')
    await page.setContent('<div role="textbox" contenteditable></div>')
    await page.getByRole('textbox').press('Control+v')
    await expect(page.getByRole('textbox')).toHaveText(link)
    await expect(page.getByRole('link', { name: link })).toHaveAttribute('href', link)
  })
}
