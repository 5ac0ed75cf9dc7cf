// Presenting a walkthrough on a projector, with keyboard control, large text and a speaker window.

import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'
import { decodeQR } from 'qr/decode.js'
import { readPng } from '../../../record/readPng.ts'
import { statusTexts } from '../../../src/app/display/status/texts.ts'
import { shareTexts } from '../../../src/app/lab/share/texts.ts'
import { BUILT_INS } from '../../../src/app/learn/course/builtIns.ts'
import { plans } from '../../../src/app/learn/course/plans.ts'
import { planTexts } from '../../../src/app/teach/plans/texts.ts'
import { FOR_TEACHERS } from '../../../src/app/ui/i18n/forTeachers.ts'
import type { Walkthrough } from '../../../src/pattern-api/walkthrough.ts'
import leaderElection from '../../../src/patterns/leader-election/pattern.ts'
import { loadPattern } from '../../../src/patterns/loadPattern.ts'
import writeAheadLog from '../../../src/patterns/write-ahead-log/pattern.ts'
import { partLink } from '../../../src/runs/plans/partLink.ts'
import { type Plan, type SimulationPart, type StoryPart, untranslated } from '../../../src/runs/plans/plan.ts'
import { readPlanLink, writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { rehearse } from '../../../src/runs/walkthroughs/rehearsal.ts'
import { boldPhrases, stripMarkup } from '../../../src/text/markup.ts'
import { sample } from '../../tools/level.ts'
import { findViolations } from '../support/audit.ts'
import { expect, test } from '../support/fixtures.ts'
import { type Language, labOf } from '../support/lab.ts'
import { holdRequests, pressOnAppearance } from '../support/slowLoading.ts'
import { passPrediction } from './passPrediction.ts'
import { unfoldForTeachers } from './unfoldForTeachers.ts'

const [walkthrough] = leaderElection.walkthroughs as readonly [Walkthrough]
const { steps } = rehearse(leaderElection, walkthrough)
const captionOf = (step: number, language: Language = 'en') => stripMarkup(steps[step]?.caption[language] ?? '')
const shortCaptionOf = (step: number, language: Language = 'en') =>
  stripMarkup(steps[step]?.shortCaption[language] ?? '')
/** The answer that the speaker window marks as correct. */
const correctAnswerIn = (speaker: Page) => speaker.getByRole('listitem').filter({ hasText: '✓ Correct' })

/** The button is folded away, since a learner has no use for it. */
async function projectStory(page: Page): Promise<void> {
  const { projector } = labOf(page).labels
  const unfold = page.getByRole('button', { name: FOR_TEACHERS.en })
  const project = page.getByRole('button', { name: projector.open })
  await expect(unfold).toBeVisible()
  await expect(project).toHaveCount(0)
  await unfold.click()
  await project.click()
}

for (const [language, colorScheme] of sample([
  ['fr', 'light'],
  ['en', 'dark'],
] as const))
  test.describe(`${language}, ${colorScheme}`, () => {
    test.use({ locale: language, colorScheme })

    test('a presentation remote’s keys drive the walkthrough, and a digit enters the audience’s answer', async ({
      page,
    }) => {
      const { labels } = labOf(page, language)
      const caption = page.locator('p[aria-live]:not(.visually-hidden)')
      const answers = page.getByRole('radio')
      await page.goto(`./#/leader-election?story=${walkthrough.id}&step=4`)
      await expect(caption).toHaveText(captionOf(3, language))
      await page.keyboard.press('p')
      await expect(caption).toHaveText(shortCaptionOf(3, language))
      for (const text of [caption, page.locator('legend'), page.locator('label').first()])
        expect(await text.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize))).toBeGreaterThan(
          28,
        )
      await page.keyboard.press('2')
      await expect(answers.nth(1)).toBeChecked()
      expect(await findViolations(page)).toEqual([])

      await page.keyboard.press('PageDown')
      await expect(caption).toHaveText(shortCaptionOf(4, language))
      const correct = steps[4]?.outcomes?.findIndex((outcome) => outcome.right) ?? -1
      await expect(page.locator('label').nth(correct)).toContainText(labels.projector.correctAnswer)
      // The room can still see what it voted for.
      await expect(page.locator('label b')).toHaveText(['I', 'II', 'III'])
      await expect(page.locator('label b svg')).toHaveCount(3)
      expect(await findViolations(page)).toEqual([])

      await page.keyboard.press('PageUp')
      await expect(caption).toHaveText(shortCaptionOf(3, language))
      await page.keyboard.press('Escape')
      await expect(caption).toHaveText(captionOf(3, language))
    })
  })

