// On large screens, small screens and phones, every part of the lab is reachable and the page itself never scrolls.
import type { Page } from '@playwright/test'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { findOverlappingLabels, labOf } from '../support/lab.ts'
import { STAGES } from '../support/stages.ts'

const DESKTOP_SIZES = [
  [1024, 768],
  [1280, 720],
  [1440, 900],
] as const

// Tested in French, whose labels are longer.
test.describe('on desktop screens, in French', () => {
  test.use({ viewport: { width: 1440, height: 900 }, locale: 'fr' })

  for (const [stageKind, run] of sample(Object.entries(STAGES))) {
    test(`${stageKind}: everything fits without scrolling at each size`, async ({ page }) => {
      const lab = labOf(page, 'fr')
      await lab.open(run)
      await lab.pause()
      for (const [width, height] of sample(DESKTOP_SIZES, 2)) {
        await page.setViewportSize({ width, height })
        for (const element of [
          // Every node must be in view, although a board under the nodes may need scrolling.
          ...(await lab.stage.locator('g[data-node]').all()),
          lab.tool('slow'),
          lab.playback,
          lab.playback.getByRole('button', { name: /panne/i }),
          lab.timeline,
          lab.inspector,
          lab.panel,
          page.getByRole('button', { name: lab.labels.topBar.share, exact: true }),
          page.getByRole('banner').getByRole('button', { name: lab.labels.topBar.more }),
        ])
          await expect(element, `${width} × ${height}`).toBeInViewport({ ratio: 0.99 })
        await expect.poll(() => measureOverflow(page), `${width} × ${height}`).toEqual([0, 0])
        await expect.poll(() => findTopBarOverlaps(page), `${width} × ${height}`).toEqual([])
      }
    })
  }

  test('the button that returns to a story leaves room for the pattern’s title @exhaustive', async ({ page }) => {
    const { labels } = labOf(page, 'fr')
    await page.goto('./#/consensus?story=how-raft-works&step=candidate')
    await page.getByRole('button', { name: labels.walkthrough.takeControl }).click()
    const resume = page.getByRole('button', { name: labels.walkthrough.resume })
    const title = page.getByRole('heading', { level: 1 })
    const isTitleCutOff = () => title.evaluate(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1)
    for (const [width, height] of DESKTOP_SIZES) {
      await page.setViewportSize({ width, height })
      await expect(resume).toBeInViewport({ ratio: 0.99 })
      await expect.poll(isTitleCutOff, `${width} × ${height}`).toBe(false)
    }
  })
})

test.describe('nine Raft nodes at 1280 × 720, in French', () => {
  test.use({ viewport: { width: 1280, height: 720 }, locale: 'fr' })

  test('no label covers a node or another label while most nodes are candidates @exhaustive', async ({ page }) => {
    const lab = labOf(page, 'fr')
    const faults = 'do=partition+n1|n2|n3|n4|n5,n6|n7|n8|n9+at+1s'
    await lab.open(`#/leader-election?variant=raft&nodes=9&seed=42&until=2s&${faults}&at=1800ms`)
    await expect(lab.node('n1', 'candidat')).toBeVisible()
    expect(await findOverlappingLabels(page)).toEqual([])
  })
})

test.describe('on a phone (390 × 844)', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  for (const stageKind of sample(['nine nodes on a circle', 'a row with a custom glyph'] as const)) {
    test(`${stageKind}: the stage and playback stay visible, and panels open as bottom sheets`, async ({ page }) => {
      const lab = labOf(page)
      const { labels, dialog } = lab
      await lab.open(STAGES[stageKind])
      await lab.pause()
      await expect(lab.stage).toBeInViewport({ ratio: 0.99 })
      await expect(lab.playback).toBeInViewport()
      await expect(lab.timeline).toBeInViewport()
      expect(await measureOverflow(page)).toEqual([0, 0])
      const bar = page.getByRole('navigation', { name: labels.panels.bar })
      for (const panel of ['stories', 'lab', 'challenges', 'details'] as const) {
        await bar.getByRole('button', { name: labels.panels[panel] }).tap()
        await expect(dialog).toBeInViewport({ ratio: 0.99 })
        await dialog.getByRole('button', { name: labels.close, exact: true }).tap()
        await expect(dialog).toHaveCount(0)
      }
      await page.getByRole('banner').getByRole('button', { name: labels.topBar.more }).tap()
      await page.getByRole('button', { name: labels.topBar.share, exact: true }).tap()
      await dialog.getByText(labels.share.details).tap()
      await expect(dialog.getByLabel(labels.share.hash, { exact: true })).toHaveText(/^[0-9a-f]{8,}$/)
    })
  }
})

/** Returns how far the page can scroll horizontally and vertically, in pixels. */
function measureOverflow(page: Page): Promise<number[]> {
  return page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement
    return [Math.max(0, scrollWidth - innerWidth), Math.max(0, scrollHeight - innerHeight)]
  })
}

/** Returns the pairs of controls in the top bar that overlap. */
function findTopBarOverlaps(page: Page): Promise<string[]> {
  return page.getByRole('banner').evaluate((banner) => {
    const controls = [...banner.querySelectorAll('button, h1, fieldset, select')].filter(
      (element) => element.getClientRects().length > 0,
    )
    return controls.flatMap((control, index) =>
      controls.slice(index + 1).flatMap((other) => {
        const a = control.getBoundingClientRect()
        const b = other.getBoundingClientRect()
        const width = Math.min(a.right, b.right) - Math.max(a.left, b.left)
        const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)
        return width > 1 && height > 1 ? [`${control.textContent} over ${other.textContent}`] : []
      }),
    )
  })
}
