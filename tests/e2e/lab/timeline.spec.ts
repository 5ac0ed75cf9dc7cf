// The timeline: zooming, following the playhead, and markers that share a position.
import { adjustTexts } from '../../../src/app/lab/faults/adjust/texts.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const SIMULTANEOUS_FAULTS =
  '#/leader-election?seed=1&until=10s&do=crash+n1+at+5s&do=pause+n2+from+5s+to+6s&do=crash+n3+at+8s'

test('zooms with the buttons and the wheel, and follows the playhead', async ({ page }) => {
  const lab = labOf(page)
  const { timeline, timelineLabels } = lab
  await lab.open('#/leader-election?seed=1&until=10s')
  await lab.pause()
  await lab.seek(0)
  await expect(timeline.getByText('10\u202fs', { exact: true })).toBeVisible()

  for (let repeat = 0; repeat < 4; repeat++) await timeline.getByRole('button', { name: timelineLabels.zoomIn }).click()
  await expect(timeline.getByText('10\u202fs', { exact: true })).toHaveCount(0)
  await expect(timeline.getByText('500\u202fms', { exact: true })).toBeVisible()
  await lab.seek(7)
  await expect(timeline.getByText('500\u202fms', { exact: true })).toHaveCount(0)
  await expect(timeline.getByText('7.2\u202fs', { exact: true })).toBeVisible()
  await page.keyboard.press('Space')
  await expect(timeline.getByText('7.6\u202fs', { exact: true })).toBeVisible()
  await lab.pause()

  await timeline.getByRole('button', { name: timelineLabels.wholeRun }).click()
  await expect(timeline.getByText('10\u202fs', { exact: true })).toBeVisible()
  await lab.seek(0)
  const box = await timeline.boundingBox()
  if (!box) throw new Error('There is no timeline.')
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2)
  await page.keyboard.down('Control')
  for (let repeat = 0; repeat < 5; repeat++) await page.mouse.wheel(0, -120)
  await page.keyboard.up('Control')
  await expect(timeline.getByText('10\u202fs', { exact: true })).toHaveCount(0)
  expect(await page.evaluate(() => visualViewport?.scale)).toBe(1)
})

test('overlapping markers expand into a list where they can be selected, edited and deleted', async ({ page }) => {
  const lab = labOf(page)
  const { dialog } = lab
  await lab.open(SIMULTANEOUS_FAULTS)
  await lab.pause()
  const cluster = lab.marker(/^2 faults/)
  await cluster.click()
  const pause = lab.marker('pause n2 from 5s to 6s')
  await pause.click()
  await expect(pause).toHaveAttribute('aria-pressed', 'true')
  await page.keyboard.press('Enter')
  const start = dialog.getByRole('textbox', { name: adjustTexts.en.start })
  await expect(start).toBeFocused()
  await start.fill('2')
  await start.press('Enter')
  await expect(cluster).toHaveCount(0)
  await expect(lab.marker('pause n2 from 2s to 3s')).toBeVisible()

  await lab.marker('crash n1 at 5s').click()
  await page.keyboard.press('Delete')
  await expect(lab.marker('crash n1 at 5s')).toHaveCount(0)
  await page.keyboard.press('z')
  await expect(lab.marker('crash n1 at 5s')).toBeVisible()
})

test('requests are not counted as faults, labels are not cut, and sparse charts are left out @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open('#/multi-leader?situation=two-names&at=9s')
  await expect(lab.playback.getByRole('button', { name: /^1 fault · \d+ requests$/ })).toBeVisible()
  await expect(lab.marker(/^Violated at/)).toHaveText('Violated: No lost updates')
  const cutLabels = await lab.timeline
    .locator('[data-side] > span')
    .evaluateAll((labels) => labels.filter((label) => label.scrollWidth > label.clientWidth).length)
  expect(cutLabels).toBe(0)
  await lab.showDetails('inspect')
  await expect(lab.inspector.getByText('Messages received')).toBeVisible()
  await expect(lab.inspector.getByText('Latency')).toHaveCount(0)
})
