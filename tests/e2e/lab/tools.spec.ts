// What the fault tools do to a node, and what they answer where they can do nothing.

import type { Page } from '@playwright/test'
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'

const RAFT = '#/consensus?seed=1&until=20s'

async function openAt3s(page: Page, hash: string): Promise<Lab> {
  const lab = labOf(page)
  await lab.open(hash)
  await lab.pause()
  await lab.seek(3)
  return lab
}

const linesIn = (page: Page) => () => new URLSearchParams(page.url().split('?').at(-1)).getAll('do')

test('Slow is in the first row, shows one badge on its node, and ends at a second click', async ({ page }) => {
  const lab = await openAt3s(page, RAFT)
  await lab.tool('slow').click()
  await lab.node('s1').click()
  await expect(lab.marker('delay +400ms on s1->* from 3s')).toHaveAccessibleName(/^slowdown of s1/)
  await lab.seek(4)
  await expect(lab.stage.getByRole('button', { name: /\+400/ })).toHaveAccessibleName(/^s1, .*slow \+400/)
  await lab.node('s1').press('Enter')
  await expect.poll(linesIn(page)).toEqual(['delay +400ms on s1->* from 3s to 4s'])
})

test('loss on a node lasts until the network is healed', async ({ page }) => {
  const lab = await openAt3s(page, RAFT)
  await lab.selectTool('drop')
  await lab.node('s2').click()
  await expect.poll(linesIn(page)).toEqual(['drop 30% on s2--* from 3s'])
  await lab.seek(9)
  await expect(lab.node('s2', '30% loss')).toBeVisible()
  await lab.selectTool('heal')
  await expect.poll(linesIn(page)).toEqual(['drop 30% on s2--* from 3s to 9s'])
})

test('losing a disk is one step, and a restart by hand replaces the pending one', async ({ page }) => {
  const lab = await openAt3s(page, RAFT)
  const damage = ['disk lose s2 at 3s', 'crash s2 at 3s']
  await lab.selectTool('disk')
  await lab.node('s2').click()
  await expect.poll(linesIn(page)).toEqual([...damage, 'restart s2 at 4s'])
  await expect(page.getByRole('region', { name: 'What you did' }).getByRole('listitem')).toHaveText([
    /Disk wiped on s2/,
  ])
  await lab.seek(3.5)
  await lab.node('s2', 'crashed').press('r')
  await expect.poll(linesIn(page)).toEqual([...damage, 'restart s2 at 3.5s'])
  await expect(lab.notices.getByRole('alert')).toHaveCount(0)
  await page.keyboard.press('z')
  await page.keyboard.press('z')
  await expect.poll(linesIn(page)).toEqual([])

  await lab.seek(19.5)
  await lab.node('s2').click()
  await expect.poll(linesIn(page)).toContain('restart s2 at 20.5s')
})

test('a tool that can affect no node is not offered, and another says why it leaves a node alone', async ({ page }) => {
  const lab = await openAt3s(page, RAFT)
  await page.getByRole('toolbar').getByRole('button', { expanded: false }).click()
  await expect(lab.tool('disk')).toBeVisible()
  await expect(lab.tool('fail')).toHaveCount(0)
  await lab.tool('disk').click()
  await lab.node('client').click()
  await expect(lab.notices.getByText('Client 1 keeps nothing on disk.')).toBeVisible()
  expect(linesIn(page)()).toEqual([])
})

test.describe('on a phone, in French', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, locale: 'fr' })

  test('a long status and its repair leave the tools uncovered @exhaustive', async ({ page }) => {
    await page.goto('./#/saga?situation=your-turn&at=2s')
    const lab = labOf(page, 'fr')
    await lab.selectTool('delay')
    await lab.pictureParts.getByRole('button', { name: /^Paiement/ }).tap()
    await expect(page.getByRole('button', { name: 'Mettre fin au retard' })).toBeInViewport({ ratio: 1 })
    const tools = await lab.tool('crash').boundingBox()
    const status = await page.locator('[data-unfolded]').boundingBox()
    expect(status?.y).toBeGreaterThanOrEqual((tools?.y ?? 0) + (tools?.height ?? 0))
  })
})
