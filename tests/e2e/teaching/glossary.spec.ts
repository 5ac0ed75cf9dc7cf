// Glossary terms in lessons and stories, the glossary page, and searching the glossary and the lessons.
import { findViolations } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test('a term in a lesson opens by keyboard and leads to the glossary, its example and back', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('./#/lesson/retry')
  const term = page.getByRole('article').getByRole('button', { name: 'metastable failure', exact: true })
  const definition = page.getByRole('dialog', { name: 'Metastable failure' })
  await term.press('Space')
  await expect(definition).toHaveAccessibleDescription(/sustains itself/)
  await page.keyboard.press('Escape')
  await expect(definition).toHaveCount(0)
  await expect(term).toBeFocused()

  await page.keyboard.press('Enter')
  await definition.getByRole('link', { name: 'Open the glossary' }).press('Enter')
  const entry = page.getByRole('link', { name: 'Metastable failure', exact: true })
  await expect(entry).toBeFocused()
  await expect(page).toHaveTitle(/Glossary/)
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/#\/retry\?/)
  await lab.waitForSimulation()
  await page.goBack()
  await expect(entry).toBeInViewport()
  await page.goBack()
  await expect(term).toBeInViewport()
})

test('the glossary reports an unknown term, and filters in both languages @exhaustive', async ({ page }) => {
  await page.goto('./#/glossary/docker')
  await expect(page.getByRole('alert')).toContainText('no term “docker”')
  await page.getByRole('textbox', { name: 'Filter the terms' }).fill('delestage')
  await expect(page.getByRole('term')).toHaveText([/^Load shedding.*délestage$/])
  expect(await findViolations(page)).toEqual([])
})

test('the search opens a lesson at the section that mentions the query', async ({ page }) => {
  const { labels, dialog } = labOf(page)
  await page.goto('./#/')
  await page.getByRole('button', { name: labels.palette.placeholder }).click()
  await dialog.getByRole('combobox').fill('Brooker')
  await expect(dialog.getByRole('status')).toContainText(labels.palette.onlyMentioned('Brooker'))
  await dialog.getByRole('combobox').fill('distributed file systems')
  await expect(dialog.getByRole('status')).toContainText(labels.palette.onlySimilar('distributed file systems'))
  await dialog.getByRole('combobox').fill('Brooker backoff')
  await dialog.getByRole('option', { name: /^Retry › References/ }).click()
  await expect(page.getByRole('article').getByRole('heading', { name: 'References' })).toBeInViewport()
})

test('the search leads to a textbook’s chapter, and the chapter to a story and back @exhaustive', async ({ page }) => {
  const { labels, dialog } = labOf(page)
  await page.goto('./#/lessons')
  await page.getByRole('link', { name: labels.page.textbooks }).click()
  await page.getByRole('button', { name: labels.palette.placeholder }).click()
  await dialog.getByRole('combobox').fill('Coulouris 17')
  await dialog.getByRole('option', { name: /chapter 17: Distributed Transactions/ }).click()
  const chapter = page.getByRole('link', { name: '17 Distributed Transactions' })
  await expect(chapter).toBeFocused()
  expect(await findViolations(page)).toEqual([])
  await page.getByRole('link', { name: 'What if the coordinator crashes?' }).click()
  await expect(page.getByRole('region', { name: labels.walkthrough.label })).toBeVisible()
  await page.goBack()
  await expect(chapter).toBeInViewport()
})

test.describe('in French on a phone', () => {
  test.use({ locale: 'fr', viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a tap opens a story’s term inside the screen, and Escape closes only the definition @exhaustive', async ({
    page,
  }) => {
    await page.goto('./#/retry?story=endless-rush&step=2')
    const term = page.getByRole('button', { name: 'timeout', exact: true })
    await term.tap()
    await expect(page.getByRole('dialog', { name: /^Timeout/ })).toBeInViewport({ ratio: 1 })
    await page.keyboard.press('Escape')
    await expect(term).toHaveAttribute('aria-expanded', 'false')
  })
})
