// Every place that takes a link, a file or pasted text is given a bad one, with and without an open run.
import type { Locator, Page } from '@playwright/test'
import { exchangeTexts } from '../../../src/app/design/exchange/texts.ts'
import { faultTexts } from '../../../src/app/lab/faults/texts.ts'
import { exerciseTexts } from '../../../src/app/learn/exercise/texts.ts'
import { progressDialogTexts } from '../../../src/app/learn/myProgress/texts.ts'
import { progressTexts } from '../../../src/app/learn/progress/texts.ts'
import { hostingTexts } from '../../../src/app/teach/hosting/texts.ts'
import { markingTexts } from '../../../src/app/teach/marking/texts.ts'
import { planTexts } from '../../../src/app/teach/plans/texts.ts'
import { deflate } from '../../../src/runs/links/deflate.ts'
import { sample } from '../../tools/level.ts'
import { dropFile } from '../support/dropFile.ts'
import { editorOf } from '../support/editor.ts'
import { expect, test } from '../support/fixtures.ts'
import type { Language } from '../support/lab.ts'

const BINARY = '\u0000\uFFFD\u0007'
const LARGE = `"${'x'.repeat(1_100_000)}"`
const BAD_PLAN = '{"faultlinePlan": 2, "title": "Week 1", "parts": [{"story": "saga/none", "title": "A"}]}'
const BAD_PROGRESS = '{"faultlineProgress": 99}'
/** Its preview is taller than the dialog. */
const FLOWCHART = `graph LR\nUsers --> API\n${[...'ABCDEFGHIJ'].map((name) => `API --> ${name}`).join('\n')}`

const NOT_TEXT = /not text in UTF-8|pas un texte en UTF-8/
const TOO_LARGE = /too large|trop volumineux/
const NEWER = /newer version|version plus récente/

const naming = (file: string, reason: RegExp) => new RegExp(`${RegExp.escape(file)}\\s?: .*(?:${reason.source})`)

function userOf(page: Page, language: Language) {
  const lab = editorOf(page, language)
  return {
    ...lab,
    language,
    async runCommand(title: string): Promise<void> {
      // On a phone, an exercise opens in a sheet.
      if (await lab.dialog.isVisible()) await page.keyboard.press('Escape')
      await expect(lab.dialog).toHaveCount(0)
      await page.keyboard.press('ControlOrMeta+k')
      await lab.dialog.getByRole('combobox').fill(title)
      await lab.dialog.getByRole('option', { name: title }).first().click()
    },
    async choose(button: Locator, name: string, text: string): Promise<void> {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button.press('Space')])
      await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
    },
  }
}

type User = ReturnType<typeof userOf>

interface Typed {
  readonly field: Locator
  readonly text: string
}

/** Gives the input, and returns the text that must stay. */
type Give = (user: User) => Promise<Typed | undefined>
type BadInput = readonly [description: string, give: Give, reason: RegExp]

async function type(field: Locator, text: string): Promise<Typed> {
  await field.fill(text)
  return { field, text }
}

async function submit(field: Locator, text: string): Promise<Typed> {
  const typed = await type(field, text)
  await field.press('Enter')
  return typed
}

async function showOpen({ runCommand, labels, dialog }: User): Promise<Locator> {
  await runCommand(labels.open.title)
  return dialog.getByRole('textbox', { name: labels.open.link })
}

const openLink =
  (link: string): Give =>
  async (user) =>
    submit(await showOpen(user), link)

const openFile =
  (text: string): Give =>
  async (user) => {
    const typed = await type(await showOpen(user), '#/retry')
    await user.choose(user.dialog.getByLabel(user.labels.open.choose), 'input.json', text)
    return typed
  }

const drop =
  (name: string, text: string): Give =>
  async ({ page }) =>
    void (await dropFile(page, name, text))

/** The Open dialog leads to the Import dialog on every page. */
async function showImport(user: User): Promise<Typed> {
  await submit(await showOpen(user), 'graph LR; A --> B')
  const typed = await type(user.dialog.getByLabel(exchangeTexts[user.language].source), FLOWCHART)
  await user.dialog.getByRole('combobox').last().scrollIntoViewIfNeeded()
  return typed
}

const importFile =
  (text: string): Give =>
  async (user) => {
    const typed = await showImport(user)
    await user.choose(user.dialog.getByLabel(user.labels.open.choose), 'input.yml', text)
    return typed
  }

const dropOnImport =
  (name: string, text: string): Give =>
  async (user) => {
    const typed = await showImport(user)
    await dropFile(user.page, name, text)
    return typed
  }

const importText: Give = async (user) => type((await showImport(user)).field, 'pie\n"a": 1')

const importProgress: Give = async ({ runCommand, choose, dialog, language }) => {
  await runCommand(progressTexts[language].title)
  await choose(dialog.getByLabel(progressDialogTexts[language].import), 'progress.json', BAD_PROGRESS)
}

