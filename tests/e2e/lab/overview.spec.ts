// The Overview, which every lab opens on: faults injected on the nodes and links of a picture.
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'

const pictureButton = (lab: Lab, name: RegExp) => lab.pictureParts.getByRole('button', { name })

test('a lab opens on its picture, and a node in the picture takes faults', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('./#/consensus?until=5s&at=1s')
  await lab.waitForSimulation()

  await test.step('with the mouse', async () => {
    await lab.tool('crash').click()
    await pictureButton(lab, /^s3, /).click()
    await expect(pictureButton(lab, /^s3, crashed/)).toBeVisible()
  })

  await test.step('with the keyboard', async () => {
    await pictureButton(lab, /^s4, /).focus()
    await page.keyboard.press('p')
    await expect(pictureButton(lab, /^s4, .*paused/)).toBeVisible()
  })

  await test.step('from the context menu', async () => {
    await pictureButton(lab, /^s5, /).click({ button: 'right' })
    await page.getByRole('menuitem', { name: /^Crash s5/ }).click()
    await expect(pictureButton(lab, /^s5, crashed/)).toBeVisible()
  })

  await lab.showView('topology')
  for (const id of ['s3', 's5']) await expect(lab.node(id, 'crashed')).toBeVisible()
})

test('a picture’s links can be cut from the keyboard @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/timeout?at=1s', 'overview')
  await expect(lab.stage).toHaveCount(0)
  await pictureButton(lab, /^Client, /).press('ArrowDown')
  await page.keyboard.press('x')
  await expect(pictureButton(lab, /Client – Shop, cut/)).toBeFocused()
})

test('a crowd takes faults on its peers and on its undrawn links @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/peer-to-peer?at=1s', 'overview')
  await lab.tool('crash').click()
  await pictureButton(lab, /^n20, /).click()
  await expect(pictureButton(lab, /^n20, crashed/)).toBeVisible()

  await lab.tool('pause').click()
  await pictureButton(lab, /^n21, /).click()
  await expect(pictureButton(lab, /^n21, paused/)).toBeVisible()

  await pictureButton(lab, /n1 – /).first().press('x')
  await expect(pictureButton(lab, /n1 – n\d+, cut/)).toHaveCount(1)

  await lab.tool('partition').click()
  // The tool's drawing surface covers the peers, and receives the click.
  await pictureButton(lab, /^n5, /).click({ force: true })
  await expect(pictureButton(lab, /^n5, /)).toHaveAttribute('data-marked', 'true')
  await pictureButton(lab, /^n5, /).press('i')
  await expect(pictureButton(lab, /n1 – n5, partition/)).toBeAttached()
})

test('a crashed server is no longer shown as crashed once it has been removed @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await page.goto('./#/consensus?situation=replace-dead-server&at=3.5s')
  await lab.waitForSimulation()
  await expect(pictureButton(lab, /^s3, removed/)).toBeVisible()
  await lab.showView('topology')
  await expect(lab.node('s1', 'crashed')).toBeVisible()
  await expect(lab.node('s3', 'removed')).toBeVisible()
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('the picture fits, and the timeline unfolds on request @exhaustive', async ({ page }) => {
    const lab = labOf(page)
    await page.goto('./#/saga?at=1s')
    await expect(lab.pictureParts).toBeInViewport({ ratio: 0.99 })
    const lane = lab.timeline.getByText('Orchestrator', { exact: true })
    await expect(lab.timeline).toBeInViewport()
    await expect(lane).toHaveCount(0)
    await page.getByRole('button', { name: lab.labels.panels.timeline, expanded: false }).tap()
    await expect(lane).toBeInViewport()
  })
})
