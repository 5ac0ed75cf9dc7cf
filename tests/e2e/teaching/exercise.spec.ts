// Exercises: the editor, its checks, and the rule that only the learner's own code runs without approval.
import { readFile } from 'node:fs/promises'
import { simulate } from '../../../src/api/simulate.ts'
import { searchTexts } from '../../../src/app/lab/search/texts.ts'
import { planTexts } from '../../../src/app/teach/plans/texts.ts'
import { PROGRAM_TOO_SLOW } from '../../../src/search/result.ts'
import { readAnswer } from '../../exercises/answers.ts'
import { onRequest } from '../../exercises/hostilePrograms.ts'
import { audit } from '../support/audit.ts'
import { copyWith } from '../support/clipboard.ts'
import { editorOf } from '../support/editor.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { watchPersistence } from '../support/persistence.ts'
import { skipToTimeLimit } from '../support/timeLimit.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

const LINK = './#/rate-limiter?exercise=token-bucket'
const SOLUTION = readAnswer('token-bucket')
/** The sandbox does not count the steps of built-in functions. */
const STUCK = onRequest('const all = new Array(1e6).fill(0); for (let n = 0; n < 1e5; n++) all.indexOf(1)')

test('a learner goes from the template to a passing answer, which survives a reload', async ({ page }) => {
  const { labels, texts, code, panel, button, openTab, write, ...lab } = editorOf(page)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  const persistenceRequests = await watchPersistence(page)
  await page.goto('./#/rate-limiter')
  await lab.showPanel('challenges')
  await panel.getByRole('button', { name: 'Token bucket easy' }).click()
  await button(texts.showHint(1, 3)).click()
  await expect(panel).toContainText('You do not need a timer')
  await openTab('checks')
  await expect(panel.getByRole('heading', { name: texts.mark(10) })).toBeVisible()
  const { report } = await simulate(await copyWith(button(texts.copyLink)))
  expect(report.run).toMatchObject({ exercise: 'token-bucket', program: expect.stringContaining('TODO') })
  expect(await persistenceRequests()).toBe(0)
  const requirements = panel.getByRole('list', { name: texts.requirements }).getByRole('listitem')
  await expect(requirements.first()).toContainText(
    /^Not met: The limiter sent rejected to the client, .*The bucket starts full.*0\/30 points/,
  )
  await expect(requirements.last()).toContainText(/^Met: Handle each request immediately/)
  await expect(page.getByRole('main').getByText(/\d claims?/)).toHaveCount(0)
  await audit(page, 'failed checks', 'aside')
  await button(texts.showFailure).click()
  const why = page.getByRole('complementary', { name: /No needless rejection/ })
  await expect(why).toContainText(/The limiter sent rejected .+ should have been 3 out of 3/)
  await expect(why.getByRole('button', { name: /The limiter receives request/ })).toBeVisible()
  await expect(why).not.toContainText('What prevents it')
  await why.getByRole('button', { name: /^Close/ }).click()
  await expect(requirements.first()).toBeVisible()
  await expect(lab.playhead).not.toHaveValue('0')
  const historyLength = await page.evaluate(() => history.length)

  // The letters f, n and s are also shortcuts of the lab.
  await write('')
  await page.keyboard.type('if (node.sett')
  await expect(page.getByRole('option', { name: 'settings' })).toBeVisible()
  await expect(lab.dialog).toHaveCount(0)
  await write(onRequest("node.log('seen', call); node.Random()"))
  const error = panel.getByRole('status').filter({ hasText: /^Line 3, on node “Limiter” at/ })
  await expect(error).toContainText('node.Random is not a function. Did you mean node.random?')
  await expect(code.locator('.cm-lintRange-error').first()).toContainText('node')
  await button(texts.goToLine(3)).click()
  await expect(code).toBeFocused()
  await expect(panel.locator('.cm-activeLineGutter')).toHaveText('3')
  await openTab('output')
  await expect(panel.getByText('seen 1')).toBeVisible()

  await write(SOLUTION)
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(code).not.toBeFocused()
  await openTab('checks')
  await expect(panel.getByRole('heading', { name: texts.allPassed })).toBeVisible()
  expect(await page.evaluate(() => history.length)).toBe(historyLength)
  await button(labels.panels.timeline).click()
  await expect(lab.playback.getByRole('button', { name: labels.playback.undo })).toBeDisabled()

  expect(await persistenceRequests()).toBe(1)

  await button(texts.reset).dblclick()
  await expect(code).toContainText('TODO')
  await page.reload()
  await button(texts.restoreDraft).click()
  await expect(button(texts.restoreDraft)).toBeHidden()
  await code.press('ControlOrMeta+Home')
  await page.keyboard.type('/* last words */')
  await page.reload()
  await expect(code).toContainText(/last words.*refilledAt/)
  await lab.waitForSimulation()
  await lab.showView('topology')
  await lab.node('limiter').press('Enter')
  await expect(lab.inspector).toContainText('node.refilledAt')
  await lab.tab('challenges').click()
  await expect(panel.getByRole('button', { name: /^done Token bucket/ })).toBeVisible()
})

