// Finds a design's weak point, looks at a request that it breaks, and fixes it.
import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { readLink } from '../../../src/runs/links/link.ts'
import { cachedDesign } from '../../designer/randomCaches.ts'
import { audit } from '../support/audit.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const shop = (store: object = {}, connections = [{ from: 'users', to: 'api', timeoutMs: 200 }]) =>
  JSON.stringify({
    faultlineDesign: 1,
    components: [
      { id: 'users', name: 'Buyers', kind: 'client', rate: 7 },
      { id: 'api', name: 'Store', kind: 'service', timeMs: 2, ...store },
    ],
    connections,
    objectives: [{ kind: 'success', maxOutageMs: 3000 }],
  })

const showTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click()
const panelOf = (page: Page) => page.getByRole('complementary', { name: 'Weak points' })

test.beforeEach(({ page }) => labOf(page).open('#/retry'))

test('a weak point is played, and its remedy is compared, applied and undone', async ({ page }) => {
  const lab = labOf(page)
  const panel = panelOf(page)
  const heading = panel.getByRole('heading', { level: 2 })
  await dropFile(page, 'shop.json', shop())
  await showTab(page, 'Weak points')
  await expect(heading).toHaveText('The worst weak point is Store')
  await panel.getByRole('button', { name: 'Store slows down, objectives met' }).press('ArrowLeft')
  await page.keyboard.press('Enter')
  await expect(panel.getByRole('region', { name: 'Store goes silent' })).toContainText(
    'waiting for Store, which did not reply.',
  )
  await expect(panel.getByRole('columnheader')).toHaveText(['Killed', 'Silent', 'Slow'])
  await expect(panel.getByRole('button', { name: /^Store is killed, / })).toHaveText('0%*')
  await expect(panel.getByRole('region', { name: 'More traffic', exact: true })).toContainText(
    'holds at least 40× its traffic',
  )
  await panel.getByRole('button', { name: /The request fails after 200/ }).click()
  await expect(page.getByRole('main')).toContainText('because of the timeout from Buyers to Store')
  const verdict = page.getByRole('main').locator('button[data-verdict]')
  await lab.seek('end')
  await expect(verdict).toHaveAccessibleName('1 objective missed')
  await expect(page.getByRole('button', { name: 'Why?' })).toHaveCount(0)

  await panel.getByRole('button', { name: 'Preview' }).click()
  const twin = page.getByRole('region', { name: /^With one more replica/ })
  await expect(twin).toBeVisible()
  await audit(page, 'weak points', 'aside')
  await panel.getByRole('button', { name: 'Apply' }).click()
  await expect(twin).toHaveCount(0)
  await expect(panel).toContainText(
    /Since your change: 2 clearly better, 1 clearly worse\. Worse than before: Rolling restart \(now misses an objective, although/,
  )
  await expect(heading).toBeFocused()
  await lab.seek('end')
  await expect(verdict).toHaveAccessibleName('1 objective met')

  await showTab(page, 'Run')
  await showTab(page, 'Weak points')
  await expect(panel).toContainText('2 clearly better')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(heading).toHaveText('The worst weak point is Store')
})

test('a remedy keeps the guesses that were confirmed after it was found @exhaustive', async ({ page }) => {
  const marks = page.getByRole('button', { name: 'Confirm this guessed value' })
  const apply = panelOf(page).getByRole('button', { name: 'Apply' })
  async function showStore(): Promise<void> {
    await showTab(page, 'Build')
    await page.getByRole('group', { name: /^Store/ }).click()
    await expect(page.getByRole('textbox', { name: 'Workers per replica' })).toBeVisible()
  }
  async function showRemedy(): Promise<void> {
    await showTab(page, 'Weak points')
    await panelOf(page)
      .getByRole('button', { name: /^Store is killed, / })
      .click()
    await expect(apply).toBeVisible()
  }
  const guessed = { 'components.api': { timeMs: 2, workers: 12 } }
  await dropFile(page, 'shop.json', JSON.stringify({ ...JSON.parse(shop({ workers: 12 })), guessed }))
  await showRemedy()
  await showStore()
  await expect(marks).toHaveCount(2)
  await marks.first().press('Enter')
  await showRemedy()
  await apply.click()
  await showStore()
  await expect(page.getByRole('textbox', { name: 'Replicas', exact: true })).toHaveValue('2')
  await expect(marks).toHaveCount(1)
})

test('“no reply” marks a silent component until it is back @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const interventions = ['crash api at 2s', 'restart api at 12s']
  await dropFile(page, 'run.json', JSON.stringify({ faultline: 1, design: JSON.parse(shop()), interventions }))
  await showTab(page, 'Run')
  const noReply = page.getByRole('main').getByText('no reply', { exact: true })
  await lab.pause()
  await lab.waitForSimulation()
  await lab.seek(11)
  await expect(noReply).toBeVisible()
  await lab.seek(12)
  await expect(noReply).toHaveCount(0)
})

