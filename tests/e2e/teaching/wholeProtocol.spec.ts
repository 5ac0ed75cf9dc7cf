// Writing a whole protocol: the blank page, the levels of a workload's exercise, and carrying code between exercises.
import type { Page } from '@playwright/test'
import { searchTexts } from '../../../src/app/lab/search/texts.ts'
import { blankPageTexts } from '../../../src/app/learn/exercise/blankPage/texts.ts'
import { readLink } from '../../../src/runs/links/link.ts'
import { readAnswer } from '../../exercises/answers.ts'
import { audit } from '../support/audit.ts'
import { editorOf } from '../support/editor.ts'
import { expect, test } from '../support/fixtures.ts'
import type { Language } from '../support/lab.ts'

/** Gives unique ids as long as nothing fails. */
const CENTRAL_COUNTER = `export default {
  memory: { count: 0 },
  on: {
    generate: (node, request) => node.send('n1', 'Next', { request }),
    Next: (node, { from, request }) => node.send(from, 'Issued', { request, id: String(++node.count) }),
    Issued: (node, { request, id }) => node.reply(request, id),
  },
}`

function blankPageOf(page: Page, language: Language = 'en') {
  const blankTexts = blankPageTexts[language]
  return {
    ...editorOf(page, language),
    blankTexts,
    workload: page.getByRole('combobox', { name: blankTexts.workload }),
    nodes: page.getByRole('combobox', { name: blankTexts.nodes }),
  }
}

test('the blank page follows the workload, and keeps the learner’s code and choices', async ({ page }) => {
  const { labels, texts, blankTexts, code, workload, nodes, panel, button, ...lab } = blankPageOf(page)
  await page.goto('./#/')
  await page.getByRole('link', { name: 'Programming exercises', exact: true }).click()
  await page.getByRole('link', { name: /^Blank page/ }).click()
  await expect(code).toContainText('The latest list')
  await expect(page.getByRole('link', { name: labels.panels.lesson })).toHaveCount(0)
  await expect(page.getByRole('tab', { name: texts.tabs.checks })).toHaveCount(0)

  await workload.selectOption('unique-ids')
  await expect(code).toContainText('Each node announces')
  await lab.openTab('reference')
  await expect(panel.getByRole('term').filter({ hasText: /^generate/ })).toBeVisible()
  await lab.write(`// mine\n${CENTRAL_COUNTER}`)
  await workload.selectOption('grow-only-counter')
  await expect(panel).toContainText('Your code has no handler for add or read')
  await audit(page, 'blank page')
  await button(blankTexts.useExample).click()
  await expect(code).toContainText('The latest total')
  await button(texts.restoreDraft).click()
  await button(labels.panels.timeline).click()
  await lab.playback.getByRole('button', { name: labels.playback.undo }).click()
  await expect(workload).toHaveValue('unique-ids')
  await nodes.selectOption('5')
  await expect(lab.pictureParts.getByRole('button', { name: /^n5,/ })).toBeVisible()

  await button(texts.reset).click()
  await page.reload()
  await button(texts.restoreDraft).click()
  await page.reload()
  await expect(code).toContainText('// mine')
  await page.goto('./#/?plan=exercises')
  await page.getByRole('link', { name: /^Blank page/ }).click()
  await expect(code).toContainText('// mine')
  await expect(workload).toHaveValue('unique-ids')
  await expect(nodes).toHaveValue('5')
})

test('each workload gives back the code that the learner wrote for it, even after a shared program @exhaustive', async ({
  page,
}) => {
  const { texts, blankTexts, code, workload, button, write, ...lab } = blankPageOf(page)
  await page.goto('./#/blank-page?variant=unique-ids')
  await write(`// shared\n${CENTRAL_COUNTER}`)
  await code.press('ControlOrMeta+Enter')
  await lab.waitForSimulation()
  const { link } = await lab.readShareDialog()
  await write(`// my ids\n${CENTRAL_COUNTER}`)
  await workload.selectOption('grow-only-counter')
  await button(blankTexts.useExample).click()
  await expect(code).toContainText('The latest total')
  await workload.selectOption('broadcast')
  await expect(code).toContainText('The latest list')
  await write('// my broadcast')
  await workload.selectOption('unique-ids')
  await expect(code).toContainText('// my ids')

  await page.goto('./#/')
  await page.reload()
  await page.goto('./#/blank-page?variant=broadcast')
  await expect(code).toHaveText('// my broadcast')

  // The link is opened from another workload, and then from its own.
  for (let visit = 0; visit < 2; visit++) {
    await page.goto(link)
    await button(texts.replaceDraft).click()
    await expect(button(texts.showOtherVersion)).toBeVisible()
    await workload.selectOption('broadcast')
    await expect(code).toHaveText('// my broadcast')
    await expect(button(texts.showOtherVersion)).toBeHidden()
    await workload.selectOption('unique-ids')
    await expect(code).toContainText('// shared')
    await button(texts.showOtherVersion).click()
    await expect(code).toContainText('// my ids')
    await button(texts.keepThisVersion).click()
    // Going to the link would do nothing while it is still the address.
    await expect.poll(async () => JSON.stringify(await readLink(page.url()))).toContain('// my ids')
  }
})

