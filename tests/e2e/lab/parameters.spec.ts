// Changing a parameter or a safeguard resimulates the run with the same interventions.
import type { Page } from '@playwright/test'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test('a parameter accepts only values in its range, and can be reset', async ({ page }) => {
  const lab = labOf(page)
  const { labels, panel } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=10s&do=crash+n1+at+5s')
  await lab.pause()
  const before = (await lab.readShareDialog()).hash
  await lab.showParameters()
  const nodes = panel.getByRole('textbox', { name: 'Nodes' })
  await expect(nodes).toHaveValue('5')

  await nodes.fill('99')
  await nodes.press('Enter')
  await expect(panel.getByRole('alert')).toHaveText(labels.parameters.outOfRange('3', '9'))
  await expect(lab.node('n5')).toBeVisible()

  await nodes.fill('7')
  await nodes.press('Enter')
  await expect(panel.getByRole('alert')).toHaveCount(0)
  await expect(lab.node('n7')).toBeVisible()
  await expect(lab.marker('crash n1 at 5s')).toBeVisible()
  await lab.waitForSimulation()
  expect((await lab.readShareDialog()).hash).not.toBe(before)

  await panel.getByRole('button', { name: labels.parameters.reset('Nodes') }).click()
  await expect(lab.node('n7')).toHaveCount(0)
  await lab.waitForSimulation()
  expect((await lab.readShareDialog()).hash).toBe(before)
})

async function openParameters(page: Page, pattern: string) {
  const lab = labOf(page)
  await page.goto(`./#/${pattern}?situation=your-turn&at=1s`)
  await lab.waitForSimulation()
  await lab.showParameters()
  return lab
}

test('a changed setting is answered beside its row, and restored to the situation’s value', async ({ page }) => {
  const lab = await openParameters(page, 'two-phase-commit')
  const { panel } = lab
  const restore = panel.getByRole('button', { name: lab.labels.parameters.reset('') })
  const timeout = panel.getByRole('textbox', { name: 'Vote timeout' })
  const original = await timeout.inputValue()
  await expect(timeout).toBeInViewport()
  await expect(restore).toHaveCount(0)
  await expect(timeout).toHaveAccessibleDescription(/default: \d/)

  await timeout.fill('100')
  await timeout.press('Enter')
  const answer = panel.getByText(
    new RegExp(`^With 100\\sms instead of ${original}\\sms, \\d+ requests fail instead of`),
  )
  await expect(answer).toBeInViewport({ ratio: 1 })
  await lab.seek(15)
  await expect(page.getByRole('region', { name: 'Status' }).getByRole('heading', { level: 3 })).toHaveText('Stopped')
  await restore.click()
  await expect(timeout).toHaveValue(original)

  await panel.getByRole('checkbox', { name: 'Cooperative termination' }).click()
  await expect(panel.getByText(/^No message changes up to /)).toBeInViewport({ ratio: 1 })
  await timeout.fill('100')
  await timeout.press('Enter')
  await panel.getByRole('button', { name: 'Compare with the former value' }).click()
  await expect(page).toHaveURL(new RegExp(`compare=voteTimeout\\+${original}`))
})

test('six rows are in view at once, and only the one with the focus shows its help', async ({ page }) => {
  const { panel } = await openParameters(page, 'partitioned-log')
  const sliders = panel.getByRole('slider')
  const ranges = panel.getByText(/default: /).filter({ visible: true })
  await expect(ranges).toHaveCount(0)
  await sliders.nth(5).focus()
  await sliders.first().press('ArrowRight')
  await expect(panel.getByText(/^(With \d|No message changes|The run changes)/)).toBeVisible()
  await expect(ranges).toHaveCount(1)
  await sliders.nth(8).focus()
  await expect(ranges).toHaveCount(2)
  // They count below the card, with the help of one of them open.
  await sliders.nth(8).evaluate((slider) => slider.scrollIntoView({ block: 'end' }))
  await sliders.nth(7).focus()
  const values = await panel.getByRole('textbox').or(panel.getByRole('combobox')).all()
  const boxes = await Promise.all(values.map((value) => value.boundingBox()))
  const card = await page.getByRole('region', { name: 'Status' }).boundingBox()
  const top = Number(card?.y) + Number(card?.height)
  expect(boxes.filter((box) => box && box.y > top && box.y + box.height < 720).length).toBeGreaterThanOrEqual(6)
})

test('removing a node removes its interventions, with a notice that lists them @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?nodes=5&seed=7&do=crash+n5+at+5s&do=crash+n1+at+6s')
  await lab.showParameters()
  const nodes = lab.panel.getByRole('textbox', { name: 'Nodes' })
  await nodes.fill('3')
  await nodes.press('Enter')
  await expect(lab.notices.getByRole('alert')).toContainText('crash of n5 at 5 s')
  await expect(lab.marker('crash n1 at 6s')).toBeVisible()
  await expect(lab.marker('crash n5 at 5s')).toHaveCount(0)
})

