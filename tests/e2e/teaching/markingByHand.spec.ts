// A teacher goes from Moodle's two downloads to grades and feedback, adds their own marks, and saves their work.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Page } from '@playwright/test'
import { csvFormatRows, csvParse, csvParseRows } from 'd3-dsv'
import { buildArchive } from '../../tools/archive.ts'
import { buildWorkbook } from '../../tools/workbook.ts'
import { audit } from '../support/audit.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'

const CHALLENGE = 'https://example.edu/#/leader-election?challenge=two-leaders'
const SOLUTION = `${CHALLENGE}&do=partition+n1,n2+%7C+n3,n4,n5+at+1234ms&end`

const MISSING_AS_ZERO = 'Count missing answers as 0'

const FILES = {
  'Ada King_11_assignsubmission_onlinetext/onlinetext.html': `<p><a href="${SOLUTION.replaceAll('&', '&amp;amp;')}">My run</a></p>`,
  'Bob Kahn_12_assignsubmission_file/link.txt': `${CHALLENGE}&end`,
  'Cy Young_13_assignsubmission_file/link.txt': SOLUTION,
}
const ARCHIVE = { name: 'class.zip', mimeType: 'application/zip', buffer: Buffer.from(await buildArchive(FILES)) }
const WORKSHEET = textFile(
  'Grades.csv',
  csvFormatRows([
    ['Identifier', 'Full name', 'Status', 'Grade', 'Maximum grade', 'Last modified (grade)', 'Feedback comments'],
    ['Participant 13', 'Cy Young', 'Draft (not submitted) -  - ', '', '20.00', '-', ''],
    ['Participant 12', 'Bob Kahn', 'Submitted for grading - 1 day late -  - ', '', '20.00', '-', ''],
    ['Participant 11', 'Ada King', 'Submitted for grading -  - ', '', '20.00', '-', 'Good start.   '],
  ]),
)

test('from Moodle’s two downloads to its two uploads, a stray link costs nothing and an earlier grade is kept', async ({
  page,
}) => {
  const students = [
    ['Ada King', SOLUTION, '', ''],
    ['Bob Kahn', `${CHALLENGE}&end`, ' - Graded', '15.00'],
    ['Cy Young', `${CHALLENGE.replace('two-leaders', 'tenth-term')}&do=cut+n1--n2+from+1s&end`, '', ''],
    ['Dee Ray', SOLUTION, ' - Graded - resubmitted', '4.00'],
  ] as const
  const files = students.map(([name, link], index) => [`${name}_${index}_assignsubmission_file/link.txt`, link])
  const sheet = csvFormatRows([
    ['Identifier', 'Full name', 'Status', 'Grade', 'Maximum grade', 'Last modified (grade)', 'Feedback comments'],
    ...students.map(([name, , status, grade], index) => [
      `Participant ${index}`,
      name,
      `Submitted for grading${status}`,
      grade,
      '20.00',
      '-',
      '',
    ]),
  ])
  const uploaded = async (button: string) =>
    csvParse((await download(page, button)).slice(1)).map((row) => `${row['Full name']}: ${row.Grade}`)
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [
    { ...ARCHIVE, buffer: Buffer.from(await buildArchive(Object.fromEntries(files))) },
    textFile('Grades.csv', sheet),
  ])
  await expect(page.getByRole('status').filter({ hasText: '4 rows marked' })).toBeVisible()
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0)
  await expect(page.getByRole('button', { name: /^Download/, disabled: false })).toHaveCount(0)
  await expect(page.getByRole('row', { name: /^Ada King/ })).not.toContainText(/\d \/ \d/)

  await tick(page, /two leaders/)
  await tick(page, MISSING_AS_ZERO)
  await expect(page.getByText(/keep the grade .* Bob Kahn \(15.00 in Moodle, 0 here\)/)).toBeVisible()
  await expect(page.getByText(/submitted again .* Dee Ray \(4.00 in Moodle, 20 here\)/)).toBeVisible()
  await expect(page.getByRole('checkbox', { description: /attempted by 1$/, checked: false })).toBeVisible()
  await audit(page, 'earlier grade')
  expect(await uploaded('Download the feedback')).toEqual(['Cy Young: 0.000001'])
  expect(await uploaded('Download for Moodle')).toEqual([
    'Ada King: 20',
    'Bob Kahn: ',
    'Cy Young: 0.000001',
    'Dee Ray: 20',
  ])

  await page.getByRole('button', { name: /^Adjust .* Bob Kahn/ }).click()
  await page.getByRole('textbox', { name: /two leaders.*Bob Kahn/ }).fill('0.5')
  expect(await uploaded('Download for Moodle')).toContain('Bob Kahn: ')
  await tick(page, 'Replace with 10, Bob Kahn')
  expect(await uploaded('Download the feedback')).toEqual(['Bob Kahn: 10', 'Cy Young: 0.000001'])
  expect(await uploaded('Download for Moodle')).toContain('Bob Kahn: 10')
})

