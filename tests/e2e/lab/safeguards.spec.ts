// A safeguard that is switched says what it guards against, and shows what breaks without it.
import type { Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import election from '../../../src/patterns/leader-election/pattern.ts'
import { runRewound } from '../../../src/session/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const texts = statusTexts.en
const BANKS = '#/two-phase-commit?situation=your-turn&at=3s'
const HELP = /a crash makes it forget a commit/
const SHOWING = { name: /^Showing “.+”$/ }

/** With reduced motion, a switch leaves a paused run where it is. */
const allowReplay = (page: Page) => page.emulateMedia({ reducedMotion: 'no-preference' })

async function visit(page: Page, address: string) {
  const lab = labOf(page)
  await page.goto(`./${address}`)
  await lab.waitForSimulation()
  return {
    ...lab,
    card: page.getByRole('region', { name: texts.title }),
    showHarm: page.getByRole('button', { name: texts.showHarm }),
    goBack: page.getByRole('button', { name: texts.returnToRun }),
    decisionLog: page.getByRole('checkbox', { name: 'Decision log' }),
  }
}

test('the card says what a safeguard guards against, plays up to its harm, and leads back to the user’s run', async ({
  page,
}) => {
  const lab = await visit(page, BANKS)
  await allowReplay(page)
  await lab.decisionLog.press('Space')
  await expect(lab.notices).toContainText(runRewound.en)
  await expect(lab.card.getByText(HELP)).toBeInViewport({ ratio: 1 })
  await expect(page).toHaveURL(/decisionLog=off/)
  await audit(page, 'the purpose of a safeguard')

  await lab.showHarm.press('Enter')
  await expect(page.getByRole('button', SHOWING)).toBeVisible()
  await expect(lab.situationPicker).not.toContainText('Your turn')
  await expect(lab.playhead).toHaveValue(/^58[45]\d{3}$/)
  await expect(lab.drawing).toHaveAttribute('data-playing', 'false')
  await expect(lab.claimsChip).toHaveAccessibleName(/violated/)

  // It also undoes what was tried there.
  await lab.pictureParts.getByRole('button', { name: /^Bank A, / }).press('c')
  await lab.goBack.press('Enter')
  await expect(lab.goBack).toHaveCount(0)
  await expect(lab.situationPicker).toContainText('Your turn')
  await expect(lab.decisionLog).not.toBeChecked()
  await expect(lab.showHarm).toBeVisible()
})

test('quick clicks press nothing that has taken a button’s place, but Pause follows Play', async ({ page }) => {
  const lab = await visit(page, BANKS)
  const bank = (name: string) => lab.pictureParts.getByRole('button', { name: new RegExp(`^Bank ${name}, `) })
  const threeClicks = { clickCount: 3, delay: 50 }
  await bank('A').press('c')
  await lab.playback.getByRole('button', { name: lab.labels.playback.play }).dblclick({ delay: 50 })
  await expect(lab.drawing).toHaveAttribute('data-playing', 'false')

  // The switch is moved under the pointer, wherever the layout would have put it.
  const undo = lab.changes.getByRole('button', { name: lab.labels.playback.undo })
  const { x = 0, y = 0, width = 0, height = 0 } = (await undo.boundingBox()) ?? {}
  await undo.click()
  await expect(lab.changes).toHaveCount(0)
  const place = `position: fixed; z-index: 99; left: ${x}px; top: ${y}px; width: ${width}px; height: ${height}px`
  await lab.decisionLog.evaluate((element, style) => element.setAttribute('style', style), place)
  for (const clickCount of [2, 3, 4]) {
    await page.mouse.down({ clickCount })
    await page.mouse.up({ clickCount })
    await expect(lab.decisionLog).toBeChecked()
  }
  await lab.decisionLog.evaluate((element) => element.removeAttribute('style'))

  for (const name of ['A', 'B', 'C']) await bank(name).press('c')
  await lab.changes.getByRole('listitem').first().getByRole('button').last().click(threeClicks)
  await expect(lab.changes.getByRole('listitem')).toHaveCount(2)
  // A button that stays in place takes every click.
  await undo.click(threeClicks)
  await expect(lab.changes.getByRole('listitem')).toHaveCount(1)
})

test('a safeguard without a situation offers the search, and a task offers neither', async ({ page }) => {
  const lab = await visit(page, '#/crdt?situation=your-turn&at=1s')
  await page.getByRole('checkbox', { name: 'Hold back early edits' }).click()
  await lab.card.getByRole('button', { name: lab.labels.claims.searchForViolation }).click()
  await expect(lab.dialog).toHaveAccessibleName(lab.labels.claims.searchForViolation)

  await page.goto('about:blank')
  await visit(page, '#/two-phase-commit?seed=1&until=10s&note=Find+a+violation')
  await lab.decisionLog.click()
  await expect(lab.card.getByRole('paragraph')).toBeVisible()
  await expect(lab.card.getByRole('button')).toHaveCount(0)
})

test('a switch that is unsafe when on says so, and the status stays in view beside any parameter @exhaustive', async ({
  page,
}) => {
  const lab = await visit(page, '#/partitioned-log?situation=your-turn&at=1s')
  const unclean = page.getByRole('checkbox', { name: 'Unclean leader election (unsafe when on)' })
  await expect(unclean).not.toBeChecked()
  await unclean.click()
  await expect(lab.showHarm).toBeVisible()
  await lab.panel.getByRole('button', { name: lab.labels.parameters.all }).click()
  await lab.panel.getByRole('button', { name: lab.labels.parameters.anotherSeed }).focus()
  await expect(lab.card).toBeInViewport({ ratio: 1 })
})

test('a suggestion goes with the scripted faults that it relies on', async ({ page }) => {
  const lab = await visit(page, '#/consensus?situation=majority-commits&at=0.1s')
  const suggestion = lab.panel.getByText('Crash a third server')
  await expect(suggestion).toBeVisible()
  await lab.seek(0.2)
  await lab.pictureParts.getByRole('button', { name: /^s2, / }).press('c')
  await expect(suggestion).toHaveCount(0)
  await lab.panel.getByRole('button', { name: 'Restore the script' }).click()
  await expect(suggestion).toBeVisible()
})

test('in an embed, the strip answers a safeguard, and undoes what it shows @exhaustive', async ({ page }) => {
  const lab = await visit(page, `?embed${BANKS}`)
  await page.keyboard.press('ControlOrMeta+k')
  await lab.dialog.getByRole('combobox').fill('turn off decision log')
  await lab.dialog
    .getByRole('option', { name: /Decision log/ })
    .first()
    .click()
  await expect(lab.card.getByText(HELP)).toBeInViewport({ ratio: 1 })
  await lab.showHarm.click()
  await expect(lab.showHarm).toHaveCount(0)
  await lab.seek('end')
  await expect(lab.card).toContainText(/violated/)
  await lab.goBack.click()
  await expect(lab.showHarm).toBeVisible()
})

test('a projected “what if?” shows what breaks, and still leads back to its story', async ({ page }) => {
  const lab = { ...labOf(page), showHarm: page.getByRole('button', { name: texts.showHarm }) }
  await page.goto(`./#/leader-election?story=${election.walkthroughs?.[0]?.id}&step=4`)
  await expect(page.getByRole('radio').first()).toBeVisible()
  const { whatIf, resume } = lab.labels.walkthrough
  await page.keyboard.press('p')
  await page.mouse.move(300, 300)
  await page.getByRole('button', { name: whatIf }).click()
  await page.getByRole('button', { name: lab.labels.parameters.protocol }).click()
  await page.getByRole('checkbox', { name: 'Votes on disk' }).click()
  await expect(page.getByRole('region', { name: whatIf }).getByText(/can vote twice/)).toBeInViewport({ ratio: 1 })
  await lab.showHarm.click()
  await expect(page.getByRole('button', SHOWING)).toBeVisible()
  await page.getByRole('button', { name: texts.returnToRun }).click()
  await expect(lab.showHarm).toBeVisible()
  await page.keyboard.press('w')
  await expect(page.getByRole('button', { name: resume })).toHaveCount(0)
  await expect(page).toHaveURL(/story=/)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('the sheet answers a switch, and the strip keeps its button', async ({ page }) => {
    const lab = await visit(page, BANKS)
    await page.getByRole('button', { name: lab.labels.panels.lab, exact: true }).tap()
    await allowReplay(page)
    await lab.decisionLog.tap()
    await expect(lab.card.getByText(HELP)).toBeInViewport({ ratio: 1 })
    await expect(page.getByText(runRewound.en)).toBeInViewport({ ratio: 1 })
    await lab.dialog.getByRole('button', { name: lab.labels.close, exact: true }).tap()

    await lab.card.getByRole('button', { name: texts.unfold }).tap()
    await expect(lab.card.getByText(/^Try this/)).toBeInViewport({ ratio: 1 })
    await lab.showHarm.tap()
    await expect(page.getByText('A forgotten decision', { exact: true })).toBeVisible()
    await lab.goBack.tap()
    await expect(lab.showHarm).toBeInViewport({ ratio: 1 })
  })

  test('a switch stays clear of the card, which offers no other run if this one shows the harm', async ({ page }) => {
    const lab = await visit(page, '#/paxos?situation=two-proposals&at=300ms')
    await page.getByRole('button', { name: lab.labels.panels.lab, exact: true }).tap()
    const safeguard = page.getByRole('checkbox', { name: 'Adopt reported values' })
    await safeguard.tap()
    await expect(lab.card).toContainText('two different values')
    await expect(page.getByRole('button', { name: 'Compare with the former value' })).toBeAttached()
    await expect(lab.card.getByRole('button', { name: /^Show|^Search/ })).toHaveCount(0)
    await expect(safeguard).toBeInViewport({ ratio: 1 })
    const [card, box] = [await lab.card.boundingBox(), await safeguard.boundingBox()]
    expect(box?.y).toBeGreaterThan((card?.y ?? 0) + (card?.height ?? 0))
  })

  test('the strip has the repair, also beside a violation @exhaustive', async ({ page }) => {
    const lab = await visit(
      page,
      '#/api-gateway?variant=gateway&seed=1&until=12s&authentication=off&do=crash+gateway+at+6s&at=9s',
    )
    await expect(lab.card).toContainText(/violated/)
    await expect(lab.card.getByRole('button', { name: /^Restart/ })).toBeInViewport({ ratio: 1 })
  })
})
