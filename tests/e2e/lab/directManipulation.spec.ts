// Injecting faults directly on the stage by mouse, keyboard and touch: context menus, holding and dragging messages,
// and marking several nodes. Each action is previewed before it happens and confirmed afterwards.
import type { Locator, Page } from '@playwright/test'
import { actionTexts } from '../../../src/view/input/tools/actionTexts.ts'
import { createFinger } from '../support/finger.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'

// The run opens at 6.007 s, when the leader's heartbeats are in flight.
const RUN = '#/leader-election?variant=raft&seed=42&until=10s&at=6.007s'
const PLAYHEAD_US = 6_007_000
const actionLabels = actionTexts.en

/**
 * Matches any delay beyond the first 100 ms step. The delay grows while the pointer is held down, so on a busy machine
 * it can reach seconds.
 */
const LONG_DELAY = /^\+([2-9]00\sms|[\d.]+\ss)$/
const DELAY_MARKER = /^message \d+ delayed by ([2-9]00\sms|[\d.]+\ss) at 6\.007\ss(, delay)?$/

const atPlayhead = (label: string) => actionLabels.withTime(label, PLAYHEAD_US)
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true })
const lastEditToast = ({ page, labels }: Lab) => page.getByRole('group', { name: labels.stageActions.lastEdit })
const announcement = (page: Page, hasText: string | RegExp) => page.locator('[aria-live]', { hasText })