const changeAddress: Give = async ({ page }) => void (await page.evaluate(() => location.assign('#/sagga')))

const ON_EVERY_PAGE: readonly BadInput[] = [
  ['Open: a link to no pattern', openLink('#/sagga'), /sagga/],
  ['Open: a file that is not text', openFile(BINARY), naming('input.json', NOT_TEXT)],
  ['Import: a file that is too large', importFile(LARGE), naming('input.yml', TOO_LARGE)],
  ['a dropped file that is damaged', drop('run.json', '{"faultline": 1, "pattern": "leader-el'), /incomplet/],
  ['Open: a link to no lesson', openLink('#/lesson/sagga'), /sagga/],
  ['Open: a damaged link to a plan', openLink('#/plan?z=abc&end'), /damaged|endommagé/],
  ['Open: another site’s short address', openLink('example.edu/#/plan?name=week-3'), /another site|autre site/],
  ['Open: a plan with no such story', openFile(BAD_PLAN), /none/],
  ['the address of no pattern', changeAddress, /sagga/],
  ['Open: a link with a value out of range', openLink('#/leader-election?nodes=99'), /3 (to|à) 9/],
  ['Open: a file that is no run', openFile('{"name": "other"}'), /not a valid Faultline run|Faultline valide/],
  ['Open: a file that is too large', openFile(LARGE), TOO_LARGE],
  ['Open: progress from a newer version', openFile(BAD_PROGRESS), NEWER],
  ['Import: a file that is not text', importFile(BINARY), naming('input.yml', NOT_TEXT)],
  ['Import: a file that is no design', importFile('pie\n"a": 1'), naming('input.yml', /Mermaid/)],
  ['Import: a text that is no design', importText, /Mermaid/],
  ['My progress: a file from a newer version', importProgress, NEWER],
  ['a dropped plan with no such story', drop('plan.json', BAD_PLAN), /none/],
]

async function showRunForm({ page, dialog, language }: User): Promise<Locator> {
  const texts = planTexts[language]
  // This plan fills the dialog, so its form is at the very bottom.
  await page.goto('./#/?plan=failures&teach')
  await dialog.getByRole('button', { name: texts.editCopy }).click()
  await dialog.getByRole('radio', { name: texts.run }).check()
  return dialog.getByRole('textbox', { name: texts.runLink })
}

const addLinkToPlan: Give = async (user) => submit(await showRunForm(user), '#/sagga')

const addFileToPlan: Give = async (user) => {
  const typed = await type(await showRunForm(user), '#/retry')
  await user.choose(user.dialog.getByLabel(planTexts[user.language].runFile), 'run.json', BINARY)
  return typed
}

const nameAPlan: Give = async (user) => {
  const { page, dialog, language } = user
  const texts = hostingTexts[language]
  // No name is proposed, so the page asks the host for no missing file.
  await page.route('**/plans/*', (route) => route.fulfill({ body: '<html>' }))
  await showRunForm(user)
  await dialog.getByRole('button', { name: planTexts[language].done, exact: true }).click()
  await dialog.getByRole('button', { name: texts.giveName }).click()
  return submit(dialog.getByRole('textbox', { name: texts.name }), 'Week 3')
}

const addLine: Give = async ({ page, dialog, language }) => {
  await page.keyboard.press('f')
  return submit(dialog.getByRole('textbox', { name: faultTexts[language].addLabel }), 'crash n42 at 1s')
}

const pasteScript: Give = async ({ page, dialog, language }) => {
  const texts = faultTexts[language]
  await page.keyboard.press('f')
  await dialog.getByRole('radio', { name: texts.asText }).check({ force: true })
  const typed = await type(dialog.getByRole('textbox', { name: texts.script }), `${'#\n'.repeat(20)}crash n42 at 1s`)
  await dialog.getByRole('button', { name: texts.apply }).click()
  return typed
}

const compareWithFile: Give = async ({ page, choose }) => {
  await page.keyboard.press('v')
  await choose(page.getByLabel(/Open a design…|Ouvrir une architecture…/), 'shop.json', BINARY)
}

const openAnswer: Give = async ({ choose, button, language }) =>
  void (await choose(button(exerciseTexts[language].openFile), 'answer.js', BINARY))

const chooseClass =
  (name: string, text: string): Give =>
  async ({ choose, button, language }) =>
    void (await choose(button(markingTexts[language].chooseFile), name, text))

/** Its faults fill their dialog. */
const LAB_LINK = `#/leader-election?until=20s&at=1s${Array.from({ length: 15 }, (_, s) => `&do=heal+at+${s + 1}s`).join('')}`

const DESIGN = {
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client' },
    { id: 'api', kind: 'service' },
  ],
  connections: [{ from: 'users', to: 'api' }],
}
const DESIGN_LINK = `#/design?z=${await deflate(JSON.stringify({ faultline: 1, design: DESIGN }))}&end`

