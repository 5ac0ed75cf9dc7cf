// A pattern's card opens its first situation. The visitor should not have to wait for something to happen there, nor
// keep watching once it has. All times are computed from the pace, in seconds of playback at the automatic speed.
import { describe, expect, test } from 'vitest'
import type { Pattern, Situation } from '../../src/pattern-api/definePattern.ts'
import { simulateSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { registry } from '../../src/patterns/registry.ts'
import { accountOf } from '../../src/runs/why/account.ts'
import { createCaptionFold } from '../../src/session/playback/captionFold.ts'
import { createHeadlineFinder, withHeadlines } from '../../src/session/playback/headlines.ts'
import { createAutoPace } from '../../src/session/playback/pace.ts'
import { presentationOf, withoutSkipped } from '../../src/session/playback/presentation.ts'
import { createTraceBuffer } from '../../src/sim/replay/traceBuffer.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { isSending } from '../../src/sim/trace.ts'

const FIRST_MESSAGE_MAX_S = 0.3
const MAIN_EVENT_MAX_S = 8.5
/** From the moment when the last caption has been read, until playback pauses. */
const SILENCE_MAX_S = 1.5
const TOTAL_MAX_S = 40
/** Captions before the main event may be hurried, but keep at least this share of their reading time. */
const READING_MIN_SHARE = 0.75

const toWholeMs = ({ t }: { readonly t: number }) => Math.floor(t / US_PER_MS)

function playOpening(pattern: Pattern) {
  const situation = pattern.situations[0] as Situation
  // What follows the pause has no effect on the pace before it.
  const { trace, settings, run } = simulateSpec(pattern, {
    ...situation,
    untilMs: situation.point?.madeAtMs ?? situation.untilMs,
  })
  const fold = createCaptionFold(pattern.captions(settings, run.variant))
  fold.advance(createTraceBuffer(trace), Number.POSITIVE_INFINITY)
  const presentation = presentationOf(situation)
  const headlines = createHeadlineFinder((events, id) => accountOf(run, pattern, events, id))(createTraceBuffer(trace))
  const captions = withHeadlines(presentation ? withoutSkipped(fold.captions, presentation) : fold.captions, headlines)
  const pace = createAutoPace({
    keyEvents: captions,
    flights: fold.flights,
    defaultSpeed: pattern.speed,
    milestones: presentation,
  })
  const startUs = (situation.atMs ?? 0) * US_PER_MS
  return { situation, trace, allCaptions: fold.captions, captions, pace, startUs, endUs: run.until }
}

describe.each(registry)('the first situation of $id', ({ load }) => {
  let played: ReturnType<typeof playOpening> | undefined
  const opening = async () => (played ??= playOpening((await load()).default))

  test('shows a message at once', { tags: 'long' }, async () => {
    const { trace, pace, startUs, endUs } = await opening()
    const sentUs = trace.find((event) => isSending(event) && event.due > startUs)?.t ?? endUs
    const advice = `Set the situation’s atMs to just before ${sentUs / US_PER_MS}.`
    expect(pace.seconds(startUs, sentUs), advice).toBeLessThan(FIRST_MESSAGE_MAX_S)
  })

  test('plays at the automatic speed, and suggests something to try', async () => {
    const { situation } = await opening()
    expect(situation.speed).toBeUndefined()
    expect(situation.tryThis).toBeDefined()
  })

  test('reaches its main event soon, and pauses once its point is made', async () => {
    const { situation, allCaptions, captions, pace, startUs, endUs } = await opening()
    const { point } = situation
    const captionTimes = allCaptions.map(toWholeMs)
    if (!point) return expect(captionTimes, 'A first situation that has captions needs a `point`.').toEqual([])
    expect(captionTimes, '`skippedMs` must list the times of captions.').toEqual(
      expect.arrayContaining([...(point.skippedMs ?? [])]),
    )
    expect(point.madeAtMs, 'Leave time to try something.').toBeLessThan(situation.untilMs)

    const shown = captions.filter(({ t }) => t >= startUs)
    expect(shown.map(toWholeMs), '`mainEventMs` must be the time of a caption.').toContain(point.mainEventMs)
    for (const [index, { t, says, readingS }] of shown.entries()) {
      if (toWholeMs({ t }) === point.mainEventMs) expect(pace.seconds(startUs, t)).toBeLessThan(MAIN_EVENT_MAX_S)
      const shownS = pace.seconds(t, shown[index + 1]?.t ?? endUs)
      const advice = `“${says.en}” Start later, or add a caption to \`skippedMs\`.`
      expect(shownS, advice).toBeGreaterThan(readingS * READING_MIN_SHARE)
      expect(shownS, says.en).toBeLessThan(readingS + SILENCE_MAX_S)
    }
    expect(pace.seconds(startUs, endUs)).toBeLessThan(TOTAL_MAX_S)
  })
})
