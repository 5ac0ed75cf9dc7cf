// A class watches a state machine beside the picture, while the teacher breaks the system.
import type { Locator, Page } from '@playwright/test'
import { findViolations } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { startWhatIf } from '../support/startWhatIf.ts'

function slideOf(page: Page) {
  const chart = page.getByRole('region', { name: 'Statechart', exact: true })
  const main = page.getByRole('main')
  return {
    chart,
    title: chart.getByRole('heading'),
    told: chart.locator('[aria-live]'),
    current: chart.getByRole('button', { name: /current state/ }),
    pictures: main.getByRole('application'),
    marked: main.getByRole('button').filter({ has: page.locator('[data-chart-mark]') }),
    clock: page.locator('[data-playhead-us]'),
    node: (name: RegExp) => main.getByRole('application').getByRole('button', { name }).first(),
    async choose(node: Locator, item: RegExp): Promise<void> {
      await node.press('Enter')
      await page.getByRole('menuitem', { name: item }).press('Enter')
    },
  }
}

const STATECHART = /^Statechart of /

async function projectRun(page: Page, hash: string) {
  await page.goto(`./#/${hash}`)
  await labOf(page).waitForSimulation()
  await page.keyboard.press('Shift+P')
  await expect(page.locator('[data-slide-state]')).toBeVisible()
  return slideOf(page)
}

async function projectChart(page: Page, step: string, node: RegExp, item = STATECHART) {
  const slide = slideOf(page)
  await startWhatIf(page, step)
  await page.keyboard.press('End')
  await slide.choose(slide.node(node), item)
  return slide
}

test('a worker crashes and its message becomes visible again, on one screen', async ({ page }) => {
  const slide = await projectRun(page, 'message-queue?until=8s&at=1s')
  const { chart, title, told, current, node, clock } = slide
  const [queue, worker] = [node(/^Queue, /), node(/^Worker 1, /)]
  await slide.choose(queue, STATECHART)
  await expect(current).toHaveAccessibleName(/^delivered/)
  await expect(told.getByRole('listitem')).toHaveText(['deliveries: 1', 'delivered to: Worker 1'])
  await expect(slide.marked).toHaveAccessibleName(/^Queue, /)
  await chart.getByRole('combobox', { name: 'Follow' }).selectOption('2')
  await worker.click()
  await page.getByRole('menuitem', { name: /^Crash/ }).click()
  await expect(page).toHaveURL(/do=crash/)
  await expect(page.locator('[data-slide-state=paused]')).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(told).toContainText('the others → visible')
  await expect(chart.locator('[data-label][data-highlighted=true]')).toHaveText(/timeout\s?expires/)
  await expect(told).not.toContainText('expires')
  await expect(worker).toHaveAttribute('data-status', 'crashed')
  for (const part of [worker, current]) await expect(part).toBeInViewport({ ratio: 1 })
  expect((await slide.pictures.boundingBox())?.width).toBeGreaterThan(1280 / 3)
  expect(await findViolations(page)).toEqual([])

  const instant = (await clock.textContent()) ?? ''
  await page.keyboard.press('Escape')
  await expect(chart).toHaveCount(0)
  await expect(clock).toHaveText(instant)
  await page.keyboard.press('Home')
  await slide.choose(queue, STATECHART)
  await expect(title).toHaveText('Message 2')
  await expect(told).toHaveText('It has not started yet')
  await slide.choose(worker, STATECHART)
  await expect(title).toHaveText('Worker 1')
  await expect(slide.marked).toHaveAccessibleName(/^Worker 1, /)
})

test('a status with two buttons stays legible beside a chart', async ({ page }) => {
  const { current, node, choose } = await projectRun(page, 'message-queue?situation=your-turn&at=1400ms')
  await choose(node(/^Queue, /), STATECHART)
  await expect(current).toBeVisible()
  await choose(node(/^Worker 1, /), /^Crash/)
  const status = page.locator('[data-level]').filter({ has: page.getByRole('button', { name: /^Try without/ }) })
  const sizeOf = (card: Element) => Number.parseFloat(getComputedStyle(card).fontSize) * card.currentCSSZoom
  await expect.poll(() => status.evaluate(sizeOf)).toBeGreaterThan(14)
})

