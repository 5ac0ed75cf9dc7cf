// The inspector for nodes (with their statecharts), links, clients and messages.
import type { Page } from '@playwright/test'
import { detailTexts } from '../../../src/app/lab/inspector/detailTexts.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'

const RAFT = '#/leader-election?variant=raft&seed=42&until=30s&do=partition+n1,n2+|+n3,n4,n5+at+5s&at=6s'
/** How many of Raft's transitions need Pre-Vote or CheckQuorum. */
const RULED_OUT = 17
const BREAKER = '#/circuit-breaker?variant=rate&seed=1&until=20s&do=fail+60%25+at+service+from+5s+to+9s&at=8s'

const statechartOf = ({ inspector, labels, sentenceName }: Lab, node: string) =>
  inspector.getByRole('figure', {
    name: detailTexts[labels.language].statechart(sentenceName(node)),
  })

async function inspect(lab: Lab, node: string): Promise<void> {
  await lab.node(node).press('Enter')
  await expect(lab.inspector.getByRole('heading', { name: lab.nodeName(node), exact: true, level: 3 })).toBeVisible()
}

test('a statechart shows the current state, the last transition and its trigger at the playhead', async ({ page }) => {
  const lab = labOf(page)
  const { inspector, playhead, playback, labels } = lab
  await lab.open(RAFT)
  await inspect(lab, 'n4')
  const chart = statechartOf(lab, 'n4')
  const current = chart.getByRole('button', { name: /current state/ })

  await expect(current).toHaveAccessibleName(/^leader, current state/)
  await expect(chart).toContainText('candidate → leader')
  await expect(chart).toContainText(/wins a majority of votes.* RequestVoteResponse from n\d \[hasMajority\]/)

  await chart.getByRole('button', { name: /^candidate → leader, at 5/ }).click()
  await expect.poll(async () => Number(await playhead.inputValue())).toBeLessThan(5_500_000)
  await expect(current).toHaveAccessibleName(/^leader/)
  await playback.getByRole('button', { name: labels.playback.stepBack }).click()
  await expect(current).toHaveAccessibleName(/^candidate/)
  // It won at its second attempt.
  await expect(chart).toContainText('candidate → candidate')
  await expect(chart).toContainText('timer electionTimeout fired')

  await lab.seek(0.05)
  await expect(current).toHaveAccessibleName(/^follower, current state, initial state/)
  await expect(chart).toContainText('on start-up')
  await expect(inspector.getByRole('heading', { name: labels.inspector.timers })).toBeVisible()
})

test('the coordinator offers only the chart of a transaction, which it names @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(
    '#/two-phase-commit?do=ask+client+transfer+from=a+to=b+amount=10+at+100ms&requestRate=0&until=2s&at=2s',
  )
  await inspect(lab, 'coordinator')
  await expect(lab.inspector.getByRole('figure', { name: 'Transaction t1' })).toContainText('decided → committed')
  await expect(statechartOf(lab, 'coordinator')).toHaveCount(0)
})

test('statechart coverage counts the states and transitions reached so far, except derived transitions @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open('#/pipeline?variant=stateful&seed=1&until=2s&at=2s')
  await inspect(lab, 'store')
  await lab.showStatechart()
  const chart = statechartOf(lab, 'store')
  const unreached = chart.getByRole('button', { name: /, not reached\./ })
  await expect(chart).toContainText('This chart is derived from the node’s data.')
  await chart.getByText('Coverage').click()
  await expect(chart).toContainText(/2 of 3 states.*cannot happen in this run is counted, but not drawn/)
  // The store has one worker, so the third state is not drawn.
  await expect(unreached).toHaveCount(0)
  await lab.seek(0)
  await expect(chart).toContainText('1 of 3 states, 0 of 4 transitions')
  await expect(unreached).toHaveAccessibleName(/a new request cannot start, not reached/)
  await chart.getByText(detailTexts[lab.labels.language].transitions(10), { exact: true }).click()
  await expect(chart.getByRole('cell', { name: 'Not reached.' })).toHaveCount(4)
  await expect(chart.getByRole('cell', { name: /^derived/ })).toHaveCount(6)
  expect(await page.evaluate(() => document.documentElement.scrollHeight - window.innerHeight)).toBe(0)

  await chart.getByRole('radio', { name: 'Search' }).check()
  await expect(chart).toContainText('No search has exercised this statechart yet.')
  await expect(unreached).toHaveCount(0)

  await chart.getByRole('radio', { name: 'Tests' }).check()
  await chart.getByRole('button', { name: detailTexts[lab.labels.language].enlarge }).click()
  await expect(lab.dialog).toContainText(/4 of 4 transitions.*Derived transitions are not counted/)
  await expect(lab.dialog).not.toContainText('of 3 states')
})

