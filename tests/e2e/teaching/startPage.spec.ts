// The start page, which new visitors see first and the logo links to.
import type { Locator, Page } from '@playwright/test'
import { sample } from '../../tools/level.ts'
import { expect, test, withMotion } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { holdRequests } from '../support/slowLoading.ts'

/** Finds the link that starts or continues. */
const firstLearningLink = (page: Page) =>
  page.getByRole('main').getByRole('link', { name: /^(Start|Commencer|Continuer?) / })

for (const [language, symptom, expectedOption, planName] of sample([
  ['fr', 'messages deux fois', 'Des messages arrivent deux fois', /^Files de messages et Kafka/],
  ['en', 'messages arrive twice', 'Messages arrive twice', /^Message queues and Kafka/],
] as const)) {
  test.describe(language, () => {
    test.use({ locale: language })

    test('one click starts the primer, and both the logo and Back return to the start page', async ({ page }) => {
      const lab = labOf(page, language)
      const home = page.getByRole('link', { name: lab.labels.topBar.home })
      await page.goto('.')
      await expect(page).toHaveURL(/#\/$/)
      await firstLearningLink(page).click()
      await expect(page).toHaveURL(/#\/primer\?story=/)
      await expect(firstLearningLink(page)).toHaveCount(0)
      await page.goBack()
      await page.getByRole('link', { name: /^Circuit breaker/ }).click()
      await expect(lab.playback.getByRole('button', { name: lab.labels.playback.pause })).toBeVisible()

      await home.click()
      await expect(firstLearningLink(page)).toBeVisible()
      await expect(page).toHaveTitle('Faultline')
      await page.goBack()
      await expect(lab.pictureParts.getByRole('button', { name: /^Service, / })).toBeVisible()
      await page.goBack()
      await expect(firstLearningLink(page)).toBeVisible()
    })

    test('searching for a symptom opens a situation that shows it', async ({ page }) => {
      const lab = labOf(page, language)
      await page.goto('.')
      await expect(firstLearningLink(page)).toBeVisible()
      await page.keyboard.press('/')
      await lab.dialog.getByRole('combobox').fill(symptom)
      await expect(lab.dialog.getByRole('option', { selected: true })).toContainText(expectedOption)
      await page.keyboard.press('Enter')
      await lab.waitForSimulation()
      await expect(page).toHaveURL(/#\/partitioned-log\?/)
      await page.goBack()
      await expect(firstLearningLink(page)).toBeVisible()
    })

    test('a course plan lists its questions, each linked to a walkthrough or a run', async ({ page }) => {
      const lab = labOf(page, language)
      const questions = lab.dialog.getByRole('listitem').getByRole('link')
      await page.goto('.')
      await page.getByRole('button', { name: planName }).click()
      await questions.first().click()
      await expect(page).toHaveURL(/\?story=/)
      // Back reopens the plan.
      await page.goBack()
      await questions.last().click()
      await expect(
        page.getByText(language === 'en' ? 'each of the other variants' : 'chacune des autres variantes'),
      ).toBeVisible()
      await lab.waitForSimulation()
      await expect(page).not.toHaveURL(/\?story=/)
      await expect(lab.dialog).toHaveCount(0)
    })
  })
}

test('the primer’s walkthrough opens from its lesson, and resumes after a visit to the lab @exhaustive', async ({
  page,
}) => {
  const { labels } = labOf(page)
  const walkthroughPanel = page.getByRole('region', { name: labels.walkthrough.label })
  await page.goto('./#/primer')
  await expect(page.getByRole('article')).toContainText('single point of failure')
  await page.getByRole('button', { name: /^Why use more than one server/ }).click()
  for (const caption of ['sends a request', 'wait in a queue', 'single point of failure']) {
    await expect(walkthroughPanel).toContainText(caption)
    await walkthroughPanel.getByRole('button', { name: labels.walkthrough.next, exact: true }).click()
  }
  await expect(walkthroughPanel).toContainText('each server in turn')
  await expect(page).toHaveURL(/#\/primer\?story=.*&step=horizontal-scaling$/)
  await page.getByRole('button', { name: labels.walkthrough.takeControl }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Introduction to distributed systems')
  await page.getByRole('button', { name: labels.walkthrough.resume }).click()
  await expect(walkthroughPanel).toContainText('each server in turn')
})

test.describe('the reader causes the primer’s first crash', () => {
  test.use({ hasTouch: true })

  const crashIn = (scope: Page | Locator) => scope.getByRole('button', { name: 'Crash the server' })
  const panelOf = (page: Page) => page.getByRole('region', { name: 'Story', exact: true })
  const OVERLOAD = './#/primer?story=one-server-or-many&step=overload'

  test('with a click, a tap or a key, or else presses Next', async ({ page }) => {
    const panel = panelOf(page)
    const next = panel.getByRole('button', { name: 'Next', exact: true })
    const server = crashIn(page.getByRole('main'))
    await page.goto(OVERLOAD)
    for (const act of [
      () => server.click(),
      () => server.tap(),
      () => crashIn(panel).press('Enter'),
      () => next.click(),
    ]) {
      await expect(panel).toContainText('Click or tap the server to crash it.')
      await act()
      await expect(panel).toContainText('The server has crashed')
      await expect(page).toHaveURL(/step=single-point-of-failure$/)
      await expect(next).toBeFocused()
      await expect(crashIn(page)).toHaveCount(0)
      await panel.getByRole('button', { name: 'Back' }).click()
    }
  })

  test('but not on the projector, where the remote moves on', async ({ page }) => {
    await page.goto(OVERLOAD)
    await expect(crashIn(page)).toHaveCount(2)
    await page.keyboard.press('p')
    await expect(page.getByText('so they queue up')).toBeVisible()
    await expect(crashIn(page)).toHaveCount(0)
    await page.keyboard.press('PageDown')
    await expect(page.getByText('The only server crashes')).toBeVisible()
  })
})

test('the simulation arrives after the page, moves nothing, and recovers from a crash', async ({ page }) => {
  const releaseDemo = await holdRequests(page, '**/Demo-*.js')
  await page.goto('.')
  const below = page.getByRole('heading', { name: /^Resilience/ })
  await expect(firstLearningLink(page)).toBeVisible()
  await page.evaluate(() => document.fonts.ready)
  const box = await below.boundingBox()
  const demo = page.getByRole('region', { name: 'Live simulation' })
  await expect(demo.getByRole('button')).toHaveCount(0)
  releaseDemo()
  await expect(demo.getByRole('button', { name: 'Play the simulation' })).toBeVisible()
  await demo.getByRole('button', { name: 'Crash a server' }).press('Enter')
  await expect(demo.getByRole('img')).toHaveAccessibleName(/Server 2 \d+% \(removed\)/)
  await page.keyboard.press('Enter')
  await expect(demo.getByRole('status')).toHaveText('Server 2 is back in rotation.')
  expect(await below.boundingBox()).toEqual(box)
})

test('Tab reaches a pattern, and Enter opens it @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('.')
  const saga = page.getByRole('link', { name: /^Saga/ })
  await expect(saga).toBeVisible()
  for (let presses = 0; presses < 80 && !(await saga.evaluate((link) => link === document.activeElement)); presses++)
    await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(
    lab.stage
      .or(lab.pictureParts)
      .getByRole('button', { name: /^Orchestrat(or|eur), / })
      .first(),
  ).toBeVisible()
})

test('a returning visitor gets the last run, while #/ always shows the start page', async ({ page, context }) => {
  const lab = labOf(page)
  await lab.open('#/saga?seed=3')
  await lab.pause()
  await expect.poll(() => page.evaluate(() => localStorage.getItem('faultline.last'))).toContain('saga')
  const secondTab = labOf(await context.newPage())
  await secondTab.open()
  await expect(secondTab.page).toHaveTitle(/Saga/)
  await secondTab.page.goto('./#/')
  await expect(firstLearningLink(secondTab.page)).toBeVisible()
  await secondTab.page.reload()
  await expect(firstLearningLink(secondTab.page)).toBeVisible()
})

test('shows an error if the start page fails to load, and recovers on retry @exhaustive', async ({
  page,
  pageErrors,
}) => {
  const { labels } = labOf(page)
  await page.route('**/StartPage-*.js', (route) => route.abort())
  await page.goto('.')
  await expect(page.getByRole('alert')).toHaveText(labels.loading.failed)
  await page.unroute('**/StartPage-*.js')
  await page.getByRole('button', { name: labels.page.retry }).click()
  await expect(firstLearningLink(page)).toBeVisible()
  pageErrors.length = 0
})

for (const [width, height] of sample(
  [
    [390, 844],
    [1024, 576],
    [1280, 720],
    [1440, 900],
  ] as const,
  2,
)) {
  test.describe(`${width} × ${height}`, () => {
    test.use({ viewport: { width, height }, locale: 'fr' })

    test('the first link and the search are visible, and nothing overflows horizontally @exhaustive', async ({
      page,
    }) => {
      const lab = labOf(page, 'fr')
      await page.goto('.')
      await expect(firstLearningLink(page)).toBeInViewport({ ratio: 1 })
      await expect(page.getByRole('button', { name: lab.labels.palette.placeholder })).toBeInViewport({ ratio: 1 })
      expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
      if (height > 700 && width > 500)
        await expect(page.getByRole('link', { name: /^Circuit breaker/ })).toBeInViewport({ ratio: 0.5 })
      if (width < 500) await page.getByRole('group').filter({ hasText: 'Transactions' }).click()
      await page.getByRole('link', { name: /^Saga/ }).click()
      await expect(
        lab.stage
          .or(lab.pictureParts)
          .getByRole('button', { name: /^Orchestrat(or|eur), / })
          .first(),
      ).toBeVisible()
      if (width < 500) {
        await lab.showPanel('stories')
        await expect(lab.dialog.getByRole('listitem').first()).toBeVisible()
        await page.keyboard.press('Escape')
      }
      await page.getByRole('link', { name: lab.labels.topBar.home }).click()
      await expect(firstLearningLink(page)).toBeVisible()
    })
  })
}

test.describe('with animations enabled', () => {
  test.use(withMotion)

  test('a thumbnail animates on hover @exhaustive', async ({ page }) => {
    await page.goto('.')
    // CSS transitions are not counted.
    const countAnimations = () =>
      page.evaluate(() => document.getAnimations().filter((animation) => !('transitionProperty' in animation)).length)
    const saga = page.getByRole('link', { name: /^Saga/ })
    await saga.hover()
    await expect.poll(countAnimations).toBeGreaterThan(0)
    await page.mouse.move(0, 0)
    await expect.poll(countAnimations).toBe(0)
  })
})

test('nothing animates when the user prefers reduced motion @exhaustive', async ({ page }) => {
  await page.goto('.')
  await expect(page.getByRole('button', { name: 'Play the simulation' })).toBeVisible()
  await expect(page.getByText(/^Loading/)).toHaveCount(0)
  await page.getByRole('link', { name: /^Saga/ }).hover()
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0)
})

test.describe('on a phone (390 × 844)', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a pattern opens from its family, and leads to its lesson and back @exhaustive', async ({ page }) => {
    const lab = labOf(page)
    await page.goto('./')
    const card = page.locator('a[href="#/transactional-outbox"]')
    const family = page.getByRole('group').filter({ has: card })
    await family.locator('summary').tap()
    await family.locator(card).tap()
    await lab.waitForSimulation()
    await lab.openLesson()
    await page.getByRole('button', { name: lab.labels.panels.lab, exact: true }).tap()
    await lab.waitForSimulation()
  })
})