test('resetting a parameter discards an invalid draft @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?until=2s')
  await lab.showParameters()
  const nodes = lab.panel.getByRole('textbox', { name: 'Nodes' })
  await nodes.fill('3')
  await nodes.press('Enter')
  await nodes.fill('many')
  await nodes.press('Enter')
  await expect(nodes).toHaveAttribute('aria-invalid', 'true')
  await lab.panel.getByRole('button', { name: lab.labels.parameters.reset('Nodes') }).click()
  await expect(nodes).toHaveValue('5')
  await expect(nodes).toHaveAttribute('aria-invalid', 'false')
})

test('switching a safeguard off violates the claim that it protects', async ({ page }) => {
  const lab = labOf(page)
  const { panel, inspector } = lab
  await lab.open('#/leader-election?situation=two-leaders-one-term')
  await lab.showParameters()
  const safeguard = panel.getByRole('checkbox', { name: 'Votes on disk' })
  await expect(safeguard).not.toBeChecked()
  await lab.seek('end')
  await expect(inspector.getByRole('button', { name: /^Violated/ }).first()).toBeVisible()

  await safeguard.check()
  await lab.waitForSimulation()
  await lab.seek('end')
  await expect(inspector.getByRole('button', { name: /^Violated/ })).toHaveCount(0)
})

test('a different seed gives a different trace, and the same seed the same trace @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const { labels, panel } = lab
  await lab.open('#/leader-election?seed=7')
  await lab.pause()
  const before = (await lab.readShareDialog()).hash
  await lab.showParameters()
  // The playback bar only has room for the seed once the claims are closed.
  await lab.hideDetails()
  const seed = panel.getByRole('textbox', { name: labels.parameters.seed })
  for (const [value, same] of [
    ['8', false],
    ['7', true],
  ] as const) {
    await seed.fill(value)
    await seed.press('Enter')
    await expect(lab.playback.getByText(labels.playback.seed(Number(value)))).toBeVisible()
    await lab.waitForSimulation()
    expect((await lab.readShareDialog()).hash === before).toBe(same)
  }
})

test('the circuit breaker’s six variants give six different traces @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/circuit-breaker?until=30s&do=fail+60%25+at+service+from+2s+to+20s')
  await lab.pause()
  await lab.showParameters()
  const variant = lab.panel.getByRole('combobox', { name: lab.labels.parameters.variant })
  const hashes = new Set<string>()
  for (const id of ['rate', 'consecutive', 'timed', 'count', 'adaptive', 'manual']) {
    await variant.selectOption(id)
    await lab.waitForSimulation()
    await expect(lab.node('breaker')).toBeVisible()
    hashes.add((await lab.readShareDialog()).hash)
  }
  expect(hashes.size).toBe(6)
})

test('settings that cannot work are explained in a notice, and once among the parameters @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  const notices = page.getByRole('region', { name: lab.labels.notices.settingsWarnings })
  await lab.open('#/partitioned-log?until=2s&heartbeatInterval=3000&sessionTimeout=2000')
  await expect(notices).toContainText(/sessions expire/i)
  const caption = page
    .getByRole('main')
    .getByText(/^\d+\.\d{3}\ss$/)
    .first()
  await lab.pause()
  const noticeBox = await notices.boundingBox()
  const captionBox = await caption.boundingBox()
  expect(captionBox?.y).toBeGreaterThanOrEqual(Number(noticeBox?.y) + Number(noticeBox?.height))
  await lab.showParameters()
  await expect(lab.panel.getByText(/sessions expire/i)).toHaveCount(1)
})

for (const [pattern, language] of [
  ['transactional-outbox', 'en'],
  ['distributed-snapshot', 'fr'],
] as const)
  test.describe(() => {
    test.use({ locale: language, viewport: { width: 1440, height: 900 } })

    test(`the variant menu of ${pattern} fits in the panel (${language}) @exhaustive`, async ({ page }) => {
      const lab = labOf(page, language)
      await lab.open(`#/${pattern}`)
      await lab.showParameters()
      await expect(lab.panel.getByRole('combobox', { name: lab.labels.parameters.variant })).toBeInViewport({
        ratio: 1,
      })
    })
  })

test('a product’s setting name appears without its backticks, in the panel and in the palette @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open('#/rate-limiter?variant=tokenBucket')
  await lab.showParameters()
  await lab.panel
    .getByRole('textbox', { description: /\brate\b/ })
    .first()
    .focus()
  await expect(lab.panel.getByRole('code').filter({ hasText: /^rate$/ })).toBeVisible()
  await expect(lab.panel).not.toContainText('`')

  await page.keyboard.press('Control+k')
  await lab.dialog.getByRole('combobox').fill('nginx rate')
  await expect(lab.dialog.getByRole('option').filter({ hasText: '(nginx rate)' })).toBeVisible()
})
