// The user's work survives a reload, Back and Forward, a new tab, and an upgrade from an earlier version.
import type { Page } from '@playwright/test'
import { faultTexts } from '../../../src/app/lab/faults/texts.ts'
import state1_0_0 from '../../compat/browserState/1.0.0.json' with { type: 'json' }
import state621ecaa from '../../compat/browserState/621ecaa.json' with { type: 'json' }
import state7432dbdd from '../../compat/browserState/7432dbdd.json' with { type: 'json' }
import state36575c5 from '../../compat/browserState/36575c5.json' with { type: 'json' }
import stateb1056470 from '../../compat/browserState/b1056470.json' with { type: 'json' }
import { expect, test } from '../support/fixtures.ts'
import { type Lab, labOf } from '../support/lab.ts'

const RUN = '#/leader-election?variant=raft&seed=1&until=10s'

// The list of branches only fits beside the timeline if the inspector leaves it room.
test.use({ viewport: { width: 1600, height: 800 } })

/** Finds a row of the branch tree by its name, or by the intervention line that it is named after. */
const rowOf = (lab: Lab, name: string | RegExp) =>
  lab.page.getByRole('treegrid').getByRole('row', { name: typeof name === 'string' ? lab.describeLine(name) : name })

/** Creates a second branch named "Two are down", leaves it open, and moves the playhead to 2.5 s. */
async function createBranches(page: Page): Promise<Lab> {
  const lab = labOf(page)
  await lab.open(RUN)
  await lab.pause()
  // Go back in time first, so that the crash forks a new branch.
  await lab.seek(5)
  await lab.seek(3)
  await lab.node('n2').click()
  await page.keyboard.press('c')
  await expect(lab.node('n2', 'crashed')).toBeVisible()
  const newBranch = rowOf(lab, 'crash n2 at 3s')
  await newBranch.focus()
  await page.keyboard.press('F2')
  await page.getByRole('treegrid').getByRole('textbox').fill('Two are down')
  await page.keyboard.press('Enter')
  await expect(rowOf(lab, /^Two are down/)).toBeFocused()
  await lab.seek(2.5)
  return lab
}

async function expectBranchesRestored(lab: Lab): Promise<void> {
  const { playhead, playback, labels } = lab
  await expect(rowOf(lab, /^Two are down/)).toHaveAttribute('aria-selected', 'true')
  await expect(rowOf(lab, labels.branches.original)).toBeVisible()
  await expect(lab.marker('crash n2 at 3s')).toBeVisible()
  await expect(playhead).toHaveValue('2500000')
  await expect(playback.getByRole('button', { name: labels.playback.play })).toBeVisible()
}

test('a reload restores branches, their names, undo, redo and the playhead', async ({ page }) => {
  const lab = await createBranches(page)
  await page.reload()
  await expectBranchesRestored(lab)

  await page.keyboard.press('z')
  await expect(rowOf(lab, 'crash n2 at 3s')).toHaveAttribute('aria-selected', 'true')
  await page.keyboard.press('z')
  await expect(lab.marker('crash n2 at 3s')).toHaveCount(0)
  await page.reload()
  await lab.waitForSimulation()
  await page.keyboard.press('Shift+Z')
  await expect(lab.marker('crash n2 at 3s')).toBeVisible()
})

test('Back and Forward restore each run as it was left', async ({ page }) => {
  const lab = await createBranches(page)
  await page.goto('./#/saga?seed=3')
  await expect(page).toHaveTitle(/Saga/)
  await expect(page).toHaveURL(/seed=3&/)
  await lab.pause()
  await lab.selectSituation('A declined card')
  await expect(page).not.toHaveURL(/seed=3&/)

  await page.goBack()
  await expect(page).toHaveURL(/seed=3&/)
  await page.goBack()
  await expectBranchesRestored(lab)
  await expect(page).toHaveTitle(/Leader/)
  await page.goForward()
  await expect(page).toHaveTitle(/Saga/)
  await page.reload()
  await page.goBack()
  await expectBranchesRestored(lab)
})