test('an answer that was not found is no zero until the teacher says so, and a student has one total', async ({
  page,
}) => {
  const failure = `${CHALLENGE}&do=crash+n1+at+1s&end`
  const headings = ['Name', 'Email', 'Link', 'Extra']
  const workbook = await buildWorkbook({
    Monday: [
      headings,
      ['Ada King', 'ada@example.edu', SOLUTION, ''],
      ['Bob Kahn', 'bob@example.edu', '', 'sent by post'],
      ['Cy Young', 'cy@example.edu', failure, ''],
      ['Young Cy', 'cy@example.edu', SOLUTION, ''],
    ],
    Late: [headings, ['Dee Ray', 'dee@example.edu', SOLUTION, ''], ['Eve Hart', 'eve@example.edu', '', '']],
  })
  const file = { ...ARCHIVE, name: 'class.xlsx', buffer: Buffer.from(workbook) }
  const sheet = page.getByRole('combobox', { name: 'Sheet' })
  const missing = page.getByRole('region', { name: '1 answer is missing.' })
  const totals = async () =>
    csvParse((await download(page, 'Download names and marks')).slice(1)).map((row) => Object.values(row)[1])
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [file])
  await expect(page.getByText('Several sheets hold answers: “Monday”, “Late”.')).toBeVisible()
  await expect(page.getByRole('row')).toHaveCount(0)
  await sheet.selectOption('Monday')
  await tick(page, /two leaders/)
  await expect(page.getByText('attempted by 2 · solved by 2 of 3')).toBeVisible()
  await expect(missing).toContainText(/Bob Kahn.*two leaders.*sent by post/)
  await expect(page.getByRole('row', { name: /^Bob Kahn/ })).toContainText('Missing answer')
  await expect(page.getByText('1 student to mark by hand')).toBeVisible()
  await expect(page.getByRole('row', { name: /^Cy Young/ })).toContainText('see row 5')
  await expect(page.getByRole('row', { name: /^Young Cy/ })).toContainText('Row 5')
  await audit(page, 'missing answers')
  expect(await totals()).toEqual(['1', '', ''])

  await tick(page, MISSING_AS_ZERO)
  await page.getByRole('button', { name: /^Adjust .* Young Cy/ }).click()
  await expect(page.getByText('Decide which one counts')).toHaveCount(2)
  await page.getByRole('textbox', { name: /two leaders.*Young Cy/ }).fill('.5')
  await expect(page.getByText('Decide which one counts')).toHaveCount(0)
  await page.getByRole('textbox', { name: 'Comment' }).fill('Second try.')
  await expect(page.getByRole('row', { name: /^Cy Young/ })).toContainText(/0\.5 \/ 1.*With a comment/)
  expect(await totals()).toEqual(['1', '0', '0.5'])

  await sheet.selectOption('Late')
  await expect(page.getByRole('row', { name: /^Eve Hart/ })).toContainText('0 / 1')
  await choose(page, 'Choose another file', [textFile('next.txt', `Fay Lin ${SOLUTION}\nGus Poe`)])
  await download(page, 'Save and continue')
  await expect(page.getByRole('row', { name: /^Gus Poe/ })).toBeVisible()
  await tick(page, /two leaders/)
  await expect(missing.getByRole('checkbox')).not.toBeChecked()
})