test('the table and the first remedy are in sight together, and a half-done payment is flagged @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  const panel = panelOf(page)
  await dropFile(page, 'tickets.json', readFileSync('tests/designer/advice/tickets.json', 'utf8'))
  await showTab(page, 'Weak points')
  // Its outage never ends, which ranks above the payments of orders.
  await expect(panel.getByRole('heading', { level: 2 })).toHaveText('The worst weak point is cache')
  await expect(panel.getByRole('button', { name: /^orders goes silent, / })).toHaveText(/3 dup\.buy0%⚠ 66/)
  const cell = panel.getByRole('button', { name: /^api-1 goes silent, / })
  await cell.click()
  await expect(panel.getByRole('button', { name: 'Apply' }).first()).toBeInViewport({ ratio: 1 })
  await expect(cell).toBeInViewport({ ratio: 0.9 })
})

test('under a long report, the first remedy is still in sight, and every option is counted @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  const panel = panelOf(page)
  const design = JSON.parse(readFileSync('tests/designer/weakPoints/permits.json', 'utf8'))
  Object.assign(design.components[3], { replicas: 2, failover: { anyStandby: true } })
  await dropFile(page, 'permits.json', JSON.stringify(design))
  await showTab(page, 'Weak points')
  await expect(panel.getByRole('heading', { level: 2 })).toHaveText(/^The worst weak point/)
  await panel.getByRole('button', { name: /^pg-1 is killed, / }).click()
  const apply = panel.getByRole('button', { name: 'Apply' })
  await expect(apply.first()).toBeInViewport({ ratio: 1 })
  await expect(panel.getByText(/ found\.$/)).toHaveText(new RegExp(`^${await apply.count()} remed`))
})

test('leaving the tab brings back the run’s own faults, even after a remedy and a reload @exhaustive', async ({
  page,
}) => {
  const panel = panelOf(page)
  const press = (name: string | RegExp) => panel.getByRole('button', { name }).click()
  const expectRun = (run: object) => expect.poll(() => readLink(page.url())).toMatchObject({ run })
  await dropFile(page, 'shop.json', shop())
  await showTab(page, 'Weak points')
  await dropFile(page, 'faults.txt', 'crash api at 4s')
  const own = { interventions: [{ kind: 'crash', node: 'api', at: 4_000_000 }], until: 30_000_000 }
  await expectRun(own)
  await press('No fault, objectives met')
  await expectRun({ interventions: [] })
  await showTab(page, 'Run')
  await expectRun(own)

  await labOf(page).seek('end')
  await page.getByRole('main').getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByText('The Weak points tab tests remedies')).toBeVisible()
  await showTab(page, 'Weak points')
  await press(/^Store goes silent, objective missed/)
  await press('Apply')
  await expect(page.getByText('Remedy applied to the design.')).toBeVisible()
  await press('Undo the remedy')
  await press('Apply')
  await expectRun({ interventions: [{ node: 'api-1' }, { kind: 'restart' }] })
  await page.reload()
  await expect(panel).toBeVisible()
  await showTab(page, 'Build')
  await expectRun({ ...own, interventions: [{ ...own.interventions[0], node: 'api-1' }] })
})