async function centreOf(locator: Locator) {
  const box = await locator.boundingBox()
  if (!box) throw new Error('not on the stage')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

/** Finds a message in flight by moving the mouse along its link until the stage reports a hit. */
async function findMessageBetween({ page, node, stageLabels }: Lab, from: string, to: string) {
  const a = await centreOf(node(from))
  const b = await centreOf(node(to))
  const stage = page.getByRole('region', { name: stageLabels.stage })
  for (let fraction = 0.2; fraction < 0.8; fraction += 0.05) {
    const point = { x: a.x + fraction * (b.x - a.x), y: a.y + fraction * (b.y - a.y) }
    await page.mouse.move(point.x, point.y)
    if ((await stage.getAttribute('data-hovered')) === 'message') return point
  }
  throw new Error(`no message from ${from} to ${to}`)
}

test.describe('context menus', () => {
  test('right-clicking a node, a message or the stage lists the possible actions', async ({ page }) => {
    const lab = labOf(page)
    const { labels, node, stage, marker } = lab
    await lab.open(RUN)
    await node('n3').click({ button: 'right' })
    await expect(page.getByRole('menu', { name: /^n3/ })).toBeVisible()
    await menuItem(page, atPlayhead(actionLabels.crash('n3'))).click()
    await expect(marker('crash n3 at 6.007s')).toBeVisible()
    await expect(page.getByRole('menu')).toHaveCount(0)

    await node('n3', 'crashed').click({ button: 'right' })
    await expect(menuItem(page, atPlayhead(actionLabels.restart('n3')))).toBeEnabled()
    await expect(menuItem(page, atPlayhead(actionLabels.pause('n3')))).toHaveCount(0)
    await page.mouse.click(5, 400)
    await expect(page.getByRole('menu')).toHaveCount(0)

    const box = await stage.boundingBox()
    await page.mouse.click((box?.x ?? 0) + 12, (box?.y ?? 0) + (box?.height ?? 0) - 12, { button: 'right' })
    await menuItem(page, atPlayhead(actionLabels.traffic(5))).click()
    await expect(announcement(page, 'Added: traffic ×5 from 6.007\u202fs to 8.007\u202fs')).toBeAttached()

    const message = await findMessageBetween(lab, 'n2', 'n1')
    await page.mouse.click(message.x, message.y, { button: 'right' })
    await expect(page.getByRole('menu', { name: /^AppendEntries from n2 to n1/ })).toBeVisible()
    await menuItem(page, 'More…').click()
    await page
      .getByRole('menuitem', { name: labels.stageActions.delayMessage(labels.format.duration(300_000)) })
      .click()
    await expect(announcement(page, /^Added: message \d+ delayed by 300\sms at 6\.007\ss/)).toBeAttached()
  })

  test('support arrow keys, type-ahead and Escape, on a node, a link and the selected message @exhaustive', async ({
    page,
  }) => {
    const lab = labOf(page)
    const { labels, node, stage, marker } = lab
    await lab.open(RUN)
    await node('n2').focus()
    await page.keyboard.press('a')
    await expect(menuItem(page, atPlayhead(actionLabels.crash('n2')))).toBeFocused()
    await page.keyboard.press('ArrowRight')
    await expect(menuItem(page, atPlayhead(actionLabels.slowBy('n2', 400_000)))).toBeFocused()
    await page.keyboard.press('m')
    await page.keyboard.press('Enter')
    await expect(menuItem(page, labels.stageActions.inspect('n2'))).toBeFocused()
    await page.keyboard.press('ArrowDown')
    await expect(menuItem(page, actionLabels.mark('n2'))).toBeFocused()
    await page.keyboard.press('Escape')
    await expect(node('n2')).toBeFocused()

    await page.keyboard.press('.')
    await page.keyboard.press('Shift+F10')
    await expect(page.getByRole('menu', { name: /^AppendEntries from n2/ })).toBeVisible()
    for (const target of ['menu', 'message'])
      await test.step(`deselect the ${target}`, () => page.keyboard.press('Escape'))

    await stage.getByRole('button', { name: lab.stageLabels.link('n1', 'n2') }).focus()
    await page.keyboard.press('ContextMenu')
    await page.keyboard.type('cu')
    await expect(menuItem(page, atPlayhead(actionLabels.cut('n1', 'n2')))).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(marker('cut n1--n2 from 6.007s')).toBeVisible()
  })

  test('pause playback while they are open @exhaustive', async ({ page }) => {
    const lab = labOf(page)
    const { labels, node, playback } = lab
    await lab.open(RUN)
    await page.keyboard.press('Space')
    await expect(playback.getByRole('button', { name: labels.playback.pause })).toBeVisible()
    await node('n3').click({ button: 'right' })
    await expect(playback.getByRole('button', { name: labels.playback.play, includeHidden: true })).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(playback.getByRole('button', { name: labels.playback.pause })).toBeVisible()
  })
})

test.describe('a message in flight', () => {
  test('is dropped when dragged off its link, unless the drag is cancelled', async ({ page }) => {
    const lab = labOf(page)
    const { labels, playback, marker } = lab
    await lab.open(RUN)
    const { x, y } = await findMessageBetween(lab, 'n2', 'n1')
    const dropHint = page.getByText(actionLabels.releaseToDrop(actionLabels.message('AppendEntries', 'n2', 'n1')))
    for (const cancelDrag of [() => page.keyboard.press('Escape'), () => page.mouse.move(x, y)]) {
      await page.mouse.move(x, y)
      await page.mouse.down()
      await page.mouse.move(x + 30, y + 60)
      await expect(dropHint).toBeVisible()
      await cancelDrag()
      await expect(dropHint).toHaveCount(0)
      await page.mouse.up()
    }
    await expect(playback.getByRole('button', { name: labels.playback.faultCount(0) })).toBeVisible()

    await page.mouse.down()
    await page.mouse.move(x + 30, y + 60)
    await page.mouse.up()
    await expect(marker(/^message \d+ dropped at 6\.007\ss$/)).toBeVisible()
    await expect(announcement(page, /^Added: message \d+ dropped at 6\.007\ss/)).toBeAttached()
  })

  test('gets a delay that grows while the pointer is held down on it', async ({ page }) => {
    const lab = labOf(page)
    await lab.open(RUN)
    const { x, y } = await findMessageBetween(lab, 'n2', 'n1')
    await page.mouse.move(x, y)
    await page.mouse.down()
    await expect(page.getByText(LONG_DELAY)).toBeVisible()
    await page.mouse.up()
    await expect(lab.marker(DELAY_MARKER)).toBeVisible()
  })

  test('can be selected, delayed and dropped with the keyboard @exhaustive', async ({ page }) => {
    const lab = labOf(page)
    const { node, inspector, marker } = lab
    await lab.open(RUN)
    await node('n2').focus()
    await page.keyboard.press('.')
    await expect(page.getByText(/^AppendEntries from n2 to n\d, arriving at .*, 1 of 4$/)).toBeAttached()
    await page.keyboard.press('.')
    await page.keyboard.press(',')
    await expect(inspector.getByRole('heading', { name: /AppendEntries/ })).toBeVisible()
    for (let presses = 0; presses < 3; presses++) await page.keyboard.press('l')
    await expect(marker(/^message \d+ delayed by 300\sms at 6\.007\ss$/)).toBeVisible()
    await page.keyboard.press('z')
    await page.keyboard.press('d')
    await expect(marker(/message \d+ dropped at 6\.007\ss/)).toBeVisible()
    await expect(node('n2')).toBeFocused()
  })
})

test('nodes can be marked by click, drag or keyboard, and crashed or isolated together', async ({ page }) => {
  const lab = labOf(page)
  const { node, stage, marker } = lab
  await lab.open(RUN)
  await node('n4').click({ modifiers: ['Control'] })
  await node('n5').click({ modifiers: ['Shift'] })
  const bar = page.getByRole('group', { name: lab.stageLabels.markedNodes(['n4', 'n5']) })
  await expect(bar).toContainText(lab.stageLabels.marked(2))
  await bar.getByRole('button', { name: lab.stageLabels.tool.crash.name }).click()
  await expect(marker(/crash of n4 at 6\.007\ss.*crash of n5 at 6\.007\ss/)).toBeVisible()
  await expect(bar.getByRole('button', { name: lab.stageLabels.restartMarked })).toBeVisible()
  await bar.getByRole('button', { name: lab.stageLabels.unmark }).click()
  await expect(bar).toHaveCount(0)

  const box = await stage.boundingBox()
  const n1 = await centreOf(node('n1'))
  const n5 = await centreOf(node('n5'))
  await page.mouse.move((box?.x ?? 0) + 6, n1.y - 40)
  await page.mouse.down()
  await page.mouse.move(n1.x + 20, n5.y + 30, { steps: 3 })
  await page.mouse.up()
  await expect(page.getByRole('group', { name: lab.stageLabels.markedNodes(['n1', 'n5']) })).toBeVisible()

  await node('n5').focus()
  await page.keyboard.press('m')
  await page.keyboard.press('i')
  await expect(marker(/partition n1 \| .* at 6\.007\ss/)).toBeVisible()
})

test('a tool previews its action on hover, on focus and for screen readers @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  const { node, stage } = lab
  await lab.open(`${RUN}&do=cut+n1--n2+from+5s`)
  await lab.tool('crash').click()
  await node('n3').hover()
  await expect(page.getByText(atPlayhead(actionLabels.crash('n3')))).toHaveCount(1)
  await node('n3').click()
  await expect(node('n3', 'crashed')).toBeVisible()
  // It stays out of the way until the pointer moves again.
  await expect(page.getByText(atPlayhead(actionLabels.restart('n3')))).toHaveCount(0)
  await node('n3').hover()
  await expect(page.getByText(atPlayhead(actionLabels.restart('n3')))).toHaveCount(1)

  await lab.tool('cut').click()
  const link = stage.getByRole('button', { name: lab.stageLabels.link('n1', 'n2') })
  await page.keyboard.press('Tab')
  await link.focus()
  await expect(link).toHaveAccessibleDescription(actionLabels.endCut('n1', 'n2'))
  await expect(page.getByText(atPlayhead(actionLabels.endCut('n1', 'n2'))).first()).toBeVisible()
})

