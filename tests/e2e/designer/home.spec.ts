// The designer's home, and the designs that the browser keeps.
import type { Page } from '@playwright/test'
import { savedTexts } from '../../../src/app/design/saved/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { watchPersistence } from '../support/persistence.ts'

const savedCards = (page: Page) => page.getByRole('region', { name: 'My designs' }).getByRole('listitem')
const openSaved = (page: Page) => savedCards(page).getByRole('button').first().click()
const box = (page: Page, name: string) =>
  page.getByRole('application', { name: 'Canvas' }).getByRole('group', { name, exact: true })

async function openShop(page: Page): Promise<void> {
  await page.getByRole('region', { name: 'Start from a template' }).getByRole('button', { name: 'Small shop' }).click()
  await expect(box(page, 'Customers')).toBeVisible()
}

async function add(page: Page, kind: string): Promise<void> {
  await page.getByRole('region', { name: 'Add a component' }).getByRole('button', { name: kind }).click()
  await expect(box(page, kind)).toBeAttached()
}

async function goHome(page: Page): Promise<void> {
  await page.getByRole('banner').getByRole('link', { name: 'Designer' }).click()
  await expect(page.getByRole('heading', { name: 'Design a system' })).toBeVisible()
}

test('a template is saved once it is edited, and stays one design through a reload, Back and undo', async ({
  page,
}) => {
  const persistenceRequests = await watchPersistence(page)
  await page.goto('./#/')
  await page.getByRole('link', { name: 'Design a system' }).click()
  await expect(page).toHaveTitle('Design a system · Faultline')
  await openShop(page)
  await goHome(page)
  await expect(savedCards(page)).toHaveCount(0)
  expect(await persistenceRequests()).toBe(0)

  await openShop(page)
  await add(page, 'Cache')
  expect(await persistenceRequests()).toBe(1)
  await page.reload()
  await add(page, 'Gateway')
  await goHome(page)
  await page.goBack()
  await page.getByRole('button', { name: 'Undo' }).click()
  await goHome(page)
  await expect(savedCards(page)).toHaveCount(1)

  await page.getByRole('button', { name: 'Duplicate “Small shop”' }).click()
  await page.getByRole('button', { name: 'Delete “Small shop”' }).press('Enter')
  await expect(savedCards(page)).toContainText(['Small shop (2)'])
  await expect(savedCards(page)).toHaveCount(1)
  await audit(page, 'the designer’s home')
  await page.keyboard.press('Enter')
  await expect(savedCards(page)).toHaveCount(2)
  // The neighbour takes the place of a deleted card, and gets the next clicks.
  await savedCards(page)
    .getByRole('button', { name: /^Delete/ })
    .first()
    .click({ clickCount: 3, delay: 50 })
  await expect(savedCards(page)).toHaveCount(1)
  await expect(page.getByRole('button', { name: 'Undo' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(savedCards(page)).toHaveCount(2)
  await openSaved(page)
  await expect(box(page, 'Cache')).toBeVisible()
  await expect(box(page, 'Gateway')).toHaveCount(0)

  const name = page.getByRole('textbox', { name: 'Name', exact: true })
  await name.fill('Still typing')
  await page.reload()
  await expect(name).toHaveValue('Still typing')
  await goHome(page)
  await expect(savedCards(page)).toContainText(['Still typing'])

  await openSaved(page)
  await name.fill('Going back')
  await page.goBack()
  await expect(savedCards(page)).toContainText(['Going back'])
  await page.goForward()
  await expect(name).toHaveValue('Going back')
})

test('an interview template opens with its note, which outlasts an edit and a reload @exhaustive', async ({ page }) => {
  await page.goto('./#/designer')
  const templates = page.getByRole('region', { name: 'Classic interview questions' })
  await templates.getByRole('button', { name: 'Video site' }).click()
  await add(page, 'Cache')
  await page.reload()
  await expect(page.getByRole('group', { name: 'About this template' })).toContainText('stale-if-error')
  await page.getByRole('button', { name: 'Limits of the simulation' }).click()
  await expect(page.getByText('The simulation has no bandwidth')).toBeVisible()
})

async function importProd(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Import' }).click()
  await page.getByRole('dialog').getByRole('textbox').fill('---\ntitle: Prod\n---\nflowchart LR\n  Users --> API')
  await page.getByRole('button', { name: 'Open the design' }).click()
  await expect(box(page, 'API')).toBeVisible()
}

async function rename(page: Page, name: string): Promise<void> {
  await page.getByRole('tab', { name: 'Build' }).click()
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill(name)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(name)
}

test('a copy from an import or from one’s own link never replaces its original', async ({ page, context }) => {
  await page.goto('./#/designer')
  await importProd(page)
  await expect(page).toHaveURL(/#\/design\?/)
  const other = await context.newPage()
  await other.goto(page.url())
  await rename(other, 'From the link')
  await expect(other.getByText(savedTexts.en.savedAsCopy)).toBeVisible()
  await other.close()

  await goHome(page)
  await importProd(page)
  await expect(page).toHaveURL(/#\/design\?/)
  await page.reload()
  await rename(page, 'From the file')
  await goHome(page)
  await expect(savedCards(page)).toContainText(['From the file', 'From the link', 'Prod'])

  // The original itself is continued, also as the last session.
  await savedCards(page).last().getByRole('button').first().click()
  await rename(page, 'Prod 2')
  await page.goto('about:blank')
  await page.goto('./')
  await rename(page, 'Prod 3')
  await goHome(page)
  await expect(savedCards(page)).toHaveText([/Prod 3/, /From the file/, /From the link/])
})

test('an import is saved, and two tabs that edit it keep both versions, which their dates tell apart', async ({
  page,
  context,
}) => {
  await page.clock.setFixedTime('2027-03-01T10:00:05')
  await page.goto('./#/design')
  await importProd(page)

  const other = await context.newPage()
  await other.goto('./#/designer')
  await openSaved(other)
  await add(other, 'Cache')
  await goHome(other)
  await expect(savedCards(other)).toHaveCount(1)
  await page.clock.setFixedTime('2027-03-01T10:00:40')
  await add(page, 'Gateway')
  await expect(page.getByText(savedTexts.en.changedElsewhere)).toBeVisible()
  const newest = /Prod Mar 1, 2027, 10:00:40\sAM$/
  await expect(savedCards(other)).toHaveText([newest, /Prod Mar 1, 2027, 10:00:05\sAM$/])
  await other.getByRole('button', { name: /^Delete “Prod, .*10:00:05/ }).click()
  await expect(savedCards(other)).toHaveText([newest])
})

test('full storage is reported, and an attempt still reopens in its challenge @exhaustive', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('The storage is full.', 'QuotaExceededError')
    }
  })
  await page.goto('./#/design?challenge=lose-a-server')
  await add(page, 'Cache')
  await expect(page.getByText(savedTexts.en.storageRefused)).toBeVisible()
  await goHome(page)
  await expect(savedCards(page)).toContainText(savedTexts.en.notSaved)
  await openSaved(page)
  await expect(box(page, 'Cache')).toBeVisible()
  await expect(page.getByRole('complementary', { name: 'Task' })).toBeVisible()
})
