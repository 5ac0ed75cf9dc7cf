// Presents a film on the projector as a teacher would, with the same keys, and leaves time to read every text. The
// subtitles only repeat what is on screen, so the film can be watched without them.
import type { Page } from '@playwright/test'
import { openingStory } from '../src/app/learn/course/openingStory.ts'
import { planTexts } from '../src/app/teach/plans/texts.ts'
import { loadBrief } from '../src/app/teach/projector/brief.ts'
import { FOR_TEACHERS } from '../src/app/ui/i18n/forTeachers.ts'
import { challengeAfterStory, findStory } from '../src/pattern-api/prediction.ts'
import type { Question, Step } from '../src/pattern-api/walkthrough.ts'
import type { PlanPart, StoryPart } from '../src/runs/plans/plan.ts'
import { writePlanLink } from '../src/runs/plans/planLink.ts'
import type { StepSpan } from '../src/runs/walkthroughs/evaluateStep.ts'
import { loadStoryPattern } from '../src/runs/walkthroughs/loadStoryPattern.ts'
import { rehearse } from '../src/runs/walkthroughs/rehearsal.ts'
import { leadInDelayMs } from '../src/runs/walkthroughs/stepTiming.ts'
import type { Language } from '../src/text/localizedText.ts'
import { stripMarkup } from '../src/text/markup.ts'
import { type Camera, createCamera, FRAMES_PER_SECOND } from './camera.ts'
import type { Film } from './films.ts'
import {
  addFilmStyle,
  coverHeadline,
  MAX_HEADLINE_LENGTH,
  showCountdown,
  showLastCard,
  showPrompt,
} from './overlays.ts'
import { splitAtClauses, toSubtitles } from './subtitles.ts'
import { CARD_MS, FADE_MS, leadInWaitMs, readingMs } from './timing.ts'
import type { Cue } from './vtt.ts'

export interface FilmOptions {
  /** The page must already have this locale. */
  readonly lang: Language
  readonly baseUrl: string
  /** The film is cut at this length. */
  readonly maxSeconds: number
  /** The length of the countdown after each question. */
  readonly pauseSeconds: number
  /** `position` says which part and step are being recorded. */
  onFrame(jpeg: Buffer, position: string): Promise<void>
}

export interface Tracks {
  readonly subtitles: readonly Cue[]
  /** One for each part of a plan, or for each step of a story. */
  readonly chapters: readonly Cue[]
  readonly seconds: number
  /** The end of the first step or run, once its caption is on screen. */
  readonly posterSeconds: number
}

interface Studio {
  readonly page: Page
  readonly camera: Camera
  readonly lang: Language
  readonly pauseSeconds: number
  /** Subtitles a text until the next one. An empty text clears it. */
  subtitle(text: string): void
  /** Offers the last frame as the poster. The first offer is taken. */
  offerPoster(): void
  onStep(title: string, index: number, count: number): void
}

class TimeIsUp extends Error {}

export async function recordFilm(page: Page, film: Film, options: FilmOptions): Promise<Tracks> {
  const { plan, link } = film
  const { lang, baseUrl, maxSeconds, pauseSeconds, onFrame } = options
  const texts: Cue[] = []
  const chapters: Cue[] = []
  const position = { part: '', step: '' }
  let posterSeconds: number | undefined
  const camera: Camera = await createCamera(page, async (jpeg) => {
    await onFrame(jpeg, [position.part, position.step].filter(Boolean).join(', '))
    if (camera.seconds() >= maxSeconds) throw new TimeIsUp()
  })
  const addCue = (cues: Cue[], text: string) => void cues.push({ startSeconds: camera.seconds(), text })
  const lastFrameSeconds = () => camera.seconds() - 1 / FRAMES_PER_SECOND
  const studio: Studio = {
    page,
    camera,
    lang,
    pauseSeconds,
    subtitle: (text) => addCue(texts, text),
    offerPoster() {
      posterSeconds ??= lastFrameSeconds()
    },
    onStep(title, index, count) {
      position.step = `step ${index + 1} of ${count}`
      if (link) addCue(chapters, title)
    },
  }
  try {
    await page.goto(baseUrl + (await writePlanLink(plan)).hash)
    addCue(chapters, plan.title[lang])
    await showCover(studio)
    for (const [index, part] of plan.parts.entries()) {
      Object.assign(position, { part: link ? '' : `part ${index + 1} of ${plan.parts.length}`, step: '' })
      if (link) await page.evaluate((hash) => location.assign(hash), link)
      else await page.keyboard.press('PageDown')
      await camera.waitFor(page.locator(link ? '[data-slide-state] footer' : `[data-plan-part="${index}"]`))
      if (!link || part.kind !== 'story') addCue(chapters, part.title[lang])
      await showPart(studio, part)
    }
    studio.offerPoster()
    await showLastCard(page, lang)
    await camera.roll(CARD_MS)
  } catch (error) {
    if (!(error instanceof TimeIsUp)) throw error
  }
  const seconds = camera.seconds()
  return {
    subtitles: toSubtitles(texts, seconds),
    chapters,
    seconds,
    posterSeconds: posterSeconds ?? lastFrameSeconds(),
  }
}

