// Presents a film on the projector as a teacher would, with the same keys, and leaves time to hear or to read every
// text. A silent film's subtitles only repeat what is on screen, so it can be watched without them.
import type { Page } from '@playwright/test'
import { planTexts } from '../src/app/teach/plans/texts.ts'
import { FOR_TEACHERS } from '../src/app/ui/i18n/forTeachers.ts'
import { writePlanLink } from '../src/runs/plans/planLink.ts'
import { leadInDelayMs } from '../src/runs/walkthroughs/stepTiming.ts'
import type { Language } from '../src/text/localizedText.ts'
import type { Utterance } from './audio.ts'
import { type Camera, createCamera } from './camera.ts'
import { explainStep } from './explainStep.ts'
import { createNarrator, type Narrator } from './narrator.ts'
import type { FrameSize } from './options.ts'
import {
  addFilmStyle,
  coverHeadline,
  showByline,
  showCountdown,
  showLastCard,
  showPrompt,
  showPurposeCard,
} from './overlays.ts'
import type { PartScript, Purpose, Script } from './script.ts'
import type { Line, QuestionScript, ScriptKind, StepScript, StoryScript } from './storyScript.ts'
import { toSubtitles } from './subtitles.ts'
import { CARD_MS, FADE_MS, leadInWaitMs, MIN_LEAD_IN_MS, readingMs } from './timing.ts'
import type { Voice } from './voice.ts'
import type { Cue } from './vtt.ts'

export interface FilmOptions {
  /** The page must already have this locale. */
  readonly lang: Language
  readonly baseUrl: string
  readonly fps: number
  /** Of the picture. By default, that of the page. */
  readonly size?: FrameSize
  /** The film is cut at this length. */
  readonly maxSeconds: number
  /** The length of the countdown after each question. */
  readonly pauseSeconds: number
  readonly voice?: Voice | undefined
  readonly byline?: string | undefined
  /** `position` says which part and step are being recorded. */
  onFrame(jpeg: Buffer, position: string): Promise<void>
}

export interface Tracks {
  readonly utterances: readonly Utterance[]
  readonly subtitles: readonly Cue[]
  /** One for each part of a plan, or for each step of a story. */
  readonly chapters: readonly Cue[]
  readonly seconds: number
  /** The end of the first step or run, once its caption is on screen. */
  readonly posterSeconds: number
}

interface Studio extends FilmOptions {
  readonly kind: ScriptKind
  readonly page: Page
  readonly camera: Camera
  readonly narrator: Narrator
  /** Offers the last frame as the poster. The first offer is taken. */
  offerPoster(): void
  onStep(title: string, index: number, count: number): void
}

class TimeIsUp extends Error {}

export async function recordFilm(page: Page, script: Script, options: FilmOptions): Promise<Tracks> {
  const { plan, link } = script.film
  const { lang, baseUrl, fps, maxSeconds, voice, onFrame } = options
  const chapters: Cue[] = []
  const position = { part: '', step: '' }
  let posterSeconds: number | undefined
  const camera: Camera = await createCamera(page, options, async (jpeg) => {
    await onFrame(jpeg, [position.part, position.step].filter(Boolean).join(', '))
    if (camera.seconds() >= maxSeconds) throw new TimeIsUp()
  })
  const narrator = createNarrator(voice, camera.seconds)
  const addChapter = (text: string) => void chapters.push({ startSeconds: camera.seconds(), text })
  const lastFrameSeconds = () => camera.seconds() - 1 / fps
  const studio: Studio = {
    ...options,
    kind: script.kind,
    page,
    camera,
    narrator,
    offerPoster() {
      posterSeconds ??= lastFrameSeconds()
    },
    onStep(title, index, count) {
      position.step = `step ${index + 1} of ${count}`
      if (link) addChapter(title)
    },
  }
  try {
    await page.goto(baseUrl + (await writePlanLink(plan)).hash)
    addChapter(plan.title[lang])
    await showCover(studio, script)
    for (const [index, partScript] of script.parts.entries()) {
      const { part, purpose } = partScript
      Object.assign(position, { part: link ? '' : `part ${index + 1} of ${plan.parts.length}`, step: '' })
      if (!link || part.kind !== 'story') addChapter(part.title[lang])
      if (purpose) await showPurpose(studio, purpose)
      if (link) await page.evaluate((hash) => location.assign(hash), link)
      else await page.keyboard.press('PageDown')
      await camera.waitFor(page.locator(link ? '[data-slide-state] footer' : `[data-plan-part="${index}"]`))
      await showPart(studio, partScript)
    }
    studio.offerPoster()
    await showLastCard(page, lang)
    await camera.roll(CARD_MS)
  } catch (error) {
    if (!(error instanceof TimeIsUp)) throw error
  }
  const seconds = camera.seconds()
  return {
    utterances: narrator.utterances,
    subtitles: toSubtitles(narrator.texts, seconds),
    chapters,
    seconds,
    posterSeconds: posterSeconds ?? lastFrameSeconds(),
  }
}

