// Sending a request that takes arguments, from the inspector, the context menu and the command palette.

import type { Page } from '@playwright/test'
import { HALO } from '../../../src/drawing/canvas/style.ts'
import { sample } from '../../tools/level.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

const QUIET_RUN = 'seed=1&until=4s&requestRate=0&at=1s'

const requestLine = (page: Page) => page.getByRole('note', { name: 'Your request' })

test('a transfer is sent from the inspector, to one of the other banks', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(`#/distributed-snapshot?${QUIET_RUN}`)
  await lab.node('n2').click()
  const button = lab.inspector.getByRole('button', { name: 'Transfer money…' })
  await button.press('Enter')

  const recipient = lab.dialog.getByRole('combobox', { name: 'To' })
  await expect(recipient).toBeFocused()
  await expect(recipient.getByRole('option')).toHaveText(['Bank A', 'Bank C'])
  await recipient.selectOption('Bank C')
  await page.keyboard.press('Tab')
  await page.keyboard.type('25')
  await page.keyboard.press('Enter')

  await expect(lab.marker(/^Bank B: Transfer money, to Bank C, amount 25/)).toBeVisible()
  await expect(button).toBeFocused()
})

test('an order is placed from the context menu, without the fields that are left empty @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  await lab.open(`#/transactional-outbox?${QUIET_RUN}`)
  await lab.node('client').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'More…' }).click()
  await page.getByRole('menuitem', { name: /Place an order…/ }).click()
  await lab.dialog.getByRole('textbox', { name: 'ID' }).fill('7')
  await lab.dialog.getByRole('checkbox', { name: 'With rollback' }).check()
  await audit(page, 'request', 'dialog')
  await lab.dialog.getByRole('button', { name: 'Send' }).click()

  await expect(lab.marker(/^Client: Place an order, ID 7, with rollback/)).toBeVisible()
})

test('a value is proposed from the command palette @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(`#/paxos?${QUIET_RUN}`)
  await page.keyboard.press('Control+k')
  await lab.dialog.getByRole('combobox').fill('propose p2')
  await lab.dialog.getByRole('option', { name: /^Propose…: Proposer 2/ }).click()
  await expect(lab.dialog.getByRole('textbox', { name: 'Value' })).toBeFocused()
  await page.keyboard.type('blue')
  await page.keyboard.press('Enter')

  await expect(lab.marker(/^Proposer 2: Propose, value blue/)).toBeVisible()
})

test('a write takes a key, which must be a name that a link can hold @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(`#/consensus?${QUIET_RUN}`)
  await lab.node('client').click()
  await lab.inspector.getByRole('button', { name: 'Write a value…' }).click()
  const key = lab.dialog.getByRole('textbox', { name: 'Key' })

  await key.fill('my key')
  await key.press('Enter')
  await expect(key).toHaveJSProperty('validity.patternMismatch', true)

  await key.fill('my-key')
  await key.press('Enter')
  await expect(lab.marker(/Write a value, my-key=7/)).toBeVisible()
})

test('a request at the end extends the run, and one undo restores it @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/distributed-snapshot?seed=1&until=3s&requestRate=0&at=3s')
  await lab.node('n1').click()
  await lab.inspector.getByRole('button', { name: 'Take a snapshot' }).click()

  await expect(page.locator('[aria-live]', { hasText: /^Added: .*Take a snapshot at 3\ss$/ })).toBeAttached()
  await expect(lab.playhead).toHaveAttribute('max', '6000000')
  await page.keyboard.press('Control+z')
  await expect(lab.playhead).toHaveAttribute('max', '3000000')
  await expect(lab.marker(/Take a snapshot/)).toHaveCount(0)
})

test('a request typed for a crashed node is added with a warning @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(`#/paxos?${QUIET_RUN}`)
  for (const line of ['crash p2 at 750ms', 'ask p2 propose value=Q at 800ms']) {
    await page.keyboard.press('Control+k')
    await lab.dialog.getByRole('combobox').fill(line)
    await lab.dialog.getByRole('option', { name: /^Add/ }).click()
    await expect(lab.marker(line)).toBeAttached()
  }

  await expect(lab.notices).toContainText('“Proposer 2” is down at 0.8 s, so this request is not sent.')
})

