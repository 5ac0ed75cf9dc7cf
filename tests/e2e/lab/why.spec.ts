// A violation says what went wrong, and "Why?" explains it: in the lab, from a link, after a search and in a challenge.
import type { Page } from '@playwright/test'
import { searchTexts } from '../../../src/app/lab/search/texts.ts'
import { whyTexts } from '../../../src/app/lab/why/texts.ts'
import { challengeTexts } from '../../../src/app/learn/challenges/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test, withMotion } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const texts = whyTexts.en
const ORDERED_TWICE = '#/retry?situation=ordered-twice'
const EXPLAINED = `${ORDERED_TWICE}&why=no-double-effect`
const SENTENCE = /^The service placed two orders for request \d+/

function whyOf(page: Page) {
  const name = /^(Why “|Explanation$|Remedy applied$)/
  const panel = page.getByRole('complementary', { name }).or(page.getByRole('dialog', { name }))
  return {
    panel,
    button: page.getByRole('main').getByRole('button', { name: 'Why?' }),
    headline: page.locator('[data-headline]'),
    clock: page.getByRole('timer'),
    steps: panel.getByRole('list').first().getByRole('button'),
    compare: panel.getByRole('button', { name: texts.compare }),
  }
}

test('the headline and the stage show what went wrong, and the panel leads to a comparison', async ({ page }) => {
  const lab = labOf(page)
  const { panel, button, headline, steps, clock, compare } = whyOf(page)
  await lab.open(`${ORDERED_TWICE}&at=1s`, 'overview')
  const mark = lab.drawing.getByText('two orders', { exact: true })
  await expect(mark).toHaveCount(0)
  await lab.marker(/^Violated at/).click()
  await expect(headline).toHaveText(SENTENCE)
  await expect(lab.inspector.getByText(SENTENCE)).toBeVisible()
  await expect(mark).toBeVisible()
  await lab.showView('topology')
  await expect(mark).toBeVisible()

  // The claim stays violated, so the button outlasts the headline.
  await lab.seek('end')
  await button.press('Enter')
  await expect(panel.getByRole('heading', { level: 2 })).toBeFocused()
  await expect(panel.getByRole('img')).toHaveAccessibleName(/Client → Service: attempt 1, sent at 2/)
  await expect(steps.first()).toContainText('Without this fault, the claim is not violated.')
  await expect(panel.getByRole('link')).toHaveAttribute('href', '#/lesson/retry/ordered-twice')
  await steps.nth(1).click()
  await expect(clock).toHaveText(/^2\.060/)
  await expect(steps.nth(1)).toHaveAttribute('aria-current', 'step')
  await expect(headline).toContainText('places an order')
  await expect(mark).toHaveCount(0)
  await audit(page, 'the explanation')

  await compare.click()
  await expect(page).toHaveURL(/compare=idempotencyKey/)
  await expect(clock).toHaveText(/^2\.810/)
  await expect(panel).toHaveCount(0)
})

test.describe(() => {
  test.use(withMotion)

  test('the steps play in turn up to the violation, and can be stopped @exhaustive', async ({ page }) => {
    const { panel, headline, steps, clock, compare } = whyOf(page)
    const play = panel.getByRole('button', { name: texts.play })
    await page.goto(`./${EXPLAINED}`)
    await expect(compare).toBeVisible()
    await play.click()
    await expect(headline).toContainText('drops 100% of messages')
    await expect(steps.nth(1)).toHaveAttribute('aria-current', 'step')
    await panel.getByRole('button', { name: texts.stop }).click()
    await expect(play).toBeFocused()
    await play.click()
    await expect(headline).toContainText('sends the same request again')
    await expect(headline).toHaveText(SENTENCE)
    await expect(clock).toHaveText(/^2\.810/)
    await expect(play).toBeVisible()
  })
})