test('on a phone, a compared remedy comes into view with its verdict for the whole run @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await dropFile(page, 'shop.json', shop())
  await showTab(page, 'Weak points')
  await panelOf(page)
    .getByRole('button', { name: /^Store goes silent, .*missed/i })
    .click()
  await panelOf(page).getByRole('button', { name: 'Preview' }).first().click()
  await expect(page.getByRole('radio', { name: /^With / })).toBeChecked()
  const verdict = page.getByText(/^Over the whole run, only “System design” misses “99%/).first()
  await expect(verdict).toBeInViewport({ ratio: 0.9 })
  await labOf(page).seek('end')
  await expect(page.locator('[data-stage]').first()).toHaveAttribute('data-playing', 'false')
  await labOf(page).seek(0)
  await expect(verdict).toBeVisible()
})

test('says when a design is unfinished, when a worker fails, and when no remedy works @exhaustive', async ({
  page,
}) => {
  const panel = panelOf(page)
  await dropFile(page, 'shop.json', shop({}, []))
  await showTab(page, 'Weak points')
  await expect(panel).toContainText('This design is not finished')

  await page.evaluate(() => {
    const { postMessage } = Worker.prototype
    Worker.prototype.postMessage = function (this: Worker, message: { type: string }) {
      if (message.type !== 'judgeDesign') return postMessage.call(this, message)
      Worker.prototype.postMessage = postMessage
      this.dispatchEvent(new Event('error'))
    }
  })
  await dropFile(page, 'shop.json', shop({ errorPercent: 90 }))
  await expect(panel).toHaveCount(0)
  await showTab(page, 'Weak points')
  await panel.getByRole('button', { name: 'Try again' }).click()
  await expect(panel).toContainText('This design misses its objectives in normal operation')
  await expect(panel).toContainText('We found no remedy to offer. Tried: a timeout and retries.')
})

test('a fault without a remedy is explained and accepted, and an overload gets a warning @exhaustive', async ({
  page,
}) => {
  const panel = panelOf(page)
  const design = JSON.parse(shop({ kind: 'database' }))
  design.components[0].routes = { write: 1 }
  await dropFile(page, 'shop.json', JSON.stringify(design))
  await showTab(page, 'Weak points')
  await panel.getByRole('button', { name: 'Store goes silent, objective missed' }).click()
  await expect(panel).toContainText('Writes to Store go to one primary')
  // The failover is compared under a longer fault, and the cell's own fault then comes back.
  const faultEnd = async () => JSON.stringify(await readLink(page.url())).match(/"restart".*?"at":(\d+)/)?.[1]
  const failover = panel.getByRole('listitem').filter({ hasText: 'Automatic failover' })
  await failover.getByRole('button', { name: 'Preview' }).click()
  await expect.poll(faultEnd).toBe('25000000')
  await page.getByRole('button', { name: 'Stop comparing' }).click()
  await expect.poll(faultEnd).toBe('10000000')
  await expect(failover.getByRole('button', { name: 'Apply' })).toBeVisible()
  await panel.getByRole('button', { name: 'Accept faults of Store' }).click()
  await expect(panel.getByRole('heading', { name: 'This design meets its objectives' })).toBeFocused()

  await dropFile(page, 'shop.json', shop({ workers: 1, timeMs: 200 }))
  await expect(panel).toHaveCount(0)
  await showTab(page, 'Weak points')
  await expect(panel).toContainText('7 per second, for a capacity of 5')
  await showTab(page, 'Build')
  await expect(page.getByRole('button', { name: /“Store” gets more work than it can do/ })).toBeVisible()
})