test('the link to hand in, and a shared one, hold a program that has not run yet', async ({ page }) => {
  const { texts, button, openTab, write, readShareDialog } = editorOf(page)
  const programOf = async (link: string) => (await simulate(link)).report.run.program
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  // The pause in typing, after which the draft runs, never ends.
  await page.addInitScript((pauseMs) => {
    const { setTimeout } = window
    Reflect.set(window, 'setTimeout', (run: () => void, ms: number) => (ms === pauseMs ? 0 : setTimeout(run, ms)))
  }, 700)
  await page.goto(LINK)
  await openTab('checks')
  await expect(button(texts.copyLink)).toBeEnabled()
  await write(SOLUTION)
  expect(await programOf(await copyWith(button(texts.copyLink)))).toBe(SOLUTION)
  await expect(page.getByRole('heading', { name: texts.mark(10) })).toBeVisible()
  expect(await programOf((await readShareDialog()).link)).toBe(SOLUTION)
})

test('the list of exercises gives their difficulty, and folds a teacher’s buttons away', async ({ page }) => {
  const project = page.getByRole('dialog').getByRole('button', { name: planTexts.en.project })
  await page.goto('./#/')
  await page.getByRole('link', { name: 'Programming exercises', exact: true }).click()
  await expect(page.getByRole('link', { name: /^Token bucket.* easy/ })).toBeVisible()
  await expect(project).toHaveCount(0)
  await unfoldForTeachers(page)
  await expect(project).toBeVisible()
})

test('someone else’s program waits for Run, and never replaces the draft', async ({ page, visitor }) => {
  const author = editorOf(page)
  await page.goto(LINK)
  await author.write(SOLUTION)
  await author.code.press('ControlOrMeta+Enter')
  await author.button(author.labels.compare.compare).click()
  const { link, hash } = await author.readShareDialog()

  const { labels, texts, code, preview, button, ...reader } = editorOf(visitor)
  await visitor.goto(new URL(LINK, link).href)
  await reader.write('// my draft')
  await visitor.goto(link)
  await expect(code).toContainText('refilledAt')
  await preview.getByRole('button', { name: texts.run }).click()
  await expect(visitor.getByRole('region', { name: labels.compare.builtIn, exact: true })).toBeVisible()
  expect((await reader.readShareDialog()).hash).toBe(hash)

  await visitor.reload()
  await expect(preview).toBeVisible()
  await reader.openTab('checks')
  await expect(reader.panel).toContainText(texts.checksWaiting)
  await reader.showClaim(0)
  await button(labels.claims.searchForViolation).click()
  await expect(reader.notices).toContainText('has not been run yet')
  await visitor.getByRole('tab', { name: labels.panels.exercise }).click()
  await button(texts.backToDraft).click()
  await expect(code).toHaveText('// my draft')

  await visitor.locator('aside input[type=file]').setInputFiles('tests/exercises/answers/token-bucket/solution.js')
  await expect(preview).toBeVisible()
  await visitor.goto(link.replace('#', '?embed#'))
  await expect(preview.getByRole('textbox')).toHaveValue(SOLUTION)
})

