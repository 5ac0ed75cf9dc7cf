// A textbook's chapter as a student's way in, as a class and as homework.

import type { Locator, Page } from '@playwright/test'
import { loadChapterPlans } from '../../../src/app/learn/course/chapters/chapterPlans.ts'
import { sample } from '../../tools/level.ts'
import { findViolations } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

const chapterActions = (page: Page, name: string) => page.getByRole('group', { name, exact: true })

/** Matches the name of any control that is about Moodle, marking or a class. */
const TEACHING =
  /teach|homework|moodle|\bclass\b|\bmark\b|^project|(plan|quiz) link|edit a copy|slides|sheets|the plan/i

async function expectNoTeaching(scope: Page | Locator): Promise<void> {
  for (const role of ['link', 'button', 'checkbox'] as const)
    await expect(scope.getByRole(role, { name: TEACHING })).toHaveCount(0)
}

test('a student goes from their book to a chapter, a lesson, the quiz and their misses, and meets no teacher’s control', async ({
  page,
}) => {
  const link = (name: string) => page.getByRole('link', { name, exact: true })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const heading = (name: string | RegExp) => page.getByRole('heading', { name })
  const chapter = chapterActions(page, 'DDIA, 1st edition, chapter 6')
  await page.goto('.')
  await link('Your textbook').click()
  await link('DDIA, 1st edition').click()
  await link('6 Partitioning').click()
  await expect(chapter).toHaveText(/^Sharding.*Test yourselfStories.*For teachers/)
  await expectNoTeaching(page)
  expect(await findViolations(page)).toEqual([])

  await chapter.getByRole('list', { name: 'Lessons' }).getByRole('link').first().click()
  await expect(heading('Check yourself')).toBeVisible()
  await expectNoTeaching(page)
  await page.goBack()

  await chapter.getByRole('link', { name: 'Test yourself' }).click()
  const count = Number(/of (\d+)/.exec(await heading('Question 1 of').innerText())?.[1])
  await expectNoTeaching(page)
  for (let number = 1; number <= count; number++) {
    await expect(heading(`Question ${number} of ${count}`)).toBeVisible()
    await button('Skip this question').click()
  }
  await expect(heading(`Your score: 0 out of ${count}`)).toBeVisible()
  await expect(page.getByRole('list', { name: 'To review' }).getByRole('listitem')).toHaveCount(count)
  await expectNoTeaching(page)
  await button('Retry my misses').click()
  await expect(heading(`Question 1 of ${count}`)).toBeVisible()

  await link('DDIA, 1st edition, chapter 6: Partitioning').click()
  await expect(chapter).toContainText(`Test yourselfLast score: 0 out of ${count}`)
  const nextDay = await page.context().newPage()
  await nextDay.goto(page.url())
  await expect(nextDay.getByText(/^Last score/)).toHaveText([`Last score: 0 out of ${count}`])
  await nextDay.close()

  await link(labOf(page).labels.topBar.home).click()
  await button('My progress').click()
  await expect(page.getByRole('list', { name: 'Chapter quizzes' }).getByRole('listitem')).toHaveText([
    `DDIA, 1st edition, chapter 6: Partitioning Last score: 0 out of ${count}`,
  ])
  await page.keyboard.press('Escape')
  await link('Programming exercises').click()
  await expect(page.getByRole('dialog').getByRole('link', { name: /^Token bucket/ })).toBeVisible()
  await expectNoTeaching(page.getByRole('dialog'))
  await page.keyboard.press('Escape')
  await link('Exam practice').click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Exam practice')
  await expectNoTeaching(page)
  await unfoldForTeachers(page)
  await expect(page.getByRole('button', { name: TEACHING })).toHaveCount(2)
})

for (const { book, title, firstStory } of sample([
  { book: 'Van Steen and Tanenbaum', title: 'Coordination', firstStory: 'what-time-is-it' },
  { book: 'DDIA, 1st edition', title: 'Replication', firstStory: 'saved-but-not-everywhere' },
]))
  test(`four clicks project chapter 5 of ${book}, and a key starts its first story`, async ({ page }) => {
    await page.goto('.')
    await page.getByRole('link', { name: 'Textbooks', exact: true }).click()
    await page.getByRole('link', { name: book, exact: true }).click()
    await chapterActions(page, `${book}, chapter 5`).getByRole('link', { name: 'Teach this chapter' }).click()
    await page.getByRole('button', { name: 'Project', exact: true }).click()
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await expect(page.getByText(`${book}, chapter 5: ${title}`).last()).toBeVisible()

    await page.keyboard.press('PageDown')
    await expect(page).toHaveURL(new RegExp(`story=${firstStory}.*plan=.*-ch5`))
  })

test('a chapter’s plan opens from its link, keeps its place after a reload, and can be edited as a copy @exhaustive', async ({
  page,
}) => {
  const { dialog } = labOf(page)
  await page.goto('./#/?plan=van-steen-4-ch5')
  await expect(dialog.getByRole('list', { name: 'More on this chapter' })).toContainText('Bully election')
  expect(await findViolations(page)).toEqual([])
  await dialog.getByRole('link', { name: 'Class 2 of this chapter' }).click()
  await dialog.getByRole('link', { name: /^Make two leaders appear/ }).click()
  const bar = page.getByRole('navigation', { name: 'Course plan' })
  await expect(bar).toBeVisible()

  await page.reload()
  await bar.getByRole('link', { name: 'Next part' }).click()
  await expect(page).toHaveURL(/story=one-leader-or-two.*plan=van-steen-4-ch5b/)

  await page.goto('./#/?plan=van-steen-4-ch5b')
  await unfoldForTeachers(dialog)
  await dialog.getByRole('button', { name: 'Export slides or a quiz' }).click()
  await expect(page.getByText('The file covers the whole chapter')).toBeVisible()
  await page.keyboard.press('Escape')
  await dialog.getByRole('button', { name: 'Edit a copy' }).click()
  await expect(dialog.getByRole('textbox', { name: 'Plan title' })).toHaveValue(/Coordination \(class 2 of 2\)$/)
})

test('“Set homework” lists the chapter’s challenges, exercises and practice', async ({ page }) => {
  const { dialog } = labOf(page)
  await page.goto('./#/textbooks?teach')
  await page.getByRole('link', { name: 'Van Steen and Tanenbaum', exact: true }).click()
  await chapterActions(page, 'Van Steen and Tanenbaum, chapter 5').getByRole('button', { name: 'Set homework' }).click()
  await expect(dialog.getByRole('heading', { level: 4 })).toHaveText([/chapter 5: Coordination$/])
  for (const name of ['Stop the ring', 'Bully election', 'Which timestamps do the events get?'])
    await expect(dialog.getByRole('checkbox', { name: `Select: ${name}` })).toBeVisible()
  const classParts = (await loadChapterPlans('van-steen-4-ch5')).flatMap(({ parts }) => parts)
  const marked = await dialog
    .getByRole('listitem')
    .filter({ hasText: 'Done in class' })
    .getByRole('link')
    .allInnerTexts()
  expect(marked.map((name) => name.split(' · ')[0]).sort()).toEqual(
    classParts.flatMap(({ kind, title }) => (kind === 'story' ? [] : title.en)).sort(),
  )

  await dialog.getByRole('searchbox').fill('DDIA 5')
  await expect(dialog.getByRole('heading', { level: 4 })).toHaveText([/: Replication$/, /: Encoding and Evolution$/])
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Set homework' })).toHaveCount(7)
})
