// Comparing a run with its twin, which has the same faults but a different setting, and sharing the comparison as a
// link.
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const SLOW_SERVICE = '#/circuit-breaker?variant=rate&seed=1&until=8s&requestRate=20&do=slow+service+x40+from+2s+to+7s'
const QUORUM_STORE =
  '#/quorum-store?variant=cassandra&seed=1&until=7s&requestRate=6&do=crash+r4+at+900ms&do=restart+r4+at+3.5s'
const WITH_TWIN = `${SLOW_SERVICE}&compare=breaker+off`

function comparisonOf(lab: ReturnType<typeof labOf>) {
  const { page, playback, labels } = lab
  const side = (name: string) => page.getByRole('main').getByRole('region', { name, exact: true })
  return {
    original: side('Circuit breaker: on'),
    twin: side('Circuit breaker: off'),
    summary: page.getByRole('main').getByRole('status'),
    /** Opens a comparison link, and waits for its lazily loaded code and then for the twin's worker. */
    async open(hash: string) {
      await page.goto('about:blank')
      await page.goto(hash.startsWith('#') ? `./${hash}` : hash)
      await expect(page.getByRole('button', { name: labels.compare.stop })).toBeVisible()
      await lab.showView('topology')
      await this.waitForSimulation()
    },
    async waitForSimulation() {
      await expect(playback.getByText(labels.playback.simulating)).toHaveCount(0)
    },
  }
}

test('compares runs with and without a circuit breaker, adds a fault to both, and shares them', async ({ page }) => {
  const lab = labOf(page)
  const { labels, playhead } = lab
  const comparison = comparisonOf(lab)
  const { original, twin, summary } = comparison
  await lab.open(SLOW_SERVICE)
  await lab.pause()
  await page.keyboard.press('v')
  await expect(original.getByRole('button', { name: /^Breaker, closed/ })).toBeVisible()
  await expect(twin.getByRole('button', { name: /^Breaker, forced closed/ })).toBeVisible()
  await comparison.waitForSimulation()
  await lab.seek(6)
  await expect(summary.filter({ hasText: 'Circuit breaker' })).toHaveText(
    /^Without “Circuit breaker”, \d+ threads are waiting instead of \d, and “Protection of the failing service” is violated\.$/,
  )
  await expect(lab.inspector).toHaveCount(0)
  await page.getByRole('button', { name: labels.compare.table, exact: true }).click()

  const claim = page
    .getByRole('table', { name: labels.compare.claimsTable })
    .getByRole('row', { name: /failing service/ })
  await expect(claim.getByRole('cell').first()).toHaveText(labels.claims.holds)
  await claim.getByRole('button').click()
  expect(Number(await playhead.inputValue())).toBeGreaterThan(5_000_000)

  await lab.seek(4)
  await expect(original.getByRole('button', { name: /^Breaker, open/ })).toBeVisible()
  const service = twin.getByRole('button', { name: /^Service, / })
  await service.click()
  await expect(original.getByRole('button', { name: /^Service, / })).toHaveAttribute('aria-pressed', 'true')
  await expect(page.getByRole('table', { name: labels.compare.node(lab.nodeName('service')) })).toBeVisible()
  await service.press('c')
  await expect(lab.marker('crash service at 4s')).toBeVisible()
  for (const side of [original, twin])
    await expect(side.getByRole('button', { name: /^Service, crashed/ })).toBeVisible()

  await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
  const link = lab.dialog.getByLabel(labels.share.link, { exact: true })
  await expect(link).toContainText('&compare=breaker+off&end')
  await lab.dialog.getByRole('checkbox').check()
  await expect(link).toContainText('&compare=breaker+off&at=4s')
  const address = (await link.textContent()) ?? ''
  await comparison.open(address)
  await expect(twin.getByRole('button', { name: /^Service, crashed/ })).toBeVisible()
  await expect(original.getByRole('button', { name: /^Service, crashed/ })).toBeVisible()

  await page.getByRole('button', { name: labels.compare.stop }).focus()
  await page.keyboard.press('Escape')
  await lab.waitForSimulation()
  await expect(page).not.toHaveURL(/compare/)
})