async function showCover({ page, camera, lang }: Studio): Promise<void> {
  const fold = page.getByRole('dialog').getByText(FOR_TEACHERS[lang], { exact: true })
  await camera.waitFor(fold)
  await fold.press('Enter')
  const project = page.getByRole('dialog').getByRole('button', { name: planTexts[lang].project, exact: true })
  await camera.waitFor(project)
  await addFilmStyle(page)
  // Full screen would give the page the size of the screen.
  await page.evaluate(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'))
  await project.press('Enter')
  await camera.waitFor(page.locator('[data-slide-state]'))
  await camera.roll(CARD_MS)
}

/** Work for the class is only read out, since playing its run could give the answer away. */
async function showPart(studio: Studio, part: PlanPart): Promise<void> {
  const story = openingStory(part)
  if (story) await showStory(studio, story)
  if (part.kind === 'story') return
  if (story) await studio.camera.waitFor(studio.page.locator('[data-projector-tools]'))
  const { paragraphs, goals = [] } = await loadBrief(part, studio.lang)
  if (part.kind === 'run') await playRun(studio)
  for (const text of [...paragraphs, ...goals]) await hold(studio, text)
}

async function showStory(studio: Studio, { pattern: patternId, id }: StoryPart): Promise<void> {
  const { page, lang } = studio
  const pattern = await loadStoryPattern(patternId, id, { language: lang })
  const story = findStory(pattern, id)
  if (!pattern || !story) throw new Error(`The pattern ${patternId} has no story ${id}.`)
  const { steps } = rehearse(pattern, story)
  for (const [index, { shortCaption, outcomes, ...span }] of steps.entries()) {
    const step = story.steps[index] as Step
    studio.onStep(stripMarkup(shortCaption[lang]), index, steps.length)
    await playStep(studio, step, span)
    await hold(studio, shortCaption[lang])
    studio.offerPoster()
    // An open question has no right answer, so each answer is discussed.
    for (const { right, why } of outcomes ?? []) if (right !== false) await explainAnswer(studio, why[lang])
    if (step.question) {
      // The verdict on the previous question comes first.
      if (outcomes) await page.keyboard.press('PageDown')
      await ask(studio, step.question)
    }
    await page.keyboard.press('PageDown')
  }
  // A prediction has no ending.
  if (!challengeAfterStory(id)) await hold(studio, story.limits[lang])
}

/** The page's own wait before a step is made to last as long as the film's. */
async function playStep({ camera, lang, subtitle }: Studio, step: Step, span: StepSpan): Promise<void> {
  subtitle(step.leadIn[lang])
  await camera.roll(FADE_MS)
  await camera.roll(leadInWaitMs(step, span, lang) - FADE_MS, Math.max(0, leadInDelayMs(step.leadIn, lang) - FADE_MS))
  while ((await camera.shoot()).state === 'playing');
}

/** The projector leaves it to the teacher to say why an answer is right. A film says it in the headline. */
async function explainAnswer(studio: Studio, why: string): Promise<void> {
  for (const text of splitAtClauses(why, MAX_HEADLINE_LENGTH)) {
    await coverHeadline(studio.page, text)
    await hold(studio, text)
  }
  await coverHeadline(studio.page, null)
}

/** The answers get no time of their own, because they stay on screen until the next step has played. */
async function ask(studio: Studio, { asks }: Question): Promise<void> {
  const { page, camera, lang, pauseSeconds } = studio
  await showPrompt(page, lang)
  await hold(studio, asks[lang])
  for (let left = pauseSeconds; left > 0; left--) {
    await showCountdown(page, left)
    await camera.roll(1000)
  }
  await showCountdown(page, null)
  await coverHeadline(page, null)
}

/** Plays until the run pauses by itself, on its conclusion or at its end. Its captions become the subtitles. */
async function playRun({ page, camera, subtitle, offerPoster }: Studio): Promise<void> {
  if ((await camera.shoot()).state === 'paused') await page.keyboard.press('Space')
  let caption = ''
  let isPlaying = true
  while (isPlaying) {
    const slide = await camera.shoot()
    if (slide.caption !== caption) subtitle(slide.caption)
    caption = slide.caption
    isPlaying = slide.state === 'playing'
  }
  await camera.roll(readingMs(caption))
  subtitle('')
  offerPoster()
}

/** Holds the picture while a text that it shows is read. */
async function hold({ camera, subtitle }: Studio, text: string): Promise<void> {
  subtitle(text)
  await camera.roll(readingMs(text))
  subtitle('')
}
