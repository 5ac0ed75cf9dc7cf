// What the learner does by hand in the patterns on replication: drawing the cut of CAP, deciding a conflict.
import { expect, test } from './fixtures.ts'
import { studioOf } from './studio.ts'

test('a cut drawn between the cash machines gives each side its row in the table', async ({ page }) => {
  const studio = studioOf(page)
  await studio.open('#/cap?until=20s&at=3s&end')
  await studio.tool('partition').click()
  const [a, b] = [await studio.node('a').boundingBox(), await studio.node('b').boundingBox()]
  if (!a || !b) throw new Error('the machines are not drawn')
  const x = (a.x + a.width + b.x) / 2
  await page.mouse.move(x, a.y - 30)
  await page.mouse.down()
  await page.mouse.move(x, a.y + a.height + 30, { steps: 8 })
  await page.mouse.up()
  await studio.seek('end')
  await expect(page.getByRole('img', { name: /side of a: answered ✓.*side of b: answered ✗ 0 of/ })).toBeVisible()
})

test('the name that the learner picks in one city is the name in both', async ({ page }) => {
  const studio = studioOf(page)
  await page.goto('./#/multi-leader?story=two-may-write&step=6')
  await expect(page.getByText(/^Without clocks/).first()).toBeVisible()
  await page.getByRole('button', { name: 'Take the controls' }).click()
  await studio.node('lyon', 'has several versions').click()
  await studio.inspector.getByRole('button', { name: 'Keep “Red shoes”' }).click()
  await studio.seek('end')
  for (const city of ['lyon', 'oslo']) await expect(studio.node(city, 'name Red shoes')).toBeVisible()
})
