// The checks common to all patterns, and what the situations' summaries say.
import { expect, test } from 'vitest'
import { testSafeguardsOff } from '../../../../tests/patterns/safeguards.ts'
import { testSituations } from '../../../../tests/patterns/situations.ts'
import { captionsOf, simulateSituation, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { type ChordTrace, lookupResultOf } from '../protocol/trace.ts'

const inSituation = testSituations(pattern)
testSafeguardsOff(pattern)

test.each([
  ['finger-lookup', [2, 2, 2, 2, 2]],
  ['linear-lookup', [7, 8, 7, 7, 8]],
])('%s: the lookups take %j hops', (id, hops) => {
  const results = simulateSituation<ChordTrace>(pattern, id).trace.flatMap((event) => lookupResultOf(event) ?? [])
  expect(results.map(({ path }) => path.length - 1)).toEqual(hops)
})

test.each([
  ['join', { wrongLookups: 1, wrongSuccessors: 0, rings: 1 }],
  ['join-without-stabilization', { wrongLookups: 2, wrongSuccessors: 1 }],
  ['crashed-finger', { ok: 1, wrongLookups: 0, meanHops: 3 }],
  ['two-crashes', { ok: 1, wrongLookups: 0, wrongSuccessors: 0 }],
  ['short-successor-list', { failed: 1, rings: 0 }],
  ['two-rings', { wrongLookups: 1, rings: 2 }],
])('%s ends with %j', (id, metrics) => expect(inSituation(id).metrics).toMatchObject(metrics))

test('the captions follow a repair', () => {
  expect(captionsOf(pattern, situationSpec(pattern, 'two-crashes'))).toContain(
    'n21 does not respond, so n8 switches to n32, the next node in its list. The ring is repaired.',
  )
})