test('a teacher says which rows are one student, keeps their entries, and gets one line for each', async ({ page }) => {
  const answers = csvFormatRows([
    ['Name', 'Link'],
    ['Eve Hart', SOLUTION],
    ['Chloé Roy', SOLUTION],
    ['HART Eve', SOLUTION],
    ['Chloe Roy', ''],
  ])
  const otherEve = page.getByRole('row', { name: /^HART Eve/ })
  const identifier = page.getByRole('group', { name: /^Identifier/ }).getByRole('checkbox', { name: 'A “Name”' })
  const totals = async () =>
    csvParseRows(await download(page, 'Download names and marks'))
      .slice(1)
      .map(String)
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [textFile('form.csv', answers)])
  await tick(page, /two leaders/)
  await expect(otherEve).toContainText(/same name or identifier .*\(row 2\).*choosing the identifier.*1 \/ 1/)
  await page.getByRole('button', { name: /^Adjust .* Eve Hart/ }).click()
  await page.getByRole('textbox', { name: /two leaders.*Eve Hart/ }).fill('0.5')
  await expect(otherEve).toContainText(/0\.5 \/ 1 \(row 2\).*Mark by hand/)
  await audit(page, 'rows that may be one student')
  expect(await totals()).toEqual([
    'Eve Hart (Row 2),0.5',
    'Chloé Roy (Row 3),1',
    'HART Eve (Row 4),',
    'Chloe Roy (Row 5),',
  ])

  await identifier.check()
  await expect(otherEve).toContainText(/same student is in rows 2, 4.*0\.5 \/ 1/)
  await expect(identifier).toBeFocused()
  expect(await totals()).toEqual(['Eve Hart,0.5', 'Chloé Roy,1'])

  const saved = await download(page, 'Save the marking')
  await page.reload()
  await choose(page, 'Choose a file', [textFile('saved.json', saved)])
  await expect(identifier).toBeChecked()
  expect(await totals()).toEqual(['Eve Hart,0.5', 'Chloé Roy,1'])

  // Release 1.10.0 saved this one, with an entry for a student who has two rows.
  await choose(page, 'Choose another file', 'tests/compat/files/marking-missing.json')
  await expect(page.getByRole('row').filter({ hasText: '0.5 / 1' })).toHaveCount(2)

  // Release 2.0.0 saved this one, and gave Fay the point of Eve, who has the same number.
  await choose(page, 'Choose another file', 'tests/compat/files/marking-identifier.json')
  await expect(page.getByRole('row', { name: /^Fay Lin/ })).toContainText(/different names.*Mark by hand/)
  await expect(page.getByRole('button', { name: 'Eve Hart / Fay Lin' })).toBeVisible()
  expect(await totals()).toContain('Eve Hart / Fay Lin,')
  await page.getByRole('button', { name: /^Adjust .* Eve Hart/ }).click()
  await page.getByRole('textbox', { name: /two leaders.*Eve Hart/ }).fill('0.9')
  expect(await totals()).toContain('Eve Hart / Fay Lin,0.9')
  await identifier.check()
  await expect(page.getByRole('row', { name: /^Fay Lin/ })).toContainText('Missing answer')
  expect(await totals()).toEqual(expect.arrayContaining(['Ada King,0.75', 'Eve Hart,0.9', 'Fay Lin,']))
})