test('a statechart explains why no test reaches a transition @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/cqrs?variant=eventSourcing&until=1s&at=1s')
  await inspect(lab, 'customer')
  await lab.showStatechart()
  const chart = statechartOf(lab, 'customer')
  await chart.getByText('Coverage').click()
  await chart.getByRole('radio', { name: 'Tests' }).check()
  await chart.locator('summary').last().click()
  await expect(chart.getByRole('cell', { name: /^Not covered by tests\..*only receive events/ })).toHaveCount(1)
})

test('a statechart can be navigated by keyboard and read as a table @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(RAFT)
  await inspect(lab, 'n4')
  const chart = statechartOf(lab, 'n4')
  const playhead = await lab.playhead.inputValue()

  const leader = chart.getByRole('button', { name: /^leader/ })
  await leader.focus()
  await page.keyboard.press('ArrowUp')
  const candidate = chart.getByRole('button', {
    name: /^candidate\. Transitions to .*leader: wins a majority of votes/,
  })
  await expect(candidate).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(candidate).toHaveAttribute('aria-pressed', 'true')
  await expect(chart.getByRole('rowgroup').nth(1).getByRole('row')).toHaveCount(1 + 6 + 2)
  await page.keyboard.press('ArrowDown')
  await expect(leader).toBeFocused()
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('Enter')
  await expect(chart.getByRole('table')).toHaveCount(0)
  expect(await lab.playhead.inputValue()).toBe(playhead)

  await chart.getByText(detailTexts[lab.labels.language].transitions(38)).press('Enter')
  const table = chart.getByRole('table')
  await expect(table.getByRole('row')).toHaveCount(38 + 5 + 1 + RULED_OUT)
  await expect(table.getByRole('cell', { name: 'Cannot happen in this run.' })).toHaveCount(RULED_OUT)
  const last = table.getByRole('row').filter({ hasText: detailTexts[lab.labels.language].lastTaken })
  await expect(last).toContainText(
    /wins a majority of votes.*RequestVoteResponse \[hasMajority\], last transition taken/,
  )
  await expect(last.getByRole('cell').last()).toHaveText('leader')
})

for (const language of sample(['fr', 'en'] as const)) {
  test.describe(language, () => {
    test.use({ locale: language })

    test('an enlarged statechart shows every label in full, zooms, and returns focus when closed @exhaustive', async ({
      page,
    }) => {
      const lab = labOf(page, language)
      const { labels, dialog } = lab
      await lab.open(BREAKER)
      await inspect(lab, 'breaker')
      const enlarge = statechartOf(lab, 'breaker').getByRole('button', { name: detailTexts[labels.language].enlarge })
      await enlarge.press('Enter')
      await expect(dialog).toHaveAccessibleName(detailTexts[labels.language].statechart(lab.sentenceName('breaker')))
      const drawing = dialog.getByRole('region', {
        name: detailTexts[labels.language].statechart(lab.sentenceName('breaker')),
      })
      await expect(drawing).toContainText(
        language === 'en' ? /the open period\s?ends/ : /la période\s?d’ouverture\s?se\s?termine/,
      )
      await expect(drawing).not.toContainText('[')
      for (const guard of ['thresholdReached', 'probesFailed', 'probesPassed', 'closesWithoutProbes', 'breakerOff'])
        await expect(dialog).toContainText(`[${guard}]`)
      expect(await findOverflowingLabels(page)).toEqual([])
      await dialog.getByRole('button', { name: detailTexts[labels.language].zoomIn }).click()
      await expect(dialog.getByRole('status')).toHaveText(labels.format.percent(200))
      await page.keyboard.press('Escape')
      await expect(dialog).toHaveCount(0)
      await expect(enlarge).toBeFocused()
    })
  })
}

test('a node shows its recent changes, its disk, its clock, and its inbox while paused', async ({ page }) => {
  const lab = labOf(page)
  const { inspector, labels } = lab
  await lab.open(
    '#/leader-election?variant=raft&seed=1&do=pause+n4+from+1s&do=skew+n3+%2B500ms+at+1s&do=drift+n3+1.2+from+1s&at=3s',
  )
  await inspect(lab, 'n4')
  await expect(inspector.getByRole('heading', { name: /^Queued messages \(\d+\)$/ })).toBeVisible()
  await expect(inspector.getByRole('heading', { name: detailTexts[labels.language].clock })).toHaveCount(0)
  await inspect(lab, 'n3')
  await expect(inspector.getByRole('term').filter({ hasText: detailTexts[labels.language].clockOffset })).toBeVisible()
  await expect(inspector.getByText('900 ms ahead'.replace(' ', '\u202f'))).toBeVisible()
  await expect(inspector.getByText('3.900\u202fs')).toBeVisible()
  await expect(inspector.getByText(labels.inspector.synced).first()).toBeVisible()
  await inspect(lab, 'client')
  await inspector.getByRole('list').last().getByRole('button').first().click()
  await expect(inspector.getByText(/^, just changed from \d+$/).first()).toBeAttached()
})

