// The lab can be used without a mouse, and focus always lands where users expect it.

import type { Page } from '@playwright/test'
import { adjustTexts } from '../../../src/app/lab/faults/adjust/texts.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'

test('a run can be played, edited with faults and shared using only the keyboard', async ({ page }) => {
  const lab = labOf(page)
  const { labels, playback, playhead, dialog, inspector } = lab
  await lab.open('#/leader-election?seed=1')
  const clock = playback.getByRole('timer')
  const seconds = async () => Number.parseFloat((await clock.textContent()) ?? '')

  await test.step('play, pause, step by event and by second, and jump to the start and the end', async () => {
    await page.keyboard.press('Space')
    await expect(playback.getByRole('button', { name: labels.playback.play })).toBeVisible()
    await page.keyboard.press('Home')
    await expect(clock).toHaveText(/^0\.000/)
    await page.keyboard.press('ArrowRight')
    await expect.poll(seconds).toBeGreaterThan(0)
    const first = await seconds()
    await page.keyboard.press('ArrowRight')
    await expect.poll(seconds).toBeGreaterThan(first)
    await page.keyboard.press('ArrowLeft')
    await expect.poll(seconds).toBe(first)
    await page.keyboard.press('Shift+ArrowRight')
    await expect.poll(seconds).toBeCloseTo(first + 1, 3)
    await page.keyboard.press('End')
    await expect(clock).toHaveText(/^10\.000/)
    await page.keyboard.press('Home')
    for (let second = 0; second < 2; second++) await page.keyboard.press('Shift+ArrowRight')
    await expect(clock).toHaveText(/^2\.000/)
  })

  await test.step('change the speed', async () => {
    const { speed } = lab
    await page.keyboard.press('[')
    await expect(speed).toHaveAttribute('aria-valuetext', /×/)
    const before = await speed.getAttribute('aria-valuetext')
    await page.keyboard.press('[')
    await expect(speed).not.toHaveAttribute('aria-valuetext', before ?? '')
    await page.keyboard.press(']')
    await expect(speed).toHaveAttribute('aria-valuetext', before ?? '')
  })

  await test.step('find the leader and inspect it', async () => {
    await tabTo(page, /^(n\d|link )/)
    await arrowTo(page, /^n\d, leader/)
    await page.keyboard.press('Enter')
    await expect(inspector.getByRole('heading', { name: /^n\d$/ })).toBeVisible()
  })

  const leader = ((await focusedName(page)) ?? '').slice(0, 2)

  await test.step('crash the leader, undo and redo the crash, then restart it', async () => {
    await page.keyboard.press('c')
    await expect(lab.node(leader, 'crashed')).toBeVisible()
    await page.keyboard.press('z')
    await expect(lab.node(leader, 'leader')).toBeVisible()
    await page.keyboard.press('Shift+Z')
    await expect(lab.node(leader, 'crashed')).toBeVisible()
    await page.keyboard.press('Shift+ArrowRight')
    await page.keyboard.press('r')
    await expect(lab.marker(new RegExp(`^restart of ${leader} at`))).toBeVisible()
  })

  await test.step('mark a node and isolate it', async () => {
    await page.keyboard.press('Shift+ArrowRight')
    await page.keyboard.press('m')
    await page.keyboard.press('i')
    await expect(lab.marker(new RegExp(`^partition .*\\b${leader}\\b`))).toBeVisible()
    await expect(playback.getByRole('button', { name: labels.playback.faultCount(2) })).toBeVisible()
  })

  await test.step('choose another variant', async () => {
    await tabTo(page, labels.parameters.variant, 'Shift+Tab')
    await page.keyboard.press('ArrowDown')
    await expect(lab.panel.getByRole('combobox', { name: labels.parameters.variant })).toHaveValue('bully')
    await expect(playback.getByRole('button', { name: labels.playback.faultCount(2) })).toBeVisible()
  })

  await test.step('delete one fault and edit another from the timeline', async () => {
    await tabTo(page, labels.topBar.share)
    await tabTo(page, /^crash /)
    const crash = await focusedName(page)
    await page.keyboard.press('Delete')
    await expect(lab.marker(crash ?? '')).toHaveCount(0)
    await expect(playhead).toBeFocused()
    await page.keyboard.press('Home')
    await expect(clock).toHaveText(/^0\.000/)
    await tabTo(page, /^partition /)
    await page.keyboard.press('Enter')
    await expect(dialog.getByRole('textbox', { name: adjustTexts.en.start })).toBeFocused()
    await page.keyboard.type('1.5')
    await page.keyboard.press('Enter')
    await expect(dialog).toHaveCount(0)
    await expect(lab.marker(/^partition .* at 1\.5\ss$/)).toBeVisible()
  })

  await test.step('open and close the Share dialog, which returns the focus to its button', async () => {
    await tabTo(page, labels.topBar.share)
    await page.keyboard.press('Enter')
    await dialog.getByText(labels.share.details).press('Enter')
    await expect(dialog.getByLabel(labels.share.hash, { exact: true })).toHaveText(/^[0-9a-f]{8,}$/)
    await page.keyboard.press('Escape')
    await expect(dialog).toHaveCount(0)
    await expect(page.getByRole('button', { name: labels.topBar.share, exact: true })).toBeFocused()
  })

  await test.step('open the list of shortcuts', async () => {
    await page.keyboard.press('?')
    await expect(dialog.getByRole('heading', { name: labels.help.title })).toBeVisible()
    await page.keyboard.press('Escape')
  })
})

