// Tests how a situation with a point is played: the pause at its conclusion, what resumes it, and its captions.
import { describe, expect, test } from 'vitest'
import type { Pattern, Situation } from '../../pattern-api/definePattern.ts'
import { situationRun } from '../../pattern-api/initialRuns.ts'
import { toyPattern } from '../../pattern-parts/testing/toyPattern.ts'
import { createFakeWorkers } from '../../worker/fakeWorkers.ts'
import type { OpenOptions } from '../state.ts'
import { createTestSession } from '../testing/testSession.ts'
import type { TimedCaption } from './captionFold.ts'

const START_US = 500_000
const CRASH_US = 1_000_000
const END_US = 1_500_000

const situation: Situation = {
  id: 'crash',
  title: { en: 'Crash', fr: 'Crash' },
  summary: { en: 'n1 crashes.', fr: 'n1 plante.' },
  variant: 'calm',
  parameters: {},
  seed: 7,
  untilMs: 3000,
  interventions: ['crash n1 at 1s', 'restart n1 at 1200ms'],
  atMs: 500,
  point: { mainEventMs: 1000, madeAtMs: 1500, skippedMs: [1200], says: { en: 'It crashed.', fr: 'Il a planté.' } },
}

const pattern: Pattern = {
  ...toyPattern,
  situations: [situation],
  captions: () => ({
    start: null,
    next(state, { type }, emit) {
      if (type === 'node.crashed' || type === 'node.restarted') emit({ says: { en: `a b c ${type}`, fr: 'a b c d' } })
      return state
    },
  }),
}

/** Opens the situation, and plays it until playback pauses. */
async function watch(options: OpenOptions = {}) {
  const load = async () => pattern
  const testSession = createTestSession(createFakeWorkers(load), load)
  const playback = testSession.usePlayback.getState
  const playToPause = () => {
    for (let count = 0; count < 200 && playback().playing; count++) testSession.frame(200)
  }
  await testSession.useSession.getState().open(situationRun(pattern, situation), options)
  await testSession.settle()
  playToPause()
  return { ...testSession, session: testSession.useSession.getState, playback, playToPause }
}

describe('a situation that has made its point', () => {
  test('pauses with its conclusion, and then plays on to the end', async () => {
    const { playback, playhead, playToPause } = await watch()
    expect(playhead()).toBe(END_US)
    expect(playback().concluded).toMatchObject({ conclusion: { en: 'It crashed.' } })
    playback().play()
    playToPause()
    expect(playback()).toMatchObject({ playheadUs: 3_000_000, concluded: 'end' })
  })

  test('replays from its own start, and concludes again', async () => {
    const { playback, playhead, playToPause } = await watch()
    playback().replay()
    expect(playback()).toMatchObject({ playing: true, playheadUs: START_US, concluded: null })
    playToPause()
    expect(playhead()).toBe(END_US)
  })

  test('drops its conclusion when the playhead is moved', async () => {
    const { playback } = await watch()
    playback().seek(CRASH_US)
    expect(playback()).toMatchObject({ playing: false, concluded: null })
  })

  test('plays on when a fault is injected', async () => {
    const { session, playback } = await watch()
    session().addInterventions({ kind: 'crash', node: 'n2', at: END_US })
    expect(playback()).toMatchObject({ playing: true, playheadUs: END_US, concluded: null })
  })

  test('replays up to the end of the run when an edit changes the past', async () => {
    const { session, playback, playToPause, settle } = await watch()
    session().setSeed(8)
    expect(playback()).toMatchObject({ playing: true, playheadUs: START_US })
    await settle()
    playToPause()
    expect(playback()).toMatchObject({ playheadUs: 3_000_000, concluded: 'end' })
  })
})

test.each([{ speed: 1 }, { atUs: 2_000_000 }])('playback does not pause if it was opened with %o', async (options) => {
  const { playback } = await watch(options)
  expect(playback()).toMatchObject({ playheadUs: 3_000_000, concluded: 'end' })
})

test('skipped captions return once the run is edited', async () => {
  const { session, captions, settle, frame } = await watch()
  expect(captions().map(({ t }) => t)).toEqual([CRASH_US])
  session().setSeed(8)
  await settle()
  frame()
  expect(captions().map(({ t }) => t)).toEqual([CRASH_US, 1_200_000])
})

test('a caption of four words is outdated after 2.2 s of automatic playback, whatever the chosen speed', async () => {
  const { playback, frames, captions, captionEnd } = await watch()
  const crash = captions()[0] as TimedCaption
  const { pace } = frames.current()
  playback().setSpeed(100)
  expect(pace.seconds(CRASH_US, captionEnd(crash))).toBeCloseTo(2.2)
})

describe('an excerpt', () => {
  const closing = 'That is all.'

  test('pauses at its own end, on its closing sentence', async () => {
    const { playback } = await watch({ excerpt: { toUs: 2_000_000, closing } })
    expect(playback()).toMatchObject({ playheadUs: 2_000_000, concluded: { conclusion: { en: closing, fr: closing } } })
  })

  test('has the conclusion of its situation only if it ends at the same instant', async () => {
    const [same, earlier] = [await watch({ excerpt: { toUs: END_US } }), await watch({ excerpt: { toUs: CRASH_US } })]
    expect(same.playback().concluded).toMatchObject({ conclusion: situation.point?.says })
    expect(earlier.playback().concluded).toMatchObject({ conclusion: null })
  })

  test('gives way to the rest of the run once the reader adds a fault', async () => {
    const { useSession, playback, settle, playToPause } = await watch({ excerpt: { toUs: 2_000_000 } })
    useSession.getState().addInterventions({ kind: 'crash', node: 'n2', at: 2_000_000 })
    await settle()
    playToPause()
    expect(playback()).toMatchObject({ playheadUs: useSession.getState().run?.until, concluded: 'end' })
  })
})
