// A plan with a teacher's own slides, lessons and stories that start at a step: in the editor, in class and at home.
import type { Locator, Page } from '@playwright/test'
import { slideTexts } from '../../../src/app/teach/materials/slides/texts.ts'
import { materialTexts } from '../../../src/app/teach/materials/texts.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import { PLAN_LIMITS, type PlanPart, untranslated } from '../../../src/runs/plans/plan.ts'
import { writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { drawPdfPages } from '../../tools/pdfPages.ts'
import { audit } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { labOf } from '../support/lab.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true })
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true })
const named = (title: string) => ({ title: untranslated(title), minutes: 5 })
const slide = (title: string, points: string): PlanPart => ({
  kind: 'slide',
  points: untranslated(points),
  ...named(title),
})

const MARKUP = '<b>Not bold</b> & **not** [a link](#/retry)'
const story = { kind: 'story', pattern: 'saga', id: 'half-done', ...named('A stuck saga') } as const
const COMPARISON: PlanPart = { kind: 'lesson', id: 'choosing-messaging', ...named('Queue or log') }
const PARTS: readonly PlanPart[] = [
  { ...slide('Definitions', `${MARKUP}\n\nA second point`), notes: untranslated('Ask first.') },
  slide('A case study', 'One point'),
  { ...story, step: 'stuck' },
  COMPARISON,
  { kind: 'lesson', id: 'retry', section: 'in-short', ...named('Retries, in short') },
  { kind: 'run', pattern: 'partitioned-log', link: '#/partitioned-log?situation=retention', ...named('Retention') },
  slide('Homework', 'Read chapter 4'),
]

async function openPlan(page: Page, parts: readonly PlanPart[], objectives?: string): Promise<void> {
  const plan = { title: untranslated('Week 3'), parts, ...(objectives && { objectives: untranslated(objectives) }) }
  await page.goto(`./${(await writePlanLink(plan)).hash}`)
}

async function project(page: Page): Promise<void> {
  await unfoldForTeachers(page)
  await button(page, 'Project').click()
  await page.getByRole('navigation', { name: labOf(page).labels.projector.controls }).waitFor()
}

/** A lesson counts once its end has been drawn, and a click could come sooner than that. */
async function readToEnd(page: Page, lessonId: string): Promise<void> {
  await page.getByRole('link', { name: 'All lessons' }).hover()
  const readStored = () => page.evaluate(() => JSON.parse(localStorage['faultline.progress']))
  await expect.poll(readStored).toHaveProperty(`done.lesson:${lessonId}`)
}

test('the editor adds a slide with one button, and the part that a link opens', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  const part = (position: number) => dialog.getByRole('group', { name: `Part ${position} of` })
  await page.goto('.')
  await button(page, 'Create your own plan').click()
  await button(dialog, 'Add a slide').click()
  await page.keyboard.type('Definitions')
  await part(1).getByLabel('Points, one per line').fill(`${MARKUP}\nA second point`)
  const preview = part(1).getByRole('figure', { name: 'What the class will see' })
  await expect(preview).toContainText('Definitions')
  await expect(preview.getByRole('listitem')).toHaveText([MARKUP, 'A second point'])

  await dialog.getByRole('radio', { name: 'Lesson' }).check()
  await dialog.getByRole('combobox', { name: 'Lesson' }).selectOption('retry')
  await dialog.getByRole('combobox', { name: 'Section' }).selectOption({ label: 'In short' })
  await button(dialog, 'Add').click()
  await expect(part(2).getByLabel('Title')).toHaveValue('Retry · In short')
  await audit(page, 'plan editor with a slide', 'dialog')

  await dialog.getByRole('radio', { name: 'Link or run' }).check()
  const paste = async (link: string) => {
    await dialog.getByRole('textbox', { name: 'Link' }).fill(`https://example.edu/faultline/${link}`)
    await page.keyboard.press('Enter')
  }
  await paste('#/lesson/retri')
  await expect(dialog.getByRole('alert')).toContainText('There is no lesson “retri”. Did you mean “retry”?')
  const retention = (await loadPattern('partitioned-log'))?.situations.find(({ id }) => id === 'retention')
  const links = [
    ['#/lesson/choosing-consensus', 'Raft, Paxos or PBFT?'],
    // The lab links to the section about its situation.
    ['#/lesson/retry/hours-after-a-hiccup', /^Retry · /],
    ['#/saga?story=half-done&step=stuck', 'Can others see a half-finished saga?'],
    ['#/partitioned-log?situation=retention', retention?.title.en ?? ''],
  ] as const
  for (const [index, [link, title]] of links.entries()) {
    await paste(link)
    await expect(part(index + 3).getByLabel('Title')).toHaveValue(title)
  }
  await page.reload()
  await expect(preview.getByRole('listitem')).toHaveCount(2)
  await expect(part(5)).toContainText('Story · Saga · from step 4')
})