test('the speaker window controls the walkthrough and stays in sync with it', async ({ page }) => {
  const { labels } = labOf(page)
  const caption = page.locator('p[aria-live]:not(.visually-hidden)')
  await page.goto(`./#/leader-election?story=${walkthrough.id}&step=4`)
  await expect(caption).toHaveText(captionOf(3))
  await page.keyboard.press('p')
  await expect(caption).toHaveText(shortCaptionOf(3))
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  const speakerCaption = speaker.locator('p[aria-live]')
  await expect(speakerCaption).toHaveText(captionOf(3))
  const correct = steps[4]?.outcomes?.find((outcome) => outcome.right)
  await expect(correctAnswerIn(speaker)).toContainText(stripMarkup(correct?.why.en ?? 'no answer is right'))
  const slide = speaker.getByTitle('On screen').contentFrame()
  await expect(slide.locator('header')).toContainText(shortCaptionOf(3))
  await expect(slide.locator('main svg').first()).toBeVisible()
  expect((await new AxeBuilder({ page: speaker }).analyze()).violations).toEqual([])

  await speaker.keyboard.press('b')
  await expect(page.getByRole('radio').nth(1)).toBeChecked()
  await speaker.keyboard.press('ArrowRight')
  await expect(caption).toHaveText(shortCaptionOf(4))
  await expect(speakerCaption).toHaveText(captionOf(4))
  await expect(slide.locator('header')).toContainText(shortCaptionOf(4))
  await expect(speaker.getByText(labels.walkthrough.step(5, walkthrough.steps.length))).toBeVisible()
  // The speaker window runs no simulation.
  expect(speaker.workers()).toEqual([])

  // After a reload, the main window reconnects to the speaker window.
  await expect(page).toHaveURL(/step=two-leaders/)
  await page.reload()
  await expect(caption).toHaveText(captionOf(4))
  await speaker.keyboard.press('PageUp')
  await expect(speakerCaption).toHaveText(captionOf(3))
  await expect(slide.locator('body')).toContainText(captionOf(3))
})

test('the speaker window shows the correct answer when the next step has its own run and twin @exhaustive', async ({
  page,
}) => {
  await page.goto('./#/idempotence?story=ask-again&step=4')
  await expect(page.getByText(/has the same effect/).first()).toBeVisible()
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  // The verdict on the previous question is on screen, so go on to this step's question.
  await expect(speaker.getByText('Explanation')).toBeVisible()
  await speaker.getByRole('button', { name: labOf(page).labels.walkthrough.next }).click()
  await expect(correctAnswerIn(speaker)).toHaveText([/Send its first response again/])
  await expect(speaker.getByText(/€150, compared with €200 without a key/)).toBeVisible()
})

test('the lab can be projected too, and its shortcuts keep working', async ({ page }) => {
  const lab = labOf(page)
  await lab.open('#/leader-election?seed=42')
  await lab.pause()
  await lab.seek(2)
  await page.keyboard.press('Shift+P')
  const tools = page.locator('[data-projector-tools]')
  await expect(tools).toHaveCSS('opacity', '0')
  await expect(lab.leaders()).toHaveCount(1)
  expect(await findViolations(page)).toEqual([])
  await page.mouse.move(300, 300)
  await expect(tools).toHaveCSS('opacity', '1')
  await lab.tool('crash').click()
  await lab.leaders().click()
  await expect(page.getByRole('region', { name: 'Status' })).toContainText(/crash/i)
  // The first press puts the tool down.
  await page.keyboard.press('Escape')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: lab.labels.topBar.share, exact: true })).toBeVisible()
})

