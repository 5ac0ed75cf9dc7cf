// A broken system always has a button, and the tests look at the system that it leaves.
import type { Page } from '@playwright/test'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Language, labOf } from '../support/lab.ts'

const TOLERATED = '#/consensus?until=12s&do=crash+s1+at+1s&do=pause+s2+from+2s&do=drift+s3+x1.1+from+2s&at=6s'

async function visit(page: Page, hash: string, language: Language = 'en') {
  const lab = labOf(page, language)
  await page.goto(`./${hash}`)
  await lab.waitForSimulation()
  const card = page.getByRole('region', { name: statusTexts[language].title })
  return {
    ...lab,
    card,
    level: card.getByRole('heading', { level: 3 }),
    repairEverything: card.getByRole('button', { name: statusTexts[language].repairEverything }),
    /** “Why?” puts the playhead on the violation's instant, once its panel has loaded. */
    async seekToViolation(instant: RegExp): Promise<void> {
      await page.getByRole('button', { name: 'Why?' }).first().click()
      await expect(page.getByRole('timer')).toHaveText(instant)
    },
    async seekToEnd(): Promise<void> {
      await lab.pause()
      await lab.waitForSimulation()
      await lab.seek('end')
    },
  }
}

test('“Repair everything” ends every fault in one step of Undo', async ({ page }) => {
  const lab = await visit(page, TOLERATED)
  await lab.repairEverything.press('Enter')
  await expect(page).toHaveURL(/pause\+s2\+from\+2s\+to\+6s.*drift.*to\+6s.*restart\+s1\+at\+6s/)
  await lab.seekToEnd()
  await expect(lab.level).toHaveText('Working')
  await expect(lab.repairEverything).toHaveCount(0)
  await page.keyboard.press('z')
  await expect(page).not.toHaveURL(/restart|to\+6s/)
  await expect(lab.repairEverything).toBeVisible()
})

test('a repair that follows a violation is seen to work, in the panel and in the strip', async ({ page }) => {
  const lab = await visit(page, '#/cap?situation=your-turn&do=crash+a+at+1s&at=4s')
  const colour = () => lab.card.locator('[data-level]').evaluate((card) => getComputedStyle(card).backgroundColor)
  const violation = lab.card.getByText(/^1 claim violated at [\d.]+\ss: “Availability”$/)
  await expect(violation).toBeVisible()
  const red = await colour()
  await lab.seekToViolation(/^2\.000\s/)
  await lab.card.getByRole('button', { name: 'Restart Amiens' }).press('Enter')
  await expect(page).toHaveURL(/restart\+a\+at\+2\.000001s/)
  await lab.seekToEnd()
  await expect(lab.level).toHaveText('Working again')
  await expect(page.getByText(/^Status: Working again\./)).toBeAttached()
  await expect(violation).toBeVisible()
  await expect.poll(colour).not.toBe(red)

  await page.setViewportSize({ width: 390, height: 844 })
  await expect(lab.level).toHaveText('Working again')
  await expect(violation).toBeVisible()
  await expect(lab.card.locator('[data-unfolded]')).not.toHaveCSS('background-color', red)
  await lab.seek(2)
  await expect(lab.card.locator('[data-unfolded]')).toHaveCSS('background-color', red)
})

test('a violation that the repair causes leaves the card red, and it says that the system works again', async ({
  page,
}) => {
  const lab = await visit(page, '#/distributed-cache?situation=time-saved&do=crash+cache+at+815ms&at=1530ms')
  await lab.card.getByRole('button', { name: 'Restart the cache' }).press('Enter')
  await expect(page).toHaveURL(/restart\+cache/)
  await lab.seekToEnd()
  await expect(lab.card.getByText(/^1 claim violated at .*Stampede protection/)).toBeVisible()
  await expect(lab.card.getByText(/^Now: The system works again\. Reads try the cache/)).toBeVisible()
  await expect(page.getByText(/^Status: Now: The system works again\./)).toBeAttached()
  await expect(lab.level).toHaveCount(0)
})