test('the clicker goes through a whole class in both directions, and the speaker window follows', async ({ page }) => {
  const pressAndExpect = async (key: string, shown: Locator) => {
    await page.keyboard.press(key)
    await expect(shown).toBeVisible()
  }
  await openPlan(page, PARTS)
  await project(page)
  await pressAndExpect('PageDown', heading(page, 'Definitions'))
  await expect(page.getByRole('listitem')).toHaveText([MARKUP, 'A second point'])
  await audit(page, 'projected slide')
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  await expect(speaker.getByText('Ask first.')).toBeVisible()
  await button(speaker, labOf(page).labels.walkthrough.next).click()
  await expect(speaker.getByRole('heading', { level: 1, name: 'A case study' })).toBeVisible()

  // The step before this one asks a question, which the class has not seen.
  await pressAndExpect(' ', page.getByText('Step 4 of 6'))
  await expect(page.getByRole('heading', { level: 2, name: 'A stuck saga' })).toBeVisible()
  await expect(speaker.getByText(/Step 4 of 6 · Explanation/)).toBeVisible()
  await expect(page.getByRole('region', { name: labOf(page).labels.walkthrough.label })).toHaveCount(0)
  await pressAndExpect('ArrowLeft', heading(page, 'A case study'))
  await pressAndExpect('PageDown', page.getByText('Step 4 of 6'))
  await pressAndExpect('PageDown', page.getByText('Step 5 of 6'))
  await pressAndExpect('PageDown', page.getByText('Step 6 of 6'))
  await pressAndExpect('PageDown', page.getByText('Up next'))

  await pressAndExpect('PageDown', heading(page, 'Queue or log'))
  await expect(page.getByRole('link', { name: /#\/lesson\/choosing-messaging$/ })).toBeVisible()
  await expect(speaker.getByRole('heading', { level: 1, name: 'Queue or log' })).toBeVisible()
  await pressAndExpect('Escape', page.getByRole('table'))
  await pressAndExpect('Shift+P', heading(page, 'Queue or log'))
  await pressAndExpect('PageDown', heading(page, 'Retries, in short'))
  await expect(page.getByRole('listitem')).toHaveText([/^A retry hides a transient failure/])

  const retention = (await loadPattern('partitioned-log'))?.situations.find(({ id }) => id === 'retention')
  await pressAndExpect('PageDown', page.getByText(retention?.summary.en ?? '?'))
  await pressAndExpect('PageDown', page.getByText('The run ends with the system degraded.'))
  await pressAndExpect('PageDown', page.getByText('End of the course plan'))
  await page.keyboard.press('Escape')
  await button(page.getByRole('listitem').filter({ hasText: 'Homework' }), 'Project from this slide').click()
  await expect(page.getByText('End of the course plan')).toBeVisible()

  for (const title of ['Retention', 'Retries, in short', 'Queue or log'])
    await pressAndExpect('PageUp', heading(page, title))
  for (const step of [6, 5, 4]) await pressAndExpect('PageUp', page.getByText(`Step ${step} of 6`))
  // Each of these presses counts, although the first has to load a page.
  for (const _ of ['A case study', 'Definitions', 'the cover']) await page.keyboard.press('PageUp')
  await expect(page.getByRole('listitem')).toHaveCount(PARTS.length)
})

test('a student reads the slides in the plan, and continues with the other parts', async ({ page }) => {
  const dialog = page.getByRole('dialog')
  const { walkthrough } = labOf(page).labels
  // The student has begun the story elsewhere, and left it before this plan's step.
  await page.goto('./#/saga?story=half-done')
  await button(page, walkthrough.showAnswer).click()
  await expect(page.getByText('Step 2 of 6')).toBeVisible()
  await openPlan(page, PARTS)
  await expect(dialog.getByText(MARKUP, { exact: true })).toBeVisible()
  await audit(page, 'plan with slides', 'dialog')
  await dialog.getByRole('link', { name: 'Continue' }).click()
  await expect(page.getByText('Step 4 of 6')).toBeVisible()
  await expect(button(page, walkthrough.back)).toBeDisabled()
  for (const name of [walkthrough.next, walkthrough.showAnswer, walkthrough.next]) await button(page, name).click()

  await page.getByRole('link', { name: 'Queue or log' }).click()
  await readToEnd(page, 'choosing-messaging')
  await page.getByRole('link', { name: 'Next part Retries, in short' }).click()
  await expect(page.getByRole('heading', { name: 'In short' })).toBeInViewport()
  await page.getByRole('checkbox', { name: 'Done' }).check()
  const next = page.getByRole('navigation', { name: 'Course plan' }).getByRole('link', { name: 'Next part' })
  await next.click()
  await expect(page.getByRole('navigation', { name: 'Course plan' })).toContainText('Retention')
  await expect(page.getByRole('checkbox', { name: 'Done' })).toBeVisible()
  await next.click()
  await expect(dialog.getByText('Read chapter 4')).toBeInViewport()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: /^Week 3/ })).toContainText(/3 of 4/)
})