test('the teacher tries a “what if?” with the mouse or the keyboard, and returns to the class’s answer', async ({
  page,
}) => {
  const texts = { ...labOf(page).labels.walkthrough, ...statusTexts.en }
  const answers = page.getByRole('radio')
  const whatIf = page.getByRole('region', { name: texts.whatIf })
  const node = page.getByRole('button', { name: /^n2, / })
  await page.goto(`./#/leader-election?story=${walkthrough.id}&step=4`)
  await expect(page.getByText(captionOf(3))).toBeVisible()
  await page.keyboard.press('p')
  await page.keyboard.press('b')
  await page.mouse.move(300, 300)
  await page.getByRole('button', { name: texts.whatIf }).click()
  await expect(whatIf).toContainText(texts.invitation)
  await node.click()
  await page.getByRole('menuitem', { name: /^Crash/ }).click()
  await expect(node).toHaveAccessibleName(/crashed/)
  await expect(whatIf.getByRole('heading', { level: 3 })).toHaveText(/Working|Degraded|Stopped/)
  const sentence = whatIf.locator('[data-level] p').first()
  expect(await sentence.evaluate((p) => Number.parseFloat(getComputedStyle(p).fontSize))).toBeGreaterThan(28)
  expect(await findViolations(page)).toEqual([])

  await page.keyboard.press('ArrowRight')
  await expect(page.getByRole('banner')).toContainText(shortCaptionOf(3))
  await expect(answers.nth(1)).toBeChecked()
  await expect(page.getByRole('main')).not.toContainText('crashed')

  await page.keyboard.press('w')
  await expect(whatIf).toContainText(texts.invitation)
  await node.press('c')
  await expect(whatIf).toContainText('n2')
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  await expect(speaker.locator('p[aria-live]')).toHaveText(captionOf(3))
  await speaker.close()
  await page.keyboard.press('w')
  await expect(answers.nth(1)).toBeChecked()
})

test('the speaker window shows the correct answer when the primer’s next step uses another run @exhaustive', async ({
  page,
}) => {
  await page.goto('./#/primer?story=one-server-or-many&step=shared-database')
  await expect(page.getByText(/they share one database/).first()).toBeVisible()
  const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')])
  await expect(correctAnswerIn(speaker)).toHaveText([/Two/])
})

const plan = plans.find(({ id }) => id === 'queues') as Plan
const [earlier, story, firstTask, secondTask] = plan.parts.slice(
  plan.parts.findIndex((part) => 'id' in part && part.id === 'catch-up') - 2,
) as [StoryPart, StoryPart, SimulationPart, SimulationPart]
const headingOf = (page: Page, { title }: SimulationPart) => page.getByRole('heading', { name: title.en, exact: true })

test('a remote goes from a story through the tasks that follow it, and back @exhaustive', async ({ page }) => {
  const { labels } = labOf(page)
  const pressAndExpect = async (key: string, part: SimulationPart) => {
    await page.keyboard.press(key)
    await expect(headingOf(page, part)).toBeAttached()
  }
  /** Goes from a story's last step to its ending, which announces the next part. */
  const finishStory = async (last: StoryPart) => {
    const pattern = await loadPattern(last.pattern)
    const script = pattern?.walkthroughs?.find((candidate) => candidate.id === last.id)
    const shortCaption = pattern && script && rehearse(pattern, script).steps.at(-1)?.shortCaption.en
    await expect(page.getByRole('banner')).toContainText(stripMarkup(shortCaption ?? 'no such story'))
    await page.keyboard.press('PageDown')
    await expect(page.getByText('Up next')).toBeVisible()
  }
  await page.goto(`./${partLink(story, 'en', plan)}`)
  await projectStory(page)
  await pressAndExpect('PageUp', earlier)
  await finishStory(earlier)
  await pressAndExpect('PageDown', story)

  await page.evaluate((hash) => location.assign(hash), partLink(firstTask, 'en'))
  await expect(page.getByText('Bring the final lag down')).toBeVisible()
  await page.keyboard.press('ArrowLeft')
  await expect(page.getByText(/the lag is still \d+ records/)).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(page.getByText('Bring the final lag down')).toBeVisible()
  await pressAndExpect('ArrowRight', secondTask)
  await expect(page.getByRole('navigation', { name: labels.projector.controls })).toBeAttached()
})