test('“What you did” confirms an edit and can undo it, so there is no toast', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(RUN)
  await lab.node('n3').press('c')
  await expect(announcement(page, 'Added: crash of n3 at 6.007\u202fs')).toBeAttached()
  // One reading, since a toast would go away by itself.
  expect(await lastEditToast(lab).count()).toBe(0)
  await lab.node('n4').press('c')
  await lab.changes.getByRole('button', { name: lab.labels.playback.undo }).press('Enter')
  await expect(lab.changes.getByRole('listitem')).toHaveText([/^Crash n3 6\ss$/])
})

test('without that list, every edit is confirmed in a toast that can undo it', async ({ page }) => {
  const lab = labOf(page)
  const { labels, node, inspector, marker } = lab
  await lab.open(RUN)
  await lab.showPanel('stories')
  await node('n3').click()
  await inspector.getByRole('button', { name: labels.actions.crash }).click()
  const crash = 'crash of n3 at 6.007\u202fs'
  await expect(lastEditToast(lab)).toContainText(labels.stageActions.edits.added(crash))
  await marker('crash n3 at 6.007s').focus()
  await page.keyboard.press('Delete')
  await expect(lastEditToast(lab)).toContainText(labels.stageActions.edits.removed(crash))
  await lastEditToast(lab).getByRole('button', { name: labels.playback.undo }).click()
  await expect(marker('crash n3 at 6.007s')).toBeVisible()
  await expect(lastEditToast(lab)).toContainText(labels.stageActions.edits.undone(crash))
  await page.keyboard.press('z')
  await node('n4').press('c')
  const secondCrash = labels.stageActions.edits.added('crash of n4 at 6.007\u202fs')
  await expect(lastEditToast(lab)).toContainText(secondCrash)
  await expect(page.locator('[aria-live]', { hasText: secondCrash })).toBeAttached()
})