test('a stuck program is stopped everywhere and can be tried again, and the next one searches and exports', async ({
  page,
}) => {
  const { labels, dialog, notices, button, write, ...lab } = editorOf(page)
  const stopped = notices.getByText('The computer may be busy')
  const retryChecks = lab.panel.getByRole('button', { name: labels.page.retry })
  await page.clock.install()
  await page.goto(LINK)
  await write(STUCK)
  await lab.openTab('checks')
  await expect(stopped).toBeVisible()
  await skipToTimeLimit(page, retryChecks)
  await button(lab.texts.run).click()
  await expect(stopped).toBeHidden()
  await skipToTimeLimit(page, stopped)
  await expect(retryChecks).toBeVisible()
  await expect(lab.marker(/^Violated/)).toHaveCount(0)
  await expect.poll(() => page.workers().length).toBe(0)

  await lab.showClaim(0)
  await button(labels.claims.searchForViolation).click()
  await dialog.getByRole('button', { name: searchTexts.en.start }).click()
  await expect.poll(() => page.workers().length).toBe(1)
  await skipToTimeLimit(page, dialog.getByText(PROGRAM_TOO_SLOW.en))
  await expect.poll(() => page.workers().length).toBe(0)
  await page.keyboard.press('Escape')
  await page.getByRole('tab', { name: labels.panels.exercise }).click()

  const program = onRequest("node.send('client', 'rejected', { call, retryAfter: 1 })")
  await write(program)
  await expect(lab.panel.getByRole('status').filter({ hasText: lab.texts.mark(10) })).toBeAttached()
  await expect(lab.marker(/^Violated/).first()).toBeVisible()
  await button(labels.claims.searchForViolation).click()
  await dialog.getByRole('button', { name: searchTexts.en.start }).click()
  await expect(dialog.getByRole('button', { name: searchTexts.en.skip })).toBeVisible()
  await expect(dialog).toContainText('this program has a bug')
  await page.keyboard.press('Escape')

  await button(labels.topBar.share).click()
  await button(labels.exports.open).click()
  const download = page.waitForEvent('download')
  await button(labels.exports.saveFormat(labels.exports.titles.trace)).click()
  const lines = (await readFile(await (await download).path(), 'utf8')).trimEnd().split('\n')
  const { trace } = await simulate({ pattern: 'rate-limiter', exercise: 'token-bucket', program })
  expect(lines).toHaveLength([...trace].length)
})

test.describe('on a laptop, in French', () => {
  test.use({ locale: 'fr' })

  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 1440, height: 900 },
  ])
    test(`at ${viewport.width} px, the task is beside the editor, until the timeline needs room for a playback bar on one row @exhaustive`, async ({
      page,
    }) => {
      const { code, texts, playback, timeline, button, labels } = editorOf(page, 'fr')
      await page.setViewportSize(viewport)
      await page.goto('./#/?plan=exercises')
      await page.getByRole('link', { name: /^Orchestrateur de saga/ }).click()
      await expect(code).toBeVisible()
      const task = await page.getByRole('tabpanel', { name: texts.tabs.task }).boundingBox()
      expect(task?.height).toBeGreaterThan(0.8 * viewport.height)
      await button(labels.panels.timeline).click()
      await expect(timeline.getByText('Commande', { exact: true }), 'the third lane').toBeInViewport({ ratio: 1 })
      await expect(labOf(page, 'fr').pictureParts).toBeVisible()
      expect((await playback.boundingBox())?.height).toBeLessThan(64)
    })

  test('at 1280 px, five whole lanes fit below the picture outside a course plan @exhaustive', async ({ page }) => {
    const { code, timeline, button, labels } = editorOf(page, 'fr')
    await page.setViewportSize({ width: 1280, height: 720 })
    await page.goto('./#/two-phase-commit?exercise=commit-participant')
    await expect(code).toBeVisible()
    await button(labels.panels.timeline).click()
    await expect(timeline.getByText('Banque C', { exact: true })).toBeInViewport({ ratio: 1 })
    await expect(labOf(page, 'fr').pictureParts).toBeVisible()
  })
})

test.describe('on a phone, in French with the dark theme', () => {
  test.use({ viewport: { width: 390, height: 844 }, locale: 'fr', colorScheme: 'dark' })

  test('the editor fills the screen, and Run goes back to the stage @exhaustive', async ({ page }) => {
    const { labels, texts, code, dialog, button, openTab } = editorOf(page, 'fr')
    await page.goto(LINK)
    await openTab('reference')
    await expect(code).toContainText('À FAIRE')
    await audit(page, 'editor', 'dialog')
    await code.pressSequentially('/* note */')
    await button(texts.run).click()
    await expect(dialog).toHaveCount(0)
    await button(labels.panels.exercise).click()
    await expect(code).toContainText('/* note */')
    await code.press('ControlOrMeta+z')
    await expect(code).not.toContainText('/* note */')
  })
})

test.describe('by touch', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a tap shows a warning, and a completion’s help leaves the other options free @exhaustive', async ({ page }) => {
    const { code, write } = editorOf(page)
    const warning = page.locator('.cm-diagnostic')
    await page.goto('./#/blank-page?exercise=unique-ids')
    await write('let total = 0\nexport default { on: {} }\n')
    await code.locator('.cm-lintRange', { hasText: 'total' }).tap()
    await expect(warning).toContainText('total')
    await code.locator('.cm-line').last().tap()
    await expect(warning).toHaveCount(0)

    await page.keyboard.type('node.re')
    await expect(page.locator('.cm-completionInfo')).toContainText('node.reply(')
    await page.getByRole('option', { name: 'restarted' }).tap()
    await expect(code.locator('.cm-line').last()).toHaveText('node.restarted')
  })
})
