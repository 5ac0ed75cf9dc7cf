// The stage's toolbar: its layout at each screen size, its overflow menu, the Heal button and the tool hints.

import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const RUN = '#/leader-election?variant=raft&seed=3'

for (const [width, height] of sample([
  [390, 844],
  [1280, 720],
  [1024, 768],
] as const)) {
  for (const language of sample(['fr', 'en'] as const)) {
    test.describe(`${width} × ${height}, ${language}`, () => {
      test.use({ viewport: { width, height }, locale: language })

      test('every tool is reachable, and the overflow button names the selected one', async ({ page }) => {
        const lab = labOf(page, language)
        await lab.open(RUN)
        await lab.pause()
        for (const kind of ['select', 'crash', 'slow'] as const)
          await expect(lab.tool(kind)).toBeInViewport({ ratio: 0.99 })
        const more = page
          .getByRole('toolbar')
          .getByRole('button', { name: lab.stageLabels.more, exact: true, expanded: false })
        await expect(more).toBeInViewport({ ratio: 0.99 })
        await more.click()
        for (const kind of ['duplicate', 'skew', 'disk', 'traffic', 'heal'] as const)
          await expect(lab.tool(kind)).toBeInViewport({ ratio: 0.99 })
        await lab.tool('skew').click()
        const name = lab.stageLabels.moreWithTool(lab.stageLabels.tool.skew.name)
        await expect(page.getByRole('button', { name, expanded: false })).toBeVisible()
      })
    })
  }
}

test('using a tool on the wrong kind of target says what it applies to', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(RUN)
  await lab.pause()
  await lab.tool('cut').click()
  await expect(page.getByRole('alert')).toHaveCount(0)
  await lab.node('n1').click()
  await expect(page.getByRole('alert')).toContainText(lab.stageLabels.tool.cut.hint)
  // The answer must not stand in the way of the next action.
  await lab.tool('crash').click()
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('Heal acts immediately and switches back to the Select tool', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(`${RUN}&do=partition+n1,n2+|+n3,n4,n5+at+0s`)
  await lab.pause()
  await lab.seek(3)
  await lab.tool('crash').click()
  await lab.selectTool('heal')
  await expect(lab.marker(/^network healed at/)).toBeVisible()
  await expect(lab.tool('select')).toHaveAttribute('aria-pressed', 'true')
})

test('Escape switches back to the Select tool wherever the focus is, and a second Escape unmarks the nodes @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open(RUN)
  await lab.pause()
  const selectTool = lab.tool('select')
  for (const kind of ['cut', 'partition', 'drop'] as const) {
    await lab.selectTool(kind)
    await expect(selectTool).toHaveAttribute('aria-pressed', 'false')
    if (kind === 'partition') await lab.node('n1').press('Enter')
    await page.keyboard.press('Escape')
    await expect(selectTool).toHaveAttribute('aria-pressed', 'true')
  }
  // n1 was marked with the Partition tool above, and leaving the tool kept the mark.
  const marked = page.getByRole('group', { name: lab.stageLabels.markedNodes(['n1']) })
  await expect(marked).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(marked).toHaveCount(0)
})

test.describe('in French, whose labels are longer', () => {
  test.use({ locale: 'fr' })

  for (const run of ['#/partitioned-log?brokers=5&at=1s', '#/leader-election?variant=raft&compare=preVote+on&at=1s']) {
    test(`neither the toolbar nor its hint covers a node: ${run} @exhaustive`, async ({ page }) => {
      const lab = labOf(page, 'fr')
      const { stageLabels } = lab
      await page.goto(`./${run}`)
      await lab.showView('topology')
      const stages = page.getByRole('main').locator('section[data-tool]')
      const bar = page.getByRole('toolbar', { name: stageLabels.tools })
      for (const [width, height] of [
        [1280, 720],
        [390, 844],
      ] as const) {
        await page.setViewportSize({ width, height })
        await expect(stages.first()).toBeVisible()
        await expect.poll(() => stages.evaluateAll(findCoveredNodes), `${width} × ${height}`).toEqual([])
        for (const kind of ['crash', 'slow'] as const) {
          await bar.getByRole('button', { name: stageLabels.tool[kind].name }).click()
          await expect.poll(() => stages.evaluateAll(findCoveredNodes), `${width} × ${height}, ${kind}`).toEqual([])
        }
        await page.keyboard.press('Escape')
      }
    })
  }
})

for (const [width, height] of sample([
  [390, 844],
  [1100, 720],
] as const))
  test.describe(`${width} × ${height}, in French`, () => {
    test.use({ viewport: { width, height }, locale: 'fr' })

    test('the notice of an edit leaves a tool’s options whole, and squeezes no hint', async ({ page }) => {
      const lab = labOf(page, 'fr')
      const { tool, choices } = lab.stageLabels
      await lab.open(`${RUN}&at=1s`)
      if (await lab.panel.isVisible()) await lab.showPanel('stories')
      await lab.selectTool('slow')
      await lab.node('n1').click()
      await expect(page.locator('[data-last-edit]')).toBeAttached()
      const options = page.getByRole('group', { name: choices(tool.slow.name) }).getByRole('button')
      await expect(options.first()).toBeInViewport({ ratio: 0.99 })
      await expect(options.last()).toBeInViewport({ ratio: 0.99 })
      // One reading, since the notice goes away by itself.
      const clippedPx = await page.locator('[data-hint] p').evaluate((hint) => hint.scrollHeight - hint.clientHeight)
      expect(clippedPx).toBeLessThanOrEqual(1)

      await lab.selectTool('crash')
      await expect(page.getByText(tool.crash.hint)).toBeVisible()
    })
  })

test('on a phone, the hint still says how to restart a node that has just crashed @exhaustive', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const lab = labOf(page, 'en')
  // The timeline stays folded, so that the strip confirms the edit.
  await page.goto(`./${RUN}&at=1s`)
  await lab.waitForSimulation()
  await lab.showView('topology')
  await lab.selectTool('crash')
  await lab.node('n1').click()
  await expect(page.locator('[data-last-edit]')).toBeAttached()
  // One reading, since the notice goes away by itself.
  expect(await page.getByText(lab.stageLabels.tool.crash.hint).isVisible()).toBe(true)
})

/** Returns the nodes that are covered by the toolbar or the hint above it. */
function findCoveredNodes(stages: readonly Element[]): string[] {
  return stages.flatMap((stage) => {
    const boxes = [...document.querySelectorAll('[role="toolbar"], [data-hint="true"]')].map((overlay) =>
      overlay.getBoundingClientRect(),
    )
    return [...stage.querySelectorAll('g[data-node]')].flatMap((node) => {
      // Use the node's body, without the larger touch target around it.
      const box = (node.querySelector('[data-body]') ?? node).getBoundingClientRect()
      const isCovered = boxes.some(
        (overlay) =>
          overlay.left < box.right && box.left < overlay.right && overlay.top < box.bottom && box.top < overlay.bottom,
      )
      return isCovered ? [node.getAttribute('aria-label') ?? ''] : []
    })
  })
}