test('a newer export keeps the marking, and asks before anything is lost', async ({ page }) => {
  const failure = `${CHALLENGE}&do=crash+n1+at+1s&end`
  const form = (...rows: string[][]) => csvFormatRows([['Name', 'Email', 'Link'], ...rows])
  const ada = ['Ada King', 'ada@example.edu', SOLUTION]
  const bob = ['Bob Kahn', 'bob@example.edu', SOLUTION]
  const late = [
    ['Cy Young', 'cy@example.edu', SOLUTION],
    ['Bob Kahn', 'bob@example.edu', failure],
  ]
  const update = (text: string) => choose(page, 'Update from a file', [textFile('newer.csv', text)])
  const question = page.getByRole('dialog', { name: 'Update the class?' })
  const pointsOf = (name: string) => page.getByRole('textbox', { name: `Written explanation, ${name}` })
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [textFile('form.csv', form(ada, bob, ['Jhon', '', failure]))])
  await tick(page, /two leaders/)
  await page.getByRole('textbox', { name: 'Points for “Written explanation”' }).fill('4')
  await pointsOf('Ada King').fill('4')
  await pointsOf('Bob Kahn').fill('3')
  await pointsOf('Jhon').fill('2')
  await page.getByRole('button', { name: /^Adjust .* Bob Kahn/ }).click()
  await page.getByRole('textbox', { name: /two leaders.*Bob Kahn/ }).fill('0.5')

  await dropFile(page, 'late.csv', form(['Jhon', '', failure], ...late, bob, ada))
  await expect(page.getByText('2 new rows, 0 changed, 0 removed, 3 unchanged.')).toBeVisible()
  await expect(page.getByRole('row', { name: /^Ada King/ })).toContainText('5 / 5')
  await expect(pointsOf('Cy Young')).toHaveValue('')
  await page
    .getByRole('row', { name: /^Bob Kahn Row 4/ })
    .getByRole('button', { name: 'Keep my marking' })
    .click()
  await expect(page.getByRole('row', { name: /^Bob Kahn Row 5/ })).toContainText('3.5 / 5')

  const corrected = form(ada, bob, ...late, ['John', '', failure])
  await update(corrected)
  const target = question.getByRole('combobox', { name: 'Your entries for Jhon (Row 2)' })
  await expect(target).toHaveAccessibleDescription('Your points for “Written explanation”: 2 / 4')
  await expect(question.getByRole('button', { name: 'Update', exact: true })).toBeDisabled()
  await audit(page, 'update')
  await target.selectOption('Delete them')
  await expect(question.getByRole('button', { name: 'Update, and delete the entries not moved' })).toBeEnabled()
  await question.getByRole('button', { name: 'Cancel' }).click()
  await expect(pointsOf('Jhon')).toHaveValue('2')
  await update(corrected)
  await target.selectOption('John (Row 6)')
  await question.getByRole('button', { name: 'Update', exact: true }).click()
  await expect(page.getByText('0 new rows, 1 changed, 0 removed, 4 unchanged.')).toBeVisible()
  await expect(pointsOf('John')).toHaveValue('2')

  await update(form(['Eve Hart', 'eve@example.edu', SOLUTION]))
  await expect(page.getByRole('alert')).toContainText('another class')
  await update(form(['Ada King', 'ada@example.edu', failure]))
  await question.getByRole('button', { name: 'Open as another class' }).click()
  const saved = await download(page, 'Save and continue')
  await expect(page.getByRole('status').filter({ hasText: '1 row marked' })).toBeVisible()
  await update(saved)
  await expect(page.getByRole('alert')).toContainText('This is a saved marking')
  await dropFile(page, 'saved.json', saved)
  await expect(page.getByRole('row', { name: /^Bob Kahn Row 3/ })).toContainText('3.5 / 5')

  await update(form(ada, bob, ...late.slice(0, 1), ['John', '', failure]))
  await expect(question).toContainText(/Bob Kahn \(Row 5.*Your entries are kept/)
  await question.getByRole('button', { name: 'Update', exact: true }).click()
  await expect(page.getByText('0 new rows, 0 changed, 1 removed, 4 unchanged.')).toBeVisible()
  await page.getByRole('button', { name: 'Keep my marking' }).click()
  await expect(page.getByRole('row', { name: /^Bob Kahn Row 3/ })).toContainText('3.5 / 5')
})