test('a link shows its faults and its traffic, and a message on it shows its cause and can be dropped', async ({
  page,
}) => {
  const lab = labOf(page)
  const { inspector, stage, labels } = lab
  await lab.open(`${BREAKER}&do=delay+%2B300ms+on+breaker-%3Eservice+from+2s`)
  await stage.getByRole('button', { name: /Breaker.*Service/ }).press('Enter')
  await expect(inspector.getByText(/^One-way latency: 20\sms, jitter: 5\sms$/)).toBeVisible()
  const directions = inspector.getByRole('table', { name: detailTexts[labels.language].perDirection })
  const cells = (name: string) => directions.getByRole('row', { name }).getByRole('cell')
  await expect(cells(detailTexts[labels.language].active)).toHaveText(['+300 ms', ''])
  const [sentCount] = await cells(detailTexts[labels.language].sent).allTextContents()
  expect(Number(sentCount)).toBeGreaterThan(40)
  await expect(cells('request')).toHaveText([sentCount ?? '', '0'])
  await lab.seek(0)
  await expect(cells(detailTexts[labels.language].sent)).toHaveText(['0', '0'])

  // The delay keeps several requests in flight.
  await lab.seek(3.5)
  await inspector
    .getByRole('button', { name: /^request/ })
    .first()
    .click()
  await expect(inspector.getByRole('heading', { name: detailTexts[labels.language].cause })).toBeVisible()

  await inspector.getByRole('button', { name: labels.stageActions.dropMessage }).click()
  await expect(lab.marker(/^message \d+ dropped/)).toBeVisible()
  await expect(inspector.getByText(/lost at .*\(injected fault\)$/)).toBeVisible()

  await inspector
    .getByRole('button', { name: /^request/ })
    .first()
    .click()
  await expect(inspector.getByRole('heading', { name: detailTexts[labels.language].effects })).toBeVisible()
})

test('a client lists its operations, and clicking one seeks to it @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const { inspector, playhead } = lab
  await lab.open(BREAKER)
  await inspect(lab, 'client')
  const history = inspector.getByRole('list').last().getByRole('button')
  const heading = inspector.getByRole('heading', { name: /^Requests \(\d+\)$/ })
  const operationCount = Number(/\d+/.exec((await heading.textContent()) ?? '')?.[0])
  expect(operationCount).toBeGreaterThan(40)
  await expect(history).toHaveCount(20)
  await inspector.getByRole('button', { name: `Show earlier requests (${operationCount - 20})` }).click()
  await expect(history).toHaveCount(operationCount)
  await expect(history.first()).toHaveAccessibleName(/^Request (failed|pending) .* 7\.9\d\d\ss$/)
  await history.last().click()
  await expect.poll(async () => Number(await playhead.inputValue())).toBeLessThan(200_000)
  await expect(heading).toHaveText('Requests (1)')
})

test.describe('on a phone (390 × 844)', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a node’s menu opens the inspector in a bottom sheet, where its statechart can be enlarged @exhaustive', async ({
    page,
  }) => {
    const lab = labOf(page)
    const { labels, dialog } = lab
    await lab.open(BREAKER)
    await lab.node('breaker').tap()
    await page.getByRole('menuitem', { name: 'More…' }).tap()
    await page.getByRole('menuitem', { name: /^Inspect/ }).tap()
    const chart = dialog.getByRole('figure', {
      name: detailTexts[labels.language].statechart(lab.sentenceName('breaker')),
    })
    await expect(chart.getByRole('button', { name: /^open, current state/ })).toBeVisible()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
    await chart.getByRole('button', { name: detailTexts[labels.language].enlarge }).tap()
    const enlargedChart = page.getByRole('dialog', {
      name: detailTexts[labels.language].statechart(lab.sentenceName('breaker')),
    })
    await expect(enlargedChart.getByRole('button', { name: /^open, current state/ })).toBeInViewport()
    await enlargedChart.getByRole('button', { name: labels.close, exact: true }).tap()
    await expect(enlargedChart).toHaveCount(0)
    await expect(chart).toBeVisible()
  })
})

/** Returns the labels in the dialog's statechart that are wider than their boxes. */
function findOverflowingLabels(page: Page): Promise<string[]> {
  return page.getByRole('dialog').evaluate((dialog) =>
    [...dialog.querySelectorAll('[data-label], [data-box]')].flatMap((element) => {
      const box = (element.querySelector('rect:last-of-type') ?? element).getBoundingClientRect()
      return [...element.querySelectorAll('text')].flatMap((text) => {
        const { left, right } = text.getBoundingClientRect()
        return left < box.left - 1 || right > box.right + 1 ? [text.textContent ?? ''] : []
      })
    }),
  )
}

test('the timeline and the recent requests describe a request in the same words @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/distributed-snapshot?requestRate=0&until=4s&do=ask+n2+transfer+to=n3+amount=20+at+1s&at=2s')
  await expect(lab.marker(/^Bank B: Transfer money, to Bank C, amount 20 at 1\ss$/)).toBeVisible()
  await lab.showDetails('inspect')
  await expect(lab.inspector.getByText('Transfer money, to Bank C, amount 20', { exact: true })).toBeVisible()
})
