// The main user journey in both languages, from a first visit to a shared link that somebody else opens.
import { adjustTexts } from '../../src/app/lab/faults/adjust/texts.ts'
import { faultTexts } from '../../src/app/lab/faults/texts.ts'
import { sample } from '../tools/level.ts'
import { expect, test, withMotion } from './support/fixtures.ts'
import { type Lab, labOf } from './support/lab.ts'

test.use(withMotion)

for (const language of sample(['en', 'fr'] as const)) {
  test.describe(language, () => {
    test.use({ locale: language })

    test('watch an election, draw a partition, compare variants, move the partition and share the run', async ({
      page,
      visitor,
    }) => {
      const lab = labOf(page, language)
      const { labels, playback, timeline, inspector } = lab

      await test.step('open a running election from the start page', async () => {
        await page.goto('.')
        await page.getByRole('link', { name: /^(Leader election|Élection de leader)/ }).click()
        await expect(playback.getByRole('button', { name: labels.playback.pause })).toBeVisible()
        await expect(lab.leaders()).toHaveCount(1)
      })

      await test.step('Bully: a line drawn across the stage cuts off n4 and n5, which leaves two leaders', async () => {
        await lab.open('#/leader-election?seed=1')
        await lab.pause()
        await lab.selectVariant('Bully')
        await lab.waitForSimulation()
        await lab.seek(1)
        await expect(lab.node('n5', 'leader')).toBeVisible()
        await drawPartition(lab)
        await expect(lab.marker(/^partition .*n4, n5/)).toBeVisible()
        await lab.waitForSimulation()
        await lab.seek(3)
        await expect(lab.node('n5', 'leader')).toBeVisible()
        await expect(lab.leaders()).toHaveCount(2)
        await expect(inspector.getByRole('button', { name: /^Viol/ })).toBeVisible()
        await expect(lab.marker(/^Viol/)).toBeVisible()
      })

      await test.step('Raft: the same partition never gives two leaders in one term', async () => {
        await lab.selectVariant('Raft')
        await lab.waitForSimulation()
        await expect(lab.marker(/^partition .*n4, n5/)).toBeVisible()
        await lab.seek(9)
        await expect(lab.tab('claims')).toHaveAttribute('aria-selected', 'true')
        await expect(inspector.getByRole('button', { name: /^Viol/ })).toHaveCount(0)
        await expect(lab.marker(/^Viol/)).toHaveCount(0)
      })

      await test.step('scrub back with the pointer', async () => {
        const box = await boxOf(timeline)
        await page.mouse.move(box.x + box.width * 0.8, box.y + box.height * 0.5)
        await page.mouse.down()
        await page.mouse.move(box.x + box.width * 0.2, box.y + box.height * 0.5, { steps: 5 })
        await page.mouse.up()
        await expect.poll(async () => Number(await lab.playhead.inputValue())).toBeLessThan(2_000_000)
      })

      await test.step('move the partition by dragging it, then by editing its line', async () => {
        const before = await partitionMarkerName(lab)
        const markerBox = await boxOf(lab.marker(before))
        await page.mouse.move(markerBox.x + 9, markerBox.y + 9)
        await page.mouse.down()
        await page.mouse.move(markerBox.x + 120, markerBox.y + 9, { steps: 5 })
        await page.mouse.up()
        await expect.poll(() => partitionMarkerName(lab)).not.toBe(before)
        await lab.marker(/^partition/).dblclick()
        await expect(lab.dialog.getByRole('textbox', { name: adjustTexts[language].start })).toBeFocused()
        await page.keyboard.press('Escape')
        await page.keyboard.press('f')
        const line = lab.dialog.getByRole('textbox', { name: faultTexts[language].line(1) })
        await line.fill('partition n4,n5 | n1,n2,n3,client at 600ms')
        await line.press('Enter')
        await page.keyboard.press('Escape')
        await expect(lab.marker('partition n4,n5 | n1,n2,n3,client at 600ms')).toBeVisible()
      })

      await test.step('another visitor opens the link and sees the same run', async () => {
        await lab.waitForSimulation()
        const { link, hash } = await lab.readShareDialog({ opensPaused: true })
        const visitorLab = labOf(visitor, language)
        await visitor.goto(link)
        await visitorLab.waitForSimulation()
        await visitorLab.showView('topology')
        await expect(visitor.getByRole('region', { name: labels.playback.label }).getByRole('timer')).toHaveText(
          (await playback.getByRole('timer').textContent()) ?? '',
        )
        expect((await visitorLab.readShareDialog()).hash).toBe(hash)
        for (const seconds of [0.5, 1.5, 7]) {
          await lab.seek(seconds)
          await visitorLab.seek(seconds)
          expect(await visitorLab.describeStage()).toBe(await lab.describeStage())
        }
      })
    })
  })
}

/** Draws a vertical line that separates n4 and n5, on the left, from the other nodes. */
async function drawPartition(lab: Lab): Promise<void> {
  const { page, node, stage } = lab
  await lab.selectTool('partition')
  const area = await boxOf(stage)
  const left = await boxOf(node('n4'))
  const right = await boxOf(node('n1'))
  const x = (left.x + left.width + right.x) / 2
  await page.mouse.move(x, area.y + 12)
  await page.mouse.down()
  await page.mouse.move(x, area.y + area.height * 0.4, { steps: 8 })
  await page.mouse.move(x, area.y + area.height * 0.78, { steps: 8 })
  await page.mouse.up()
  await lab.tool('select').click()
}

async function boxOf(locator: Lab['stage']) {
  const box = await locator.boundingBox()
  if (!box) throw new Error('Not on the page.')
  return box
}

async function partitionMarkerName({ marker }: Lab): Promise<string> {
  return (await marker(/^partition/).getAttribute('aria-label')) ?? ''
}
