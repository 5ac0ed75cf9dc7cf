// Faults are adjusted, and challenges solved, without typing a fault line.
import type { Page } from '@playwright/test'
import { adjustTexts } from '../../../src/app/lab/faults/adjust/texts.ts'
import { challengeTexts } from '../../../src/app/learn/challenges/texts.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Language, labOf } from '../support/lab.ts'

async function visit(page: Page, hash: string, language: Language = 'en') {
  const lab = labOf(page, language)
  const texts = { ...challengeTexts[language], form: adjustTexts[language] }
  const task = page.getByRole('region', { name: texts.challenge })
  await page.goto(`./${hash}`)
  await lab.waitForSimulation()
  return {
    ...lab,
    texts,
    verdict: task.getByRole('status'),
    part: (name: string) => lab.pictureParts.getByRole('button', { name: new RegExp(`^${name}, `) }).first(),
    menuItem: (name: RegExp) => page.getByRole('menuitem', { name }),
    button: (name: string) => task.getByRole('button', { name, exact: true }),
    field: (name: string) => lab.dialog.getByRole('textbox', { name }),
    apply: lab.dialog.getByRole('button', { name: texts.form.apply }),
  }
}

test('with a mouse, a failed skew is made larger, in one step of Undo', async ({ page }) => {
  const lab = await visit(page, '#/logical-clocks?challenge=reply-before-question')
  const { texts, verdict, button } = lab
  const offset = lab.field(texts.form.amounts.offset)
  await lab.selectTool('skew')
  await lab.part('n2').click()
  await button(texts.skip).click()
  await expect(verdict).toHaveText(
    /^Not solved Still needed: .*“Clock condition”\.You can adjust the amount[^.]*\.Details$/,
  )
  await expect(button(texts.hint)).toBeInViewport({ ratio: 0.9 })

  await button(texts.adjust).click()
  await offset.fill('a lot')
  await lab.field(texts.form.start).fill('0.5')
  await lab.apply.click()
  await expect(lab.dialog.getByRole('alert')).toHaveText(lab.labels.parameters.notNumber)
  await expect(offset).toBeFocused()
  await audit(page, 'the form that adjusts a fault')
  await offset.fill('-2 s')
  await lab.apply.click()
  await expect(verdict).toContainText(texts.outcome.solved)
  await expect(lab.changes.getByRole('listitem')).toHaveText([/n2 \(−2\ss\) 0\.5\ss$/])

  await button(lab.labels.playback.undo).click()
  await expect(lab.changes.getByRole('listitem')).toHaveText([/n2 \(\+500\sms\) 0\ss$/])
})

test('with a keyboard, a delay on one link becomes a smaller one on every link', async ({ page }) => {
  const lab = await visit(page, '#/api-composition?challenge=small-delays-add-up')
  const { keyboard } = page
  const link = lab.stageLabels.link(lab.nodeName('client'), lab.nodeName('composer'))
  await lab.showView('topology')
  await lab.stage.getByRole('button', { name: link }).press('a')
  await lab
    .menuItem(/^Delay/)
    .first()
    .press('Enter')
  await lab.changes.getByRole('button', { name: /^Adjust/ }).press('Enter')
  await expect(lab.field(lab.texts.form.amounts.delay)).toBeFocused()
  await keyboard.type('50')
  // Every link is the last choice, and the duration is two fields further.
  for (const key of ['Tab', 'End', 'Tab', 'Tab', 'Backspace', 'Enter']) await keyboard.press(key)
  await expect(lab.verdict).toContainText(lab.texts.outcome.solved)
  await expect(lab.changes.getByRole('listitem')).toHaveText([/50\sms.* all links 0\ss$/])
  await expect(lab.changes.getByRole('button', { name: /^Adjust/ })).toBeFocused()
})

test('a challenge’s own fault is not listed, and its marker says that it cannot change @exhaustive', async ({
  page,
}) => {
  const lab = await visit(page, '#/circuit-breaker?challenge=unlucky-probes')
  await lab.marker('fail 100% at service from 0s to 2s').press('Enter')
  await expect(lab.dialog).toContainText(lab.texts.form.isFixed)
  await expect(lab.dialog.getByRole('textbox')).toHaveCount(0)
  await expect(lab.changes).toHaveCount(0)
})

test.describe('with a finger, in French', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, locale: 'fr' })

  test('a slow disk and a crash are adjusted until they tear a record', async ({ page }) => {
    const lab = await visit(page, '#/write-ahead-log?challenge=torn-record', 'fr')
    const { texts, verdict, button } = lab
    async function adjust(row: RegExp, field: string, value: string): Promise<void> {
      await lab.changes.getByRole('button', { name: row }).tap()
      await lab.field(field).fill(value)
      await lab.apply.tap()
    }
    for (const action of [/^Ralentir le disque/, /^Faire planter/, /^Redémarrer/]) {
      await lab.part(lab.nodeName('store')).tap()
      await lab.menuItem(action).first().tap()
    }
    await button(texts.skip).tap()
    await expect(verdict.getByText(texts.adjustable.amount)).toBeInViewport({ ratio: 1 })

    await button(texts.adjust).tap()
    await adjust(/^Ajuster.*redémarrage/i, texts.form.start, '2')
    await adjust(/^Ajuster.*crash/i, texts.form.start, '1,46')
    await adjust(/^Ajuster.*disque/i, texts.form.amounts.slowdown, '50')
    await expect(verdict).toContainText(texts.outcome.solved)
  })

  test('a fault of the lab is adjusted from its sheet @exhaustive', async ({ page }) => {
    const lab = await visit(page, '#/circuit-breaker?situation=your-turn&at=1s', 'fr')
    await lab.part(lab.nodeName('service')).tap()
    await lab.menuItem(/en pause/).tap()
    await lab.showPanel('lab')
    await lab.changes.getByRole('button', { name: /^Ajuster/ }).tap()
    await lab.field(lab.texts.form.duration).fill('2,5')
    await lab.apply.tap()
    await expect(lab.changes.getByRole('listitem')).toHaveText([/1–3,5\ss$/])
  })
})
