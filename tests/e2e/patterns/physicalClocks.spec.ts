// Moving a clock in a picture adds a skew fault to the run.
import type { Locator } from '@playwright/test'
import { audit } from '../support/audit.ts'
import { createFinger } from '../support/finger.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test.use({ hasTouch: true })

async function centreOf(handle: Locator) {
  await handle.hover()
  const { x = 0, y = 0, width = 0, height = 0 } = (await handle.boundingBox()) ?? {}
  return { x: x + width / 2, y: y + height / 2 }
}

test('a clock can be moved by mouse, finger or keyboard, and the link keeps the fault', async ({ page }) => {
  await page.goto('./#/physical-clocks?variant=ntp&seed=1&until=6s&target=1000&at=2s')
  await labOf(page).waitForSimulation()
  const clock = (client: number) => page.getByRole('spinbutton', { name: `Skew of Client ${client}’s clock` })

  const first = await centreOf(clock(1))
  await page.mouse.down()
  await page.mouse.move(first.x, first.y + 20)
  await expect(page.getByText(/^Move Client 1’s clock back by/)).toBeVisible()
  await page.keyboard.press('Escape')
  await page.mouse.up()
  await expect(clock(1)).toHaveAttribute('aria-valuenow', '0')

  await centreOf(clock(1))
  await page.mouse.down()
  await page.mouse.move(first.x, first.y - 12)
  await page.mouse.up()
  await expect(clock(1)).toHaveAttribute('aria-valuenow', /^[1-9]\d*0$/)
  // The clock is now drawn where it was dropped.
  await expect.poll(async () => Math.abs((await centreOf(clock(1))).y - (first.y - 12))).toBeLessThan(3)

  const second = await centreOf(clock(2))
  const finger = await createFinger(page)
  await finger.down(second)
  await finger.move({ x: second.x, y: second.y - 20 })
  await finger.up()
  await expect(clock(2)).toHaveAttribute('aria-valuenow', /^[1-9]\d*0$/)

  await clock(3).press('ArrowDown')
  await expect(clock(3)).toHaveAttribute('aria-valuenow', '-100')
  await expect(page).toHaveURL(/skew\+n3\+-100ms\+at\+2\.000001s/)
  await audit(page, 'moved clocks')
})