test('a press while a situation plays jumps to its conclusion, and a phone shows its explanation', async ({ page }) => {
  const situation = (await loadPattern('two-phase-commit'))?.situations.find(({ point }) => point)
  const link = `#/two-phase-commit?situation=${situation?.id}`
  await openPlan(page, [{ kind: 'run', pattern: 'two-phase-commit', link, ...named('In doubt') }, slide('Next', 'A')])
  await project(page)
  for (const _ of ['the situation', 'its conclusion']) await page.keyboard.press('PageDown')
  await expect(page.getByText(situation?.point?.says.en ?? '?')).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(heading(page, 'Next')).toBeVisible()

  await page.keyboard.press('Escape')
  await page.getByRole('link', { name: /^In doubt/ }).click()
  const explanation = page.getByText(situation?.summary.en ?? '?')
  await expect(labOf(page).panel.getByText(situation?.summary.en ?? '?')).toBeVisible()
  await expect(explanation).toHaveCount(1)
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(labOf(page).panel).toHaveCount(0)
  await expect(explanation).toBeInViewport({ ratio: 1 })
})

test('Shift P returns to a slide, after Escape and after a reload', async ({ page }) => {
  const inPlan = page.getByRole('dialog').getByText('■ A pasted bullet')
  await openPlan(page, [slide('Definitions', '■ A pasted bullet')])
  await button(page, 'Project from this slide').click()
  for (const leave of [() => page.keyboard.press('Escape'), () => page.reload()]) {
    await expect(page.getByText('End of the course plan')).toBeVisible()
    await leave()
    await expect(inPlan).toHaveCSS('list-style-type', 'none')
    await page.keyboard.press('Shift+P')
  }
  await expect(page.getByText('End of the course plan')).toBeVisible()
})

test('each section is ticked by itself, and only reading the whole lesson ticks them all', async ({
  page,
  context,
}) => {
  const dialog = page.getByRole('dialog')
  const bar = page.getByRole('navigation', { name: 'Course plan' })
  const section = (id: string, title: string): PlanPart => ({
    kind: 'lesson',
    id: 'partitioned-log',
    section: id,
    ...named(title),
  })
  await openPlan(page, [
    section('the-problem', 'The problem'),
    section('replication-and-acknowledgements', 'Replication'),
    { ...COMPARISON, ...named('Queue, pub-sub or log?') },
    section('in-short', 'Summary'),
  ])
  const ticked = dialog.getByRole('link').filter({ has: page.getByRole('img', { name: 'done' }) })
  await expect(dialog.getByRole('link', { name: 'Queue, pub-sub or log? Lesson 5 min', exact: true })).toBeVisible()
  await dialog.getByRole('link', { name: /^Replication/ }).click()
  await expect(page.getByRole('heading', { name: 'Replication and acknowledgements' })).toBeInViewport()
  await bar.getByRole('link', { name: 'Part 2 of 4' }).click()
  await dialog.getByRole('link', { name: 'Continue' }).click()
  await bar.getByRole('checkbox', { name: 'Done' }).check()
  await bar.getByRole('link', { name: 'Part 2 of 4' }).click()
  await expect(ticked).toHaveText([/^Replication/])
  await expect(dialog.getByRole('link', { name: 'Continue' })).toHaveAttribute('href', /the-problem$/)

  // The code on a section's slide opens it in a new tab.
  const scanned = await context.newPage()
  await scanned.goto('./#/lesson/partitioned-log/in-short')
  await expect(scanned.getByRole('heading', { name: 'In short' })).toBeInViewport()
  await scanned.getByRole('link', { name: 'Back to the plan' }).hover()
  await scanned.getByRole('checkbox', { name: 'Done' }).check()
  await scanned.close()
  await expect(ticked).toHaveText([/^Replication/, /^Summary/])

  await page.goto('./#/lesson/partitioned-log')
  await readToEnd(page, 'partitioned-log')
  await expect(bar).toHaveCount(0)
  await page.goBack()
  await expect(ticked).toHaveText([/^The problem/, /^Replication/, /^Summary/])
  await ticked.first().click()
  await expect(bar).toContainText('Lesson read')
  await expect(bar.getByRole('checkbox')).toHaveCount(0)
})