test.describe('on a phone with touch (390 × 844)', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a long press opens the menu, a touch previews the tool’s action, and a drag marks nodes', async ({ page }) => {
    const lab = labOf(page)
    const { node, stage, marker } = lab
    await lab.open(RUN)
    const finger = await createFinger(page)
    await finger.down(await centreOf(node('n3')))
    await expect(page.getByRole('menu', { name: /^n3/ })).toBeInViewport({ ratio: 0.99 })
    await finger.up()
    await menuItem(page, atPlayhead(actionLabels.crash('n3'))).tap()
    await expect(marker('crash n3 at 6.007s')).toBeVisible()

    await lab.tool('crash').tap()
    await finger.down(await centreOf(node('n4')))
    await expect(page.getByText(atPlayhead(actionLabels.crash('n4')))).toHaveCount(1)
    await finger.up()
    await lab.tool('select').tap()

    const box = await stage.boundingBox()
    await finger.down({ x: (box?.x ?? 0) + 6, y: (await centreOf(node('n1'))).y - 40 })
    await finger.move(await centreOf(node('n1')))
    const n5 = await centreOf(node('n5'))
    await finger.move({ x: n5.x + 20, y: n5.y + 20 })
    await finger.up()
    await expect(page.getByRole('group', { name: lab.stageLabels.markedNodes(['n5']) })).toBeInViewport({ ratio: 0.99 })
  })

  test('a message can be held to delay it, or dragged to drop it @exhaustive', async ({ page }) => {
    const lab = labOf(page)
    await lab.open(RUN)
    const finger = await createFinger(page)
    const message = await findMessageBetween(lab, 'n2', 'n1')
    await finger.down(message)
    await expect(page.getByText(LONG_DELAY)).toBeVisible()
    await finger.up()
    await expect(lab.marker(DELAY_MARKER)).toBeVisible()
    await finger.down(message)
    await finger.move({ x: message.x - 30, y: message.y + 50 })
    await finger.up()
    await expect(lab.marker(/message \d+ dropped at 6\.007\ss/)).toBeVisible()
  })
})
