// A teacher marks a class on the page, replays a run, and downloads the grades for Moodle.
import { readFileSync } from 'node:fs'
import { csvFormatRows, csvParse, csvParseRows } from 'd3-dsv'
import { readLink, writeLink } from '../../../src/runs/links/link.ts'
import { loadPatternOf } from '../../../src/runs/patternOfRun.ts'
import { readAnswer } from '../../exercises/answers.ts'
import { buildWorkbook } from '../../tools/workbook.ts'
import { audit } from '../support/audit.ts'
import { dropFile } from '../support/dropFile.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { skipToTimeLimit } from '../support/timeLimit.ts'

const SITE = 'https://example.edu/'
const SOLUTION = `${SITE}#/leader-election?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1234ms&end`
const ANSWER = SITE + (await linkToTokenBucketAnswer(readAnswer('token-bucket')))

const WORKSHEET = csvFormatRows([
  ['Identifier', 'Full name', 'Grade', 'Maximum grade', 'Online text', 'Last modified (grade)'],
  ['Participant 11', 'Ada King', '', '20.00', `${SOLUTION}\nEach side elects a leader.`, '-'],
  ['Participant 12', 'Bob Kahn', '', '20.00', `${SOLUTION} ${ANSWER}`, '-'],
  ['Participant 13', 'Cy Young', '', '20.00', '', '-'],
])

test('a teacher marks a Moodle worksheet and replays a run, and the browser stores none of it', async ({ page }) => {
  await page.goto('.')
  const offlineStatus = page.getByRole('contentinfo')
  await expect(offlineStatus).toBeVisible()
  await dropFile(page, 'Grades.csv', WORKSHEET)
  const ada = page.getByRole('row', { name: /^Ada King/ })
  await expect(ada).toContainText('Participant 11')
  await expect(ada).toContainText('Each side elects a leader.')
  await expect(offlineStatus).toBeHidden()
  await page.getByRole('checkbox', { name: /two leaders/ }).check()
  await page.getByRole('checkbox', { name: 'Token bucket' }).check()
  await page.getByRole('textbox', { name: 'Points for “Token bucket”' }).fill('3')
  await page.getByRole('checkbox', { name: 'There are no attachments' }).check()
  await expect(ada.getByRole('cell').last()).toHaveText('5 / 20')
  await audit(page, 'results')

  const replay = ada.getByRole('button', { name: /^Replay/ })
  await replay.click()
  const bar = page.getByRole('region', { name: 'Student’s run' })
  await expect(bar).toContainText('Ada King')
  await labOf(page).waitForSimulation()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Leader election')
  await audit(page, 'replay', 'main')
  await expect(page).toHaveURL(/#\/marking\/replay$/)
  await bar.getByRole('button', { name: 'Back to results' }).click()
  await expect(replay).toBeFocused()

  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download for Moodle' }).click()
  const rows = csvParseRows(readFileSync(await (await download).path(), 'utf8'))
  expect(rows.map(([, , grade]) => grade)).toEqual(['Grade', '5', '20', ''])

  const results = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download the results' }).click()
  const [adasRow] = csvParse(readFileSync(await (await results).path(), 'utf8'))
  expect(adasRow?.Links?.split('?')[0]).toBe(new URL('#/leader-election', page.url()).href)

  await replay.click()
  await expect(bar).toContainText('Ada King')
  page.once('dialog', (dialog) => dialog.accept())
  await page.reload()
  await expect(page.getByRole('button', { name: 'Choose a file' })).toBeVisible()
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location.href]))
  expect(stored).not.toMatch(/Ada|Participant|leader-election|token-bucket|Grades/)
})

