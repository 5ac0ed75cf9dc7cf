// A learner's progress through a story: Continue, ticks in another tab, the review, and the progress file.
import { readFileSync } from 'node:fs'
import pattern from '../../../src/patterns/load-balancing/pattern.ts'
import { rehearse } from '../../../src/runs/walkthroughs/rehearsal.ts'
import { stripMarkup } from '../../../src/text/markup.ts'
import { audit } from '../support/audit.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'

test('a story can be continued, reviewed, finished, exported, erased and imported', async ({ page, context }) => {
  const [story] = pattern.walkthroughs ?? []
  if (!story) throw new Error('The pattern has no story.')
  const asking = story.steps.findIndex(({ question }) => question)
  const { steps } = rehearse(pattern, story)
  const outcomes = steps[asking + 1]?.outcomes ?? []
  const link = (step: number) => `./#/load-balancing?story=${story.id}&step=${story.steps.at(step)?.id}`
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const choices = outcomes.map(({ text }) => stripMarkup(text.en))
  const review = async (isRight: boolean) => {
    await button('Retry 1 missed question').click()
    await expect(page.getByText('Question 1 of 1')).toBeVisible()
    await expect(page.getByText(steps[asking]?.premise.en ?? 'no premise')).toBeVisible()
    const choice = page.getByRole('radio', {
      name: choices[outcomes.findIndex(({ right }) => right === isRight)] ?? '',
      exact: true,
    })
    const [key = ''] = (await choice.getAttribute('aria-keyshortcuts')) ?? ''
    await page.keyboard.press(key)
    await expect(choice).toBeChecked()
    await expect(page.getByRole('group').filter({ has: choice })).not.toContainText(choices.join(''))
    await button('See what happens').click()
    await expect(page.getByText(isRight ? 'You were right:' : 'Your answer:')).toBeVisible()
    await button('Finish the review').click()
  }
  await page.goto(link(asking))
  // The learner skips the question.
  await button('See what happens').click()
  const neutral = page.getByRole('listitem').filter({ hasText: 'The answer:' })
  await expect(neutral).toBeVisible()
  await expect(neutral).not.toHaveAttribute('data-correct')
  await page.goto('./#/')
  await expect(page.getByRole('link', { name: /^Continue / })).toHaveAttribute('href', link(asking + 1).slice(2))
  await review(false)
  await expect(button('My progress')).toBeVisible()

  const other = await context.newPage()
  await other.goto(link(-1))
  await other.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(other.getByRole('link', { name: /^Next story / })).toBeVisible()
  await expect(other.getByRole('link', { name: 'Read the lesson' })).toHaveAttribute('href', '#/lesson/load-balancing')
  await other.close()
  await expect(page.getByRole('link', { name: 'to review Load balancing 1 story' })).toBeVisible()
  await button('My progress').click()
  await expect(page.getByRole('link', { name: /^to review .* Counts as done once you get its missed/ })).toBeVisible()
  await page.keyboard.press('Escape')
  await review(true)
  const ticked = page.getByRole('link', { name: 'done Load balancing 1 story', includeHidden: true })
  await expect(ticked).toHaveCount(1)
  await expect(button('Retry 1 missed question')).toHaveCount(0)

  await button('My progress').click()
  await expect(page.getByRole('dialog')).toContainText(/Load balancing 1 done · \d+ left/)
  await audit(page, 'my progress', 'dialog')
  const download = page.waitForEvent('download')
  await button('Export').click()
  const file = readFileSync(await (await download).path(), 'utf8')
  await button('Erase').click()
  await button('Erase my progress').click()
  await expect(ticked).toHaveCount(0)
  await dropFile(page, 'progress.json', file)
  await expect(page.getByText('The file has been merged')).toBeVisible()
  await expect(ticked).toHaveCount(1)
})

test('a lab offers its story until the learner has read the lesson as far as its summary @exhaustive', async ({
  page,
}) => {
  await page.goto('./#/timeout?at=1s')
  const offer = page.getByRole('button', { name: 'Follow the story' })
  await expect(offer).toBeVisible()
  await page.getByRole('link', { name: 'Lesson', exact: true }).click()
  const summary = page.getByRole('heading', { name: 'In short' })
  await expect(summary).toBeVisible()
  const readStored = () => page.evaluate(() => JSON.parse(localStorage.getItem('faultline.progress') ?? '{}'))
  expect(await readStored()).not.toHaveProperty('done.lesson:timeout')
  await summary.getByRole('link').click()
  await expect.poll(readStored).toHaveProperty('done.lesson:timeout')
  await page.goto('./#/lessons')
  await page.getByRole('link', { name: /^done Timeout/ }).click()
  await page.getByRole('button', { name: 'Lab', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Situation' })).toBeVisible()
  await expect(offer).toHaveCount(0)
})
