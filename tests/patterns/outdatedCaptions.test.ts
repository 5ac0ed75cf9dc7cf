// A caption that reports a quantity or a state is outdated as soon as that changes. In “Your turn”, so is one about
// a round or a request from which the picture has moved on.
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { captionsOf, simulateSpec, situationSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { openLink } from '../../src/session/navigation/openLink.ts'
import { createCaptionFold, type TimedCaption } from '../../src/session/playback/captionFold.ts'
import { createCaptionTracker } from '../../src/session/playback/captionTracker.ts'
import { createTestSession } from '../../src/session/testing/testSession.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { createFakeWorkers } from '../../src/worker/fakeWorkers.ts'
import { toRecordedRun } from './pictures.ts'

/** The captions of a situation with some changes. */
async function listCaptions(id: string, situation: string, changes: object) {
  const pattern = (await loadPattern(id)) as Pattern
  const result = simulateSpec(pattern, { ...situationSpec(pattern, situation), ...changes })
  const fold = createCaptionFold(pattern.captions(result.settings, result.run.variant))
  fold.advance(toRecordedRun(pattern, result).recording.events, result.trace.length)
  return fold.captions
}

async function findCaption(id: string, situation: string, words: string, changes = {}) {
  return (await listCaptions(id, situation, changes)).find(({ says }) => says.en.includes(words))
}

test.each([
  ['cap', 'short-cut-long-repair', 'the true balance is', 514],
  ['circuit-breaker', 'cascade', 'threads are waiting for the service', 431],
  ['coordination-service', 'taking-turns', 'so Client A has the lock', 1000],
  ['pipeline', 'one-stage-is-slow', 'is empty again', 91],
  ['scatter-gather', 'the-last-part', 'The root is still waiting', 520],
  ['two-phase-commit', 'another-knows', 'Bank B has been in doubt', 40],
])('in %s, %s, “%s” is true for %d ms', { tags: 'long' }, async (id, situation, words, durationMs) => {
  const { t = 0, outdatedAt = 0 } = (await findCaption(id, situation, words)) ?? {}
  expect(Math.round((outdatedAt - t) / US_PER_MS)).toBe(durationMs)
})

test.each([
  { id: 'two-phase-commit', words: 'A second transfer', untilMs: 6000, interventions: [] },
  {
    id: 'two-phase-commit',
    words: 'has to wait',
    untilMs: 6800,
    interventions: ['crash p2 at 1.696s', 'crash coordinator at 3.43s', 'restart coordinator at 5.264s'],
  },
])('in “Your turn” of $id, “$words” does not stay true', async ({ id, words, ...spec }) => {
  expect((await findCaption(id, 'your-turn', words, spec))?.outdatedAt).toBeDefined()
})

test('a lag that only peaks between two commits leaves no “falls behind”', async () => {
  const interventions = ['crash b1 at 13.2s', 'crash db at 17.9s', 'restart db at 22.5s', 'restart b1 at 27s']
  const captions = await listCaptions('partitioned-log', 'your-turn', { untilMs: 31_000, interventions })
  const [outage, peak] = captions.filter(({ says }) => says.en.includes('falls behind'))
  expect([outage?.outdatedAt, peak?.outdatedAt]).toEqual([undefined, 29_992_500])
})

test('another variant’s captions never read the former run’s trace, which a setting keeps', async () => {
  const session = createTestSession(createFakeWorkers(loadPattern), loadPattern)
  await openLink(session.useSession, '#/logical-clocks?variant=causalBroadcast&until=36s')
  await session.settle()
  session.useSession.getState().setParameter('latency', 77)
  expect(session.recording().events.length).toBeGreaterThan(0)
  await session.settle()
  session.useSession.getState().setVariant('wallClock')
  expect(session.recording().events.length).toBe(0)
  expect(createCaptionTracker(session, () => 0).advance()).toBe(true)
})

/** The share of its reading time for which the first caption with these words is shown. */
async function shareShown(id: string, situation: string, words: string): Promise<number> {
  const session = createTestSession(createFakeWorkers(loadPattern), loadPattern)
  await openLink(session.useSession, `#/${id}?situation=${situation}`)
  await session.settle()
  const tracker = createCaptionTracker(session, () => 0)
  tracker.advance()
  const caption = tracker.captions().find(({ says }) => says.en.includes(words)) as TimedCaption
  return tracker.autoPace().seconds(caption.t, tracker.captionEnd(caption)) / caption.readingS
}

test.each([
  ['consensus', 'stored entry 2'],
  ['saga', 'For saga 1, the orchestrator tells the Delivery'],
  ['message-queue', 'delivers message 1'],
  ['bloom-filter', 'k7'],
])('in “Your turn” of %s, “%s” goes early, since the next one has come', { tags: 'long' }, async (id, words) => {
  const share = await shareShown(id, 'your-turn', words)
  expect(share).toBeGreaterThan(0.3)
  expect(share).toBeLessThan(0.6)
})

test.each([
  ['bulkhead', 'your-turn', 'Each call holds a permit'],
  ['retry', 'retrying-together', 'waited equally long'],
])('in %s, %s, “%s” keeps its reading time', { tags: 'long' }, async (id, situation, words) => {
  expect(await shareShown(id, situation, words)).toBeCloseTo(1)
})

test('a crashed write model is not said to store an order', async () => {
  const pattern = (await loadPattern('cqrs')) as Pattern
  const spec = { ...situationSpec(pattern, 'your-turn'), untilMs: 6000 }
  expect(captionsOf(pattern, spec).join()).toContain('then stores it')
  expect(captionsOf(pattern, { ...spec, interventions: ['crash commands at 0s'] }).join()).not.toContain(
    'then stores it',
  )
})
