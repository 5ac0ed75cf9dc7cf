// CAP's opening asks the user to heal the network, so whatever shows the partition offers that first.

import type { Locator, Page } from '@playwright/test'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

async function openAtPause(page: Page) {
  const lab = labOf(page)
  await page.goto('./#/cap?situation=both-choices&at=1790ms')
  await lab.waitForSimulation()
  const links = page.getByRole('button', { name: /Amiens.*Brest, .*partition/ })
  await expect(links).toHaveCount(2)
  return { ...lab, links, firstItem: page.getByRole('menuitem').first() }
}

/** Returns a point of the tear, `above` px from the middle of the link that it severs. */
function pointOnTear(link: Locator, above: number): Promise<[number, number]> {
  return link.evaluate((element, above) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return [x + width / 2, y + height / 2 - above] as [number, number]
  }, above)
}

async function expectToHeal(control: Locator): Promise<void> {
  await expect(control).toHaveAccessibleName(/^Heal the network/)
  await control.press('Enter')
  await expect(control.page()).toHaveURL(/heal\+at/)
  await expect(control.page().getByRole('button', { name: /Amiens.*Brest, .*partition/ })).toHaveCount(0)
}

test('a severed link offers Heal first, in its menu and in the inspector', async ({ page }) => {
  const { links, firstItem, inspector, labels } = await openAtPause(page)
  await links.first().press('Shift+F10')
  await expect(firstItem).toHaveText('Heal the network')
  await page.keyboard.press('Escape')
  await links.last().press('Enter')
  await expectToHeal(inspector.getByRole('region', { name: labels.inspector.actions }).getByRole('button').first())
})

for (const view of sample(['overview', 'topology'] as const))
  test(`a click on the tear offers it in the ${view}`, async ({ page }) => {
    const lab = await openAtPause(page)
    await lab.showView(view)
    await expect(view === 'topology' ? lab.stage : lab.pictureParts).toHaveCount(2)
    await page.mouse.click(...(await pointOnTear(lab.links.last(), view === 'topology' ? 0 : 35)))
    await expectToHeal(lab.firstItem)
  })

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a tap on the tear offers it @exhaustive', async ({ page }) => {
    const { links, firstItem } = await openAtPause(page)
    await page.touchscreen.tap(...(await pointOnTear(links.first(), 28)))
    await expectToHeal(firstItem)
  })
})