test('playback waits while the form is open, and the request is sent at the time that it shows', async ({ page }) => {
  const lab = labOf(page)
  await page.clock.install()
  await lab.open('#/paxos?seed=1&until=600s&requestRate=0&at=1s')
  // At the lowest speed, the run cannot end during the test.
  await lab.showSpeed()
  await lab.speed.press('Home')
  await lab.speed.press('Escape')
  await lab.node('p2').press('Enter')
  await lab.playback.getByRole('button', { name: lab.labels.playback.play }).click()
  await lab.inspector.getByRole('button', { name: 'Propose…' }).click()
  const help = await lab.dialog.getByText(/^Proposer 2 will send this request at /).textContent()
  const shownSeconds = / at ([\d.]+)\ss/.exec(help ?? '')?.[1]
  const clock = lab.playback.getByRole('timer')
  const secondsSinceOpened = async () => Number.parseFloat((await clock.textContent()) ?? '') - Number(shownSeconds)

  // This would play 20 ms of the run. The clock rounds to the millisecond.
  await page.clock.runFor(2000)
  expect(await secondsSinceOpened()).toBeCloseTo(0, 2)

  await lab.dialog.getByRole('button', { name: 'Send' }).click()
  await expect(lab.marker(new RegExp(`^Proposer 2: Propose at ${shownSeconds}\\ss$`))).toBeAttached()
  await expect.poll(secondsSinceOpened).toBeGreaterThan(0.005)
})

test('an error names the field by its label, and describes that field @exhaustive', async ({ page }) => {
  const lab = labOf(page)
  await lab.open(`#/distributed-snapshot?${QUIET_RUN}`)
  await lab.node('n2').click()
  await lab.inspector.getByRole('button', { name: 'Transfer money…' }).click()
  const amount = lab.dialog.getByRole('textbox', { name: 'Amount' })

  await amount.fill('1.5')
  await amount.press('Enter')
  await expect(amount).toHaveAccessibleDescription('“Amount” must be an integer of at least 1, such as 7.')

  await amount.fill('   ')
  await amount.press('Enter')
  await expect(amount).toHaveAccessibleDescription('“Amount” cannot be empty.')
})

test.describe('the request button', () => {
  const writeButton = (page: Page) => page.getByRole('button', { name: 'Write a value', exact: true })

  test('sends a new value at each press, by mouse or keyboard, and playback goes on', async ({ page }) => {
    const lab = labOf(page)
    await page.goto(`./#/leader-follower?${QUIET_RUN}`)
    await lab.waitForSimulation()
    await writeButton(page).click()
    await expect(page).toHaveURL(/ask\+client\+put\+x(=|%3D)71\+at\+1\.000001s/)
    await expect(lab.playback).toContainText('1 succeeded')

    await writeButton(page).press('Enter')
    await expect(lab.playback).toContainText('2 succeeded')
    await expect(page).toHaveURL(/put\+x(=|%3D)72/)
    await expect(writeButton(page)).toBeFocused()
  })

  test('stands out after a fault once no request is left, and says why a crashed client sends none', async ({
    page,
  }) => {
    const lab = labOf(page)
    await lab.open(`#/leader-follower?${QUIET_RUN}&do=ask+client+put+x=1+at+2s`)
    await lab.seek(3)
    await expect(writeButton(page)).toHaveAttribute('data-request-button', 'plain')
    await lab.selectTool('crash')
    await lab.node('client').press('Enter')
    await expect(writeButton(page)).toHaveAttribute('data-request-button', 'needed')

    await writeButton(page).click()
    await expect(page.getByText(/“Client” is down at .*, so this request is not sent/).first()).toBeVisible()
    await expect(lab.marker(/x=72/)).toHaveCount(0)

    await lab.seek(1)
    await expect(writeButton(page)).toHaveAttribute('data-request-button', 'plain')
  })

  test('is absent from a challenge, and from a pattern without requests', async ({ page }) => {
    const lab = labOf(page)
    await lab.open('#/chain-replication?challenge=lose-a-write', 'overview')
    await expect(lab.tool('select')).toBeVisible()
    await expect(writeButton(page)).toHaveCount(0)

    await lab.open('#/heartbeat?seed=1&until=4s&at=1s', 'overview')
    await expect(lab.tool('select')).toBeVisible()
    await expect(page.getByRole('button', { name: 'Send a request' })).toHaveCount(0)
  })

  test('is among the projector’s tools @exhaustive', async ({ page }) => {
    await labOf(page).open(`#/leader-follower?${QUIET_RUN}`, 'overview')
    await page.keyboard.press('Shift+P')
    await page.locator('[data-projector-tools]').getByRole('button', { name: 'Write a value' }).press('Enter')
    await expect(page).toHaveURL(/put\+x(=|%3D)71/)
    await expect(requestLine(page)).toHaveText(/^Write a value, x=71: acknowledged after/)
  })

  for (const [place, query, viewport] of sample([
    ['a phone', '', { width: 390, height: 844 }],
    ['a phone held sideways', '', { width: 844, height: 390 }],
    ['an embed', '?embed', { width: 390, height: 600 }],
  ] as const))
    test.describe(`in ${place}`, () => {
      test.use({ viewport, hasTouch: true, isMobile: true })

      test('takes a tap, and stays where it is', async ({ page }) => {
        const lab = labOf(page)
        await page.goto(`./${query}#/leader-follower?${QUIET_RUN}`)
        await lab.waitForSimulation()
        await expect(writeButton(page)).toBeInViewport({ ratio: 1 })
        const box = await writeButton(page).boundingBox()
        await writeButton(page).tap()
        await expect(requestLine(page)).toHaveText(/^Write a value, x=71: acknowledged after/)
        await expect(requestLine(page)).toBeInViewport({ ratio: 1 })
        expect(await writeButton(page).boundingBox()).toEqual(box)
      })
    })
})