test('a loop is told as one, and the node’s mark hides neither its name nor its crash', async ({ page }) => {
  const { told, marked, node, choose } = await projectRun(page, 'paxos?situation=two-proposals&at=600ms')
  const acceptor = node(/^Acceptor 2, /)
  await choose(acceptor, STATECHART)
  await expect(told).toContainText(/stays “accepted”.*on Prepare from/)
  const badge = await marked.locator('[data-chart-mark] > circle').boundingBox()
  const name = await page.getByRole('main').getByRole('img').getByText('Acceptor 2', { exact: true }).boundingBox()
  expect(badge && badge.x + badge.width).toBeLessThan(name?.x ?? 0)
  const ring = marked.locator('[data-chart-mark] > rect')
  await expect(ring.first()).toBeVisible()
  await choose(acceptor, /^Crash/)
  await expect(marked).toHaveAttribute('data-status', 'crashed')
  await expect(ring).toHaveCount(0)
})

test('closing a chart returns to the same instant, and then to the same step', async ({ page }) => {
  const { chart, current, node } = slideOf(page)
  const headline = page.getByRole('banner')
  const leader = node(/^n\d, leader/)
  await page.goto('./#/leader-election?story=one-leader-or-two&step=heartbeats')
  const { next, showAnswer } = labOf(page).labels.walkthrough
  await expect(page.getByRole('button', { name: new RegExp(`^(${next}|${showAnswer})$`) })).toBeVisible()
  await page.keyboard.press('p')
  await expect(page.locator('[data-slide-state]')).toBeVisible()
  const caption = (await headline.textContent()) ?? ''
  const address = page.url()
  await page.keyboard.press('w')
  const name = await leader.getAttribute('aria-label')
  await leader.press('Enter')
  await expect(page.getByRole('menuitem').last()).toBeInViewport({ ratio: 1 })
  await page.getByRole('menuitem', { name: /^Statechart of n\d/ }).press('Enter')
  await expect(current).toHaveAccessibleName(/^leader/)
  expect((await current.getByText('leader').boundingBox())?.height).toBeGreaterThan(20)

  await page.keyboard.press('PageUp')
  await page.keyboard.press('PageUp')
  await expect(current).not.toHaveAccessibleName(/^leader/)
  await page.keyboard.press('Escape')
  await expect(chart).toHaveCount(0)
  await expect(leader).toHaveAccessibleName(name ?? '')
  await expect(leader).toBeFocused()
  await page.keyboard.press('w')
  await expect(headline).toHaveText(caption)
  await expect(page).toHaveURL(address)
})

test('a saga comes before its orchestrator, and its pick ends with the “what if?”', async ({ page }) => {
  const slide = await projectChart(page, 'saga?story=last-step-first&step=fully-compensated', /^Orchestrator/)
  const { chart, title, told, current } = slide
  await expect(title).toHaveText('Saga #2')
  await expect(told).toContainText('compensating → compensated')
  await chart.getByRole('combobox', { name: 'Follow' }).selectOption('1')
  await expect(title).toHaveText('Saga #1')
  await chart.getByRole('radio', { name: 'Orchestrator' }).check()
  await expect(chart.getByRole('group', { name: 'Statechart of the orchestrator' })).toBeVisible()
  await expect(current).toHaveAccessibleName(/^idle/)

  await page.keyboard.press('w')
  await expect(chart).toHaveCount(0)
  await expect(page.locator('[data-slide-state=paused][data-story=true]')).toBeVisible()
  await page.keyboard.press('w')
  await expect(page.getByRole('region', { name: 'What if…?' })).toBeVisible()
  await page.keyboard.press('End')
  await slide.choose(slide.node(/^Orchestrator/), STATECHART)
  await expect(title).toHaveText('Saga #2')
})

test('a consumer’s menu opens the chart of its group, whose controller is not in the picture', async ({ page }) => {
  const step = 'partitioned-log?story=one-consumer-too-many&step=spare-takes-over'
  const { title, current, marked } = await projectChart(page, step, /^Consumer 1/, /^Statechart of the controller/)
  await expect(title).toHaveText('Group A')
  await expect(current).toHaveAccessibleName(/^stable/)
  await expect(marked.first()).toHaveAccessibleName(/^Consumer/)
})

const FENCING = 'split-brain?story=leader-who-overslept&step=fencing-token'

