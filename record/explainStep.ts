// Shows a story's step under a voice that explains it in full. The picture moves when the voice asks the viewer to watch,
// and again whenever it would rest for long.
import type { Page } from '@playwright/test'
import { leadInDelayMs } from '../src/runs/walkthroughs/stepTiming.ts'
import { flightsBetween } from '../src/session/playback/flights.ts'
import { SHORTEST_PLAY_S } from '../src/session/playback/pace.ts'
import type { Language } from '../src/text/localizedText.ts'
import type { Camera } from './camera.ts'
import { splitLeadIn } from './leadIn.ts'
import type { Narrator } from './narrator.ts'
import { coverHeadline, hideAnswers, labelReplay } from './overlays.ts'
import type { Line, StepScript } from './storyScript.ts'
import { FADE_MS, MIN_LEAD_IN_MS, planReplays } from './timing.ts'

/** How much faster a step plays while nothing is said and no message is in flight. */
const HURRY = 3
/** The page fades back to the start of a step before it replays it. */
const REWIND_S = 0.5

interface Stage {
  readonly page: Page
  readonly camera: Camera
  readonly narrator: Narrator
  readonly lang: Language
  readonly fps: number
  offerPoster(): void
}

type Action = readonly [atSeconds: number, act: () => Promise<void> | void]

/** Ends once the step's question, if it has one, has been read out. */
export async function explainStep(stage: Stage, step: StepScript): Promise<void> {
  const { page, camera, narrator, lang } = stage
  const { speech, explanation, question } = step
  // Without a verdict to give first, the projector shows the question as soon as the step has played.
  await hideAnswers(page, explanation.length === 0)
  await introduce(stage, step)
  const playSeconds = await play(stage, step)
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
  const replaySeconds = REWIND_S + playSeconds
  if (step.span.to > step.span.from)
    for (const delay of planReplays(narrator.doneSeconds() - startSeconds, replaySeconds))
      actions.push(
        [startSeconds + delay, () => labelReplay(page, lang, true)],
        [startSeconds + delay, () => page.keyboard.press('r')],
        [startSeconds + delay + replaySeconds, () => labelReplay(page, lang, false)],
      )
  for (const [atSeconds, act] of actions.sort(([a], [b]) => a - b)) {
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

/** Returns the seconds that the step takes at its normal speed. */
async function play({ page, camera, narrator, fps }: Stage, { flights }: StepScript): Promise<number> {
  let tickCount = 0
  for (let slide = await camera.skip(); slide.state === 'playing'; slide = await camera.skip()) {
    const isSilent = camera.seconds() >= narrator.doneSeconds()
    const isIdle = isSilent && flightsBetween(flights, slide.playheadUs, slide.playheadUs + 1).length === 0
    if (!isIdle || tickCount % HURRY === 0) await camera.addFrame()
    tickCount += 1
  }
  await coverHeadline(page, null)
  return tickCount / fps
}
