// The picture must tell a message that is lost from one that is only waiting.
import { expect, test } from 'vitest'
import { createMomentFactory } from '../../../../tests/patterns/drawings.ts'
import { finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Picture } from '../../../drawing/picture.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

test.each([
  ['kept-or-lost', 4450, 'Subscriber 2, 8 received, 0 queued, 0 lost, 0 duplicates, 4 caught up'],
  ['ten-seconds-away', 18_500, 'Subscriber 2, 9 received, 9 queued, 0 lost'],
  ['ten-seconds-away', 18_500, 'Subscriber 3, 9 received, 0 queued, 9 lost'],
  ['acknowledgement-lost', 9500, 'Subscriber 1, 10 received, 0 queued, 0 lost, 1 duplicate'],
  // A retained copy is not a duplicate.
  ['subscribed-later', 3900, 'Subscriber 4, 1 received, 0 queued, 0 lost, 0 duplicates'],
  // The message is on its way to the broker's disk, and then to the subscriber.
  ['qos-0-waits-for-nobody', 1010, 'Subscriber 1, 0 received, 0 queued, 0 lost'],
  ['qos-0-waits-for-nobody', 1015, 'Subscriber 1, 0 received, 0 queued, 0 lost'],
  ['called-in-turn', 4900, 'Analytics, 1 received, 0 queued, 3 lost'],
])('%s at %i ms: %s', (id, untilMs, sentence) => {
  const anyPicture: Picture<unknown> = picture
  const moment = createMomentFactory(anyPicture)(finalSample(pattern, { ...situationSpec(pattern, id), untilMs }))
  expect(anyPicture.describe(moment)).toContain(sentence)
})

test('a message that the publisher keeps for a paused broker is not lost', () => {
  const anyPicture: Picture<unknown> = picture
  const spec = { ...situationSpec(pattern, 'your-turn'), interventions: ['pause broker from 8.502s'], untilMs: 15_000 }
  const description = anyPicture.describe(createMomentFactory(anyPicture)(finalSample(pattern, spec)))
  expect(description).toMatch(/Subscriber 1, 8 received, \d queued, 0 lost/)
})

test.each([
  // Subscriber 2's copies are still in its persistent session.
  [3200, /Subscriber 2, \d received, 0 queued, 0 lost.*Subscriber 3, \d received, 0 queued, [1-9] lost/],
  [4450, /Subscriber 1, \d+ received, 0 queued, 0 lost.*Subscriber 3, \d received, 0 queued, 4 lost/],
])('a crash of the broker at %i ms leaves the lost messages, and adds none that it kept', (crashMs, expected) => {
  const anyPicture: Picture<unknown> = picture
  const opening = situationSpec(pattern, 'kept-or-lost')
  const interventions = [...(opening.interventions ?? []), `crash broker at ${crashMs}ms`]
  const sample = finalSample(pattern, { ...opening, interventions, untilMs: 7000 })
  expect(anyPicture.describe(createMomentFactory(anyPicture)(sample))).toMatch(expected)
})
