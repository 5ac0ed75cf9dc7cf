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
  const drawing = lab.dialog.getByRole('region', { name: /^(Statechart|Diagramme|Saga|Message|Transaction)/ })
  return {
    ...lab,
    drawing,
    taken: drawing.locator('[data-label][data-highlighted=true]'),
    current: drawing.getByRole('button', { name: /current state/ }),
    previous: lab.dialog.getByRole('button', { name: texts.previousTransition }),
    next: lab.dialog.getByRole('button', { name: texts.nextTransition }),
  }
}

for (const language of sample(['fr', 'en'] as const))
  test.describe(language, () => {
    test.use({ locale: language })

    for (const [pattern, node, boxes] of sample(
      [
        ['two-phase-commit', 'coordinator', 6],
        ['circuit-breaker', 'breaker', 3],
        ['consensus', 's1', 4],
        ['two-phase-commit', 'p1', 4],
        ['saga', 'orchestrator', 5],
        ['message-queue', 'queue', 4],
      ] as const,
      2,
    ))
      test(`${pattern} shows every state of ${node} without scrolling`, async ({ page }) => {
        const { drawing } = await enlarge(page, `#/${pattern}?until=2s&at=1s`, node, language)
        const states = drawing.getByRole('button')
        await expect(states).toHaveCount(boxes)
        for (const state of await states.all()) await expect(state).toBeInViewport({ ratio: 0.99 })
        expect(await drawing.boundingBox()).toMatchObject(CHART_FRAME)
      })
  })

test('a Raft node steps from follower to leader and back, in the pattern’s words', async ({ page }) => {
  const { dialog, drawing, current, taken, previous, next } = await enlarge(page, ELECTION, 'n4')
  await expect(drawing.getByRole('button')).toHaveText(['follower', 'candidate', 'leader'])
  await expect(current).toHaveAccessibleName(/^follower/)
  await expect(previous).toBeDisabled()
  await next.click()
  await expect(current).toHaveAccessibleName(/^candidate/)
  // The opening itself skips this caption.
  await expect(dialog).toContainText('n4 has not heard from a leader')
  await page.keyboard.press('PageDown')
  await expect(current).toHaveAccessibleName(/^leader/)
  await expect(dialog).toContainText(/n4 wins 3 of 5 votes.*candidate → leader/)
  await expect(taken).toHaveText(/^wins a majority/)
  await current.click()
  await page.keyboard.press('ArrowRight')
  await expect(current).toHaveAccessibleName(/^follower/)
  // The candidate's arrow has the same transition.
  await expect(taken).toHaveText('sees a newer term')
  await expect(dialog).toContainText(/leader → follower.*sees a newer term.*AppendEntries/)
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
  // The small chart and the large one share their selection.
  await expect(inspector.getByRole('figure').getByRole('table')).toBeVisible()
  await preVote.uncheck()
  await expect(preCandidate).toHaveCount(0)
  await expect(inspector.getByRole('figure').getByRole('table')).toHaveCount(0)
})

test('the breaker gains its forced states once an operator acts @exhaustive', async ({ page }) => {
  const { drawing, taken } = await enlarge(page, '#/circuit-breaker?do=do+breaker+forceOpen+at+1s&at=2s', 'breaker')
  await expect(drawing.getByRole('button')).toHaveCount(6)
  await expect(taken).toHaveText(/^an operator\s?forces it\s?open$/)
})

test('a candidate’s new attempt has its sentence @exhaustive', async ({ page }) => {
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
  await expect(dialog).toHaveAccessibleName('Saga #1')
  await dialog.getByRole('combobox', { name: 'Follow' }).selectOption({ label: 'Saga #2 (running)' })
  for (const told of [
    /running → node crashed/,
    /running.*recovered from the disk/,
    /running → running.*Stock/,
    /running → running.*Payment/,
    /running → completed/,
  ]) {
    await next.click()
    await expect(dialog.locator('[aria-live]')).toContainText(told)
  }
  await expect(dialog).toHaveAccessibleName('Saga #2')
  await expect(current).toHaveAccessibleName(/^completed/)
  await expect(next).toBeDisabled()
})

test('a message’s chart tells a timeout, a redelivery and an ack that comes too late', async ({ page }) => {
  const { dialog, taken, next } = await enlarge(page, '#/message-queue?situation=longer-than-the-lease&at=20s', 'queue')
  const told = dialog.locator('[aria-live]')
  await expect(dialog).toHaveAccessibleName('Message 1')
  await next.click()
  await expect(told).toContainText(/the others → visible → delivered, hidden.*timeout expires · .*to a worker$/)
  await next.click()
  await expect(told).toContainText(/is ignored\s*on an acknowledgement from Worker 1$/)
  await expect(taken).toHaveText(/^an ack/)
  await expect(told.getByRole('listitem')).toHaveText(['deliveries: 2', 'delivered to: Worker 2'])
})