test('a long question is answered with the keyboard, and a new row gets the entries of only one @exhaustive', async ({
  page,
}) => {
  const letters = [...'ABCDEFGHIJKL']
  const list = (prefix: string) =>
    ['Ada', ...letters.map((letter) => prefix + letter)].map((name) => `${name} ${SOLUTION}`)
  const question = page.getByRole('dialog', { name: 'Update the class?' })
  const targetOf = (name: string) => question.getByRole('combobox', { name: `Your entries for ${name}` })
  const pointsOf = (name: string) => page.getByRole('textbox', { name: `Written explanation, ${name}` })
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [textFile('list.txt', list('Old').join('\n'))])
  await tick(page, /two leaders/)
  await page.getByRole('textbox', { name: 'Points for “Written explanation”' }).fill('20')
  for (const [index, letter] of letters.entries()) await pointsOf(`Old${letter}`).fill(String(index + 1))

  await choose(page, 'Update from a file', [textFile('newer.txt', list('New').join('\n'))])
  await expect(question.getByRole('status').last()).toHaveText('12 rows are left to decide.')
  await question.getByRole('button', { name: 'Next rows' }).press('Enter')
  await page.keyboard.press('Tab')
  await expect(targetOf('OldK')).toBeFocused()
  await page.keyboard.type('NewC')
  await expect(targetOf('OldL').getByRole('option', { name: /^New/ })).toHaveCount(11)
  await audit(page, 'long update')
  await question.getByRole('button', { name: 'Delete the remaining entries' }).press('Enter')
  await expect(question.getByText('Nothing is left to decide.')).toBeFocused()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Tab')
  await expect(question.getByRole('button', { name: 'Update, and delete the entries not moved' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(pointsOf('NewC')).toHaveValue('11')
  await expect(pointsOf('NewK')).toHaveValue('')
})

test('a teacher adjusts marks, marks explanations and comments, and Moodle’s feedback is kept', async ({ page }) => {
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [ARCHIVE])
  await tick(page, /two leaders/)
  await page.getByRole('textbox', { name: 'Points for “Written explanation”' }).fill('1')
  const explanationPoints = (name: string) => page.getByRole('textbox', { name: `Written explanation, ${name}` })
  await explanationPoints('Ada King').fill('0.5')
  await explanationPoints('Bob Kahn').fill('1')

  await choose(page, 'Add the grading worksheet', [WORKSHEET])
  const cy = page.getByRole('row', { name: /^Cy Young/ })
  await expect(cy).toContainText('Draft (not submitted)')
  await expect(page.getByRole('row', { name: /^Bob Kahn/ })).toContainText('1 day late')
  await expect(explanationPoints('Ada King')).toHaveValue('0.5')
  await explanationPoints('Cy Young').fill('1')
  await expect(cy).toContainText('Mark by hand')

  await page.getByRole('button', { name: /^Adjust .* Bob Kahn/ }).click()
  const form = page.getByRole('group', { name: /Bob Kahn/ })
  const points = form.getByRole('textbox', { name: /two leaders/ })
  await points.fill('2')
  await expect(form.getByRole('alert')).toHaveText('Enter a number from 0 to 1.')
  await points.fill('0.25')
  await form.getByRole('textbox', { name: 'Comment' }).fill('Try a partition <3 nodes.')
  await audit(page, 'adjustment')

  const marks = csvParse((await download(page, 'Download names and marks')).slice(1))
  expect(marks.map((row) => Object.values(row)[1])).toEqual(['', '1.25', '1.5'])
  const grades = csvParse((await download(page, 'Download for Moodle')).slice(1))
  expect(grades.map(({ Grade }) => Grade)).toEqual(['', '12.5', '15'])
  expect(grades.columns).not.toContain('Feedback comments')
  const feedback = csvParse((await download(page, 'Download the feedback')).slice(1))
  expect(feedback.map((row) => [row.Identifier, row['Feedback comments']])).toEqual([
    [
      'Participant 12',
      expect.stringMatching(
        /0\.25 \/ 1<br>This link is the assignment as it was set.*<p>Try a partition &#60;3 nodes\.<\/p>$/,
      ),
    ],
  ])
})

test('unsaved marking is not lost without a warning, and a saved one opens again', async ({ page }) => {
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [ARCHIVE, WORKSHEET])
  await tick(page, /two leaders/)
  await page.getByRole('button', { name: /^Adjust .* Cy Young/ }).click()
  await page.getByRole('textbox', { name: /two leaders.*Cy Young/ }).fill('0.5')
  const cy = page.getByRole('row', { name: /^Cy Young/ })

  const leaving = page.waitForEvent('dialog')
  await page.close({ runBeforeUnload: true })
  await (await leaving).dismiss()

  await choose(page, 'Choose another file', [textFile('other.txt', `Dee Ray ${SOLUTION}`)])
  const question = page.getByRole('dialog', { name: 'Save your marking first?' })
  await question.getByRole('button', { name: 'Cancel' }).click()
  await choose(page, 'Choose another file', [textFile('new.json', '{ "faultlineMarking": 99 }')])
  await expect(page.getByRole('alert')).toContainText('newer version')
  await expect(cy).toContainText('10 / 20')

  await page.getByRole('button', { name: 'Close the file' }).click()
  await audit(page, 'unsaved marking')
  const saved = await download(page, 'Save and continue')
  await expect(cy).toBeHidden()
  await page.reload()
  await choose(page, 'Choose a file', [textFile('saved.json', saved)])
  await expect(cy).toContainText('10 / 20')
  await expect(page.getByRole('row', { name: /^Ada King/ })).toContainText('20 / 20')

  // Release 1.8.0 saved this one without a list of items.
  await choose(page, 'Choose another file', 'tests/compat/files/marking-unlisted.json')
  await expect(page.getByRole('row', { name: /^Ada King/ })).toContainText(/3 \/ 4.*With a comment/)
  await expect(page.getByRole('row', { name: /^Bob Kahn/ })).toContainText('1.5 / 4')
  await expect(page.getByRole('checkbox', { name: MISSING_AS_ZERO })).toBeChecked()
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(3)
})