test('what is being typed survives Back, a reload, and a dialog that is dismissed', async ({ page }) => {
  const { dialog, labels, timeline, ...lab } = labOf(page)
  const texts = faultTexts.en
  const line = dialog.getByRole('textbox', { name: texts.line(1) })
  const script = dialog.getByRole('textbox', { name: texts.script })
  const newLine = dialog.getByRole('textbox', { name: texts.addLabel })
  async function dismissAndReopen(): Promise<void> {
    await page.mouse.click(5, 5)
    await expect(dialog).toHaveCount(0)
    await page.keyboard.press('f')
  }
  async function goBackAndReturn(): Promise<void> {
    await page.goBack()
    await expect(page).toHaveTitle(/Saga/)
    await page.goForward()
    await expect(page).toHaveTitle(/Leader/)
  }
  await lab.open('#/saga?seed=3')
  await lab.open(`${RUN}&do=crash+n1+at+1s`)
  await lab.pause()

  for (const [text, leave] of [
    ['Before Back', goBackAndReturn],
    ['Before a reload', () => page.reload()],
  ] as const) {
    await page.keyboard.press('n')
    await dialog.getByRole('textbox', { name: labels.notes.textLabel }).fill(text)
    await leave()
    await expect(timeline.getByRole('button', { name: text })).toHaveCount(1)
  }

  await page.keyboard.press('f')
  await line.fill('crash n2 at 2s')
  await goBackAndReturn()
  await expect(line).toHaveValue('crash n2 at 2s')
  await line.fill('crash n3 at 3s')
  // This is what Back does to a dialog on Android.
  await dialog.evaluate((element: HTMLDialogElement) => element.dispatchEvent(new Event('cancel')))
  await expect(lab.marker('crash n3 at 3s')).toBeVisible()

  await page.keyboard.press('f')
  await newLine.fill('crash n5 at')
  await line.fill('crsh n3 at 3s')
  await dismissAndReopen()
  await expect(newLine).toHaveValue('crash n5 at')
  await expect(line).toHaveValue('crsh n3 at 3s')
  await expect(line).toHaveAttribute('aria-invalid', 'true')

  await dialog.getByRole('radio', { name: texts.asText }).check({ force: true })
  await script.fill('crash n4 at 4s')
  await dismissAndReopen()
  await expect(script).toHaveValue('crash n4 at 4s')
  await script.fill('crash n4 at 4s\ncrsh n5 at 5s')
  await dialog.getByRole('button', { name: texts.apply }).click()
  await expect(script).toHaveAttribute('aria-invalid', 'true')
  await dismissAndReopen()
  await expect(script).toHaveValue('crash n4 at 4s\ncrsh n5 at 5s')
  await expect(script).toHaveAttribute('aria-invalid', 'true')
  await dialog.getByRole('radio', { name: texts.asList }).check({ force: true })
  await newLine.fill('crash n2 at 6s')
  await newLine.press('Enter')
  await dialog.getByRole('radio', { name: texts.asText }).check({ force: true })
  await expect(script).toHaveValue('crash n4 at 4s\ncrash n2 at 6s\ncrsh n5 at 5s')

  await page.goBack()
  await expect(page).toHaveTitle(/Saga/)
  await expect(script).toHaveValue('')
})

test('a new tab starts with the last run, and each tab then keeps its own @exhaustive', async ({ page, context }) => {
  const lab = await createBranches(page)
  await expect.poll(() => page.evaluate(() => localStorage.getItem('faultline.last'))).toContain('Two are down')
  const secondTab = labOf(await context.newPage())
  await secondTab.open()
  await expect(rowOf(secondTab, /^Two are down/)).toHaveAttribute('aria-selected', 'true')
  await secondTab.page.keyboard.press('z')
  await secondTab.page.keyboard.press('z')
  await expect(secondTab.marker('crash n2 at 3s')).toHaveCount(0)
  await secondTab.page.reload()

  await page.reload()
  await expectBranchesRestored(lab)
  await expect(secondTab.marker('crash n2 at 3s')).toHaveCount(0)
})

async function fillStorage(page: Page, stored: Record<string, string>): Promise<void> {
  await page.addInitScript((entries) => {
    for (const [key, value] of entries) localStorage.setItem(key, value)
  }, Object.entries(stored))
}

test('restores everything that the first released version saved', async ({ page }) => {
  const lab = labOf(page, 'fr')
  await fillStorage(page, state621ecaa.localStorage)
  await lab.open()

  await expect(page).toHaveTitle(/Saga/)
  await expect(lab.playhead).toHaveValue('1515160')
  await expect(lab.marker('crash payment at 5s')).toBeVisible()
  await expect(lab.marker('restart payment at 9s')).toBeVisible()
})

test('restores the challenge and branches that the second released version saved', async ({ page }) => {
  const lab = labOf(page)
  await fillStorage(page, state36575c5.localStorage)
  await lab.open()

  await expect(page).toHaveURL((url) => url.hash === state36575c5.address)
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await expect(lab.playhead).toHaveValue('2500000')
  await expect(lab.marker('cut n1--n2 from 1s')).toBeVisible()
  await expect(rowOf(lab, /^<i>Torn<\/i> in two/)).toHaveAttribute('aria-selected', 'true')
  await expect(rowOf(lab, 'cut n1--n2 from 1s')).toBeVisible()
  await expect(rowOf(lab, lab.labels.branches.original)).toBeVisible()
})

for (const [release, state, lastFault] of [
  ['7432dbdd', state7432dbdd, 'crash n2 at 3s'],
  ['b1056470', stateb1056470, 'crash n2 at 3s'],
  ['1.0.0', state1_0_0, 'crash s3 at 3s'],
] as const) {
  test(`restores the run that release ${release} saved`, async ({ page }) => {
    const lab = labOf(page)
    await fillStorage(page, state.localStorage)
    await lab.open()

    await expect(page).toHaveURL((url) => url.hash === state.address)
    await expect(lab.playhead).toHaveValue('6000000')
    await expect(lab.marker(lastFault)).toBeVisible()
  })
}

test('runs still open when storage is full or unavailable @exhaustive', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError')
    }
  })
  const lab = await createBranches(page)
  // Only the address holds the run now, and it is updated a moment after each edit.
  await expect(page).toHaveURL(/crash/)
  await page.reload()

  await expect(lab.marker('crash n2 at 3s')).toBeVisible()
})

test('a reload that overtakes a change of address keeps the edits @exhaustive', async ({ page }) => {
  const lab = await createBranches(page)
  // Chromium then loads the previous address, without the state of its history entry.
  await page.addInitScript(() => history.replaceState(null, '', '#/retry'))
  await page.reload()
  await expect(lab.marker('crash n2 at 3s')).toBeVisible()
  await expect(page).toHaveURL(/crash/)
})
