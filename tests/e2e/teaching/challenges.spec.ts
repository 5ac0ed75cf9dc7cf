// A learner starts a challenge, fails, solves it, and submits a link that also shows as solved for the teacher.
import { challengeTexts } from '../../../src/app/learn/challenges/texts.ts'
import { copyWith } from '../support/clipboard.ts'
import { expect, test, withMotion } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { passPrediction } from './passPrediction.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

test('a challenge opens from a link, is judged from the run, and is submitted as a link', async ({ page }) => {
  const lab = labOf(page)
  const challengeLabels = challengeTexts.en
  const task = page.getByRole('region', { name: challengeLabels.challenge })
  const verdict = task.getByRole('status')
  const press = (name: string) => task.getByRole('button', { name }).click()
  const runCommand = async (query: string) => {
    await page.keyboard.press('Control+k')
    await lab.dialog.getByRole('combobox').fill(query)
    await page.keyboard.press('Enter')
    await expect(lab.dialog).toHaveCount(0)
  }

  await lab.open('#/leader-election?challenge=two-leaders')
  await expect(verdict).toHaveText('No fault has been added yet.')
  await expect(lab.playhead).toHaveValue('0')
  await press(challengeLabels.hint)
  await expect(task).toContainText('Can it be wrong?')
  await expect(task).not.toContainText('an unreachable one')
  await press(challengeLabels.secondHint)
  await expect(task).toContainText('an unreachable one')

  await lab.node('n5').press('c')
  await expect(page.getByText('forbids this fault').first()).toBeVisible()
  await expect(verdict).toHaveText('No fault has been added yet.')
  await press(challengeLabels.startAgain)
  await runCommand('cut n1--n2 from 1s')
  await press(challengeLabels.skip)
  await expect(verdict).toHaveText(
    /^Not solved Still needed: A violation of “[^”]+”\.You can adjust the links and the timing\.Details$/,
  )
  await press(challengeLabels.details)
  await expect(verdict).toContainText('the goal is not reached')
  await expect(verdict).toContainText(/Faults: link n1 . n2 cut from 1\ss\. Final status \(\w+\): \w/)
  await page.keyboard.press('Control+z')
  await runCommand('partition n1,n2 | n3,n4,n5 at 1s')
  await expect(verdict).toContainText(challengeLabels.outcome.solved)
  await expect(task).toContainText(challengeLabels.next('Jump to the tenth term'))

  await page.reload()
  await expect(verdict).toContainText(challengeLabels.outcome.solved)
  await expect(lab.leaders()).toHaveCount(2)
  const copy = (name: string) => copyWith(task.getByRole('button', { name }))
  await expect(task.getByRole('button', { name: /^Copy/ })).toHaveCount(1)
  const link = await copy(challengeLabels.copySolutionLink)
  expect(link.replace(/&at=[^&]+/, '')).toBe((await lab.readShareDialog()).link)

  await lab.showPanel('challenges')
  await expect(lab.panel.getByRole('button', { name: /^done / })).toHaveText([/two leaders/])
  await lab.panel.getByRole('button', { name: 'Jump to the tenth term', exact: true }).click()
  await expect(task).toContainText('reach term 10')
  await runCommand('challenge elect two leaders')
  await expect(task).toContainText('Votes are not written to disk')
  await press(challengeLabels.leave)
  await expect(task).toHaveCount(0)

  await page.goto(link)
  await expect(verdict).toContainText(challengeLabels.outcome.solved)
})

test('a solved challenge leads first to the next, unless its link opened the page, as for homework', async ({
  page,
}) => {
  const lab = labOf(page)
  const task = page.getByRole('region', { name: challengeTexts.en.challenge })
  const actions = task.getByRole('button', { name: /^Next challenge|^Copy solution/ })
  await page.goto('./#/leader-election')
  await lab.waitForSimulation()
  await page.goto('./#/leader-election?challenge=two-leaders&do=partition+n1,n2+|+n3,n4,n5+at+1s')
  await expect(actions).toHaveText([/^Next challenge/, /^Copy solution/])
  await page.reload()
  await expect(actions).toHaveText([/^Copy solution/, /^Next challenge/])
})

for (const [language, tag] of [
  ['fr', ''],
  ['en', ' @exhaustive'],
] as const)
  test.describe(() => {
    test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, locale: language })

    test(`on a phone, no button of a verdict is cut, in ${language}${tag} @exhaustive`, async ({ page }) => {
      const texts = challengeTexts[language]
      const task = page.getByRole('region', { name: texts.challenge })
      await page.goto('./#/leader-election')
      await labOf(page, language).waitForSimulation()
      for (const [hash, name] of [
        ['leader-election?challenge=two-leaders&do=partition+n1,n2+|+n3,n4,n5+at+1s&at=4s', texts.next('')],
        ['async-messaging?challenge=backlog&do=crash+db+at+12s&at=12s', texts.replayEarlier],
      ]) {
        await page.goto(`./#/${hash}`)
        await expect(task.getByRole('button', { name })).toBeVisible()
        for (const button of await task.getByRole('button').all()) await expect(button).toBeInViewport({ ratio: 1 })
      }
    })
  })