test.describe('in French with the dark theme', () => {
  test.use({ locale: 'fr', colorScheme: 'dark' })

  test('a large workbook is chosen by keyboard, and its sheet and assignment can be changed @exhaustive', async ({
    page,
  }) => {
    // Above 512 kB, the workbook reader would start a worker that the content security policy forbids.
    const filler = Array.from({ length: 30 }, () => ['Consignes '.repeat(2000)])
    const workbook = await buildWorkbook({
      Consignes: filler,
      'Groupe A': [
        ['Nom', 'Lien'],
        ['Zoé Martin', { text: 'Mon lien', hyperlink: SOLUTION }],
      ],
      'Groupe B': [
        ['Nom', 'Lien'],
        ['Léo Petit', SOLUTION.replace('challenge', 'engine=4&challenge').slice(0, -4)],
      ],
    })
    await page.goto('.')
    await page.getByRole('link', { name: 'Corriger un devoir' }).click()
    const chooser = page.waitForEvent('filechooser')
    await page.getByRole('button', { name: 'Choisir un fichier' }).press('Enter')
    await (await chooser).setFiles({ name: 'classe.xlsx', mimeType: 'application/zip', buffer: Buffer.from(workbook) })
    const zoe = page.getByRole('row', { name: /Zoé Martin/ })
    await page.getByRole('combobox', { name: 'Feuille' }).selectOption('Groupe A')
    await page.getByRole('checkbox', { name: /deux leaders/ }).press('Space')
    await expect(zoe).toContainText('1 / 1')

    await page.getByText('Ajouter un défi ou un exercice').click()
    await page.getByRole('combobox', { name: 'Pattern' }).selectOption('rate-limiter')
    await page.getByRole('checkbox', { name: 'Seau à jetons', exact: true }).first().check()
    await page.getByRole('checkbox', { name: 'Compter 0 pour les réponses manquantes' }).press('Space')
    await expect(zoe).toContainText('1 / 2')
    // The browser may have translated the page.
    await page.getByRole('option', { name: 'Groupe B' }).evaluate((option) => option.replaceChildren('Group B'))
    await page.getByRole('combobox', { name: 'Feuille' }).selectOption({ label: 'Group B' })
    await expect(page.getByRole('row', { name: /Léo Petit/ })).toContainText('À corriger à la main')
    await page.getByText('Lecture du fichier').click()
    await page.getByText('Choisir les colonnes').click()
    await audit(page, 'results')

    await dropFile(page, 'copies.pdf', '%PDF-1.7')
    await expect(page.getByRole('alert')).toContainText('Exportez-le en CSV')
  })
})

test('rows are shown as they are ready, saved entries at once, and an unjudged answer can be checked again @exhaustive', async ({
  page,
}) => {
  const stuck = await linkToTokenBucketAnswer(
    'for (const all = new Array(1e6).fill(0); ; ) all.indexOf(1)\nexport default {}',
  )
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  const ada = page.getByRole('row', { name: /^Ada King/ })
  const bob = page.getByRole('row', { name: /^Bob Kahn/ })
  await page.clock.install()
  await page.goto('.')
  await expect(page.getByRole('contentinfo')).toBeVisible()
  await dropFile(
    page,
    'class.csv',
    csvFormatRows([
      ['Name', 'Link'],
      ['Ada King', SITE + stuck],
      ['Bob Kahn', SOLUTION],
    ]),
  )
  await page.getByRole('checkbox', { name: /two leaders/ }).check()
  await page.getByRole('checkbox', { name: 'Token bucket' }).check()
  await expect(bob).toContainText(/solved.*Missing answer/)
  await expect(ada).toContainText('being marked')
  await expect(page.getByText('1 of 2 rows ready')).toBeVisible()
  await expect(button('Download the results')).toBeDisabled()

  await skipToTimeLimit(page, button('Check again'))
  await expect(page.getByRole('status').filter({ hasText: '1 row marked · 1 not judged' })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Assignment and points' })).toContainText(
    'solved by 0 of 1 · 1 not judged',
  )
  await expect(button('Download the results')).toBeEnabled()
  await page.getByRole('checkbox', { name: 'Count missing answers as 0' }).check()
  await button(/^Adjust .* Ada King/).click()
  await page.getByRole('textbox', { name: /^Token bucket, Ada King/ }).fill('0.5')
  await page.getByRole('textbox', { name: 'Comment' }).fill('Your loop never ends.')

  await button('Check again').click()
  await expect(page.getByRole('heading', { name: 'Results' })).toBeFocused()
  await expect(ada).toContainText('being marked')
  await expect(bob).toContainText('1 / 2')
  await expect(button('Download the results')).toBeDisabled()

  const download = page.waitForEvent('download')
  await button('Save the marking').click()
  const saved = readFileSync(await (await download).path(), 'utf8')
  await button('Close the file').click()
  await expect(ada).toBeHidden()
  await dropFile(page, 'saved.json', saved)
  await expect(ada).toContainText(/being marked.*“Token bucket”: 0\.5 \/ 1.*Your loop never ends\./)
})

async function linkToTokenBucketAnswer(program: string): Promise<string> {
  const link = await readLink('#/rate-limiter?exercise=token-bucket')
  const pattern = link.ok && (await loadPatternOf(link.run))
  if (!pattern) throw new Error('There is no exercise token-bucket.')
  return (await writeLink({ ...link.run, program }, pattern)).hash
}