test('both runs’ charts share one axis and report their own values @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await comparisonOf(lab).open(`${WITH_TWIN}&at=5s`)
  await page.getByRole('button', { name: lab.labels.panels.timeline }).click()
  const chart = lab.timeline.getByRole('figure', { name: 'Calls by outcome' })
  await expect(chart.getByRole('slider')).toHaveAttribute(
    'aria-valuetext',
    /^4\.\d+\u202fs to 5\.000\u202fs: Circuit breaker: on: succeeded \d+, rejected by the breaker \d+.*; Circuit breaker: off: succeeded \d+, rejected by the breaker 0/,
  )
})

test('the controls above the twin’s stage choose how it differs', async ({ page }) => {
  const lab = labOf(page)
  const { labels } = lab
  const comparison = comparisonOf(lab)
  await comparison.open(WITH_TWIN)
  await comparison.twin.getByLabel(labels.compare.twinDifference).selectOption('threadPool')
  const threadPoolTwin = page
    .getByRole('main')
    .getByRole('region', { name: 'Client thread pool size: 20', exact: true })
  await threadPoolTwin.getByRole('textbox').fill('3')
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/&compare=threadPool\+3&end$/)
})

test('with equal outcomes, the summary names the twin’s setting and the claims that only one run makes @exhaustive', async ({
  page,
}) => {
  const comparison = comparisonOf(labOf(page))
  await comparison.open(`${QUORUM_STORE}&compare=variant+dynamo&at=6s`)
  await expect(comparison.summary.filter({ hasText: 'Dynamo' })).toHaveText(
    /^With “Sloppy quorum \(Dynamo\)”, the outcomes are the same so far\. Only one of the two runs checks “Linearizability”\.$/,
  )
})

test('when the runs do not differ, the comparison offers a situation in which they do @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  const comparison = comparisonOf(lab)
  await comparison.open('#/circuit-breaker?variant=rate&seed=1&until=4s&requestRate=20&compare=breaker+off&at=3s')
  await expect(comparison.summary.filter({ hasText: 'Circuit breaker' })).toHaveText(
    'Without “Circuit breaker”, the outcomes are the same so far.',
  )
  await page
    .getByRole('main')
    .getByRole('button', { name: /^See a difference in/ })
    .click()
  await comparison.waitForSimulation()
  await lab.seek('end')
  await expect(comparison.summary.filter({ hasText: /instead of|violated/ })).toBeAttached()
})

test('no node or label is clipped or hidden by the toolbar at any window size @exhaustive', async ({ page }) => {
  const comparison = comparisonOf(labOf(page))
  for (const run of [
    '#/partitioned-log?groups=1&compare=consumers+4&at=1s',
    '#/two-phase-commit?compare=decisionLog+off&at=2s',
    '#/saga?compare=deduplication+off&at=2s',
  ]) {
    await page.setViewportSize({ width: 1440, height: 900 })
    await comparison.open(run)
    for (const [width, height] of [
      [1440, 900],
      [1280, 720],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height })
      const stages = page.getByRole('main').locator('section[data-tool]')
      await expect(stages).toHaveCount(width < 500 ? 1 : 2)
      await expect.poll(() => stages.evaluateAll(findClippedElements), `${run} at ${width} × ${height}`).toEqual([])
    }
  }
})

/** Returns the nodes and labels that extend below their stage or the top of its toolbar. */
function findClippedElements(stages: readonly Element[]): string[] {
  return stages.flatMap((stage) => {
    const toolbarBox = stage.querySelector('[role="toolbar"]')?.getBoundingClientRect()
    const maxBottom = Math.min(stage.getBoundingClientRect().bottom, toolbarBox?.top ?? Number.POSITIVE_INFINITY)
    return [...stage.querySelectorAll('[role="application"] [role="button"], [data-box]')]
      .filter((element) => !element.closest('[role="toolbar"]') && element.getBoundingClientRect().bottom > maxBottom)
      .map((element) => element.getAttribute('aria-label') ?? element.textContent ?? '')
  })
}

test.describe('on a phone (390 × 844)', () => {
  test.use({ viewport: { width: 390, height: 844 } })

  test('shows one stage at a time, starting with the change @exhaustive', async ({ page }) => {
    const comparison = comparisonOf(labOf(page))
    const { original, twin } = comparison
    await comparison.open(WITH_TWIN)
    await expect(twin.getByRole('button', { name: /^Breaker, forced closed/ })).toBeVisible()
    await expect(original).toHaveCount(0)
    await page.getByRole('radio', { name: 'Circuit breaker: on', exact: true }).check({ force: true })
    await expect(original).toBeVisible()
    await expect(twin).toHaveCount(0)
  })
})