test('dead letters take the place of a tick, even without an objective about them @exhaustive', async ({ page }) => {
  const panel = panelOf(page)
  const design = {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 7 },
      { id: 'jobs', kind: 'queue', leaseMs: 1000, maxDeliveries: 2 },
      { id: 'mailer', kind: 'worker', steps: [{ call: 'smtp' }] },
      { id: 'smtp', kind: 'third-party', timeMs: 5 },
    ],
    connections: [
      { from: 'users', to: 'jobs', timeoutMs: 500 },
      { from: 'jobs', to: 'mailer' },
      { from: 'mailer', to: 'smtp', timeoutMs: 200 },
    ],
    objectives: [{ kind: 'success' }],
    mustSurvive: { components: ['smtp'] },
  }
  await dropFile(page, 'mail.json', JSON.stringify(design))
  await showTab(page, 'Weak points')
  await expect(panel.getByRole('heading', { level: 2 })).toHaveText(
    'This design survives its required faults, but work is left unfinished',
  )
  const cell = panel.getByRole('button', { name: /^smtp goes silent, work left unfinished/ })
  await expect(cell).toHaveText(/\d+ dead/)
  await cell.click()
  await expect(panel.getByRole('region', { name: 'smtp goes silent' })).toContainText('Add a backlog objective')
})

test('a request opens as a waterfall, from the list and from the log', async ({ page }) => {
  const lab = labOf(page)
  await dropFile(page, 'shop.json', shop({ timeMs: 300, shape: 'fixed' }))
  const requests = page.getByRole('button', { name: 'Requests', exact: true })
  await expect(requests).toBeVisible()
  await lab.seek('end')
  await lab.waitForSimulation()
  await requests.click()
  const waterfall = page.getByRole('region', { name: 'Waterfall' })
  const failed = lab.dialog.getByRole('radio', { name: /^failed / })
  await failed.nth(4).press('ArrowDown')
  await expect(failed.nth(5)).toBeChecked()
  await expect(waterfall).toContainText('because of the timeout from Buyers to Store.')
  await expect(waterfall.getByRole('row', { name: /^Store/ })).toContainText(/working 101\sms after the caller left/)
  await audit(page, 'waterfall', 'dialog')
  await page.keyboard.press('Escape')

  await page.keyboard.press('ControlOrMeta+k')
  await lab.dialog.getByRole('combobox').fill('waterfall')
  await page.getByRole('option', { name: /Show the requests/ }).click()
  await expect(waterfall).toBeVisible()
  await page.keyboard.press('Escape')

  await lab.seek(10)
  await lab.stage
    .getByRole('button', { name: /^Store/ })
    .first()
    .press('Enter')
  await expect(lab.inspector).toContainText(/Busy workers\d+ of 16/)
  await lab.showDetails('log')
  await lab.inspector
    .getByRole('row', { name: /Buyers.*Store/ })
    .nth(2)
    .click()
  await page.getByRole('button', { name: 'Show the whole request' }).click()
  await expect(waterfall).toContainText(/Failed after 200\sms/)
})

test('a comparison shows no numbers until the twin has reached the playhead @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await dropFile(page, 'shop.json', shop())
  await showTab(page, 'Weak points')
  await panelOf(page)
    .getByRole('button', { name: /^Store goes silent, objective missed/ })
    .click()
  await lab.waitForSimulation()
  const resumeTwin = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype
    const held: (() => void)[] = []
    Worker.prototype.postMessage = function (this: Worker, message: { type: string }) {
      const send = () => postMessage.call(this, message)
      if (message.type === 'setRun' && JSON.stringify(message).includes('"replicas":2')) held.push(send)
      else send()
    }
    return () => held.map((send) => send())
  })
  await panelOf(page).getByRole('button', { name: 'Preview' }).click()
  await expect(page.getByRole('region', { name: /^With / }).first()).toBeVisible()
  await showTab(page, 'Run')
  await page.getByRole('button', { name: lab.labels.compare.table, exact: true }).click()
  await lab.seek('end')
  const objectives = page.getByRole('table', { name: 'Objectives in both runs' })
  await expect(objectives).toBeVisible()
  await expect(lab.inspector.getByRole('cell')).toHaveCount(0)
  await resumeTwin.evaluate((resume) => resume())
  await expect(objectives.getByRole('cell')).toHaveText([/Missed at/, /Met/])
})