test('a task’s slide opens paused at the scene that it describes @exhaustive', async ({ page }) => {
  await labOf(page).open(partLink(secondTask, 'en'))
  await page.keyboard.press('Shift+P')
  await expect(headingOf(page, secondTask)).toBeVisible()
  await page.keyboard.press('PageUp')
  await expect(headingOf(page, firstTask)).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(labOf(page).playhead).toHaveAttribute('aria-valuetext', /^20\.000/)
})

test('a remote works while a task’s slide is still loading @exhaustive', async ({ page }) => {
  const release = await holdRequests(page, '**/ProjectedRun-*.js')
  await page.goto(`./${partLink(story, 'en', plan)}`)
  await projectStory(page)
  await page.evaluate((hash) => location.assign(hash), partLink(firstTask, 'en'))
  await expect(headingOf(page, story)).toHaveCount(0)
  await page.keyboard.press('PageUp')
  release()
  await expect(page).toHaveURL(/story=predict-catch-up/)
})

test('a remote works as soon as a task’s slide appears @exhaustive', async ({ page }) => {
  const release = await holdRequests(page, '**/ProjectedRun-*.js')
  await labOf(page).open(partLink(firstTask, 'en'))
  await page.keyboard.press('Shift+P')
  await pressOnAppearance(page, '[data-pointer-active]', 'PageDown')
  release()
  await expect(headingOf(page, secondTask)).toBeAttached()
})

test('the projector shows a term that the short caption leaves out, and the step’s highlights @exhaustive', async ({
  page,
}) => {
  const [story] = writeAheadLog.walkthroughs as readonly [Walkthrough]
  const index = story.steps.findIndex(
    ({ says, short, parts }) => parts && boldPhrases(says.en).length > boldPhrases(short.en).length,
  )
  const { id, says, parts = [] } = story.steps[index] as Walkthrough['steps'][number]
  await page.goto(`./#/write-ahead-log?story=${story.id}&step=${id}`)
  await projectStory(page)
  await expect(page.getByText('Key term')).toBeVisible()
  for (const term of boldPhrases(says.en)) await expect(page.getByRole('button', { name: term })).toBeInViewport()
  for (const part of parts) await expect(page.locator(`[data-part="${part}"]`).first()).toBeAttached()
  await expect(page.getByRole('main').locator('[data-part="halo"]').first()).toBeAttached()
  const colourOf = (name: string) =>
    page
      .locator('[data-part="halo"]')
      .first()
      .evaluate((halo, property) => getComputedStyle(halo).getPropertyValue(property), name)
  expect(await colourOf('--link')).toBe(await colourOf('--line-strong'))
})

test('the projector shows an exercise’s task without its backticks @exhaustive', async ({ page }) => {
  const title = { en: 'Bully', fr: 'Bully' }
  const part: SimulationPart = { kind: 'exercise', pattern: 'leader-election', id: 'bully-election', title, minutes: 5 }
  const { hash } = await writePlanLink({ title: { en: 'Week 1', fr: 'Semaine 1' }, parts: [part] })
  await page.goto(`./${hash}`)
  await page.getByRole('dialog').getByRole('link', { name: /Bully/ }).click()
  await expect(labOf(page).playhead).toBeAttached()
  await page.keyboard.press('Shift+P')
  await expect(headingOf(page, part)).toBeVisible()
  await expect(page.getByText(/are in .?node\.settings/)).not.toContainText('`')
})

