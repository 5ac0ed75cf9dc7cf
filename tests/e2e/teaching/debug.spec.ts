// A run leads into the learner's code.
import { codeTexts } from '../../../src/app/lab/code/texts.ts'
import { whyTexts } from '../../../src/app/lab/why/texts.ts'
import { readAnswer } from '../../exercises/answers.ts'
import { audit } from '../support/audit.ts'
import { editorOf } from '../support/editor.ts'
import { expect, test } from '../support/fixtures.ts'

const PROGRAM = `function answer(node, request) {
  node.reply(request, 'id' + node.count)
}
export default {
  memory: { count: 0 },
  on: {
    generate(node, request) {
      node.count += 1
      answer(node, request)
    },
  },
}`

test('an explanation, the log and a message lead to the lines that ran, which are found again after an edit', async ({
  page,
}) => {
  const { texts, code, button, write, openTab, ...lab } = editorOf(page)
  const { previous, next, line } = codeTexts.en
  const debug = page.getByRole('tabpanel', { name: texts.tabs.debug })
  const count = debug.getByRole('row', { name: /^count/ }).getByRole('cell')
  const markedCalls = [/node\.reply/, /^\s+answer/]
  await page.goto('./#/blank-page?exercise=unique-ids')
  await write(PROGRAM)
  await code.press('ControlOrMeta+Enter')
  await openTab('checks')
  await button(texts.showFailure).click()
  await expect(code.locator('.cm-call')).toHaveText(markedCalls)
  await page
    .getByRole('button', { name: /handler generate ?, line 2$/ })
    .last()
    .click()
  await expect(code.locator('.cm-chosen')).toHaveText(markedCalls)
  await expect(code.locator('.cm-handler')).toHaveCount(4)
  await expect(page.getByRole('tab', { name: texts.tabs.checks })).toHaveAttribute('aria-selected', 'true')
  await openTab('debug')
  await expect(count).toHaveText(['0', '1'])
  await audit(page, 'debugger', 'aside')

  await button(previous).press('Enter')
  await expect(debug).toContainText('has no start handler')
  await expect(lab.playhead).toHaveValue('0')
  await expect(button(previous)).toBeFocused()
  await button(next).click()
  await expect(count).toHaveText(['0', '1'])

  await page.clock.install()
  await page.clock.pauseAt(Date.now() + 60_000)
  await code.press('ControlOrMeta+Home')
  await page.keyboard.press('Enter')
  await expect(code.locator('.cm-call, .cm-handler')).toHaveCount(0)
  await page.clock.resume()
  await expect(button(line(3))).toBeVisible()
  await expect(code.locator('.cm-call')).toHaveText(markedCalls)

  await openTab('task')
  await lab.showDetails('log')
  await page
    .getByRole('row', { name: /sends .*reply/ })
    .first()
    .click()
  await expect(code.locator('.cm-chosen')).toHaveText(markedCalls)
  await expect(debug).toHaveCount(0)
  await openTab('debug')
  await button(previous).click()
  await expect(code.locator('.cm-chosen')).toHaveCount(0)
  await lab.showDetails('inspect')
  await lab.inspector.getByRole('button', { name: /line 3$/ }).click()
  await expect(code.locator('.cm-chosen')).toHaveText(markedCalls)
})

test('the Debug tab follows the violation that is chosen in the explanation @exhaustive', async ({ page }) => {
  const { texts, code, write, ...lab } = editorOf(page)
  const debug = page.getByRole('tabpanel', { name: texts.tabs.debug })
  const count = debug.getByRole('row', { name: /^count/ }).getByRole('cell')
  const violation = page.getByRole('combobox', { name: whyTexts.en.pick })
  await page.goto('./#/blank-page?exercise=unique-ids')
  // Every node answers its first request with the same id, and ignores the others.
  await write(PROGRAM.replace('      answer(', '      if (node.count === 1) answer('))
  await code.press('ControlOrMeta+Enter')
  await lab.openTab('debug')
  await expect(lab.marker(/^Violated/)).toHaveCount(2)
  await lab.marker(/^Violated.*Ids are unique/).click()
  await page.getByRole('main').getByRole('button', { name: 'Why?' }).click()

  await violation.selectOption('ids-answered')
  await expect(count).toHaveText(['1', '2'])
  await expect(debug).toContainText(codeTexts.en.noCall)
  await violation.selectOption('ids-unique')
  await expect(count).toHaveText(['0', '1'])
  await expect(code.locator('.cm-call')).toHaveText([/node\.reply/, /answer/])
})

test('a record is printed once, by the explanation or else by the Debug tab @exhaustive', async ({ page }) => {
  const { texts, write, openTab } = editorOf(page)
  const record = page.getByText(/record: .aborted., work/).filter({ visible: true })
  const why = page.getByRole('complementary', { name: /^Why/ })
  await page.goto('./#/two-phase-commit?exercise=commit-participant')
  await write(readAnswer('commit-participant').replace("'VOTE_COMMIT', { tx })", '$&; node.logAborted(tx)'))
  await openTab('checks')
  await expect(page.getByRole('heading', { name: /^Mark/ })).toBeVisible()
  await page
    .getByRole('listitem')
    .filter({ hasText: 'on a PREPARE for a transaction' })
    .getByRole('button', { name: texts.showFailure })
    .first()
    .click()
  await why.getByRole('button', { name: /saves log 1.*aborted/ }).click()
  await expect(record).toHaveCount(1)
  await openTab('debug')
  await expect(page.getByRole('tabpanel', { name: texts.tabs.debug }).getByText(/record: .aborted./)).toBeVisible()
  await expect(record).toHaveCount(1)
})