test.describe('in its spare time', () => {
  test.use({ preloads: true })

  test('the page starts on the table before its tab is opened @exhaustive', async ({ page }) => {
    await dropFile(page, 'shop.json', shop())
    // The stage has one worker, and the table has the others.
    await expect.poll(() => page.workers().length).toBeGreaterThan(1)
    await showTab(page, 'Weak points')
    await expect(panelOf(page).getByRole('heading', { level: 2 }).first()).toContainText('Store')
  })
})

test('a design that leaks workers gets a warning instead of a tick', async ({ page }) => {
  const design = {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 7 },
      { id: 'api', name: 'Store', kind: 'service', routes: { read: [{ call: 'stock' }] } },
      { id: 'stock', name: 'Stock', kind: 'service', replicas: 2 },
    ],
    connections: [
      { from: 'users', to: 'api', timeoutMs: 1000 },
      { from: 'api', to: 'stock', healthCheck: {} },
    ],
    objectives: [{ kind: 'success', maxOutageMs: 3000 }],
    mustSurvive: { components: ['stock'], faults: ['crash'] },
  }
  const panel = panelOf(page)
  await dropFile(page, 'shop.json', JSON.stringify(design))
  await showTab(page, 'Weak points')
  await expect(panel.getByRole('heading', { level: 2 })).toContainText('but would not last')
  await panel.getByRole('button', { name: /^Stock 1 goes silent, would not last/ }).click()
  await expect(panel.getByRole('region', { name: 'Stock 1 goes silent' })).toContainText(
    /\d+ of the 16 workers of Store still wait for Stock after the repair/,
  )
})

test('a cell that would not last plays the longer fault that it states', async ({ page }) => {
  const panel = panelOf(page)
  const mailer = {
    faultlineDesign: 1,
    components: [
      { id: 'users', kind: 'client', rate: 6, routes: { write: 1 } },
      { id: 'mail', kind: 'queue', leaseMs: 2000 },
      { id: 'sender', name: 'Sender', kind: 'worker', timeMs: 20 },
    ],
    connections: [
      { from: 'users', to: 'mail', timeoutMs: 500 },
      { from: 'mail', to: 'sender' },
    ],
    objectives: [{ kind: 'backlog', withinMs: 20_000 }],
  }
  await dropFile(page, 'mailer.json', JSON.stringify(mailer))
  await showTab(page, 'Weak points')
  await panel.getByRole('button', { name: /^Sender is killed, would not last/ }).click()
  await expect(panel.getByRole('region', { name: 'Sender is killed' })).toContainText(/A fault of 30\ss is enough/)
  await labOf(page).seek('end')
  await expect(page.getByRole('main').locator('button[data-verdict]')).toHaveAccessibleName('1 objective missed')
})

test('a cache that outlasts its objective gets no tick, and its cure no arrow @exhaustive', async ({ page }) => {
  const panel = panelOf(page)
  const cached = (keys: number) =>
    JSON.stringify(
      cachedDesign({ outerMs: 1000, staleMs: 400, keys, written: 'db' }, [{ kind: 'success', maxOutageMs: 20_000 }]),
    )
  await dropFile(page, 'lucky.json', cached(100_000))
  await showTab(page, 'Weak points')
  await expect(panel).toContainText('With =, every objective is met, except the one on stale reads.')
  await expect(panel.getByText(/an answer can be older than that\. Try a TTL of 200\sms for outer\./)).toHaveCount(1)
  await expect(panel.getByRole('button', { name: /objectives met/ })).toHaveCount(0)

  await dropFile(page, 'stale.json', cached(2))
  await expect(panel).toBeHidden()
  await showTab(page, 'Weak points')
  // Only a full table is compared.
  await expect(panel).toContainText('The headroom is only measured')
  await panel.getByRole('button', { name: 'Apply' }).click()
  await expect(panel).toContainText(
    /Without faults, the design now meets “Reads at most 400\sms stale”\. Since your change: 0 clearly better/,
  )
})
