// A teacher assembles a course plan, shares it, presents it, and sets homework.

import { readFileSync } from 'node:fs'
import type { Locator, Page } from '@playwright/test'
import { deflate } from '../../../src/runs/links/deflate.ts'
import { audit } from '../support/audit.ts'
import { copyWith } from '../support/clipboard.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { watchPersistence } from '../support/persistence.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

test.use({ permissions: ['clipboard-read', 'clipboard-write'] })

const button = (scope: Page | Locator, name: string | RegExp) => scope.getByRole('button', { name, exact: true })

const chooseFile = (page: Page, buffer: Buffer) =>
  page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer })

async function openFile(page: Page, buffer: Buffer): Promise<void> {
  await button(page, labOf(page).labels.topBar.open).click()
  await chooseFile(page, buffer)
}

test('a plan is assembled, reordered, kept, and shared as a link and as a file', async ({ page, visitor }) => {
  const title = '<i>Week</i> **3**'
  const dialog = page.getByRole('dialog')
  const part = (position: number) => dialog.getByRole('group', { name: `Part ${position} of` })
  const persistenceRequests = await watchPersistence(page)
  const visitorsRequests = await watchPersistence(visitor)
  await page.goto('.')
  await button(page, 'Create your own plan').click()
  await dialog.getByLabel('Plan title').fill(title)
  await dialog.getByRole('textbox', { name: 'Notes' }).fill('The solution is an outbox.')
  expect(await persistenceRequests()).toBe(1)
  await dialog.getByRole('searchbox').fill('rétention')
  await expect(dialog.getByRole('heading', { name: 'Partitioned log (Kafka)' })).toBeVisible()
  await dialog.getByRole('searchbox').fill('saga')
  await button(dialog, 'Add: Can others see a half-finished saga?').click()
  await dialog.getByRole('radio', { name: 'Task' }).check()
  await dialog.getByRole('searchbox').fill('retry')
  await button(dialog, 'Add: How could this retry storm have been avoided?').click()
  await dialog.getByRole('radio', { name: 'Link or run' }).check()
  await dialog.getByRole('textbox', { name: 'Link' }).fill('#/sagga')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('alert')).toContainText('Did you mean “saga”?')
  await dialog.getByRole('textbox', { name: 'Link' }).fill('#/saga?seed=7')
  await page.keyboard.press('Enter')
  await part(3).getByLabel('Title').fill('Warm-up')

  await button(part(3), 'Move up').press('Enter')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('status')).toHaveText('“Warm-up” is now part 1.')
  await expect(button(part(1), 'Move up')).toBeFocused()
  await part(3).getByTitle('Drag to reorder').dragTo(part(2).getByText('Story ·'))
  await button(part(1), 'Remove').dblclick()
  await button(dialog, 'Undo').click()
  await audit(page, 'plan editor', 'dialog')
  await button(dialog, 'Done').click()

  const parts = [/^Warm-up/, /retry storm/, /half-finished saga/]
  await page.reload()
  await expect(dialog.getByRole('listitem').getByRole('link')).toHaveText(parts)
  const [download] = await Promise.all([page.waitForEvent('download'), button(dialog, 'Save as file').click()])
  const link = await copyWith(button(dialog, 'Copy plan link'))
  await expect(dialog.getByRole('alert')).toContainText('Students cannot open this link')
  await dialog.getByRole('checkbox', { name: 'Include the notes in the link' }).check()
  const linkWithNotes = await copyWith(button(dialog, 'Copy plan link'))
  // The author's own plan opens, although the link leaves out its notes.
  await page.goto(link)
  await unfoldForTeachers(dialog)
  await expect(dialog.getByRole('checkbox', { name: 'Show the notes for the teacher' })).toBeVisible()
  await expect(page.getByText(title, { exact: true })).toHaveCount(1)

  const received = visitor.getByRole('dialog')
  await visitor.goto(link.slice(0, -30))
  await expect(received.getByRole('alert')).toContainText('damaged or incomplete')
  await visitor.goto(link)
  await expect(received.getByRole('heading')).toHaveText(`${title}, 19 min`)
  await expect(received.getByRole('listitem').getByRole('link')).toHaveText(parts)
  await unfoldForTeachers(received)
  const showsNotes = received.getByRole('checkbox', { name: 'Show the notes for the teacher' })
  await expect(showsNotes).toHaveCount(0)
  await visitor.keyboard.press('Escape')
  await visitor.goto(linkWithNotes)
  await unfoldForTeachers(received)
  await showsNotes.check()
  await expect(received.getByText('The solution is an outbox.')).toBeVisible()
  expect(await visitorsRequests()).toBe(0)
  await visitor.keyboard.press('Escape')

  // An edited copy is kept next to the plan of the same title, once it is saved in UTF-8.
  const file = readFileSync(await download.path(), 'utf8')
  await openFile(visitor, Buffer.from(file.replace(/\P{ASCII}/gu, '?').replace('Warm-up', 'Résumé'), 'latin1'))
  await expect(visitor.getByRole('alert')).toContainText('not text in UTF-8')
  await chooseFile(visitor, Buffer.from(file.replace('Warm-up', 'Résumé')))
  await expect(received.getByRole('listitem').getByRole('link').first()).toHaveText(/^Résumé/)
  await visitor.keyboard.press('Escape')
  await openFile(visitor, Buffer.from(file.replace('half-done', 'half-baked')))
  await expect(visitor.getByRole('alert')).toContainText('Part 3 of this course plan cannot be opened')
  await expect(visitor.getByText(title, { exact: true })).toHaveCount(3)
})

