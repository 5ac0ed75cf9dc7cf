// The lab's layout: the stage comes first, and everything else opens on demand.

import type { Locator } from '@playwright/test'
import { trackTexts } from '../../../src/view/timeline/track/texts.ts'
import { sample } from '../../tools/level.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'

const ELECTION = '#/leader-election?variant=raft&seed=42&until=10s&at=6s'
const SPLIT_BRAIN = '#/leader-election?variant=bully&seed=1&until=10s&do=partition+n4,n5+|+n1,n2,n3,client+at+2s&at=1s'

/** Opens a run as a visitor sees it. `lab.open` would unfold some panels. */
async function visit(lab: Lab, hash: string): Promise<void> {
  await lab.page.goto(`./${hash}`)
  await lab.waitForSimulation()
}

async function boxOf(locator: Locator) {
  const box = await locator.boundingBox()
  if (!box) throw new Error('Not on the page.')
  return box
}

for (const [width, height, minShare] of sample([
  [1440, 900, 0.5],
  [1280, 720, 0.45],
] as const))
  test.describe(`${width} × ${height}, in French`, () => {
    test.use({ viewport: { width, height }, locale: 'fr' })

    test(`the drawing gets ${minShare * 100}% of the window, whatever the caption and the tool`, async ({ page }) => {
      const lab = labOf(page, 'fr')
      await visit(lab, '#/sharding')
      await expect(lab.drawing).toHaveAttribute('data-playing', 'true')
      await lab.pause()
      await expect(lab.drawing).toHaveAttribute('data-playing', 'false')
      const box = await boxOf(lab.drawing)
      const picture = await boxOf(lab.pictureParts)
      expect((box.width * box.height) / (width * height)).toBeGreaterThanOrEqual(minShare)

      await lab.seek('end')
      for (const kind of ['crash', 'partition', 'delay'] as const) {
        await lab.selectTool(kind)
        expect(await boxOf(lab.drawing), kind).toEqual(box)
        expect(await boxOf(lab.pictureParts), kind).toEqual(picture)
      }
    })
  })

test('the situation’s name stays after an edit and a reload, and choosing it again discards the edit', async ({
  page,
}) => {
  const lab = labOf(page)
  const description = lab.panel.getByRole('region', { name: 'Situation' }).getByRole('paragraph').first()
  await visit(lab, '#/leader-election')
  await lab.pause()
  await expect(lab.situationPicker).not.toContainText('edited')
  const original = await description.innerText()
  const safeguard = lab.panel.getByRole('checkbox').first()

  await safeguard.uncheck()
  await expect(lab.situationPicker).toContainText('edited')
  await expect(page).toHaveURL(/=off/)
  await page.reload()
  await expect(lab.situationPicker).toContainText('edited')

  await lab.situationPicker.press('Enter')
  await lab.panel.getByRole('listitem').locator('[aria-current]').press('Enter')
  await expect(safeguard).toBeChecked()
  await expect(description).toHaveText(original)
  await expect(lab.situationPicker).not.toContainText('edited')
})

test('the chip says when a claim is violated, and opens the list of claims', async ({ page }) => {
  const lab = labOf(page)
  await visit(lab, SPLIT_BRAIN)
  await expect(lab.claimsChip).not.toHaveAccessibleName(/violated/)
  await lab.seek(5)
  await expect(lab.claimsChip).toHaveAccessibleName('1 claim violated')
  await expect(lab.marker(/^Violated at/)).toBeVisible()
  await audit(page, 'the lab as it opens')

  await lab.claimsChip.press('Enter')
  await expect(lab.inspector.getByRole('button', { name: /^Violated at/ })).toHaveCount(1)
  await lab.claimsChip.press('Enter')
  await expect(lab.inspector).toHaveCount(0)
})

test('the inspector opens at full height with a selection, and closes with it', async ({ page }) => {
  const lab = labOf(page)
  await visit(lab, ELECTION)
  await lab.showView('topology')
  await expect(lab.inspector).toHaveCount(0)

  await lab.node('n2', 'leader').press('Enter')
  await expect(lab.inspector.getByRole('heading', { name: 'n2', exact: true })).toBeVisible()
  await expect(lab.inspector.getByRole('button', { name: lab.labels.actions.crash })).toHaveText('Crash')
  await expect(lab.inspector.getByRole('button', { name: /^leader, current state/ })).toBeInViewport({ ratio: 0.99 })
  const box = await boxOf(lab.inspector)
  expect(box.y + box.height).toBe(page.viewportSize()?.height)

  await page.keyboard.press('Escape')
  await expect(lab.inspector).toHaveCount(0)

  await lab.node('n2').press('Enter')
  await lab.inspector.getByRole('button', { name: lab.labels.inspector.back }).click()
  await expect(lab.inspector.getByRole('heading', { name: lab.labels.inspector.legend })).toBeVisible()
})

test('the slim timeline scrubs, and its faults can be deleted', async ({ page }) => {
  const lab = labOf(page)
  await visit(lab, `${ELECTION}&do=crash+n1+at+8s`)
  const box = await boxOf(lab.timeline.getByRole('slider', { name: trackTexts.en.history }))
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
  await expect.poll(async () => Number(await lab.playhead.inputValue()) / 1e6).toBeCloseTo(5, 1)
  await lab.marker('crash n1 at 8s').press('Delete')
  await expect(page).not.toHaveURL(/crash/)
})

test('a notice stays below the caption and above the tools', async ({ page }) => {
  const lab = labOf(page)
  await visit(lab, ELECTION)
  await page.keyboard.press('c')
  const notice = await boxOf(lab.notices.getByRole('alert'))
  const drawing = await boxOf(lab.drawing)
  expect(notice.y).toBeGreaterThan(drawing.y)
  expect(notice.y + notice.height).toBeLessThanOrEqual(drawing.y + drawing.height)
})

test('the panels that the user opened are remembered, unlike those that a selection or a comparison opened', async ({
  page,
}) => {
  const lab = labOf(page)
  const { labels } = lab
  const timelineToggle = page.getByRole('button', { name: labels.panels.timeline })
  await visit(lab, ELECTION)
  await lab.pictureParts.getByRole('button', { name: /^n2, / }).click()
  await page.keyboard.press('v')
  await expect(lab.tab('compare')).toBeVisible()
  await page.goto('about:blank')
  await visit(lab, ELECTION)
  await expect(lab.panel).toBeVisible()
  await expect(lab.inspector).toHaveCount(0)

  await timelineToggle.click()
  await lab.showDetails('log')
  await lab.chooseFromMenu(labels.panels.collapse(labels.panels.pattern))
  await page.goto('about:blank')
  await visit(lab, '#/saga')
  await expect(timelineToggle).toHaveAttribute('aria-expanded', 'true')
  await expect(lab.tab('log')).toHaveAttribute('aria-selected', 'true')
  await expect(lab.panel).toHaveCount(0)
})
