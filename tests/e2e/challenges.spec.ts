// A learner takes a challenge, fails, solves it, and hands in a link that solves it for whoever opens it.
import { challengeWords } from '../../src/app/challenges/words.ts'
import { expect, test } from './fixtures.ts'
import { studioOf } from './studio.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('a challenge is set by a link, judged by the run, and handed in as a link', async ({ page }) => {
  const studio = studioOf(page)
  const words = challengeWords.en
  const task = page.getByRole('region', { name: words.challenge })
  const verdict = task.getByRole('status')
  const press = (name: string) => task.getByRole('button', { name }).click()
  const command = async (typed: string) => {
    await page.keyboard.press('Control+k')
    await studio.dialog.getByRole('combobox').fill(typed)
    await page.keyboard.press('Enter')
    await expect(studio.dialog).toHaveCount(0)
  }

  await studio.open('#/leader-election?challenge=two-leaders')
  await expect(verdict).toHaveText('Not yet No fault has been added yet.')
  await expect(studio.playhead).toHaveValue('0')
  await expect(task).not.toContainText('a dead leader')
  await press(words.hint)
  await expect(task).toContainText('a dead leader')

  await studio.node('n5').press('c')
  await expect(verdict).toContainText('is not of a kind that the challenge allows')
  await press(words.again)
  await command('cut n1--n2 from 1s')
  await expect(verdict).toContainText('the goal is not reached')
  await page.keyboard.press('Control+z')
  await command('partition n1,n2 | n3,n4,n5 at 1s')
  await expect(verdict).toContainText(words.solved)

  await page.reload()
  await press(words.show)
  await expect(studio.leaders()).toHaveCount(2)
  await press(words.copyTask)
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /\/#\/leader-election\?challenge=two-leaders$/,
  )
  await press(words.copy)
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(link).toBe((await studio.shared()).link)

  await studio.panel.getByRole('button', { name: 'Jump to the tenth term' }).click()
  await expect(task).toContainText('without pre-vote')
  await command('challenge elect two leaders')
  await expect(task).toContainText('Votes are not written to disk')
  await press(words.leave)
  await expect(task).toHaveCount(0)

  await page.goto(link)
  await expect(verdict).toContainText(words.solved)
})

test('on a phone the task makes room for the stage once a tool is picked', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const studio = studioOf(page)
  const words = challengeWords.en
  const task = page.getByRole('region', { name: words.challenge })
  const hint = task.getByRole('button', { name: words.hint })
  await studio.open('#/monolith-to-microservices?challenge=single-point')
  await expect(hint).toBeVisible()
  await page.getByRole('toolbar').getByRole('button', { name: 'Crash' }).click()
  await expect(hint).toBeHidden()
  await studio.node('p2').click()
  await expect(task.getByRole('status')).toContainText('the goal is not reached')
})