for (const [fault, item, repaired] of [
  ['crash+a+at+1s', /^Restart/, /restart\+a\+at\+2\.001s/],
  ['pause+a+from+1s', /^Resume/, /to\+2\.001s/],
  ['partition+a+%7C+b+at+1s', /^Heal/, /heal\+at\+2\.001s/],
] as const)
  test(`a menu’s repair of ${fault} at a violation’s instant goes in the next millisecond @exhaustive`, async ({
    page,
  }) => {
    const lab = await visit(page, `#/cap?situation=your-turn&do=${fault}&at=4s`)
    await lab.seekToViolation(/^2\.000\s/)
    await page
      .getByRole('main')
      .getByRole('button', { name: /^Amiens, / })
      .first()
      .click({ button: 'right' })
    await page.getByRole('menuitem', { name: item }).click()
    await expect(page).toHaveURL(repaired)
    await expect(page.getByRole('slider', { name: 'Playhead' })).toHaveAttribute('aria-valuetext', /^2\.001\s/)
    await lab.waitForSimulation()
    await lab.seek('end')
    await expect(lab.level).toHaveText('Working again')
  })

test('a single fault keeps its own repair for as long as it lasts @exhaustive', async ({ page }) => {
  const lab = await visit(page, '#/chord?situation=your-turn&do=drift+n8+x1.5+from+1s+to+9s&at=2s')
  const repair = lab.card.getByRole('button', { name: 'End the clock drift of n8' })
  for (const seconds of [2, 5, 8.9]) {
    await lab.seek(seconds)
    await expect(repair).toBeVisible()
  }
  await lab.seek(9.1)
  await expect(repair).toHaveCount(0)
})

test('a node that a past fault has stranded can be restarted', async ({ page }) => {
  const lab = await visit(page, '#/chord?situation=your-turn&do=delay+%2B400ms+on+n8->*+from+2s+to+3s&at=6s')
  await expect(lab.card).toContainText('n8 has no successor left, so its lookups fail.')
  await lab.card.getByRole('button', { name: 'Restart n8' }).click()
  await lab.seekToEnd()
  await expect(lab.card).toContainText('All 10 nodes know their true successor')
})

test('where no repair can help, the card starts again', async ({ page }) => {
  const wipe = ['disk+lose+store+at+2s', 'crash+store+at+2s', 'restart+store+at+3s'].join('&do=')
  const lab = await visit(page, `#/write-ahead-log?until=10s&do=${wipe}&at=6s`)
  await expect(lab.level).toHaveText('Degraded')
  await lab.card.getByRole('button', { name: 'Start again' }).click()
  await expect(page).not.toHaveURL(/do=/)
  await expect(lab.drawing).toHaveAttribute('data-playing', 'true')
})

test('in a task, only the learner’s own faults are repaired', async ({ page }) => {
  const lab = await visit(page, '#/consensus?until=12s&do=crash+s1+at+1s&note=Stop+the+cluster&at=3s')
  await expect(lab.level).toBeVisible()
  await expect(lab.card.getByRole('button')).toHaveCount(0)
  for (const name of [/^s2, /, /^s3, /]) await lab.pictureParts.getByRole('button', { name }).press('c')
  await lab.seek(5)
  await lab.repairEverything.click()
  await expect(page).toHaveURL(/restart\+s2.*restart\+s3/)
  await expect(page).not.toHaveURL(/restart\+s1/)
})

test('below a failed challenge and its hint, the wheel reaches the repair @exhaustive', async ({ page }) => {
  const lab = await visit(page, '#/write-ahead-log?challenge=torn-record')
  await lab.pictureParts.getByRole('button', { name: /^Database, / }).press('c')
  await lab.seek('end')
  await expect(lab.panel.getByText('Not solved')).toBeInViewport()
  const repair = lab.card.getByRole('button', { name: 'Restart the database' })
  await lab.panel.getByRole('button', { name: 'Hint' }).click()
  await expect(async () => {
    await page.mouse.wheel(0, 300)
    await expect(repair).toBeInViewport({ ratio: 1, timeout: 1000 })
  }).toPass()
  await expect(page.getByRole('banner')).toBeInViewport({ ratio: 1 })
  await repair.click()
  await expect(page).toHaveURL(/restart\+store/)
})

test.describe('on a phone, in French', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, locale: 'fr' })

  test('the strip has the repair, beside a step that it keeps folded @exhaustive', async ({ page }) => {
    const lab = await visit(page, TOLERATED, 'fr')
    await expect(lab.repairEverything).toBeInViewport({ ratio: 1 })
    await lab.repairEverything.tap()
    await lab.seekToEnd()
    await expect(lab.level).toHaveText('En service')
  })
})