/** Returns the focused element's `aria-label`, label or text, as an approximation of its accessible name. */
async function focusedName(page: Page): Promise<string | null> {
  return page.evaluate(() => {
    const element = document.activeElement
    const isField = element instanceof HTMLInputElement || element instanceof HTMLSelectElement
    const label = isField ? element.labels?.[0]?.textContent : null
    return element?.getAttribute('aria-label') ?? label ?? element?.textContent ?? null
  })
}

async function pressUntilFocused(
  page: Page,
  name: string | RegExp,
  keys: readonly string[],
  maxPresses: number,
): Promise<void> {
  const matches = (focused: string | null) =>
    focused !== null && (typeof name === 'string' ? focused.trim() === name : name.test(focused))
  const visited: (string | null)[] = []
  for (let presses = 0; presses < maxPresses; presses++) {
    const focused = await focusedName(page)
    if (matches(focused)) return
    visited.push(focused)
    await page.keyboard.press(keys[presses % keys.length] as string)
  }
  throw new Error(`The focus never reached ${name}. It visited: ${visited.join(' · ')}`)
}

function tabTo(page: Page, name: string | RegExp, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
  return pressUntilFocused(page, name, [key], 160)
}

/** Moves around the stage with the arrow keys until `name` has the focus. */
function arrowTo(page: Page, name: RegExp): Promise<void> {
  return pressUntilFocused(
    page,
    name,
    // The sequence is irregular so that the focus does not keep circling among the same few nodes.
    ['ArrowRight', 'ArrowDown', 'ArrowLeft', 'ArrowLeft', 'ArrowUp', 'ArrowUp', 'ArrowRight'],
    60,
  )
}

test('the skip link focuses the first node, and the next valid action clears an error notice', async ({ page }) => {
  const lab = labOf(page)
  const { labels, notices } = lab
  await lab.open('#/leader-election?variant=raft&seed=7&until=10s&at=3s')
  await page.getByRole('button', { name: labels.page.skipToStage }).press('Enter')
  await expect(lab.node('n1')).toBeFocused()
  await page.keyboard.press('Enter')
  await page.keyboard.press('c')
  await expect(lab.marker('crash n1 at 3s')).toBeVisible()
  await page.keyboard.press('p')
  await expect(notices.getByRole('alert')).toHaveText('“n1” has been down since 3s. Restart it first.')
  await page.keyboard.press('r')
  await expect(notices.getByRole('alert')).toHaveCount(0)
})

test('Space toggles playback after any click, but activates a control focused with Tab @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  const { labels, playback, dialog } = lab
  const play = playback.getByRole('button', { name: labels.playback.play })
  const pause = playback.getByRole('button', { name: labels.playback.pause })
  await lab.open('#/leader-election?variant=raft&seed=7&until=10s&do=crash+n1+at+9s')
  await lab.pause()
  const clicks = {
    button: () => lab.chooseFromMenu(labels.topBar.dark),
    tab: () => lab.tab('lab').click(),
    switch: () => lab.panel.getByRole('checkbox').first().click(),
    slider: async () => {
      await lab.showSpeed()
      await lab.speed.click()
    },
    tool: async () => {
      // The speed control covers the toolbar.
      await page.keyboard.press('Escape')
      await lab.tool('crash').click()
    },
    marker: () => lab.marker('crash n1 at 9s').click(),
    radio: () => lab.showView('both'),
    'a dialog that was closed by key': async () => {
      await page.getByRole('button', { name: labels.topBar.share, exact: true }).click()
      await expect(dialog).toBeVisible()
      await page.keyboard.press('Escape')
      await expect(page.locator('dialog')).toHaveCount(0)
    },
  }
  for (const [control, click] of Object.entries(clicks)) {
    await test.step(control, async () => {
      await click()
      await page.keyboard.press('Space')
      await expect(pause).toBeVisible()
      await page.keyboard.press('Space')
      await expect(play).toBeVisible()
    })
  }
  await page.keyboard.press('Tab')
  await tabTo(page, labels.topBar.share, 'Shift+Tab')
  await page.keyboard.press('Space')
  await expect(dialog).toBeVisible()
})