test('the extracted folder is read, and attached programs are graded by requirement @exhaustive', async ({
  page,
}, testInfo) => {
  const folder = testInfo.outputPath('class')
  const program = readFileSync('tests/exercises/answers/token-bucket/solution.js', 'utf8')
  const files = {
    ...FILES,
    'Ada King_11_assignsubmission_file/token-bucket.js': program,
    'Bob Kahn_12_assignsubmission_file/answer.js': program.replace('node.tokens -= 1', ''),
  }
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  await page.goto('./#/marking')
  await choose(page, 'Choose a folder', folder)
  await tick(page, /two leaders/)
  await expect(page.getByRole('row', { name: /^Bob Kahn/ })).toContainText('its exercise is not known')
  await tick(page, 'Token bucket')
  await expect(page.getByRole('row', { name: /^Ada King/ })).toContainText('2 / 2')
  const bob = page.getByRole('row', { name: /^Bob Kahn/ })
  await expect(bob).toContainText(/Mark: \d+%/)
  await bob.getByText(/^Unmet requirements/).click()
  await expect(bob.getByRole('list')).toContainText('the token count should have been')

  await dropFile(page, WORKSHEET.name, WORKSHEET.buffer.toString())
  await expect(page.getByRole('row', { name: /^Ada King/ })).toContainText('20 / 20')
})

test('marking follows a new weight and a newer worksheet, and a resubmission is flagged @exhaustive', async ({
  page,
}) => {
  const worksheet = (bobsLink: string, firstNumber = 1) =>
    textFile(
      'Grades.csv',
      csvFormatRows([
        ['Identifier', 'Full name', 'Grade', 'Maximum grade', 'Online text', 'Last modified (grade)'],
        [`Participant ${firstNumber}`, 'Ada King', '', '20.00', `${CHALLENGE}&end`, '-'],
        [`Participant ${firstNumber + 1}`, 'Bob Kahn', '', '20.00', bobsLink, '-'],
      ]),
    )
  const ada = page.getByRole('row', { name: /^Ada King/ })
  const bob = page.getByRole('row', { name: /^Bob Kahn/ })
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [worksheet(`${CHALLENGE}&do=crash+n1+at+1s&end`)])
  await tick(page, /two leaders/)
  await expect(ada).toBeInViewport()
  await page.getByRole('button', { name: /^Ada King/ }).click()
  await expect(ada).toBeFocused()
  await page.getByRole('checkbox', { name: 'There are no attachments' }).check()
  await expect(ada).toContainText('0 / 20')

  await page.getByRole('button', { name: /^Adjust .* Bob Kahn/ }).click()
  await expect(page.getByRole('group', { name: /Bob Kahn/ })).toBeInViewport({ ratio: 0.99 })
  const points = page.getByRole('textbox', { name: /two leaders.*Bob Kahn/ })
  await points.fill('0.5')
  await page.getByRole('textbox', { name: /^Points for .*two leaders/ }).fill('10')
  await expect(points).toHaveValue('5')

  await choose(page, 'Update from a file', [worksheet(SOLUTION, 50)])
  await expect(page.getByRole('alert')).toContainText('same Moodle assignment')
  await choose(page, 'Update from a file', [worksheet(SOLUTION)])
  await expect(bob).toContainText(/changed after you marked it.*Mark by hand/)
  await expect(ada).toContainText('0 / 20')
  await audit(page, 'resubmission')
  await bob.getByRole('button', { name: 'Keep my marking' }).click()
  await expect(bob).toContainText('10 / 20')
})