test.describe('the user’s request', () => {
  /** Its lookup takes 540 ms, amid those of the workload. */
  async function lookUpKey(page: Page): Promise<ReturnType<typeof labOf>> {
    const lab = labOf(page)
    await page.goto('./#/chord?situation=your-turn')
    await lab.waitForSimulation()
    await lab.pause()
    await lab.seek(2)
    await page.getByRole('button', { name: 'Look up a key', exact: true }).click()
    await lab.pause()
    await lab.seek(2.06)
    return lab
  }
  const halos = (page: Page) => page.locator(`main path[stroke="${HALO.colour}"][opacity="${HALO.messageOpacity}"]`)

  for (const [place, viewport] of sample([
    ['a desktop', { width: 1280, height: 720 }],
    ['a phone', { width: 390, height: 844 }],
  ] as const))
    test(`has a line, a mark and a halo on ${place}, which follow the playhead`, async ({ page }) => {
      await page.setViewportSize(viewport)
      const lab = await lookUpKey(page)
      const mark = lab.timeline.locator('[data-own-mark]')
      await expect(requestLine(page)).toHaveText('Look up a key (54): waiting')
      await expect(mark).toHaveAttribute('data-own-mark', 'waiting')
      await expect(halos(page)).toHaveCount(1)

      await lab.seek(4)
      const outcome = /^Look up a key \(54\): succeeded after \d+\sms \(owner: n56\)$/
      await expect(requestLine(page)).toHaveText(outcome)
      await expect(requestLine(page)).toBeInViewport({ ratio: 1 })
      await expect(page.locator('[aria-live]', { hasText: outcome })).toBeAttached()
      await expect(mark).toHaveAttribute('data-own-mark', 'succeeded')
      await expect(lab.drawing).toContainText('Key 54 found on n56')
      await expect(halos(page)).toHaveCount(0)
      await audit(page, `request on ${place}`)

      await lab.seek(1)
      await expect(requestLine(page)).toHaveCount(0)
      await expect(mark).toHaveCount(0)
    })

  test('is marked in the Network view and in “What you did”, keeps its line beside a status, and goes with Undo', async ({
    page,
  }) => {
    const lab = await lookUpKey(page)
    await lab.showView('topology')
    const countHaloPixels = () =>
      lab.drawing.locator('canvas').evaluate(
        (canvas: HTMLCanvasElement, alpha) => {
          // The browser warns about a canvas that is read several times.
          const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d')
          copy?.drawImage(canvas, 0, 0)
          const pixels = copy?.getImageData(0, 0, canvas.width, canvas.height).data ?? []
          let count = 0
          for (let index = 3; index < pixels.length; index += 4) if (pixels[index] === alpha) count += 1
          return count
        },
        Math.round(255 * HALO.messageOpacity),
      )
    await expect.poll(countHaloPixels).toBeGreaterThan(200)
    await expect(lab.panel.getByRole('listitem').locator('[data-own-mark="waiting"]')).toBeVisible()
    await lab.seek(1.9)
    await expect.poll(countHaloPixels).toBeLessThan(200)

    await lab.seek(2.1)
    await lab.selectTool('crash')
    await lab.node('n1').press('Enter')
    const status = lab.panel.getByRole('region', { name: 'Status' })
    await expect(status.getByRole('note')).toHaveText(/^Look up a key \(54\): outcome unknown after 100\sms$/)

    await page.keyboard.press('Control+z')
    await page.keyboard.press('Control+z')
    await expect(requestLine(page)).toHaveCount(0)
  })
})