test('a link opens the explanation, which applies a remedy and follows edits, and a shared link includes it', async ({
  page,
}) => {
  const lab = labOf(page)
  const { panel, clock, compare } = whyOf(page)
  await page.goto(`./${EXPLAINED}`)
  await expect(clock).toHaveText(/^2\.810/)
  expect((await lab.readShareDialog()).link).toContain('&why=no-double-effect&')
  const key = lab.panel.getByRole('checkbox', { name: 'Idempotency key' })
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await panel.getByRole('button', { name: texts.apply }).click()
  await expect(key).toBeChecked()
  // It stays paused at the former violation, so nothing may say that it starts again.
  expect(await page.getByText(/^The run starts again/).count()).toBe(0)
  await expect(clock).toHaveText(/^2\.810/)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await expect(panel.getByRole('heading', { name: texts.appliedTitle })).toBeFocused()
  await expect(panel.getByRole('status')).toContainText('then holds')
  expect((await lab.readShareDialog()).link).not.toContain('why=')
  await panel.getByRole('button', { name: lab.labels.playback.undo }).click()
  await expect(compare).toBeVisible()
  await key.click()
  await expect(panel.getByRole('status')).toContainText('This run does not violate')
  await page.keyboard.press('Control+z')
  await expect(compare).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(panel).toHaveCount(0)
  expect((await lab.readShareDialog()).link).not.toContain('why=')
})

test('a link with an unknown claim says so, and offers the claims that are violated @exhaustive', async ({ page }) => {
  const { panel, headline } = whyOf(page)
  await page.goto(`./${ORDERED_TWICE}&why=nonsense`)
  await expect(panel.getByRole('status')).toHaveText(texts.unknownClaim('nonsense'))
  await panel.getByRole('combobox', { name: texts.pick }).selectOption('no-double-effect')
  await expect(headline).toHaveText(SENTENCE)
})

test('the account stays if the worker fails, and the tests can be tried again @exhaustive', async ({
  page,
  context,
  pageErrors,
}) => {
  const { panel, compare } = whyOf(page)
  await context.route('**/violationJob-*', (route) => route.abort())
  await page.goto(`./${EXPLAINED}`)
  await expect(panel.getByRole('status')).toHaveText(texts.failed)
  await expect(panel.getByText(SENTENCE)).toBeVisible()
  await context.unrouteAll()
  await panel.getByRole('button', { name: texts.retry }).click()
  await expect(compare).toBeVisible()
  pageErrors.length = 0
})

test('on a phone, the whole headline and the stage stay above the explanation @exhaustive', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const { panel, button, headline, steps, compare } = whyOf(page)
  await page.goto(`./${ORDERED_TWICE}&at=2.81s`)
  await button.click()
  await expect(compare).toBeAttached()
  await expect(headline).toBeInViewport({ ratio: 1 })
  await expect(steps.nth(1)).toBeInViewport()
  const [stage, sheet] = await Promise.all([page.locator('[data-stage]').boundingBox(), panel.boundingBox()])
  expect(Math.round((stage?.y ?? 0) + (stage?.height ?? Number.NaN))).toBeLessThanOrEqual(Math.round(sheet?.y ?? 0))
  await audit(page, 'the explanation on a phone', 'dialog')
})

test('a search’s result gives the same sentence, and leads to the explanation @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const { panel, headline, compare } = whyOf(page)
  await lab.open(ORDERED_TWICE)
  await (await lab.showClaim(1)).getByRole('button', { name: lab.labels.claims.searchForViolation }).click()
  await lab.dialog.getByRole('button', { name: searchTexts.en.start }).click()
  const sentence = (await lab.dialog.getByText(SENTENCE).textContent()) ?? ''
  await lab.dialog.getByRole('button', { name: 'Why?' }).click()
  await expect(headline).toHaveText(sentence)
  await expect(panel.getByText(sentence)).toBeVisible()
  await expect(compare.first()).toBeVisible()
})

test('a challenge hides the remedies until it is solved, and then leads to the next one @exhaustive', async ({
  page,
}) => {
  const { panel, headline, compare } = whyOf(page)
  const task = page.getByRole('region', { name: challengeTexts.en.challenge })
  const attempt = './#/leader-election?challenge=two-leaders&do=partition+n1,n2+|+n3,n4,n5+at+1s'
  await page.goto(`${attempt}&do=crash+n5+at+3.9s&why=one-leader`)
  await expect(task.getByRole('status')).toContainText(challengeTexts.en.outcome.invalid)
  await expect(panel).toContainText(texts.afterChallenge)
  await expect(compare.or(panel.getByRole('link'))).toHaveCount(0)

  await page.goto(attempt)
  await task.getByRole('button', { name: 'Why?' }).click()
  await expect(panel.getByRole('link')).toBeVisible()
  await expect(task.getByRole('status')).toContainText(((await headline.textContent()) ?? '').trim())
  await task.getByRole('button', { name: /^Next challenge/ }).click()
  await expect(task.getByRole('status')).toHaveText('No fault has been added yet.')
  await expect(panel).toHaveCount(0)
})
