// Acting never moves or hides the picture: on a phone, in a narrow embed, in a challenge and in a task.
import type { Locator, Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { challengeTexts } from '../../../src/app/learn/challenges/texts.ts'
import { registry } from '../../../src/patterns/registry.ts'
import { sample } from '../../tools/level.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
const SCREENS = [
  { name: 'in an embed of 360 px', query: '?embed', options: { ...PHONE, viewport: { width: 360, height: 600 } } },
  { name: 'on a phone', query: '', options: PHONE },
  { name: 'on a phone held sideways', query: '', options: { ...PHONE, viewport: { width: 844, height: 390 } } },
]
/** Kafka comes first because its picture has a wide and a tall layout of similar sizes. */
const LABS = [...new Set(['partitioned-log', ...registry.map(({ id }) => id)])]

async function visit(page: Page, address: string) {
  const lab = labOf(page)
  await page.goto(`./${address}`)
  await lab.waitForSimulation()
  await page.evaluate(() => document.fonts.ready)
  const nodes = lab.pictureParts.locator('[data-node]')
  const menuItem = (name: string | RegExp) => page.getByRole('menuitem', { name })
  const readPicture = async () => ({ area: await lab.drawing.boundingBox(), nodes: await nodes.evaluateAll(readNodes) })
  const before = await readPicture()
  return {
    ...lab,
    nodes,
    menuItem,
    strip: page.getByRole('region', { name: statusTexts.en.title }),
    answer: page.locator('[data-level][aria-busy=false]'),
    expectSamePicture: (moment: string) => expect.poll(readPicture, moment).toEqual(before),
    async choose(node: Locator, action: RegExp) {
      await node.locator('rect').first().tap({ force: true })
      await menuItem(action).tap()
      await expect(page.getByRole('menu')).toHaveCount(0)
    },
  }
}

/** Runs in the page. Gives the centre of each node, and whether anything outside the picture lies over it. */
function readNodes(nodes: Element[]): string[] {
  return nodes.map((node) => {
    const { x, y, width, height } = (node.firstElementChild as Element).getBoundingClientRect()
    const centre = [x + width / 2, y + height / 2] as const
    const isVisible = Boolean(document.elementFromPoint(...centre)?.closest('[data-stage]'))
    return `${node.getAttribute('data-node')} at ${centre.map(Math.round)}, ${isVisible ? 'visible' : 'hidden'}`
  })
}

for (const { name, query, options } of sample(SCREENS)) {
  test.describe(name, () => {
    test.use(options)

    for (const id of sample(LABS)) {
      test(`${id}: the nodes stay in place through a fault, its answer and a repair`, async ({ page }) => {
        const lab = await visit(page, `${query}#/${id}?situation=your-turn&at=2s`)
        expect((await lab.nodes.evaluateAll(readNodes)).join()).not.toContain('hidden')
        const running = lab.nodes.and(page.locator('[data-status=up]'))
        const target = await running.nth(Math.floor((await running.count()) / 2)).getAttribute('data-node')
        const node = lab.nodes.and(page.locator(`[data-node="${target}"]`))

        await lab.choose(node, /^Crash/)
        await expect(node).toHaveAttribute('data-status', 'crashed')
        await lab.expectSamePicture('after the fault')
        await lab.seek('end')
        await expect(lab.answer).toBeInViewport({ ratio: 1 })
        await lab.expectSamePicture('with its answer')

        await lab.seek(7)
        await lab.choose(node, /^Restart/)
        await expect(node).not.toHaveAttribute('data-status', 'crashed')
        await lab.seek('end')
        await expect(lab.answer).toBeInViewport({ ratio: 1 })
        await lab.expectSamePicture('after the repair')
      })
    }
  })
}

test.describe('on a phone', () => {
  test.use(PHONE)

  test('one strip suggests, answers and repairs, and a small menu has the usual faults', async ({ page }) => {
    const lab = await visit(page, '#/consensus?situation=your-turn&at=2s')
    const node = (id: string) => lab.pictureParts.getByRole('button', { name: new RegExp(`^${id}, `) })
    await expect(page.getByText(/^Crash the leader, then/)).toBeInViewport({ ratio: 1 })

    await node('s1').tap()
    await expect(page.getByRole('menuitem')).toHaveText([/^Crash/, /^Slow/, /^Pause/, /^Isolate/, 'More…'])
    const [nodeBox, menuBox] = [await node('s1').boundingBox(), await page.getByRole('menu').boundingBox()]
    expect(menuBox?.y).toBeGreaterThan((nodeBox?.y ?? Infinity) + (nodeBox?.height ?? 0))
    await audit(page, 'the small menu')
    await lab.menuItem('Isolate s1').tap()
    await expect(lab.strip).toContainText(/Working|Degraded/)
    await node('s1').tap()
    await expect(page.getByRole('menuitem')).toHaveText(['Heal the network', /^Crash/, 'More…'])
    await page.keyboard.press('Escape')
    await lab.strip.getByRole('button', { name: lab.labels.playback.undo }).tap()
    await expect(page.getByText(/^Crash the leader, then/)).toBeVisible()

    for (const id of ['s1', 's2', 's3']) await lab.choose(node(id), /^Crash/)
    await lab.seek(9)
    await expect(lab.strip.getByText(/2 of 5 servers/)).toBeInViewport({ ratio: 1 })
    await lab.strip.getByRole('button', { name: /^Restart/ }).tap()
    await expect(page).toHaveURL(/restart/)
    await lab.pause()
    await lab.seek('end')
    await expect(lab.strip.getByRole('heading', { level: 3 })).toHaveText('Working')
    await lab.expectSamePicture('after the next step')
  })

  test('a conclusion and a violation leave the picture in place @exhaustive', async ({ page }) => {
    const lab = await visit(page, '#/leader-election?situation=first-election&at=3.45s')
    await page.getByRole('button', { name: /^Play\b/ }).tap()
    await expect(page.getByRole('main').getByRole('button', { name: 'Replay' })).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('button', { name: 'Show me' })).toBeInViewport({ ratio: 1 })
    await lab.expectSamePicture('with the conclusion')

    await page.goto('about:blank')
    const broken = await visit(page, '#/retry?challenge=done-twice&do=slow+service+%2B1s+at+1s&at=1ms')
    await page.getByRole('button', { name: challengeTexts.en.skip }).tap()
    await expect(page.getByRole('main').getByRole('button', { name: 'Why?' })).toBeInViewport({ ratio: 1 })
    await broken.expectSamePicture('with the violation')
  })

  test('a challenge lists only what it allows, and its verdict leaves the picture in place @exhaustive', async ({
    page,
  }) => {
    const lab = await visit(page, '#/monolith-to-microservices?challenge=single-point')
    const task = page.getByRole('region', { name: challengeTexts.en.challenge })
    const node = lab.nodes.and(page.locator('[data-node="p2"]'))
    await expect(task.getByText('One fault: crash')).toBeInViewport({ ratio: 1 })
    await node.tap()
    await expect(page.getByRole('menuitem')).toHaveText([/^Crash/, 'More…'])
    await lab.menuItem('More…').tap()
    await expect(page.getByRole('menuitem')).toHaveText([/^Inspect/, /^Mark/])
    await page.keyboard.press('Escape')

    await lab.choose(node, /^Crash/)
    await task.getByRole('button', { name: challengeTexts.en.skip }).tap()
    await expect(task.getByRole('button', { name: challengeTexts.en.tryAgain })).toBeInViewport({ ratio: 1 })
    await lab.expectSamePicture('with the verdict')
    await audit(page, 'a challenge on a phone')
    await lab.choose(node, /^Restart/)
    await lab.expectSamePicture('after the repair')

    await expect(page.getByRole('group', { name: lab.labels.stageActions.lastEdit })).toBeHidden()
    await task.getByRole('button', { name: lab.labels.playback.undo }).tap()
    await expect(page).not.toHaveURL(/restart/)
  })

  test('a task’s picture is above its settings, and keeps its layout when one changes @exhaustive', async ({
    page,
  }) => {
    const lab = await visit(page, '#/retry?challenge=calm-the-storm')
    const task = page.getByRole('region', { name: challengeTexts.en.task })
    const [picture, title] = [await lab.drawing.boundingBox(), await task.getByText(/^How could this/).boundingBox()]
    expect(title?.y).toBeGreaterThanOrEqual((picture?.y ?? Infinity) + (picture?.height ?? 0))
    await task.getByRole('checkbox', { name: 'Retry budget' }).tap()
    await expect(task.getByRole('status')).toContainText(/Play your attempt|olved/)
    await task.getByText(/^How could this retry storm/).tap()
    await lab.expectSamePicture('after the change')
  })
})
