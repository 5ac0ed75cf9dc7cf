// A class sees a whole state machine, and watches it move.
import type { Page } from '@playwright/test'
import { detailTexts } from '../../../src/app/lab/inspector/detailTexts.ts'
import { CHART_FRAME } from '../../tools/chartFrame.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Language, labOf } from '../support/lab.ts'

const ELECTION = '#/leader-election?situation=first-election&at=0s'

async function enlarge(page: Page, hash: string, node: string, language: Language = 'en') {
  const lab = labOf(page, language)
  const texts = detailTexts[language]
  await lab.open(hash)
  await lab.node(node).press('Enter')
  await lab.inspector.getByRole('button', { name: texts.enlarge }).first().click()
  const drawing = lab.dialog.getByRole('region', { name: /^(Statechart|Diagramme|Saga)/ })
  return {
    ...lab,
    drawing,
    current: drawing.getByRole('button', { name: /current state/ }),
    previous: lab.dialog.getByRole('button', { name: texts.previousTransition }),
    next: lab.dialog.getByRole('button', { name: texts.nextTransition }),
  }
}

for (const language of sample(['fr', 'en'] as const))
  test.describe(language, () => {
    test.use({ locale: language })

    for (const [pattern, node, boxes] of [
      ['circuit-breaker', 'breaker', 6],
      ['consensus', 's1', 6],
      ['two-phase-commit', 'coordinator', 5],
      ['two-phase-commit', 'p1', 4],
      ['saga', 'orchestrator', 5],
    ] as const)
      test(`${pattern} shows every state of ${node} without scrolling`, async ({ page }) => {
        const { drawing } = await enlarge(page, `#/${pattern}?until=2s&at=1s`, node, language)
        const states = drawing.getByRole('button')
        await expect(states).toHaveCount(boxes)
        for (const state of await states.all()) await expect(state).toBeInViewport({ ratio: 0.99 })
        expect(await drawing.boundingBox()).toMatchObject(CHART_FRAME)
      })
  })

test('a Raft node steps from follower to leader and back, in the pattern’s words', async ({ page }) => {
  const { dialog, drawing, current, previous, next } = await enlarge(page, ELECTION, 'n4')
  await expect(drawing.getByRole('button')).toHaveText(['any state', 'follower', 'candidate', 'leader'])
  await expect(current).toHaveAccessibleName(/^follower/)
  await expect(previous).toBeDisabled()
  await next.click()
  await expect(current).toHaveAccessibleName(/^candidate/)
  // The opening itself skips this caption.
  await expect(dialog).toContainText('n4 has not heard from a leader')
  await page.keyboard.press('PageDown')
  await expect(current).toHaveAccessibleName(/^leader/)
  await expect(dialog).toContainText(/n4 wins 3 of 5 votes.*candidate → leader/)
  await expect(drawing).not.toContainText('AppendEntries')
  await current.click()
  await page.keyboard.press('ArrowRight')
  await expect(current).toHaveAccessibleName(/^follower/)
  await expect(drawing).toContainText('AppendEntries')
  await page.keyboard.press('ArrowLeft')
  await previous.click()
  await expect(current).toHaveAccessibleName(/^candidate/)
  await dialog.getByRole('button', { name: 'Play', exact: true }).click()
  await expect(current).not.toHaveAccessibleName(/^candidate/)
})

test('Raft’s chart follows the Pre-Vote setting, and steps through its fourth state', async ({ page }) => {
  const lab = labOf(page)
  const { dialog, inspector, current, next } = await enlarge(page, `${ELECTION}&do=do+n1+startElection+at+20ms`, 'n1')
  await page.keyboard.press('Escape')
  await lab.showParameters()
  const preVote = lab.panel.getByRole('checkbox', { name: 'Pre-Vote' })
  const preCandidate = inspector.getByRole('figure').getByRole('button', { name: /^pre-candidate[.,]/ })
  await expect(preCandidate).toHaveCount(0)
  await preVote.check()
  await expect(preCandidate).toBeVisible()
  await lab.seek(0)
  await inspector.getByRole('button', { name: detailTexts.en.enlarge }).click()
  for (const state of [/^pre-candidate/, /^candidate/, /^leader/]) {
    await next.click()
    await expect(current).toHaveAccessibleName(state)
  }
  await dialog.getByRole('button', { name: /^pre-candidate\./ }).press('Enter')
  await page.keyboard.press('Escape')
  await preVote.uncheck()
  await expect(preCandidate).toHaveCount(0)
  await expect(inspector.getByRole('figure').getByRole('table')).toHaveCount(0)
})

test('a candidate’s new attempt has its sentence', async ({ page }) => {
  const { dialog, next } = await enlarge(page, '#/leader-election?do=partition+n4,n5+|+n1,n2,n3+at+1s&at=1s', 'n5')
  await next.click()
  await next.click()
  await expect(dialog).toContainText(/so it starts another election.*candidate → candidate/)
})

test('a selected state lists the transitions that are not drawn, with their coverage', async ({ page }) => {
  const { dialog, drawing, current, playhead } = await enlarge(page, ELECTION, 'n4')
  await current.press('ArrowDown')
  await drawing.getByRole('button', { name: /^leader/ }).press('Enter')
  await dialog.getByText('Coverage', { exact: true }).press('Enter')
  const table = dialog.getByRole('table')
  await expect(table.getByRole('rowheader')).toHaveText(['leader', 'any state'])
  await expect(table).toContainText(/unchanged\s*Not reached/)
  await expect(playhead).toHaveValue('0')
  expect(await drawing.boundingBox()).toMatchObject(CHART_FRAME)
})

test('the steps follow the saga that was picked', async ({ page }) => {
  const { dialog, current, next } = await enlarge(
    page,
    '#/saga?situation=orchestrator-returns&at=440ms',
    'orchestrator',
  )
  for (const name of ['#1', '#2']) await dialog.getByRole('radio', { name }).check()
  for (const told of [/running/, /running → running.*Stock/, /running → running.*Payment/, /running → completed/]) {
    await next.click()
    await expect(dialog.locator('[aria-live]')).toContainText(told)
  }
  await expect(dialog).toHaveAccessibleName('Saga #2')
  await expect(current).toHaveAccessibleName(/^completed/)
  await expect(next).toBeDisabled()
})
