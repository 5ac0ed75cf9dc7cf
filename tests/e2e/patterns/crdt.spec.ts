// Typing into the text fields of a picture.
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test('text typed during a partition merges, refuses to grow too long, and survives a reload', async ({ page }) => {
  const lab = labOf(page)
  const main = page.getByRole('main')
  const field = (name: string) => main.getByRole('textbox', { name: `Text (${name})` })
  const picture = main.locator('figure').getByRole('img')
  await lab.open('#/crdt?variant=rga&seed=1&until=12s&requestRate=0&at=1s', 'overview')

  await main.getByRole('button', { name: 'Disconnect (Ann)' }).click()
  await field('Ann').press('End')
  // Outside a field, the space and each of these letters is a shortcut.
  await field('Ann').pressSequentially('s fbz')
  await field('Ann').press('Backspace')
  await field('Ben').press('Home')
  await page.keyboard.insertText('@e1"\\;e\u0301👩‍💻')
  const session = await page.context().newCDPSession(page)
  await session.send('Input.imeSetComposition', { text: '^', selectionStart: 1, selectionEnd: 1 })
  await page.keyboard.insertText('ê')
  await page.keyboard.insertText('x'.repeat(20))
  await expect(page.getByText('You cannot make the text longer than 24 characters.').first()).toBeVisible()
  await expect(field('Ben')).toHaveValue('@e1"\\;e\u0301👩‍💻êcat')

  await lab.seek(3)
  await expect(picture).toHaveAccessibleName(/^Ann shows “cats fb”\. Ben shows “.+êcat”\./)
  await main.getByRole('button', { name: 'Reconnect (Ann)' }).click()
  await lab.seek(7)
  const merged = '@e1"\\;e\u0301👩‍💻êcats fb'
  for (const name of ['Ann', 'Ben', 'Cleo']) await expect(field(name)).toHaveValue(merged)

  await expect(page).toHaveURL(/heal/)
  await page.reload()
  await expect(field('Cleo')).toBeVisible()
  await lab.seek(7)
  await expect(field('Cleo')).toHaveValue(merged)
  await lab.seek(0.5)
  await expect(field('Ben')).toHaveValue('cat')

  await main.getByRole('button', { name: 'Disconnect (Ann)' }).click()
  await lab.seek(0.7)
  await main.getByRole('button', { name: 'Disconnect (Ben)' }).click()
  await lab.seek(0.9)
  await expect(main.getByRole('button', { name: /^Reconnect/ })).toHaveText(Array(3).fill('Reconnect all'))
})

test('the caret stays in place when one merge changes the text on both sides of it @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const edits = 'do=ask+e2+insert+text=x+index=0+at+1s&do=ask+e2+insert+text=y+index=4+at+1s'
  await lab.open(`#/crdt?variant=rga&seed=1&until=3s&requestRate=0&at=1s&${edits}`, 'overview')
  const field = page.getByRole('textbox', { name: 'Text (Ann)' })

  await field.press('End')
  await field.press('ArrowLeft')
  // Unlike a click, this leaves the focus in the field.
  await lab.playback.getByRole('button', { name: lab.labels.playback.play }).dispatchEvent('click')
  await expect(field).toHaveValue('xcaty')
  await page.keyboard.type('r')
  await expect(field).toHaveValue('xcarty')
})
