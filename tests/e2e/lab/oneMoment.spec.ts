// The screen describes one moment: no caption outlives its event, no text is cut, and no tick stands beside lost work.
import type { Locator, Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Language, labOf } from '../support/lab.ts'

const CRASH = '#/leader-election?variant=raft&seed=1&until=60s&do=crash+n5+at+3s'
const CRASH_CAPTION = /^n5 crashes and loses/

async function visit(page: Page, hash: string, language: Language = 'en') {
  const lab = labOf(page, language)
  await page.goto(`./${hash}`)
  await lab.waitForSimulation()
  return { ...lab, card: page.getByRole('region', { name: statusTexts[language].title }) }
}

const sentenceOf = (card: Locator) => card.locator('[data-level] p:not([data-violation], [data-note])')

test('an outdated caption goes, and the status takes its place only while no card shows it', async ({ page }) => {
  const lab = await visit(page, `${CRASH}&at=3s`)
  const main = page.getByRole('main')
  await expect(main.getByTitle(CRASH_CAPTION)).toBeVisible()
  const drawing = await lab.drawing.boundingBox()

  await lab.seek(50)
  await expect(main.getByTitle(CRASH_CAPTION)).toHaveCount(0)
  const status = await sentenceOf(lab.card).innerText()
  const line = main.getByText(status, { exact: true })
  await expect(line).toHaveCount(0)
  expect(await lab.drawing.boundingBox()).toEqual(drawing)

  await lab.showPanel('stories')
  await expect(lab.card).toHaveCount(0)
  await expect(line).toBeVisible()

  await lab.showPanel('lab')
  await page.keyboard.press('Shift+P')
  await expect(page.getByRole('banner').getByText(status)).toBeVisible()
})

test('the projector tells a partition in a sentence, and a “what if?” ends on what its fault or variant did', async ({
  page,
}) => {
  await page.goto('./#/leader-follower?story=saved-but-not-everywhere&step=4')
  const { next, showAnswer, whatIf } = labOf(page).labels.walkthrough
  await expect(page.getByRole('button', { name: new RegExp(`^(${next}|${showAnswer})$`) })).toBeVisible()
  await page.keyboard.press('p')
  await page.keyboard.press('w')
  const card = page.getByRole('region', { name: whatIf })
  await expect(card).toBeVisible()
  await page.getByRole('button', { name: /^Server A, / }).press('i')
  await expect(card).toContainText('A network partition separates Server A from the other nodes.')
  await page.keyboard.press('End')
  await expect(page.getByRole('banner')).toContainText('Server B took over as the leader without x=7')
  await expect(card).toContainText('1 claim violated')
  await expect(card).not.toContainText('Working')

  await page.keyboard.press('Control+z')
  await page.getByRole('button', { name: 'Parameters' }).press('Enter')
  await page.getByRole('combobox', { name: 'Variant' }).selectOption('sync')
  await expect(card).toContainText('Variant: Synchronous')
  await expect(page.getByRole('group', { name: 'Parameters' })).toBeHidden()
  await page.keyboard.press('End')
  await expect(page.getByRole('banner')).toContainText('“Durability across failover” is no longer violated')
})

test('a “what if?” waits for the election that outlasts its story, and names the new leader once @exhaustive', async ({
  page,
}) => {
  await page.goto('./#/consensus?story=how-raft-works&step=append-entries')
  const { next, showAnswer, whatIf } = labOf(page).labels.walkthrough
  await expect(page.getByRole('button', { name: new RegExp(`^(${next}|${showAnswer})$`) })).toBeVisible()
  await page.keyboard.press('p')
  await page.keyboard.press('w')
  const card = page.getByRole('region', { name: whatIf })
  await expect(card).toBeVisible()
  await page.getByRole('button', { name: /^s1, / }).press('c')
  await expect(card).toContainText(/0\.719\ss The leader, s1, crashes/)
  await page.keyboard.press('End')
  await expect(page.getByRole('banner')).toContainText(/s\d is the new leader/)
  await expect(card.getByRole('heading', { level: 3 })).toHaveText('Working')
  await expect(card).not.toContainText(/is the new leader|faults/)
})

test('a “what if?” shows a node that its story has not introduced only once it has a part to play @exhaustive', async ({
  page,
}) => {
  await page.goto('./#/leader-follower?story=saved-but-not-everywhere&step=1')
  const { next, showAnswer } = labOf(page).labels.walkthrough
  await expect(page.getByRole('button', { name: new RegExp(`^(${next}|${showAnswer})$`) })).toBeVisible()
  await page.keyboard.press('p')
  await page.keyboard.press('w')
  const leader = page.getByRole('button', { name: /^Server A, / })
  await leader.focus()
  await expect(page.locator('body')).not.toContainText(/monitor/i, { useInnerText: true })
  await leader.press('c')
  await expect(page.getByRole('button', { name: /^Monitor\b/ })).toBeVisible()
})

