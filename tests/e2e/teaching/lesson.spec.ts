// A lesson's page: its sections, the way to the lab and back, its source code, and its plain HTML version.
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test('a lesson loads without the lab, and keeps its place across a language, the lab and Back', async ({ page }) => {
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  await page.goto('./#/lesson/retry/what-the-simulation-simplifies')
  await expect(page.getByRole('heading', { name: 'What the simulation simplifies' })).toBeInViewport()
  await expect(page.getByRole('link', { name: 'What the simulation simplifies' }).first()).toHaveAttribute(
    'aria-current',
    'location',
  )
  expect(requested.filter((url) => /\/(Lab|source-retry)-/.test(url))).toEqual([])

  await page.getByRole('radio', { name: 'FR', exact: true }).check({ force: true })
  await expect(page.getByRole('heading', { name: /simulation simplifie/ })).toBeInViewport()
  const lab = labOf(page, 'fr')
  const situationLink = page.getByRole('article').locator('a[href*="?situation="]').last()
  await situationLink.scrollIntoViewIfNeeded()
  const { y = 0 } = (await situationLink.boundingBox()) ?? {}
  const distanceMoved = async () => Math.abs(((await situationLink.boundingBox())?.y ?? 0) - y)
  await situationLink.click()
  await lab.waitForSimulation()
  await expect(page).toHaveURL(/#\/retry\?engine=/)
  const runAddress = page.url()
  await page.goBack()
  await expect.poll(distanceMoved).toBeLessThan(2)

  await page.getByRole('banner').getByRole('button', { name: lab.labels.panels.lab }).click()
  await expect(page).toHaveURL(runAddress)
  await lab.openLesson()
  await expect.poll(distanceMoved).toBeLessThan(2)
})

test('a lesson ends with its source and with links to what comes next @exhaustive', async ({ page }) => {
  await page.goto('./#/lesson/consensus/source-code')
  await page.getByRole('combobox', { name: 'File' }).selectOption('raft/election.ts')
  const listing = page.getByRole('region', { name: 'src/pattern-parts/raft/election.ts' })
  await expect(listing.locator('[data-kind=keyword]').first()).toHaveText('import')

  await page.getByRole('link', { name: /^Next lesson/ }).click()
  await expect(page).not.toHaveTitle(/Consensus \(Raft\)/)
  await expect(page.getByRole('heading', { name: 'The problem' })).toBeInViewport()
})

test('an unknown section leads to the top, and an unknown lesson to a suggestion @exhaustive', async ({ page }) => {
  await page.goto('./#/lesson/saga/renamed')
  await expect(page.getByRole('article')).toHaveAttribute('aria-busy', 'false')
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport()
  await page.goto('./#/lesson/sagga')
  await expect(page.getByRole('alert')).toContainText('“saga”')
})

test('a plain HTML lesson is listed, styled, and leads to the live one in its language', async ({ page, request }) => {
  expect(await (await request.get('.')).text()).toContain('href="./lessons/fr/"')
  await page.goto('./lessons/fr/')
  await page.getByRole('link', { name: 'Saga', exact: true }).click()
  await expect(page.getByRole('article')).toContainText('compensation')
  await expect(page.getByRole('article')).toHaveCSS('font-family', /Inter/)
  // The article appears before all of its figures have arrived.
  await page.waitForLoadState()
  const stills = page.getByRole('figure').getByRole('img')
  await expect(stills).toHaveCount(await page.getByRole('figure').count())
  await expect(stills.first()).toContainText('Paiement')
  await page.getByRole('link', { name: 'Ouvrir la leçon interactive' }).first().click()
  await expect(page.getByRole('article', { name: 'Leçon' })).toContainText('compensation')
  await expect(page).toHaveURL(/\/#\/lesson\/saga$/)
})

test('the questions print on their own, with or without their answers @exhaustive', async ({ page }) => {
  await page.addInitScript('window.print = () => {}')
  await page.goto('./#/lesson/consensus/check-yourself')
  const answer = page.getByText('Choose five servers in three centres')
  for (const [name, visible] of [
    ['Print the questions', false],
    ['Print with the answers', true],
  ] as const) {
    await page.getByRole('button', { name }).click()
    await page.emulateMedia({ media: 'print' })
    await expect(page.getByRole('heading', { level: 2 })).toHaveText(['Check yourself'])
    await expect(answer).toBeVisible({ visible })
    await page.emulateMedia({ media: 'screen' })
    await page.evaluate(() => dispatchEvent(new Event('afterprint')))
    await expect(answer).toBeHidden()
  }
})
