// When code is slow to load or fails to load, the app shows a message, offers a retry and keeps the open run.
import type { BrowserContext } from '@playwright/test'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { holdRequests } from '../support/slowLoading.ts'

const PATTERN_CHUNKS = /\/pattern-[^/]*\.js$/

/** Makes every request for a pattern's code fail. Returns a function that lifts the block. */
async function blockPatterns(context: BrowserContext): Promise<() => Promise<void>> {
  await context.route(PATTERN_CHUNKS, (route) => route.abort())
  return () => context.unroute(PATTERN_CHUNKS)
}

for (const language of sample(['fr', 'en'] as const)) {
  test.describe(language, () => {
    test.use({ locale: language })

    test('if the first pattern fails to load, the user can retry or choose another', async ({
      page,
      context,
      pageErrors,
    }) => {
      const lab = labOf(page, language)
      const { labels, dialog } = lab
      const unblock = await blockPatterns(context)
      await page.goto('./#/leader-election?variant=raft&seed=7&until=10s')
      await expect(page.getByRole('alert')).toHaveText(/^(This|Ce) pattern .*\.$/)
      await expect(page.getByRole('button', { name: labels.topBar.share, exact: true })).toBeDisabled()
      await page.getByRole('button', { name: labels.page.otherPatterns }).click()
      await expect(dialog.getByRole('option')).not.toHaveCount(0)
      await page.keyboard.press('Escape')

      await unblock()
      // Retry until it works. The palette has requested every pattern, and a retry also fails if it reuses one of those
      // blocked requests while it is still pending.
      await expect(async () => {
        const retry = page.getByRole('button', { name: labels.page.retry })
        if (await retry.isVisible()) await retry.click({ timeout: 5000 })
        await expect(lab.pictureParts).toBeVisible({ timeout: 5000 })
      }).toPass()
      await lab.waitForSimulation()
      await lab.playback.getByRole('button', { name: labels.panels.timeline }).click()
      await expect(lab.playback.getByText(labels.playback.seed(7))).toBeVisible()
      await expect(page.getByRole('alert')).toHaveCount(0)
      pageErrors.length = 0
    })

    test('if another pattern fails to load, the open run stays and the user can retry @exhaustive', async ({
      page,
      context,
      pageErrors,
    }) => {
      const lab = labOf(page, language)
      const { labels, notices, dialog } = lab
      await lab.open('#/leader-election?variant=raft&seed=7&until=10s')
      const unblock = await blockPatterns(context)
      await lab.chooseFromMenu(labels.topBar.openPalette)
      await dialog.getByRole('combobox').fill(language === 'en' ? 'circuit' : 'disjoncteur')
      await page.keyboard.press('Enter')
      await expect(notices.getByRole('alert')).toContainText(labels.page.retry)
      await expect(lab.node('n1')).toBeVisible()

      await unblock()
      await notices.getByRole('button', { name: labels.page.retry }).click()
      await expect(lab.node('breaker')).toBeVisible()
      await expect(notices.getByRole('alert')).toHaveCount(0)
      pageErrors.length = 0
    })
  })
}

test('the page and the worker load a pattern from the same file @exhaustive', async ({ page, context }) => {
  const requested = new Set<string>()
  context.on('request', (request) => PATTERN_CHUNKS.test(request.url()) && requested.add(request.url()))
  await labOf(page).open('#/leader-election')
  expect(requested.size).toBe(1)
})

test('a pattern that is slow to load shows a loading notice over the open run @exhaustive', async ({
  page,
  context,
}) => {
  const lab = labOf(page)
  const { labels, notices, dialog } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=10s')
  const releaseChunk = await holdRequests(context, PATTERN_CHUNKS)
  await lab.chooseFromMenu(labels.topBar.openPalette)
  await dialog.getByRole('combobox').fill('circuit')
  await page.keyboard.press('Enter')
  await expect(notices.getByRole('status')).toHaveText(labels.page.openingPattern('Circuit breaker'))
  releaseChunk()
  await expect(lab.node('breaker')).toBeVisible()
  await expect(notices.getByRole('status')).toHaveCount(0)
})

test('shows an error if a lesson fails to load, and recovers on retry @exhaustive', async ({
  page,
  context,
  pageErrors,
}) => {
  const { labels } = labOf(page)
  const lessonChunk = /\/lesson\.en-[^/]*\.js$/
  await context.route(lessonChunk, (route) => route.abort())
  await page.goto('./#/lesson/leader-election')
  await expect(page.getByRole('alert')).toContainText('The lesson could not be loaded.')
  await context.unroute(lessonChunk)
  await page.getByRole('button', { name: labels.page.retry }).click()
  await expect(page.getByRole('article', { name: labels.panels.lesson })).toContainText('leader')
  pageErrors.length = 0
})

test('shows an error if the worker fails to load, and recovers on retry', async ({ page, context, pageErrors }) => {
  const lab = labOf(page)
  const { labels, notices } = lab
  const workerChunk = /\/simulation\.worker-[^/]*\.js$/
  await context.route(workerChunk, (route) => route.abort())
  await page.goto('./#/leader-election?variant=raft&seed=7&until=10s')
  const retry = notices.getByRole('button', { name: labels.page.retry })
  await expect(retry).toBeVisible()
  await expect(notices.getByRole('alert')).toHaveCount(1)
  await expect(lab.playback.getByText(labels.playback.simulating)).toHaveCount(0)

  await context.unroute(workerChunk)
  await retry.click()
  await lab.waitForSimulation()
  await expect(lab.leaders()).toHaveCount(1)
  await expect(notices.getByRole('alert')).toHaveCount(0)
  pageErrors.length = 0
})
