// Shows a story's step under a voice that explains it in full. The picture moves when the voice asks the viewer to watch,
// and then rests on the end of the step, which is what the explanation is about.
import type { Page } from '@playwright/test'
import { leadInDelayMs } from '../src/runs/walkthroughs/stepTiming.ts'
import { flightsBetween } from '../src/session/playback/flights.ts'
import { SHORTEST_PLAY_S } from '../src/session/playback/pace.ts'
import type { Language } from '../src/text/localizedText.ts'
import type { Camera } from './camera.ts'
import { splitLeadIn } from './leadIn.ts'
import type { Narrator } from './narrator.ts'
import { coverHeadline, hideAnswers } from './overlays.ts'
import type { Line, StepScript } from './storyScript.ts'
import { FADE_MS, MIN_LEAD_IN_MS } from './timing.ts'

/** How much faster a step plays while nothing is said and no message is in flight. */
const HURRY = 3

interface Stage {
  readonly page: Page
  readonly camera: Camera
  readonly narrator: Narrator
  readonly lang: Language
  offerPoster(): void
}

type Action = readonly [atSeconds: number, act: () => Promise<void> | void]

/** Ends once the step's question, if it has one, has been read out. */
export async function explainStep(stage: Stage, step: StepScript): Promise<void> {
  const { page, camera, narrator } = stage
  const { speech, explanation, question } = step
  // Without a verdict to give first, the projector shows the question as soon as the step has played.
  await hideAnswers(page, explanation.length === 0)
  await introduce(stage, step)
  await play(stage, step)
  const startSeconds = camera.seconds()
  const say = async (line: Line) => (await narrator.say(line)) ?? narrator.doneSeconds()
  await say(speech)
  const actions: Action[] = [[startSeconds + FADE_MS / 1000, stage.offerPoster]]
  for (const line of explanation) actions.push([await say(line), () => coverHeadline(page, line.text)])
  if (question) {
    const { asks, answers } = question
    const showQuestion = async () => {
      if (explanation.length > 0) await page.keyboard.press('PageDown')
      await coverHeadline(page, asks.text)
      await hideAnswers(page, false)
    }
    actions.push([await say(asks), showQuestion])
    for (const answer of answers) await say(answer)
  }
  for (const [atSeconds, act] of actions) {
    await camera.rollUntil(atSeconds)
    await act()
  }
  await camera.rollUntil(narrator.doneSeconds())
}

/** Holds the step at its start until the lead-in has announced what will happen, and then keeps only what to watch. */
async function introduce({ page, camera, narrator, lang }: Stage, { step, leadIn }: StepScript): Promise<void> {
  const { instruction, announcedShare } = splitLeadIn(leadIn.text, lang)
  const startSeconds = (await narrator.say(leadIn)) ?? camera.seconds()
  const endSeconds = narrator.doneSeconds()
  const playAtSeconds = Math.max(
    startSeconds + MIN_LEAD_IN_MS / 1000,
    startSeconds + announcedShare * (endSeconds - startSeconds),
    endSeconds - SHORTEST_PLAY_S,
  )
  await camera.roll(FADE_MS)
  await camera.roll(1000 * (playAtSeconds - camera.seconds()), Math.max(0, leadInDelayMs(step.leadIn, lang) - FADE_MS))
  if (instruction !== leadIn.text) await coverHeadline(page, instruction)
}

async function play({ page, camera, narrator }: Stage, { flights }: StepScript): Promise<void> {
  let tickCount = 0
  for (let slide = await camera.skip(); slide.state === 'playing'; slide = await camera.skip()) {
    const isSilent = camera.seconds() >= narrator.doneSeconds()
    const isIdle = isSilent && flightsBetween(flights, slide.playheadUs, slide.playheadUs + 1).length === 0
    if (!isIdle || tickCount % HURRY === 0) await camera.addFrame()
    tickCount += 1
  }
  await coverHeadline(page, null)
}