test('a plan is projected from its cover, and its challenges and tasks give the class a link', async ({
  page,
  baseURL,
}) => {
  const common = { pattern: 'design', minutes: 5 }
  const outage: SimulationPart = { ...common, kind: 'story', id: 'slack-2022', title: untranslated('Slack') }
  const challenge: SimulationPart = {
    ...common,
    kind: 'challenge',
    id: 'cold-start',
    title: untranslated('Cold start'),
  }
  const content = { title: untranslated('Week 1'), parts: [challenge, firstTask, outage] }
  const { hash } = await writePlanLink({ ...content, notes: untranslated('The answer is 3.') })
  const scan = async () => decodeQR(readPng(await page.getByRole('img', { name: shareTexts.en.qr.name }).screenshot()))
  await page.setViewportSize({ width: 1920, height: 1080 })
  await page.goto(`./${hash}`)
  await unfoldForTeachers(page)
  await page.getByRole('button', { name: planTexts.en.project, exact: true }).click()
  await expect(page.getByRole('listitem')).toHaveText(content.parts.map(({ title }) => title.en))
  expect(await readPlanLink(await scan(), BUILT_INS)).toEqual({ plan: content })
  expect(await findViolations(page)).toEqual([])

  await page.keyboard.press('PageDown')
  await expect(page.getByRole('listitem')).toContainText([/^Recovery within/, /^At most \d+ workers/, /^Hand in/])
  // The remote waits while the code fills the screen.
  await page.getByRole('img', { name: shareTexts.en.qr.name }).click()
  await expect(page.getByRole('dialog')).toBeVisible()
  await page.keyboard.press('PageDown')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toBeHidden()
  expect(await scan()).toBe(`${baseURL}#/design?challenge=cold-start`)
  await page.keyboard.press('PageDown')
  await expect(page.getByText('Step 1 of 3')).toBeVisible()
  await expect(page.getByRole('main').getByRole('heading', { name: firstTask.title.en })).toBeInViewport()
  await passPrediction(page, 2)
  await expect(headingOf(page, firstTask)).toBeVisible()
  expect(await scan()).toBe(`${baseURL}#/partitioned-log?challenge=catch-up`)
  const settings = page.getByRole('button', { name: 'Task settings' })
  await settings.press('Enter')
  await page.getByRole('group', { name: 'Task settings' }).getByRole('slider').first().press('Escape')
  await expect(settings).toHaveAttribute('aria-expanded', 'false')
  await expect(settings).toBeFocused()
  await page.keyboard.press('PageDown')
  await expect(page.getByRole('button', { name: labOf(page).labels.walkthrough.replay })).toBeAttached()
  await expect(page.getByRole('main').getByRole('heading', { name: 'Slack' })).toBeInViewport()
  await expect(page.getByRole('main')).toContainText('Part 3 of 3')

  await page.keyboard.press('PageUp')
  await expect(headingOf(page, firstTask)).toBeVisible()
  for (const step of [3, 2, 1]) {
    await page.keyboard.press('PageUp')
    await expect(page.getByText(`Step ${step} of 3`)).toBeVisible()
  }
  await page.keyboard.press('PageUp')
  await expect(headingOf(page, challenge)).toBeVisible()
  await page.keyboard.press('PageUp')
  await expect(page.getByRole('listitem').first()).toHaveText(challenge.title.en)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog', { name: /^Week 1/ })).toBeVisible()
})

test('a class’s last slide says that it is the last, and its traffic slider stays in the bar @exhaustive', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.goto('./#/?plan=resilience-class')
  await page
    .getByRole('dialog')
    .getByRole('link', { name: /Slow suggestions/ })
    .click()
  await passPrediction(page)
  await page.getByRole('button', { name: /^Project/ }).click()
  await expect(page.getByText('End of the course plan')).toBeVisible()
  await expect(page.getByRole('button', { name: labOf(page).labels.walkthrough.next, exact: true })).toBeDisabled()
  const bar = await page.locator('[data-projector-tools]').boundingBox()
  const traffic = await page.getByRole('slider', { name: 'Traffic' }).boundingBox()
  expect(traffic?.y).toBeGreaterThan(bar?.y ?? Infinity)
})

test('a picture keeps its orientation when a question appears', async ({ page }) => {
  await page.goto('./#/leader-follower?story=saved-but-not-everywhere')
  await projectStory(page)
  await expect(page.getByRole('radio').first()).toBeAttached()
  // Without the question, the client is on the left of the servers. The narrower room alone would put it above them.
  const picture = page.getByRole('main').getByRole('img').first()
  await expect(async () => {
    const [client, leader] = await Promise.all(
      [/^Client/, /^Server A/].map((name) => picture.getByText(name).first().boundingBox()),
    )
    const [across, down] = (['x', 'y'] as const).map((axis) => Math.abs((leader?.[axis] ?? 0) - (client?.[axis] ?? 0)))
    expect(across).toBeGreaterThan(down ?? 0)
  }).toPass()
})