test('a state that is left within its instant is told, and both its arrows are lit', async ({ page }) => {
  const { dialog, taken } = await enlarge(page, '#/message-queue?situation=longer-than-the-lease&at=32s', 'queue')
  await expect(dialog.locator('[aria-live]')).toContainText('the others → visible → delivered')
  await expect(taken).toHaveCount(2)
})

test('the chart opens on the user’s own saga, and says when its node has forgotten it', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(
    '#/saga?progressLog=off&requestRate=20&until=4s&at=1s&do=crash+orchestrator+at+1.1s&do=restart+orchestrator+at+2s',
  )
  await page.getByRole('button', { name: 'Place an order' }).click()
  await lab.pause()
  await lab.seek(1.09)
  await lab.node('orchestrator').press('Enter')
  const figure = lab.inspector.getByRole('figure').first()
  await expect(figure).toHaveAccessibleName('Saga #23')
  await expect(figure.getByRole('option').nth(1)).toHaveText(/^Saga #1\d \(running/)
  await lab.seek(1.5)
  await expect(figure).toContainText(detailTexts.en.notes.crashed)
  await lab.seek(2)
  await expect(figure).toContainText(detailTexts.en.notes.forgotten)
  await expect(figure.getByRole('button', { name: /current state/ })).toHaveCount(0)
})

test('a crashed node’s chart says why no state is lit', async ({ page }) => {
  const { dialog, current, previous } = await enlarge(page, '#/leader-election?do=crash+n1+at+1s&at=1s', 'n1')
  const note = dialog.getByText(detailTexts.en.notes.crashed)
  await expect(note).toBeInViewport()
  await expect(current).toHaveCount(0)
  await previous.click()
  await expect(current).toBeVisible()
  await expect(note).toHaveCount(0)
})

test('a picked saga stays through an edit and another selection, until the user’s next request', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/saga?requestRate=20&until=4s&at=1s')
  await lab.node('orchestrator').press('Enter')
  const figure = lab.inspector.getByRole('figure').first()
  const picker = figure.getByRole('combobox', { name: 'Follow' })
  await picker.selectOption('15')
  await lab.node('stock').press('Enter')
  await page.keyboard.press('p')
  await expect(page).toHaveURL(/do=pause/)
  await lab.seek(0.1)
  await lab.node('orchestrator').press('Enter')
  await expect(figure).toHaveAccessibleName('Saga #15')
  await expect(figure).toContainText(detailTexts.en.notes.notStarted)
  await picker.selectOption({ label: 'Choose automatically' })
  await expect(figure).toHaveAccessibleName('Saga #1')

  await picker.selectOption('1')
  await lab.seek(1)
  await expect(figure).toHaveAccessibleName('Saga #1')
  await page.getByRole('button', { name: 'Place an order' }).click()
  await lab.seek(1.09)
  await expect(figure).toHaveAccessibleName('Saga #23')
})

test('a bank’s pick ends with the user’s next transfer, and a commit that is sent again is not followed', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open('#/two-phase-commit?situation=commit-then-block&at=700ms')
  const figure = lab.inspector.getByRole('figure').first()
  await lab.node('coordinator').press('r')
  await expect(page).toHaveURL(/restart/)
  await lab.seek(1.4)
  await lab.node('coordinator').press('Enter')
  await expect(figure).toHaveAccessibleName(/t2$/)

  await lab.node('p1').press('Enter')
  await figure.getByRole('combobox', { name: 'Follow' }).selectOption('1')
  await page.getByRole('button', { name: 'Transfer money', exact: true }).click()
  await lab.pause()
  await lab.seek(2.5)
  await expect(figure).toHaveAccessibleName(/t101$/)
})

test('without keys, the service’s own chart comes first, and says why there is no other', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/idempotence?key=off&at=1s')
  await lab.node('service').press('Enter')
  await expect(lab.inspector.getByRole('figure')).toHaveAccessibleName('Statechart of the service')
  await expect(lab.inspector).toContainText('The requests have no key.')
})

test('a consumer’s inspector has the chart of its own group', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/partitioned-log?situation=group-falls-behind&at=1s', 'overview')
  const consumers = lab.pictureParts.getByRole('button', { name: /^Consumer/ })
  const figure = lab.inspector.getByRole('figure').first()
  await consumers.and(page.locator('[data-node=c1]')).press('Enter')
  await expect(figure).toHaveAccessibleName('Group A')
  await expect(figure.getByRole('button', { name: /current state/ })).toBeVisible()
  await consumers.last().press('Enter')
  await expect(figure).toHaveAccessibleName('Group B')
})
