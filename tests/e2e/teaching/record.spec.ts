// Tests the videos and the animated GIF that `npm run record` makes.

import { SAMPLE_RATE } from '../../../record/audio.ts'
import { type Film, findFilms } from '../../../record/films.ts'
import { recordDemo } from '../../../record/recordDemo.ts'
import { recordFilm } from '../../../record/recordFilm.ts'
import { writeScript } from '../../../record/script.ts'
import type { Line, ScriptKind, StepScript } from '../../../record/storyScript.ts'
import { DEFAULT_FPS, DEFAULT_PAUSE_S, readingMs } from '../../../record/timing.ts'
import { formatVtt, withEnds } from '../../../record/vtt.ts'
import { findStory } from '../../../src/pattern-api/prediction.ts'
import leaderFollower from '../../../src/patterns/leader-follower/pattern.ts'
import { untranslated } from '../../../src/runs/plans/plan.ts'
import { expect, test, withMotion } from '../support/fixtures.ts'

async function scriptOf(subject: string, kind: ScriptKind = 'short') {
  const [film] = await findFilms([subject])
  return writeScript(film as Film, 'en', kind)
}

test.describe('a video', () => {
  // Small frames are quicker to capture.
  test.use({ ...withMotion, viewport: { width: 640, height: 360 } })

  test('has every frame of an animation, and captures a still slide only once', async ({ page, baseURL }) => {
    const script = await scriptOf('circuit-breaker/when-a-service-fails')
    const frames: Buffer[] = []
    const { subtitles, chapters, seconds } = await recordFilm(page, script, {
      lang: 'en',
      fps: DEFAULT_FPS,
      baseUrl: baseURL ?? '',
      maxSeconds: 8,
      pauseSeconds: DEFAULT_PAUSE_S,
      onFrame: async (jpeg) => void frames.push(jpeg),
    })

    expect(frames).toHaveLength(8 * DEFAULT_FPS)
    // The title card lasts 2.5 s. Its first frames may be captured again, as its hidden link arrives.
    expect(new Set(frames.slice(0, 2 * DEFAULT_FPS)).size).toBeLessThan(DEFAULT_FPS)
    const lastSecond = frames.slice(-DEFAULT_FPS).map((jpeg) => jpeg.toString('base64'))
    expect(new Set(lastSecond).size).toBe(DEFAULT_FPS)
    expect(formatVtt(subtitles, seconds)).toMatch(/^WEBVTT\n\n00:00:02\.520 --> 00:00:0\d\.\d{3}\nFollow a call/)
    expect(chapters.map(({ startSeconds }) => startSeconds)).toEqual([0, 2.52])
  })

  test('holds a question for as long as it takes to read, and then for 3 s @exhaustive', async ({ page, baseURL }) => {
    test.slow()
    const script = await scriptOf('leader-follower/saved-but-not-everywhere')
    const question = findStory(leaderFollower, 'saved-but-not-everywhere')?.steps[0]?.question?.asks.en ?? ''
    const screens: Awaited<ReturnType<typeof readScreen>>[] = []
    await recordFilm(page, script, {
      lang: 'en',
      fps: DEFAULT_FPS,
      baseUrl: baseURL ?? '',
      maxSeconds: 25,
      pauseSeconds: DEFAULT_PAUSE_S,
      onFrame: async () => void screens.push(await page.evaluate(readScreen)),
    })

    const asking = screens.filter(({ text }) => text.startsWith('Whatdoyouthink?'))
    const secondsOf = (shown?: string) => asking.filter(({ count }) => count === shown).length / DEFAULT_FPS
    expect(secondsOf(undefined)).toBeCloseTo(readingMs(question) / 1000, 1)
    expect(['4', '3', '2', '1'].map(secondsOf)).toEqual([0, 1, 1, 1])
    expect(screens.at(-1)?.text).toContain('Watchwhichvalueitgets')
  })

  test('with recordings of version 1.4.0, plays a step while it is spoken, and counts down in silence @exhaustive', async ({
    page,
    baseURL,
  }) => {
    const script = await scriptOf('leader-follower/saved-but-not-everywhere')
    const [{ leadIn, question }] = script.parts.flatMap(({ story }) => story?.steps ?? []) as [StepScript]
    const fps = 5
    const frames: { jpeg: Buffer; count: string | undefined }[] = []
    // The first step plays for less than 12 s.
    const sounds = new Map(
      script.lines.map((line) => [line, new Int16Array(SAMPLE_RATE * (line === leadIn ? 12 : 0.5))]),
    )
    const { utterances, subtitles, seconds } = await recordFilm(page, script, {
      lang: 'en',
      fps,
      baseUrl: baseURL ?? '',
      maxSeconds: 22,
      pauseSeconds: 1,
      voice: async (line) => sounds.get(line),
      onFrame: async (jpeg) => void frames.push({ jpeg, count: (await page.evaluate(readScreen)).count }),
    })

    const startOf = (line: Line | undefined) =>
      utterances.find(({ sound }) => sound === sounds.get(line as Line))?.startSeconds ?? Number.NaN
    const framesIn = (from: number, to: number) => frames.slice(Math.ceil(from * fps), Math.floor(to * fps))
    const countPictures = (from: number, to: number) => new Set(framesIn(from, to).map(({ jpeg }) => jpeg)).size
    expect(countPictures(startOf(leadIn) + 1, startOf(leadIn) + 3)).toBeGreaterThan(fps)
    expect(countPictures(startOf(leadIn) + 11, startOf(leadIn) + 12)).toBe(1)
    const countdownSeconds = frames.findIndex(({ count }) => count) / fps
    expect(countdownSeconds).toBeGreaterThan(startOf(question?.answers.at(-1)) + 0.5)
    const isInCountdown = (time: number) => time >= countdownSeconds && time < countdownSeconds + 0.9
    expect(utterances.filter(({ startSeconds }) => isInCountdown(startSeconds))).toEqual([])
    expect(withEnds(subtitles, seconds).map(({ text }) => text)).toContain(question?.answers[0]?.text)
  })

  test('with a voice, rests on the end of a step while it is explained, and never resizes its picture', async ({
    page,
    baseURL,
  }) => {
    test.slow()
    const script = await scriptOf('leader-follower/saved-but-not-everywhere', 'full')
    const [first, second] = script.parts.flatMap(({ story }) => story?.steps ?? []) as [StepScript, StepScript]
    const fps = 5
    const sounds = new Map(
      script.lines.map((line) => [line, new Int16Array(SAMPLE_RATE * (line === first.speech ? 12 : 1))]),
    )
    const frames: (ReturnType<typeof readScreen> & { room: string; playheadUs: number })[] = []
    const { utterances } = await recordFilm(page, script, {
      lang: 'en',
      fps,
      baseUrl: baseURL ?? '',
      maxSeconds: 40,
      pauseSeconds: 1,
      voice: async (line) => sounds.get(line),
      async onFrame() {
        const room = JSON.stringify(await page.getByRole('main').boundingBox())
        const playheadUs = Number(await page.evaluate(readPlayhead))
        frames.push({ ...(await page.evaluate(readScreen)), playheadUs, room })
      },
    })

    const frameOf = (line: Line | undefined) =>
      Math.ceil(fps * (utterances.find(({ sound }) => sound === sounds.get(line as Line))?.startSeconds ?? Number.NaN))
    const squeeze = (text = '') => text.replace(/\s/g, '')
    expect(frames[0]?.text).toContain(squeeze(leaderFollower.card.summary.en))
    const explaining = frames.slice(frameOf(first.speech) + fps, frameOf(first.question?.asks) - 1)
    expect(new Set(explaining.map(({ playheadUs }) => playheadUs))).toEqual(new Set([first.span.to]))
    for (const { text } of explaining) {
      expect(text).toContain(squeeze(first.title))
      expect(text).not.toContain(squeeze(first.leadIn.text))
      expect(text).not.toContain(squeeze(first.question?.asks.text))
    }
    expect(frames.find(({ count }) => count)?.text).toContain(squeeze(first.question?.asks.text))
    expect(frameOf(second.speech)).toBeLessThan(frames.length)
    expect(new Set(frames.slice(frameOf(first.leadIn)).map(({ room }) => room)).size).toBe(1)
  })

  test('subtitles a run’s captions, and speaks its title and its closing sentence', async ({ page, baseURL }) => {
    const script = await scriptOf('#/saga?situation=declined-card&to=100ms&title=Declined&closing=It+goes+on.')
    const spoken: string[] = []
    const { subtitles, seconds } = await recordFilm(page, script, {
      lang: 'en',
      fps: 5,
      baseUrl: baseURL ?? '',
      maxSeconds: Number.POSITIVE_INFINITY,
      pauseSeconds: DEFAULT_PAUSE_S,
      async voice(line) {
        if (script.lines.includes(line)) spoken.push(line.text)
        return new Int16Array(SAMPLE_RATE)
      },
      onFrame: async () => {},
    })

    expect(spoken).toEqual(['Declined', 'It goes on.'])
    const texts = withEnds(subtitles, seconds).map(({ text }) => text)
    expect([texts[0], texts[1], texts.at(-1)]).toEqual(['Declined', expect.stringMatching(/^Saga 1/), 'It goes on.'])
  })

  test('of a plan shows its slides, its lesson and its story from a step', async ({ page, baseURL }) => {
    const named = (title: string) => ({ title: untranslated(title), minutes: 1 })
    const parts = [
      { kind: 'slide', points: untranslated('One point'), ...named('First') },
      { kind: 'slide', points: untranslated('Another'), ...named('Second') },
      { kind: 'lesson', id: 'saga', ...named('Read') },
      { kind: 'story', pattern: 'saga', id: 'half-done', step: 'progress-log', ...named('Watch') },
      { kind: 'slide', points: untranslated('Homework'), ...named('Last') },
    ] as const
    const script = await writeScript({ name: 'plan', plan: { title: untranslated('Week 1'), parts } }, 'en', 'short')
    const texts: string[] = []
    const { subtitles, chapters } = await recordFilm(page, script, {
      lang: 'en',
      fps: 1,
      baseUrl: baseURL ?? '',
      maxSeconds: Number.POSITIVE_INFINITY,
      pauseSeconds: DEFAULT_PAUSE_S,
      onFrame: async () => void texts.push((await page.evaluate(readScreen)).text),
    })

    expect(chapters.map(({ text }) => text)).toEqual(['Week 1', 'First', 'Second', 'Read', 'Watch', 'Last'])
    const spoken = subtitles.filter(({ text }) => text !== '')
    expect(spoken.map(({ text }) => text)).toEqual(expect.arrayContaining(['One point', 'Another', 'Homework']))
    for (const { text } of spoken) expect(texts.join()).toContain(text.replace(/\s/g, ''))
  })

  test('subtitles what is on screen, counts down, and ends on the name @exhaustive', async ({ page, baseURL }) => {
    test.slow()
    const script = await scriptOf('design/slack-2022')
    const screens: Awaited<ReturnType<typeof readScreen>>[] = []
    const { subtitles, seconds } = await recordFilm(page, script, {
      lang: 'en',
      fps: DEFAULT_FPS,
      baseUrl: baseURL ?? '',
      maxSeconds: Number.POSITIVE_INFINITY,
      pauseSeconds: 5,
      onFrame: async () => void screens.push(await page.evaluate(readScreen)),
    })

    const cues = withEnds(subtitles, seconds)
    expect(cues.length).toBeGreaterThan(10)
    for (const { text, startSeconds, endSeconds } of cues) {
      expect(text.length / (endSeconds - startSeconds), text).toBeLessThanOrEqual(20)
      // The recorder learns that a step has ended from the first frame of its caption.
      for (const at of [startSeconds, endSeconds - 2 / DEFAULT_FPS])
        expect(screens[Math.round(at * DEFAULT_FPS)]?.text).toContain(text.replace(/\s/g, ''))
    }
    const counts = new Set(screens.flatMap(({ count }) => count ?? []))
    expect([...counts]).toEqual(['5', '4', '3', '2', '1'])
    expect(screens.flatMap(({ buttons }) => buttons)).toEqual([])
    await expect(page.getByRole('heading', { name: 'Faultline' })).toBeVisible()
  })
})

