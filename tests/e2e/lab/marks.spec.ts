// The playback bar has a mark for every request, on a track that shows each level.
import type { Page } from '@playwright/test'
import { trackTexts } from '../../../src/view/timeline/track/texts.ts'
import { isExhaustive } from '../../tools/level.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const texts = trackTexts.en
const CRASHES = 'do=crash+n1+at+2s&do=crash+n3+at+2s&do=crash+n5+at+2s'
const OUTAGE = `#/leader-election?variant=raft&seed=1&until=12s&${CRASHES}&do=restart+n1+at+8s`

async function visit(page: Page, address: string) {
  const lab = labOf(page)
  await page.goto(`./${address}`)
  await lab.waitForSimulation()
  const totals = lab.timeline.getByRole('list', { name: texts.totals })
  const history = lab.timeline.getByRole('slider', { name: texts.history })
  return { ...lab, totals, history, tooltip: page.getByRole('tooltip') }
}

test('the bar shows only the requests and the levels that are known at the playhead', async ({ page }) => {
  const lab = await visit(page, `${OUTAGE}&at=1.9s`)
  const totals = lab.totals.getByRole('listitem')
  const stopped = lab.timeline.locator('[data-track=stopped]')
  await expect(totals).toHaveText([/^[1-9]\d* succeeded$/, /waiting$/, '0 failed'])
  await expect(stopped).toHaveCount(0)

  await lab.seek(7.9)
  await expect(totals).toHaveText([/^[1-9]\d* succeeded$/, /^[1-9]\d* waiting$/, /^[1-9]\d* failed$/])
  await expect(stopped).toBeAttached()
  await audit(page, 'the marks')

  await lab.seek(1.9)
  await expect(totals.last()).toHaveText('0 failed')
  await expect(stopped).toHaveCount(0)
})

test('the track gives an instant’s status and requests, to the pointer and to the keyboard', async ({ page }) => {
  const lab = await visit(page, `${OUTAGE}&at=7.9s`)
  const { width = 0 } = (await lab.history.boundingBox()) ?? {}
  await lab.history.hover({ position: { x: (width * 5) / 12, y: 10 } })
  await expect(lab.tooltip).toContainText(/^Stopped.*2 of 5 nodes/)
  await lab.history.hover({ position: { x: (width * 10) / 12, y: 10 } })
  await expect(lab.tooltip).toHaveCount(0)

  await lab.history.press('ArrowDown')
  await expect(lab.history).toHaveAttribute('aria-valuetext', /^2\ss, Stopped\. .*2 of 5 nodes/)
  await lab.history.press('ArrowRight')
  await expect(lab.history).toHaveAttribute(
    'aria-valuetext',
    /Requests sent then: \d+ unanswered, which may have taken/,
  )
  await expect(lab.tooltip).toBeInViewport({ ratio: 1 })
  await expect(lab.playhead).toHaveValue('7900000')
  await lab.history.press('ArrowDown')
  await lab.history.press('Enter')
  await expect(lab.playhead).toHaveValue('2000000')
  await lab.history.press('Escape')
  await expect(lab.tooltip).toHaveCount(0)
})

test('an embedded comparison has a track and totals for each run @exhaustive', async ({ page }) => {
  const lab = await visit(page, `?embed${OUTAGE}&compare=variant+bully&at=7.9s`)
  await expect(lab.history).toHaveCount(2)
  await expect(lab.totals).toHaveCount(2)
  await expect(lab.totals.last()).toHaveAccessibleName(/Bully/)
  await expect(lab.totals.last()).toContainText(/[1-9]\d* succeeded/)
  expect(await lab.totals.first().innerText()).not.toBe(await lab.totals.last().innerText())
})

test('after a jump to the end of a one-hour run, the status and the marks are those of the whole run', async ({
  page,
}) => {
  const late = CRASHES.replaceAll('at+2s', 'at+3590s')
  // With the shorter interval, the trace outgrows the window that the page holds.
  const heartbeatMs = isExhaustive() ? 100 : 400
  const slowPace = `heartbeatInterval=${heartbeatMs}&electionTimeoutMin=1000&electionTimeoutMax=2000&requestRate=1`
  const lab = await visit(page, `#/leader-election?variant=raft&seed=1&until=3600s&${slowPace}&${late}&at=1s`)
  await lab.seek('end')
  await expect(page.getByRole('region', { name: 'Status' })).toContainText(/Stopped.*2 of 5 nodes/)
  await expect(lab.totals.getByRole('listitem')).toHaveText([/^3[4-7]\d\d succeeded$/, /waiting$/, /^[1-9]\d? failed$/])
  expect(await lab.totals.evaluate(({ parentElement: box }) => box && box.scrollWidth - box.clientWidth)).toBe(0)
  await lab.history.press('Home')
  await lab.history.press('ArrowUp')
  await expect(lab.history).toHaveAttribute('aria-valuetext', /Working\./)
})