test('in a class, a solved challenge leads to the next part, and can still be left @exhaustive', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const task = page.getByRole('region', { name: challengeTexts.en.challenge })
  await page.goto('./#/?plan=resilience-class')
  await page.getByRole('link', { name: /^Cause a cascading failure/ }).click()
  await passPrediction(page)
  await page.getByRole('button', { name: /^Search/ }).press('p')
  await expect(task.getByRole('status')).toContainText(challengeTexts.en.outcome.solved)
  await expect(task.getByRole('button', { name: challengeTexts.en.leave })).toBeInViewport({ ratio: 1 })
  await expect(task.getByText('Next challenge')).toHaveCount(0)
  await task.getByRole('link', { name: 'Next part' }).click()
  await expect(page.getByRole('link', { name: 'Part 3 of 9' })).toBeVisible()
})

test('on a phone, a challenge shows its goal whenever it is opened, unless it has been attempted @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const lab = labOf(page)
  const task = page.getByRole('region', { name: challengeTexts.en.challenge })
  const goal = task.getByText('n8 looks up key 54')
  const openFromList = async () => {
    await lab.showPanel('challenges')
    await lab.dialog.getByRole('button', { name: 'Force a detour' }).click()
  }
  await lab.open('#/chord?challenge=force-a-detour&do=crash+n14+at+1s')
  await expect(task.getByRole('status')).toBeVisible()
  await expect(goal).toBeHidden()

  await openFromList()
  await expect(goal).toBeInViewport({ ratio: 1 })
  await expect(task.getByText('One fault: crash')).toBeInViewport({ ratio: 1 })
  await lab.node('n14').press('c')
  await expect(goal).toBeHidden()

  await openFromList()
  await expect(goal).toBeVisible()
})

test('forbidden faults and the search are not offered during a challenge', async ({ page }) => {
  const lab = labOf(page)
  const tool = (name: string) => page.getByRole('toolbar').getByRole('button', { name })
  await lab.open('#/retry?challenge=done-twice')
  // The allowed tools come first, so the forbidden ones may be in the overflow.
  await tool('More').click()
  await expect(tool('Crash')).toBeDisabled()
  await expect(tool('Crash')).toHaveAccessibleDescription(/forbids/)
  await expect(tool('Slow')).toBeEnabled()
  await page.keyboard.press('Escape')
  await lab.node('service').click()
  await expect(page.getByRole('menuitem', { name: /^Slow down/ }).first()).toBeEnabled()
  await expect(page.getByRole('menuitem', { name: /^Crash/ })).toHaveCount(0)
  await page.keyboard.press('Escape')

  await page.keyboard.press('Control+k')
  await lab.dialog.getByRole('combobox').fill('crash service at 1s')
  await expect(lab.dialog.getByRole('option').first()).toBeDisabled()
  await lab.dialog.getByRole('combobox').fill(lab.labels.claims.searchForViolation)
  await expect(lab.dialog.getByRole('option', { name: lab.labels.claims.searchForViolation })).toHaveCount(0)
})

test.describe(() => {
  test.use(withMotion)

  test('a solution plays up to its goal, and is shown as solved only from that moment on @exhaustive', async ({
    page,
  }) => {
    const lab = labOf(page)
    const status = page.getByRole('region', { name: challengeTexts.en.challenge }).getByRole('status')
    const violated = lab.inspector.getByRole('button', { name: /^Violated/ })
    await lab.open('#/retry?challenge=done-twice&do=slow+service+%2B1s+at+1s')
    await expect(status).toContainText(challengeTexts.en.outcome.solved)
    await expect(violated).toBeVisible()
    await lab.seek(0)
    await expect(status).toHaveText(challengeTexts.en.ready)
    await expect(violated).toHaveCount(0)
  })
})

test('on a phone, a challenge unfolds to its hint, and Undo stays in view with a tool’s options @exhaustive', async ({
  page,
}) => {
  const lab = labOf(page)
  await page.setViewportSize({ width: 390, height: 844 })
  await lab.open('#/bulkhead?challenge=sink-the-neighbour')
  const title = page.getByText(/^Challenge: /)
  await title.click()
  await expect(page.getByRole('button', { name: challengeTexts.en.hint })).toBeInViewport({ ratio: 1 })
  await title.click()
  await lab.tool('slow').click()
  await lab.node('b').press('Enter')
  const task = page.getByRole('region', { name: challengeTexts.en.challenge })
  await expect(task.getByRole('button', { name: lab.labels.playback.undo })).toBeInViewport({ ratio: 1 })
})
