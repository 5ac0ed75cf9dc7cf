// A caption that reports a quantity or a state is outdated as soon as that changes.
import { expect, test } from 'vitest'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { captionsOf, simulateSpec, situationSpec } from '../../src/pattern-parts/testing/simulate.ts'
import { loadPattern } from '../../src/patterns/loadPattern.ts'
import { createCaptionFold } from '../../src/session/playback/captionFold.ts'
import { US_PER_MS } from '../../src/sim/time.ts'
import { toRecordedRun } from './pictures.ts'

/** The first caption that has these words, in a situation with some changes. */
async function findCaption(id: string, situation: string, words: string, changes = {}) {
  const pattern = (await loadPattern(id)) as Pattern
  const result = simulateSpec(pattern, { ...situationSpec(pattern, situation), ...changes })
  const fold = createCaptionFold(pattern.captions(result.settings, result.run.variant))
  fold.advance(toRecordedRun(pattern, result).recording.events, result.trace.length)
  return fold.captions.find(({ says }) => says.en.includes(words))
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
  { id: 'peer-to-peer', words: 'second node', untilMs: 6000, interventions: [] },
  {
    id: 'two-phase-commit',
    words: 'has to wait',
    untilMs: 6800,
    interventions: ['crash p2 at 1.696s', 'crash coordinator at 3.43s', 'restart coordinator at 5.264s'],
  },
])('in “Your turn” of $id, “$words” does not stay true', async ({ id, words, ...spec }) => {
  expect((await findCaption(id, 'your-turn', words, spec))?.outdatedAt).toBeDefined()
})

test('a crashed write model is not said to store an order', async () => {
  const pattern = (await loadPattern('cqrs')) as Pattern
  const spec = { ...situationSpec(pattern, 'your-turn'), untilMs: 6000 }
  expect(captionsOf(pattern, spec).join()).toContain('then stores it')
  expect(captionsOf(pattern, { ...spec, interventions: ['crash commands at 0s'] }).join()).not.toContain(
    'then stores it',
  )
})