test('a part that is added to a long plan scrolls into view @exhaustive', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  await page.goto('.')
  await page.getByText('Message queues and Kafka').click()
  await unfoldForTeachers(dialog)
  await button(dialog, 'Edit a copy').click()
  await button(dialog, 'Add: Can others see a half-finished saga?').click()
  await expect(dialog.getByRole('group', { name: /^Part (\d+) of \1$/ })).toBeInViewport()
})

test('every kind of part plays in the lab and on the projector @exhaustive', async ({ page }) => {
  const runWithProgram = { faultline: 1, pattern: 'rate-limiter', exercise: 'token-bucket', program: 'while (true) {}' }
  const parts = [
    { run: '#/saga?seed=1', title: 'First run', notes: 'Watch **this**' },
    { run: '#/saga?seed=2', title: 'Second run' },
    { challenge: 'leader-election/two-leaders', title: 'A challenge' },
    { exercise: 'rate-limiter/token-bucket', title: 'An exercise' },
    { task: 'saga/outbox', title: 'A task', instructions: 'Turn the outbox off.' },
    { run: `#/rate-limiter?z=${await deflate(JSON.stringify(runWithProgram))}&end`, title: 'A program' },
    { story: 'saga/half-done', title: 'A story' },
  ]
  const bar = page.getByRole('navigation', { name: 'Course plan' })
  await page.goto('.')
  await openFile(page, Buffer.from(JSON.stringify({ faultlinePlan: 1, title: 'Week 3', parts })))
  await page.getByRole('link', { name: 'First run' }).click()
  await expect(bar).toContainText('Watch **this**')
  await expect(page).toHaveURL(/engine=/)
  const done = bar.getByRole('checkbox', { name: 'Done' })
  await done.check()
  await bar.getByRole('link', { name: 'Next part' }).click()
  await expect(bar).toContainText('Second run')
  await expect(done).not.toBeChecked()
  await page.goBack()
  await expect(bar).toContainText('First run')
  await page.reload()
  await expect(done).toBeChecked()
  await done.uncheck()
  await button(bar, labOf(page).labels.projector.open).click()
  for (const { title } of parts.slice(1, -2)) {
    await page.getByRole('navigation', { name: labOf(page).labels.projector.controls }).waitFor()
    await page.keyboard.press('PageDown')
    await expect(page.getByRole('heading', { name: title })).toBeAttached()
    if (title !== 'Second run') continue
    // This run is playing, so a press first jumps to its end.
    await page.keyboard.press('PageDown')
    await expect(page.getByRole('button', { name: 'Replay' })).toBeVisible()
  }
  // A program waits to be run, and the remote can skip it.
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('heading', { name: 'This run contains a program' })).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('heading', { name: 'A story' })).toBeAttached()
})

test('homework is chosen from a list, and a localhost link points to the hosting page', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  await page.goto('.')
  await button(page, 'Setting and collecting homework').click()
  await dialog.getByLabel('Difficulty').selectOption('easy')
  await dialog.getByRole('checkbox', { name: 'Token bucket' }).last().check()
  await dialog.getByRole('searchbox').fill('leader-election')
  await dialog.getByRole('checkbox').first().check()
  const copied = await copyWith(button(dialog, 'Copy titles and links'))
  expect(copied).toMatch(/^Token bucket\nhttp.*\?exercise=token-bucket\n\n.+\nhttp.*\?challenge=/)
  await audit(page, 'homework', 'dialog')
  await dialog.getByText('Guide', { exact: true }).click()
  await button(dialog, 'every option').click()
  await expect(dialog.getByRole('heading', { name: 'Options of verify' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(button(dialog, 'every option')).toBeFocused()
  await dialog.getByText('Choose the work', { exact: true }).click()
  await expect(dialog.getByRole('link', { name: 'Exam practice' })).toHaveAttribute('href', '#/practice')
  const hostingLink = await dialog.getByRole('alert').getByRole('link').getAttribute('href')
  await button(dialog, 'Make a course plan').click()
  await expect(dialog.getByRole('group', { name: /^Part \d of 2/ })).toHaveCount(2)
  await page.goto(`./${hostingLink}`)
  await expect(dialog.getByRole('heading', { name: 'GitHub Pages' })).toBeVisible()
})

test('the homework dialog closes when a challenge’s link is pasted @exhaustive', async ({ page }) => {
  await page.goto('.')
  await button(page, 'Setting and collecting homework').click()
  await page.getByRole('dialog').getByRole('searchbox').waitFor()
  await page.goto('./#/leader-election?challenge=two-leaders')
  await button(page, 'Hint').click()
  await expect(page.getByRole('dialog')).toHaveCount(0)
})

test('an oversized plan is refused as a plan @exhaustive', async ({ page }) => {
  await page.goto('.')
  await openFile(page, Buffer.from(JSON.stringify({ faultlinePlan: 1, title: 'Term', notes: 'x'.repeat(1_100_000) })))
  await expect(page.getByText('This course plan is too large')).toBeVisible()
})
