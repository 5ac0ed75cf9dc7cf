// Exam practice: from the lesson to a marked answer, the lab and My progress, and a teacher's handouts.
import { readFileSync } from 'node:fs'
import { drawPdfPages } from '../../tools/pdfPages.ts'
import { audit } from '../support/audit.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

test('a wrong answer is explained, played and remembered', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await page.goto('./#/lesson/consensus/what-next')
  await page.getByRole('link', { name: /^Who gets the vote\?/ }).click()
  await expect(page.getByText('Case 1 of 8')).toBeVisible()
  const prompt = page.getByRole('heading', { level: 1 })
  await expect(prompt).toBeFocused()
  const [, term = ''] = /in term (\d+)/.exec(await prompt.innerText()) ?? []

  // In the first case, the voter has only voted in an earlier term, and grants its vote.
  await page.getByRole('radio', { name: 'No' }).check()
  const field = page.getByRole('textbox', { name: /^Term of/ })
  await field.fill('four')
  await field.press('Enter')
  await expect(page.getByRole('alert')).toContainText('“four” cannot be read')
  await field.fill(` (${term}) `)
  await field.press('Enter')
  const feedback = page.getByRole('region', { name: 'Not quite. A vote only binds a server for one term.' })
  await expect(feedback).toBeFocused()
  await expect(feedback).toContainText(`moves to term ${term}`)
  await expect(page.getByRole('figure').getByRole('slider')).toBeVisible()
  await audit(page, 'practice')

  await page.getByRole('link', { name: /in the lab/ }).click()
  await expect(page).toHaveURL(/#\/consensus\?/)
  await expect(feedback).toBeHidden()
  await page.goBack()
  await expect(feedback).toBeVisible()
  await button('Next case').click()
  await expect(page.getByText('Case 2 of 8')).toBeVisible()

  await page.goto('./#/')
  await button('My progress').click()
  await page.getByRole('dialog').getByRole('link', { name: 'Exam practice', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'Exam practice' })).toBeFocused()
  await audit(page, 'list of practice')
  await page.getByRole('link', { name: /Missed: A new term, a new vote/ }).click()
  await expect(page).toHaveURL(/#\/practice\/consensus\/vote\/new-term$/)
  await expect(page.getByText('Case 1 of 8')).toBeVisible()
})

test('the timestamps join the diagram once the answer is checked', async ({ page }) => {
  await page.goto('./#/practice/logical-clocks/timestamps/vectors')
  const column = page.getByRole('columnheader', { name: 'Timestamp' })
  for (const node of ['n1', 'n2', 'n3']) await page.getByRole('textbox', { name: node }).fill('0 0 0')
  await expect(column).toHaveCount(0)
  await page.getByRole('button', { name: 'Check' }).click()
  await expect(column).toHaveCount(1)
})

test('a teacher finds the practice, prints sheets with a key, and exports a bank', async ({ page }) => {
  await page.addInitScript('window.print = () => {}')
  await page.goto('./#/practice/saga/typo')
  await expect(page.getByRole('alert')).toHaveText('This link names no practice question.')
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox').fill('exam practice')
  await page
    .getByRole('option', { name: /^Exam practice/ })
    .first()
    .click()
  await unfoldForTeachers(page)
  await page.getByRole('combobox', { name: 'Kind of question' }).selectOption('bucket')
  await expect(page.getByText('This is not proof against cheating.')).toBeVisible()
  await page.getByRole('spinbutton', { name: 'Versions' }).fill('2')

  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Export for Moodle' }).click()
  const bank = readFileSync(await (await download).path(), 'utf8')
  expect([bank.match(/type="category"/g)?.length, bank.match(/type="cloze"/g)?.length]).toEqual([4, 8])

  await page.getByRole('button', { name: 'Print sheets and key' }).click()
  await page.emulateMedia({ media: 'print' })
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(['Sheet 1', 'Sheet 2', 'Answer key'])
  const tables = await page.getByRole('table').allInnerTexts()
  expect(new Set(tables).size).toBe(8)
  await expect(page.getByRole('article', { name: 'Answer key' }).getByRole('listitem')).toHaveCount(8)
  // Each sheet fills both sides of its paper, so the key starts on a paper of its own.
  const pages = drawPdfPages(await page.pdf({ format: 'Letter' }), 24)
  expect(pages).toHaveLength(5)
  const filledShares = pages.map(({ data }) => data.findLastIndex((value) => value < 240) / data.length)
  for (const front of [0, 2]) expect(filledShares[front]).toBeGreaterThan(0.7)

  // A page takes as many questions as fit.
  await page.emulateMedia({ media: 'screen' })
  await page.getByRole('combobox', { name: 'Kind of question' }).selectOption('vote')
  await page.getByRole('button', { name: 'Print sheets and key' }).click()
  await page.emulateMedia({ media: 'print' })
  const front = page.getByRole('article', { name: 'Sheet 1' }).locator('> :first-child')
  await expect(front.getByRole('heading', { name: /^3\./ })).toBeVisible()
})

test('practice is a part of a plan, and a slide when the plan is projected', async ({ page }) => {
  const parts = [
    { practice: 'paxos/proposal', title: 'Phase 1 by hand' },
    { practice: 'saga/compensations', title: 'Undoing by hand' },
  ]
  await page.goto('./#/')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await dropFile(page, 'plan.json', JSON.stringify({ faultlinePlan: 2, title: 'Revision', parts }))
  await page.getByRole('link', { name: /Phase 1 by hand/ }).click()
  const bar = page.getByRole('navigation', { name: 'Course plan' })
  await expect(bar).toContainText('Part 1 of 2')
  await bar.getByRole('button', { name: /projector/i }).click()
  await expect(page.getByRole('link', { name: /practice\/\s*paxos\/\s*proposal/ })).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('heading', { name: 'Undoing by hand' })).toBeVisible()
  await expect(page.getByRole('textbox', { name: 'Compensations sent, in order' })).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(bar).toContainText('Part 2 of 2')
})
