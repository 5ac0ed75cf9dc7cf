// Each screen under an emulation of the browser's translation. An error or a stale text fails the test by itself.
import type { Page } from '@playwright/test'
import { dropFile } from '../support/dropFile.ts'
import { expect, test, withMotion } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { emulateTranslation } from '../support/translator.ts'

const PLAN = {
  faultlinePlan: 2,
  title: 'Week 4',
  parts: [
    { story: 'saga/half-done', title: 'Sagas' },
    { practice: 'physical-clocks/round-trip', title: 'Clocks' },
  ],
}

const button = (page: Page, name: string) => page.getByRole('button', { name: new RegExp(`^${name}$`, 'i') })

async function openPlan(page: Page): Promise<void> {
  await page.goto('./#/')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await dropFile(page, 'plan.json', JSON.stringify(PLAN))
}

/** Goes on, through questions too, until the page shows this text. */
async function stepTo(page: Page, text: RegExp): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('ArrowRight')
    await expect(page.getByText(text).first()).toBeAttached({ timeout: 500 })
  }).toPass({ intervals: [100] })
}

test.beforeEach(({ context }) => emulateTranslation(context))

test('the start page, its search and a change of language @exhaustive', async ({ page }) => {
  await page.goto('./#/')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^[^a-z]+$/)
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('combobox').pressSequentially('circuit break')
  await expect(page.getByRole('option').first()).toContainText('CIRCUIT BREAKER')
  await page.keyboard.press('Escape')
  await page.getByRole('radio', { name: 'FR', exact: true }).check({ force: true })
  await expect(page.locator('html')).toHaveAttribute('lang', 'fr')
})

test('a lesson, a definition and the next lesson', async ({ page }) => {
  await page.goto('./#/lesson/retry')
  await page
    .getByRole('article')
    .getByRole('button', { name: /backoff/i })
    .first()
    .click()
  await expect(page.getByRole('dialog')).toContainText('BACKOFF')
  await page.goto('./#/lesson/saga')
  await expect(page.getByRole('article')).toContainText('COMPENSAT')
  await expect(page.getByRole('article').locator('code font')).toHaveCount(0)
})

test('a story, with its questions @exhaustive', async ({ page }) => {
  await page.goto('./#/leader-follower?story=saved-but-not-everywhere')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await stepTo(page, /SEMI-SYNCHRONOUS/)
})

test.describe(() => {
  test.use(withMotion)

  test('a lab that is broken while it plays, and repaired', async ({ page }) => {
    const card = page.getByRole('complementary').first()
    await page.goto('./#/consensus?situation=your-turn')
    await page.getByRole('button', { name: /^timeline$/i }).click()
    await page
      .getByRole('main')
      .getByRole('button', { name: /\d+ claims/i })
      .click()
    await labOf(page).tool('crash').click()
    for (const server of ['s1', 's2', 's3'])
      await page
        .getByRole('application')
        .getByRole('button', { name: new RegExp(`^${server}`) })
        .first()
        .press('Enter')
    await expect(card).toContainText('STOPPED')
    await expect(card).toContainText('ONLY 2 OF 5 SERVERS')
    await card.getByRole('button', { name: /^restart s/i }).click()
    await expect(card).toContainText('WORKING', { timeout: 30_000 })
  })
})

test('a quiz @exhaustive', async ({ page }) => {
  await openPlan(page)
  await page.getByRole('dialog').getByRole('link', { name: 'Test yourself' }).click()
  for (const number of [1, 2]) {
    await expect(page.getByRole('heading', { name: `Question ${number} of` })).toBeVisible()
    await button(page, 'Check').click()
    await expect(page.getByRole('alert')).toContainText('CHOOSE AN ANSWER')
    await page.getByRole('main').getByRole('radio').first().press('Space')
    await button(page, 'Check').click()
    await button(page, 'Next question').click()
  }
  await expect(page.getByRole('heading', { name: 'Question 3 of' })).toBeVisible()
})

test('a practice question @exhaustive', async ({ page }) => {
  await page.goto('./#/practice/consensus/vote/new-term')
  await page.getByRole('radio', { name: 'No' }).check()
  const field = page.getByRole('textbox', { name: /^Term of/i })
  await field.fill('four')
  await field.press('Enter')
  await expect(page.getByRole('alert')).toContainText('CANNOT BE READ')
  await field.fill('1')
  await field.press('Enter')
  await expect(page.getByRole('region', { name: /^Not quite/i })).toBeVisible()
  await button(page, 'Next case').click()
  await expect(page.getByText(/CASE 2 OF/)).toBeVisible()
})

test('a projected class', async ({ page }) => {
  const { labels } = labOf(page)
  await openPlan(page)
  await page.getByRole('dialog').getByRole('group').getByText('FOR TEACHERS', { exact: true }).click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^project/i })
    .click()
  await expect(page.getByRole('navigation', { name: labels.projector.controls })).toBeAttached()
  await stepTo(page, /PART 2 OF 2/)
})

test('the designer’s three tabs @exhaustive', async ({ page }) => {
  const showTab = (name: string) => page.getByRole('tab', { name }).click()
  const design = {
    faultlineDesign: 1,
    components: [
      { id: 'users', name: 'Buyers', kind: 'client', rate: 7 },
      { id: 'api', name: 'Store', kind: 'service', timeMs: 2 },
    ],
    connections: [{ from: 'users', to: 'api', timeoutMs: 200 }],
    objectives: [{ kind: 'success', maxOutageMs: 3000 }],
  }
  await page.goto('./#/')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await dropFile(page, 'shop.json', JSON.stringify(design))
  await showTab('Weak points')
  const panel = page.getByRole('complementary', { name: 'Weak points' })
  await expect(panel.getByRole('heading', { level: 2 })).toHaveText('THE WORST WEAK POINT IS STORE')
  await panel.getByRole('button', { name: /^Store goes silent/i }).click()
  await panel.getByRole('button', { name: 'Preview' }).click()
  await panel.getByRole('button', { name: /^Apply/i }).click()
  await expect(panel.getByRole('heading', { level: 2 })).not.toHaveText('THE WORST WEAK POINT IS STORE')
  await showTab('Build')
  await page
    .getByRole('main')
    .getByRole('group', { name: /^Store ×/i })
    .click()
  await expect(page.getByRole('textbox', { name: 'Name' })).toHaveValue('Store')
})
