// A plan's quiz: a teacher hands out its link, and a student takes it on a phone.
import type { Page } from '@playwright/test'
import { audit } from '../support/audit.ts'
import { copyWith } from '../support/clipboard.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

const PARTS = [
  { story: 'saga/half-done', title: 'Sagas' },
  { practice: 'physical-clocks/round-trip', title: 'Clocks' },
]

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

function quizOf(page: Page) {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const heading = (name: string) => page.getByRole('heading', { name })
  async function predict(answer: string, verdict: string): Promise<void> {
    await page.getByRole('radio', { name: answer }).press('Space')
    await button('Check').press('Enter')
    await expect(page.getByRole('region', { name: verdict })).toBeFocused()
  }
  return { button, heading, predict }
}

test('a student takes a teacher’s quiz on a phone, reviews a miss, and retries', async ({
  page: teacher,
  visitor: page,
}) => {
  await teacher.goto('./#/')
  await expect(teacher.getByRole('heading', { level: 1 })).toBeVisible()
  await dropFile(teacher, 'plan.json', JSON.stringify({ faultlinePlan: 2, title: 'Week 4', parts: PARTS }))
  await teacher.getByRole('dialog').getByRole('link', { name: 'Test yourself' }).click()
  await unfoldForTeachers(teacher.getByRole('main').filter({ hasText: 'Question 1 of 7' }))
  const link = await copyWith(teacher.getByRole('button', { name: 'Copy quiz link' }))

  const { button, heading, predict } = quizOf(page)
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(link)
  await expect(heading('Question 1 of 7')).toBeFocused()
  await expect(page.getByRole('figure')).toHaveCount(0)
  await button('Check').click()
  await expect(page.getByRole('alert')).toHaveText('Choose an answer first.')
  await expect(page.getByText('dirty read')).toHaveCount(0)
  await predict('The order and the reservation', 'Correct.')
  await button('Next question').click()

  await expect(page.getByText(/^In a saga, an order was created/)).toBeVisible()
  await expect(page.getByText('dirty read')).toHaveCount(0)
  await audit(page, 'prediction in a quiz', 'main')
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await predict('Skip to the next compensation', 'Not quite.')
  await expect(page.getByText('Correct answer: Stop and leave the saga open')).toBeVisible()
  await page.reload()
  await expect(heading('Question 3 of 7')).toBeFocused()
  await predict('To release the items', 'Correct.')
  await button('Next question').click()

  await expect(page.getByRole('textbox').first()).toBeVisible()
  for (const field of await page.getByRole('textbox').all()) await field.fill('987')
  await button('Check').click()
  await expect(page.getByRole('region', { name: /^Not quite/ })).toBeFocused()
  await button('Next question').click()
  for (const number of [5, 6, 7]) {
    await expect(heading(`Question ${number} of 7`)).toBeFocused()
    await button('Skip this question').click()
  }

  const score = heading('Your score: 2 out of 7')
  const misses = page.getByRole('list', { name: 'To review' }).getByRole('listitem')
  await expect(score).toBeFocused()
  await expect(misses).toHaveCount(5)
  await audit(page, 'score of a quiz', 'main')
  await misses.getByRole('link', { name: 'See it in the story' }).click()
  await expect(page.getByText('The answer: Stop and leave the saga open')).toBeVisible()
  await button('Close the story').click()
  await expect(score).toBeVisible()
  const lastCase = misses.getByRole('link', { name: 'Practise this case' }).last()
  await lastCase.click()
  await expect(page.getByText(/Case \d of 4/)).toBeVisible()
  await page.goBack()
  await expect(lastCase).toBeFocused()
  await expect(lastCase).toBeInViewport()

  // The rows of “My progress” count as questions only what its button retries.
  await page.goto('./#/')
  await button('My progress').click()
  const progress = page.getByRole('dialog')
  await expect(progress.getByRole('button', { name: 'Retry 1 missed question' })).toBeVisible()
  await expect(progress.getByText(/^\d+ missed questions? ·/)).toHaveText(['1 missed question ·'])
  await expect(progress.getByText('4 practice cases to redo')).toBeVisible()
  await page.keyboard.press('Escape')
  await page.goto(link)

  await button('Retry my misses').click()
  await expect(heading('Question 1 of 5')).toBeFocused()
  await predict('Stop and leave the saga open', 'Correct.')
  await button('Next question').click()
  for (const number of [2, 3, 4, 5]) {
    await expect(heading(`Question ${number} of 5`)).toBeFocused()
    await button('Skip this question').click()
  }
  await expect(heading('This retry: 1 out of 5')).toBeFocused()
  await expect(page.getByText('Your first score was 2 out of 7.')).toBeVisible()
  await expect(misses).toHaveCount(4)
  await button('Start a new quiz').click()
  await expect(heading('Question 1 of 7')).toBeFocused()
})