test('a blank page is shared, compared and searched @exhaustive', async ({ page, visitor }) => {
  const author = blankPageOf(page)
  await page.goto('./#/blank-page?variant=unique-ids')
  await author.waitForSimulation()
  const { link, hash } = await author.readShareDialog()

  const { labels, texts, preview, nodes, button, dialog, ...reader } = blankPageOf(visitor)
  await visitor.goto(link)
  await nodes.selectOption('2')
  await nodes.selectOption('3')
  await preview.getByRole('button', { name: texts.run }).click()
  expect((await reader.readShareDialog()).hash).toBe(hash)

  await button(labels.compare.compare).click()
  const difference = visitor.getByRole('combobox', { name: labels.compare.twinDifference })
  await expect(difference).toHaveValue('nodes')
  await expect(difference).not.toContainText(labels.compare.builtIn)
  await button(labels.compare.stop).click()

  await button(labels.claims.searchForViolation).click()
  await visitor.getByRole('menuitem', { name: 'Your invariant' }).click()
  await dialog.getByRole('button', { name: searchTexts.en.start }).click()
  await expect(dialog).toContainText('How to reproduce it')
})

test('code goes from the blank page to its exercise, whose levels show what an edit improves', async ({ page }) => {
  const { texts, blankTexts, code, panel, button, ...lab } = blankPageOf(page)
  await page.goto('./#/blank-page?variant=unique-ids')
  await button(blankTexts.takeToExercise).click()
  await lab.openTab('checks')
  await expect(code).toContainText('Each node announces')
  await lab.write(CENTRAL_COUNTER)
  const levels = panel.getByRole('table', { name: texts.levels })
  await expect(levels.getByRole('button', { name: 'Passed: No faults', expanded: false })).toBeVisible()
  await expect(levels.getByRole('button', { name: 'Failed: Message loss', expanded: true })).toBeVisible()
  await audit(page, 'levels', 'aside')

  await lab.write(
    'export default { memory: { n: 0 }, on: { generate: (node, ask) => node.reply(ask, node.id + node.n++) } }',
  )
  await expect(panel).toContainText(/earns 65 points, but its mark is capped at 60%.*the same id/)
  await expect(levels.getByRole('cell', { name: /^0(\.0)? was [12]/ })).toBeVisible()

  await lab.write(readAnswer('unique-ids'))
  await expect(panel.getByRole('heading', { name: texts.allPassed })).toBeVisible()
  await button(texts.watch('Crashes')).click()
  await expect(lab.marker(/crash/i).first()).toBeVisible()
})

test('Raft’s log starts from the learner’s election code, and asks before it replaces work @exhaustive', async ({
  page,
}) => {
  const { texts, code, button, write } = editorOf(page)
  const offer = button(texts.continueFrom('Raft leader election'))
  await page.goto('./#/consensus?exercise=raft-log')
  await button(texts.startWith('Raft leader election')).click()
  await expect(page.getByRole('heading', { name: 'Raft leader election' })).toBeVisible()
  await write('// my election')
  await page.goto('./#/consensus?exercise=raft-log')
  await offer.click()
  await expect(code).toHaveText('// my election')

  await write('// my log')
  await code.press('ControlOrMeta+Enter')
  await offer.click()
  await expect(button(texts.replaceDraft)).toBeVisible()
  await button(texts.backToDraft).click()
  await expect(code).toHaveText('// my log')
})

test.describe('on a phone, in French with the dark theme', () => {
  test.use({ viewport: { width: 390, height: 844 }, locale: 'fr', colorScheme: 'dark' })

  test('shared code comes with the advice to read it first @exhaustive', async ({ page, visitor }) => {
    const author = blankPageOf(visitor, 'fr')
    await visitor.setViewportSize({ width: 1280, height: 720 })
    await visitor.goto('./#/blank-page')
    await author.waitForSimulation()
    await page.goto((await author.readShareDialog()).link)
    const { texts, dialog } = blankPageOf(page, 'fr')
    await expect(dialog.getByText(texts.preview.explanation)).toBeVisible()
    await expect(dialog.getByText('Délai de propagation')).toBeVisible()
  })

  test('the palette opens the blank page @exhaustive', async ({ page }) => {
    const { texts, code, workload, button, pictureParts } = blankPageOf(page, 'fr')
    await page.goto('./#/')
    await page.getByRole('button', { name: 'Rechercher un sujet ou une action' }).click()
    await page.getByRole('combobox').fill('page blanche')
    await page.getByRole('option', { name: /^Page blanche/ }).click()
    await workload.selectOption('grow-only-counter')
    await expect(code).toContainText('Le dernier total')
    await audit(page, 'blank page', 'dialog')
    await button(texts.run).click()
    await expect(pictureParts).toBeVisible()
  })
})
