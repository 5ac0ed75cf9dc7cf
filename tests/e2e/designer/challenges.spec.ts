// A student solves a design challenge and hands it in, and a teacher plans and marks one.
import { writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { audit } from '../support/audit.ts'
import { copyWith } from '../support/clipboard.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { passPrediction } from '../teaching/passPrediction.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('a design is checked, repaired, handed in and marked', async ({ page }) => {
  test.slow()
  const task = page.getByRole('region', { name: 'Challenge', exact: true })
  const check = task.getByRole('button', { name: 'Check my design' })
  const card = page.getByRole('region', { name: 'Challenges' }).getByRole('listitem').filter({ hasText: 'One hot key' })
  const openTab = page.getByRole('banner').getByRole('tab', { selected: true })
  await page.goto('./#/designer')
  await card.getByRole('link').click()
  await expect(openTab).toHaveText('Build')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('One hot key')
  await task.getByRole('button', { name: 'Hint' }).click()
  await expect(task.getByText('How many requests miss the cache')).toBeFocused()
  await check.click()
  await task.getByRole('button', { name: 'Watch seed 5, which fails' }).click()
  await expect(openTab).toHaveText('Run')
  await expect(task).toContainText('0 of 5 runs passed')

  await page.getByRole('tab', { name: 'Build' }).click()
  await page.getByRole('application', { name: 'Canvas' }).getByRole('group', { name: 'API', exact: true }).click()
  await expect(page.getByLabel('Average processing time', { exact: true })).toBeDisabled()
  await expect(page.getByText('cannot be changed in this challenge')).toBeVisible()
  const workers = page.getByLabel('Workers per replica')
  await workers.fill('99')
  await workers.press('Enter')
  await check.click()
  await expect(task).toContainText('The design has 101 workers, and the budget is 50.')
  // Two workers let only two queries through at a time.
  await workers.fill('2')
  await workers.press('Enter')
  await check.click()
  const link = await copyWith(task.getByRole('button', { name: 'Copy solution link' }))
  await audit(page, 'design challenge', 'aside')
  await expect(task).toContainText('This was a cache stampede')
  await task.getByRole('button', { name: 'Compare before and after' }).click()
  for (const name of ['Starting design', 'Your design'])
    await expect(page.getByRole('region', { name, exact: true })).toBeVisible()
  await task.getByRole('link', { name: 'Next challenge: Noisy neighbour' }).click()
  await expect(task).toContainText('A batch job sends')

  await page.goto('./#/designer')
  await expect(card.getByRole('img', { name: 'done' })).toBeVisible()
  await card.getByRole('button').click()
  await expect(task).toContainText('At most 50 workers (4 used)')
  // The resumed attempt is continued.
  await page.getByRole('application', { name: 'Canvas' }).getByRole('group', { name: 'API', exact: true }).click()
  await workers.fill('3')
  await workers.press('Enter')
  await page.getByRole('banner').getByRole('link', { name: 'Designer' }).click()
  await expect(page.getByRole('region', { name: 'My designs' }).getByRole('listitem')).toHaveCount(1)

  await dropFile(page, 'class.csv', `Name,Link\nStudent A,${link}\n`)
  await page.getByRole('checkbox', { name: 'One hot key' }).check()
  const row = page.getByRole('row', { name: /Student A/ })
  await expect(row.getByRole('cell').last()).toContainText('1 / 1')
  await row.getByRole('button', { name: /^Replay/ }).click()
  await expect(page.getByRole('region', { name: 'Student’s run' })).toContainText('Student A')
})

test('a course plan leads from one design challenge to the next, and back to an attempt @exhaustive', async ({
  page,
}) => {
  const parts = ['lose-a-server', 'charged-twice'].map(
    (id) => ({ kind: 'challenge', pattern: 'design', id, title: { en: id, fr: id }, minutes: 5 }) as const,
  )
  const { hash } = await writePlanLink({ title: { en: 'Designs', fr: 'Architectures' }, parts })
  const preloadedBuilder = page.waitForRequest(/\/Builder-.*\.js/)
  await page.goto(`./${hash}`)
  await preloadedBuilder
  await page
    .getByRole('link', { name: /lose-a-server/ })
    .first()
    .click()
  await passPrediction(page)
  await expect(page.getByText('Challenge: Lose a server')).toBeVisible()
  const resume = page.getByRole('button', { name: 'Resume my attempt' })
  await expect(resume).toBeHidden()
  await page.getByRole('application', { name: 'Canvas' }).getByRole('group', { name: /^API/ }).click()
  await page.getByLabel('Workers per replica').fill('5')
  await page.keyboard.press('Enter')
  await expect(page.getByText('(15 used)')).toBeVisible()
  await page.getByRole('link', { name: 'Next part' }).click()
  await expect(page.getByText('Challenge: Charged twice')).toBeVisible()
  await expect(resume).toBeHidden()
  await page.getByRole('link', { name: 'Previous part' }).click()
  await passPrediction(page)
  await resume.click()
  await expect(page.getByText('(15 used)')).toBeVisible()
  await expect(resume).toBeHidden()
  await expect(page.getByText('Challenge: Lose a server')).toBeFocused()
  await expect(page.getByRole('link', { name: 'Next part' })).toBeVisible()
})