test('an ending waits for the simulation, however soon the user goes to the end', async ({ page }) => {
  await page.goto('./#/load-balancing?healthChecks=off&until=300s&do=crash+s2+at+290s&at=0s')
  const playback = labOf(page).playback
  await expect(playback).toBeVisible()
  const endings = await page.evaluateHandle(() => {
    const seen = new Set<string>()
    const read = () => seen.add(document.querySelector('[data-conclusion] p')?.textContent ?? '')
    new MutationObserver(read).observe(document.body, { subtree: true, childList: true, characterData: true })
    return seen
  })
  await page.keyboard.press('End')
  await expect(page.locator('[data-conclusion]')).toContainText('sent a request to Server 2')
  expect(await endings.evaluate((seen) => [...seen].filter(Boolean))).toHaveLength(1)
})

test('claims that hold get no tick while orders are being lost', async ({ page }) => {
  const lab = await visit(page, '#/async-messaging?situation=away-at-once&at=8s')
  await expect(lab.drawing.getByText(/^\d+ lost$/)).toBeVisible()
  await expect(lab.claimsChip).toHaveAccessibleName(/holds?$/)
  await expect(lab.claimsChip).toHaveAttribute('data-verdict', 'open')
})

/** As long as a status may be, and a repair of two faults. */
const LONGEST = {
  en: {
    status:
      'The links of the Recommendations service lose 30% of messages, so 14 of the last 20 requests were incomplete, and 3 acknowledged writes disappeared.',
    repair: 'Restart Replica 1 and restore the link between n1 and n2',
  },
  fr: {
    status:
      'Les liens du service Recommandations perdent 30 % des messages : 14 des 20 dernières requêtes sont restées incomplètes, et 3 écritures pourtant acquittées ont définitivement disparu du journal.',
    repair: 'Redémarrer le réplica 1 et rétablir le lien entre n1 et n2',
  },
}

const write = (element: Locator, text: string) =>
  element.evaluate(({ firstChild }, value) => Object.assign(firstChild as Text, { data: value }).length, text)

/** True if the text stays within its element, which is not so once it is clamped or ends in an ellipsis. */
const isWhole = (element: Locator) =>
  element.evaluate((box) => {
    const range = document.createRange()
    range.selectNodeContents(box)
    const [text, { right, bottom }] = [range.getBoundingClientRect(), box.getBoundingClientRect()]
    return text.right <= right + 1 && text.bottom <= bottom + 1
  })

const CUT = '#/mutual-exclusion?until=12s&do=cut+n1-n2+from+2s&at=0.5s'

for (const language of ['fr', 'en'] as const)
  for (const [width, height] of [
    [390, 844],
    [1280, 720],
    [1440, 900],
  ] as const)
    test.describe(`${width} × ${height}, in ${language}${language === 'en' || width > 1280 ? ' @exhaustive' : ''}`, () => {
      test.use({ viewport: { width, height }, locale: language, hasTouch: width === 390 })

      test('the longest status and its repair are whole, with or without a violation', async ({ page }) => {
        const lab = await visit(page, CUT, language)
        // An edit adds the button that undoes it to a phone's strip.
        await lab.pictureParts.getByRole('button', { name: /^n5, / }).press('c')
        await lab.seek(0.6)
        const drawing = await lab.drawing.boundingBox()
        const [sentence, repair] = [sentenceOf(lab.card), lab.card.locator('[data-level]').getByRole('button')]
        for (const isViolated of [false, true]) {
          if (isViolated) await lab.seek(11)
          await expect(lab.card.locator('[data-level]')).toHaveAttribute('data-violated', String(isViolated))
          await write(repair, LONGEST[language].repair)
          await write(sentence, LONGEST[language].status)
          for (const part of [sentence, repair]) {
            await expect(part).toBeInViewport({ ratio: 1 })
            expect(await isWhole(part)).toBe(true)
          }
          expect(await lab.drawing.boundingBox()).toEqual(drawing)
          if (width > 390) continue
          const tools = await page.getByRole('toolbar').boundingBox()
          const sheet = await lab.card.locator('[data-unfolded]').boundingBox()
          expect(sheet?.y).toBeGreaterThanOrEqual((tools?.y ?? Number.NaN) + (tools?.height ?? 0))
        }
      })
    })

test.describe('in the narrowest side panel, in French', () => {
  test.use({ viewport: { width: 1280, height: 720 }, locale: 'fr' })

  for (const pattern of sample(['two-phase-commit', 'idempotence', 'async-messaging'], 1))
    test(`the name of each variant of ${pattern} is whole`, async ({ page }) => {
      const lab = await visit(page, `#/${pattern}?situation=your-turn&at=1s`, 'fr')
      const picker = lab.panel.getByRole('combobox', { name: lab.labels.parameters.variant })
      for (const name of await picker.getByRole('option').allTextContents()) {
        await lab.selectVariant(name)
        const shown = lab.panel.getByText(name, { exact: true }).filter({ visible: true })
        // The change is listed above the picker, which can push it past the panel's edge.
        await picker.scrollIntoViewIfNeeded()
        await expect(shown).toBeInViewport({ ratio: 1 })
        expect(await isWhole(shown), name).toBe(true)
      }
    })
})