test('records the demo as a looping GIF whose frames differ @exhaustive', async ({ browser, page, baseURL }) => {
  const gif = await recordDemo(browser, baseURL ?? '', [
    { link: '#/load-balancing', durationMs: 240 },
    { link: '#/consensus', durationMs: 80 },
  ])
  // Open the app first, because ImageDecoder needs a secure context and a blank page is not one.
  await page.goto('./')
  const { frameHashes, loops } = await page.evaluate(decodeGif, Buffer.from(gif).toString('base64'))
  expect(frameHashes).toHaveLength(4)
  expect(new Set(frameHashes).size).toBe(4)
  expect(loops).toBe(true)
})

/** Runs in the page. Returns its text without spaces, the countdown, and the buttons that can be seen, other than terms. */
function readScreen() {
  const { filmText = '', filmCount } = document.querySelector<HTMLElement>('[data-film-text]')?.dataset ?? {}
  const buttons = [...document.querySelectorAll('button:not(p button, :has(strong))')]
    .filter((button) => button.checkVisibility({ opacityProperty: true }))
    .map(({ outerHTML }) => outerHTML)
  return { text: (filmText + document.body.innerText).replace(/\s/g, ''), count: filmCount, buttons }
}

function readPlayhead() {
  return document.querySelector<HTMLElement>('[data-playhead-us]')?.dataset.playheadUs
}

/** Decodes a GIF with the browser's decoder. Returns a hash of each frame's pixels, and whether it loops forever. */
async function decodeGif(base64: string) {
  const data = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))
  const decoder = new ImageDecoder({ data, type: 'image/gif' })
  await decoder.tracks.ready
  const track = decoder.tracks.selectedTrack as ImageTrack
  const frameHashes: string[] = []
  for (let frameIndex = 0; frameIndex < track.frameCount; frameIndex++) {
    const { image } = await decoder.decode({ frameIndex })
    const pixels = new Uint8Array(image.allocationSize())
    await image.copyTo(pixels)
    image.close()
    frameHashes.push(new Uint8Array(await crypto.subtle.digest('SHA-256', pixels)).join())
  }
  return { frameHashes, loops: track.repetitionCount === Number.POSITIVE_INFINITY }
}