async function showCover(studio: Studio, { kind, purpose, cover }: Script): Promise<void> {
  const { page, camera, narrator, lang, byline } = studio
  const fold = page.getByRole('dialog').getByText(FOR_TEACHERS[lang], { exact: true })
  await camera.waitFor(fold)
  await fold.press('Enter')
  const project = page.getByRole('dialog').getByRole('button', { name: planTexts[lang].project, exact: true })
  await camera.waitFor(project)
  await addFilmStyle(page, kind)
  // Full screen would give the page the size of the screen.
  await page.evaluate(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'))
  await project.press('Enter')
  await camera.waitFor(page.locator('[data-slide-state]'))
  if (purpose) await showPurpose(studio, purpose)
  const startSeconds = camera.seconds()
  await showByline(page, byline || null)
  for (const line of cover) await narrator.say(line)
  await camera.roll(CARD_MS)
  if (byline) await camera.rollUntil(startSeconds + readingMs(byline) / 1000)
  await camera.rollUntil(narrator.doneSeconds())
  await showByline(page, null)
}

async function showPurpose(studio: Studio, { name, summary }: Purpose): Promise<void> {
  const removeCard = await showPurposeCard(studio.page, name.text, summary.text)
  await hold(studio, name)
  await hold(studio, summary)
  await removeCard()
}

/** Work for the class is only read out, since playing its run could give the answer away. */
async function showPart(studio: Studio, { part, title, story, closing, brief }: PartScript): Promise<void> {
  const { page, camera, narrator } = studio
  if (title) await narrator.say(title)
  if (story) await showStory(studio, story)
  if (part.kind === 'story') return
  if (story) await camera.waitFor(page.locator('[data-projector-tools]'))
  if (part.kind === 'run') await playRun(studio, closing)
  for (const line of brief) await hold(studio, line)
  await camera.rollUntil(narrator.doneSeconds())
}

async function showStory(studio: Studio, { steps, ending }: StoryScript): Promise<void> {
  const { page, kind } = studio
  for (const [index, step] of steps.entries()) {
    studio.onStep(step.title, index, steps.length)
    await (kind === 'full' ? explainStep : showStep)(studio, step)
    if (step.question) await countDown(studio)
    await coverHeadline(page, null)
    await page.keyboard.press('PageDown')
  }
  if (ending) await hold(studio, ending)
}

/** Shows a step of a short script, up to the countdown. */
async function showStep(studio: Studio, step: StepScript): Promise<void> {
  const { speech, explanation, question } = step
  await playStep(studio, step)
  await hold(studio, speech)
  studio.offerPoster()
  await explainAnswer(studio, explanation)
  if (!question) return
  // The verdict on the previous question comes first.
  if (explanation.length > 0) await studio.page.keyboard.press('PageDown')
  await ask(studio, question)
}

/** The page's own wait before a step is made to last as long as the film's. A spoken step plays while it is spoken. */
async function playStep({ camera, narrator, lang }: Studio, { step, span, leadIn }: StepScript): Promise<void> {
  const startSeconds = await narrator.say(leadIn)
  if (startSeconds === undefined) narrator.subtitle(leadIn.text)
  const waitMs =
    startSeconds === undefined
      ? leadInWaitMs(step, span, lang)
      : 1000 * (startSeconds - camera.seconds()) + MIN_LEAD_IN_MS
  await camera.roll(FADE_MS)
  await camera.roll(waitMs - FADE_MS, Math.max(0, leadInDelayMs(step.leadIn, lang) - FADE_MS))
  await camera.rollWhilePlaying(narrator.doneSeconds())
}

/** The projector leaves it to the teacher to say why an answer is right. A film says it in the headline. */
async function explainAnswer(studio: Studio, explanation: readonly Line[]): Promise<void> {
  for (const line of explanation) {
    await coverHeadline(studio.page, line.text)
    await hold(studio, line)
  }
}

/** In a silent film, the answers get no time of their own, because they stay on screen until the next step has played. */
async function ask(studio: Studio, { asks, answers }: QuestionScript): Promise<void> {
  const { page, camera, narrator, lang } = studio
  await showPrompt(page, lang)
  await hold(studio, asks)
  for (const answer of answers) await narrator.say(answer)
  await camera.rollUntil(narrator.doneSeconds())
}

async function countDown({ page, camera, pauseSeconds }: Studio): Promise<void> {
  for (let left = pauseSeconds; left > 0; left--) {
    await showCountdown(page, left)
    await camera.roll(1000)
  }
  await showCountdown(page, null)
}

/**
 * Plays until the run pauses by itself, on its conclusion or at its end. Its captions become the subtitles, and the last
 * one is spoken.
 */
async function playRun(studio: Studio, closing: Line | undefined): Promise<void> {
  const { page, camera, narrator } = studio
  let slide = await camera.shoot()
  if (slide.state === 'paused') await page.keyboard.press('Space')
  let subtitled = ''
  do {
    slide = await camera.shoot()
    if (slide.state !== 'playing' || slide.caption === subtitled) continue
    subtitled = slide.caption
    narrator.subtitle(subtitled)
  } while (slide.state === 'playing')
  await hold(studio, slide.caption === closing?.text ? closing : { text: slide.caption })
  studio.offerPoster()
}

/** Holds the picture while a text that it shows is spoken, or else read. */
async function hold({ camera, narrator }: Studio, line: Line): Promise<void> {
  const isSpoken = (await narrator.say(line)) !== undefined
  await camera.rollUntil(narrator.doneSeconds())
  if (isSpoken) return
  narrator.subtitle(line.text)
  await camera.roll(readingMs(line.text))
  narrator.subtitle('')
}