test('a file that names an unknown section is refused', async ({ page }) => {
  const file = { faultlinePlan: 3, title: 'Week 3', parts: [{ lesson: 'retry/in-shor', title: 'Read' }] }
  await page.goto('.')
  await button(page, labOf(page).labels.topBar.open).click()
  const buffer = Buffer.from(JSON.stringify(file))
  await page.locator('input[type=file]').setInputFiles({ name: 'plan.json', mimeType: 'application/json', buffer })
  await expect(page.getByRole('alert')).toContainText('There is no section “in-shor”. Did you mean “in-short”?')
})

test('a plan that is open needs no network for its slides and lessons', async ({ page, context, pageErrors }) => {
  // The projector's slide is the last of what these parts need.
  const preloads = [/\/lesson\.en-/, /\/ProjectedPlan-/, /\/ProjectedText-/].map((name) => page.waitForResponse(name))
  await openPlan(page, [slide('Definitions', 'One point'), COMPARISON])
  await Promise.all(preloads.map(async (response) => (await response).finished()))
  await project(page)
  await context.setOffline(true)
  await page.keyboard.press('PageDown')
  await expect(page.getByText('One point')).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(heading(page, 'Queue or log')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('table')).toBeVisible()
  // Other screens were still being preloaded.
  await page.close()
  pageErrors.length = 0
})

/** Returns the smallest size of the points' type, in pixels, once each of them is known to be shown whole. */
function expectPointsInside(box: Locator): Promise<number> {
  return box.evaluate((element) => {
    const outer = element.getBoundingClientRect()
    const sizes = [...element.querySelectorAll('li')].map((point) => {
      const range = document.createRange()
      range.selectNodeContents(point)
      const { left, top, right, bottom } = range.getBoundingClientRect()
      const inner = point.closest('div')?.getBoundingClientRect() ?? outer
      for (const frame of [inner, outer])
        if (left < frame.left - 1 || top < frame.top - 1 || right > frame.right + 1 || bottom > frame.bottom + 1)
          throw new Error(`“${point.textContent}” is cut off.`)
      return Number.parseFloat(getComputedStyle(point).fontSize)
    })
    return Math.min(...sizes)
  })
}

test('the longest texts fit the projector and the printed page, and a short one is large', async ({ page }) => {
  const longest = (text: string) => text.repeat(PLAN_LIMITS.slide).slice(0, PLAN_LIMITS.slide)
  const longTitle = 'W'.repeat(PLAN_LIMITS.title)
  const cases = [
    { title: 'Short', points: 'One point\nAnother', minSize: 34 },
    {
      title: 'Sentences',
      points: longest('A broker keeps each message until a worker acknowledges it.\n'),
      minSize: 26,
    },
    { title: longTitle, points: longest('W'), minSize: 18 },
    { title: longTitle, points: longest('W\n'), minSize: 12 },
  ]
  await page.setViewportSize({ width: 1024, height: 768 })
  await openPlan(
    page,
    cases.map(({ title, points }) => slide(title, points)),
    longest('Explain a saga.\n'),
  )
  await project(page)
  await expectPointsInside(page.getByRole('main'))
  for (const [index, { minSize }] of cases.entries()) {
    await page.keyboard.press('PageDown')
    await expect(page.getByText(`Part ${index + 1} of`)).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('heading', { level: 2 })).toBeInViewport({ ratio: 1 })
    expect(await expectPointsInside(page.getByRole('main'))).toBeGreaterThan(minSize)
  }

  await page.keyboard.press('Escape')
  await unfoldForTeachers(page)
  for (const name of [materialTexts.en.open, slideTexts.en.prepare]) await page.getByRole('button', { name }).click()
  await page.getByRole('button', { name: slideTexts.en.print }).waitFor()
  expect(drawPdfPages(await page.pdf({ preferCSSPageSize: true }), 10)).toHaveLength(1 + cases.length)
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.emulateMedia({ media: 'print' })
  for (const printed of await page.getByRole('article').all())
    expect(await expectPointsInside(printed)).toBeGreaterThan(9)
})