/** Each page, with the inputs that only it takes. */
const PAGES: Readonly<Record<string, readonly BadInput[]>> = {
  '#/': [
    ['a plan’s editor: a link to no pattern', addLinkToPlan, /sagga/],
    ['a plan’s editor: a file that is not text', addFileToPlan, NOT_TEXT],
    ['a plan’s short address: a name with a space', nameAPlan, /hyphens|traits d’union/],
    ['a dropped fault script', drop('faults.txt', 'crash n1 at 1s'), /Open a run first|Ouvrez d’abord/],
  ],
  '#/designer': [
    ['Import: a chosen file with no service', importFile('services:'), naming('input.yml', /services/)],
    [
      'Import: a dropped file with no service',
      dropOnImport('compose.yml', 'services:'),
      naming('compose.yml', /services/),
    ],
    [
      'Import: a dropped design with no component',
      dropOnImport('shop.json', '{"faultlineDesign": 1}'),
      naming('shop.json', /components/),
    ],
  ],
  '#/lesson/retry': [],
  [LAB_LINK]: [
    ['a line about no node', addLine, /n42/],
    ['a pasted script about no node', pasteScript, /n42/],
    ['a dropped script about no node', drop('faults.txt', 'crash n42 at 1s'), /n42/],
  ],
  [DESIGN_LINK]: [['a comparison with a file that is not text', compareWithFile, NOT_TEXT]],
  '#/rate-limiter?exercise=token-bucket': [['an answer that is not text', openAnswer, /answer\.js/]],
  '#/marking': [
    ['a class in a damaged workbook', chooseClass('class.xlsx', 'PK\u0003\u0004 and no more'), /damaged|endommagé/],
    ['a damaged marking', chooseClass('marking.json', '{"faultlineMarking": 99}'), NEWER],
    ['a dropped class with no answers', drop('class.csv', ''), /no submissions|aucune réponse/],
  ],
  // The page of a link that could not be opened.
  '#/retry?seed=-1': [],
}

/** True if a press on any corner of the element, or on its middle, would reach it. */
function isOnTop(element: Element): boolean {
  const { left, top, right, bottom } = element.getBoundingClientRect()
  const inset = 6
  const xs = [left + inset, (left + right) / 2, right - inset]
  const ys = [top + inset, (top + bottom) / 2, bottom - inset]
  return xs.every((x) => ys.every((y) => element.contains(document.elementFromPoint(x, y))))
}

async function expectRefusal(user: User, hash: string, [, give, reason]: BadInput): Promise<void> {
  const { page, dialog } = user
  await page.goto('about:blank')
  await page.goto(`./${hash}`)
  // On a phone, an exercise opens in a dialog, which has a header too.
  await expect(page.getByRole('banner').first()).toBeVisible()
  await expect(page.locator('main[aria-busy=true]')).toHaveCount(0)
  if (hash.includes('exercise=')) await expect(user.code).toBeVisible()
  const main = await page.getByRole('main').elementHandle()
  const title = await page.title()

  const typed = await give(user)
  const scope = (await dialog.count()) > 0 ? dialog : page
  const messages = scope.getByRole('alert').or(scope.getByRole('status')).or(dialog.getByRole('listitem'))
  const message = messages.filter({ hasText: reason }).last()
  await expect(message).toBeInViewport()
  await expect.poll(() => message.evaluate(isOnTop)).toBe(true)
  if (typed) await expect(typed.field).toHaveValue(typed.text)
  expect(await main?.evaluate((element) => element.isConnected)).toBe(true)
  await expect(page).toHaveTitle(title)
}

const SCREENS = [
  { locale: 'fr', viewport: { width: 1280, height: 720 } },
  { locale: 'en', viewport: { width: 390, height: 844 } },
] as const

for (const { locale, viewport } of sample(SCREENS))
  test.describe(`${locale}, ${viewport.width} px`, () => {
    test.use({ locale, viewport })

    for (const [turn, [hash, ownInputs]] of Object.entries(PAGES).entries())
      test(`bad input shows its reason on top of ${hash.split('?')[0]}, which stays with its text`, async ({
        page,
      }) => {
        const shared = ON_EVERY_PAGE.filter(([name]) => hash !== '#/marking' || !name.includes('dropped'))
        for (const input of [...sample(shared, 2, turn), ...ownInputs])
          await test.step(input[0], () => expectRefusal(userOf(page, locale), hash, input))
      })
  })

test('Open takes the link of a page that shows no run, such as a built-in plan', async ({ page }) => {
  await page.goto('./#/designer')
  await expect(page.getByRole('banner')).toBeVisible()
  await openLink('https://example.edu/#/?plan=exercises')(userOf(page, 'en'))
  await expect(page.getByRole('dialog', { name: /exercises/i })).toBeVisible()
})