test('the transitions of one instant are one step, which lights and names their whole path', async ({ page }) => {
  const { chart, told, current } = await projectChart(page, FENCING, /^Server A, /)
  const path = 'leader → fenced off → follower'
  await expect(told).toContainText(path)
  await page.keyboard.press('ArrowLeft')
  await expect(told).toContainText(path)
  await page.keyboard.press('ArrowLeft')
  await expect(told).not.toContainText('fenced')
  await page.keyboard.press('ArrowRight')
  await expect(told).toContainText(path)
  await expect(current).toHaveAccessibleName(/^follower/)
  await expect(chart.locator('[data-label][data-highlighted=true]')).toHaveCount(2)
})

test('a crash at the instant of the commit keeps the decision', async ({ page }) => {
  const { told, current, node, choose } = slideOf(page)
  const coordinator = node(/^Coordinator, /)
  await startWhatIf(page, 'two-phase-commit?story=all-or-nothing&step=prepare')
  await choose(coordinator, STATECHART)
  await expect(told).toContainText('Last transition')
  for (
    let step = (await told.textContent()) ?? '';
    !step.includes('→ commit decided');
    step = (await told.textContent()) ?? ''
  ) {
    await page.keyboard.press('PageDown')
    await expect(told).not.toHaveText(step)
  }
  await choose(coordinator, /^Crash/)
  await expect(told).toContainText('commit decided → node crashed')
  await page.keyboard.press('PageUp')
  await expect(told).not.toContainText('node crashed')
  await expect(page.getByRole('button', { name: /^Restart/ })).toHaveCount(0)
  await choose(coordinator, /^Crash/)
  await expect(told).toContainText('commit decided → node crashed')
  await choose(coordinator, /^Restart/)
  await expect(current).toHaveAccessibleName(/^commit decided/)
})

test('a proposer’s chart gives its ballot and its counts', async ({ page }) => {
  const { told, node, choose } = await projectRun(page, 'paxos?situation=two-proposals&at=300ms')
  await choose(node(/^Proposer 1, /), STATECHART)
  await expect(told.getByRole('listitem')).toHaveText([
    'ballot 11',
    'promises: 2 of 2 needed',
    'acceptances received: 0 of 2 needed',
  ])
  await page.keyboard.press('PageDown')
  await expect(told).toContainText('acceptances received: 2 of 2 needed')
})

test('of two runs, only the one that has the chart stays on screen', async ({ page }) => {
  const { chart, pictures, marked, choose } = await projectRun(page, 'cap?at=1s&situation=both-choices')
  await expect(pictures).toHaveCount(2)
  await choose(pictures.first().getByRole('button', { name: /^Amiens, / }), STATECHART)
  await expect(marked).toHaveAccessibleName(/^Amiens, /)
  await expect(pictures).toHaveCount(1)
  await chart.getByRole('button', { name: 'Close the statechart' }).click()
  await expect(pictures).toHaveCount(2)
})

test('the speaker window shows a projected chart, which has no code, and steps through it', async ({ page }) => {
  const { chart, told } = await projectChart(page, FENCING, /^Server A, /)
  await expect(told).toContainText('leader → fenced off → follower')
  await expect(chart).not.toContainText(/\[|All transitions/)
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  await expect(speaker.getByRole('heading', { level: 1 })).toBeVisible()
  await speaker.keyboard.press('ArrowLeft')
  await speaker.getByRole('button', { name: 'Back' }).click()
  await expect(told).not.toContainText('fenced')
  await speaker.getByRole('button', { name: 'Next' }).click()
  await expect(told).toContainText('leader → fenced off → follower')
  await expect(speaker.frameLocator('iframe').locator('body')).toContainText('leader → fenced off → follower')
})

test('a chart that opens under the pointer fades no arrow until the pointer moves', async ({ page }) => {
  const { chart, current, node, choose } = await projectRun(page, 'leader-election?situation=first-election&at=1s')
  const faded = chart.locator('[data-emphasis=dimmed]')
  await choose(node(/^n1, /), STATECHART)
  await current.hover()
  await expect(faded.first()).toBeAttached()
  await page.keyboard.press('Escape')
  await expect(chart).toHaveCount(0)
  await choose(node(/^n1, /), STATECHART)
  await expect(current.and(page.locator(':hover'))).toBeVisible()
  await expect(faded).toHaveCount(0)
  await current.hover({ position: { x: 60, y: 20 } })
  await expect(faded.first()).toBeAttached()
})