test('a newer worksheet needs a newer archive if a student has submitted since, and a replaced report is flagged', async ({
  page,
}) => {
  const worksheet = (bobsDate: string) =>
    textFile(
      'Grades.csv',
      csvFormatRows([
        ['Identifier', 'Full name', 'Grade', 'Maximum grade', 'Last modified (submission)', 'Last modified (grade)'],
        ['Participant 11', 'Ada King', '', '20.00', 'Monday, 4 January 2027, 9:00 AM', '-'],
        ['Participant 12', 'Bob Kahn', '', '20.00', bobsDate, '-'],
      ]),
    )
  const [monday, friday] = [worksheet('Monday, 4 January 2027, 9:30 AM'), worksheet('Friday, 8 January 2027, 9:30 AM')]
  const newerFiles = { ...FILES, 'Bob Kahn_12_assignsubmission_file/link.txt': SOLUTION }
  const bob = page.getByRole('row', { name: /^Bob Kahn/ })
  await page.goto('./#/marking')
  await choose(page, 'Choose a file', [ARCHIVE, monday])
  await tick(page, /two leaders/)
  await choose(page, 'Update from a file', [friday])
  await expect(page.getByRole('alert')).toContainText(/changed for Bob Kahn, so .* both files together/)
  await expect(bob).toContainText('Missing answer')
  await choose(page, 'Update from a file', [{ ...worksheet('lundi 4 janvier 2027, 09:30'), name: 'Again.csv' }])
  await expect(page.getByText('class.zip + Again.csv')).toBeVisible()
  await choose(page, 'Update from a file', [
    { ...ARCHIVE, buffer: Buffer.from(await buildArchive(newerFiles)) },
    friday,
  ])
  await expect(bob).toContainText('20 / 20')

  const ada = page.getByRole('row', { name: /^Ada King/ })
  async function updateReport(report: string): Promise<void> {
    const zip = await buildArchive({ ...newerFiles, 'Ada King_11_assignsubmission_file/report.pdf': report })
    await choose(page, 'Update from a file', [{ ...ARCHIVE, name: `${report}.zip`, buffer: Buffer.from(zip) }])
    await expect(page.getByText(`${report}.zip + Grades.csv`)).toBeVisible()
  }
  await updateReport('first')
  await page.getByRole('button', { name: /^Adjust .* Ada King/ }).click()
  await page.getByRole('textbox', { name: /two leaders.*Ada King/ }).fill('0.5')
  await expect(ada).toContainText('10 / 20')
  await updateReport('other')
  await expect(ada).toContainText(/changed after you marked it.*Mark by hand/)
})

function textFile(name: string, text: string): typeof ARCHIVE {
  return { name, mimeType: 'text/plain', buffer: Buffer.from(text) }
}

async function choose(page: Page, button: string, files: (typeof ARCHIVE)[] | string): Promise<void> {
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: button }).click()
  await (await chooser).setFiles(files)
}

function tick(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('checkbox', { name }).check()
}

async function download(page: Page, button: string): Promise<string> {
  const started = page.waitForEvent('download')
  await page.getByRole('button', { name: button }).click()
  return readFileSync(await (await started).path(), 'utf8')
}
