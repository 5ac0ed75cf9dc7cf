// The check of coverage reports each way in which a pattern's list can be untrue.
import { expect, test } from 'vitest'
import type { TestCoverage } from '../../src/patterns/testCoverage.ts'
import type { Role } from '../../src/sim/model.ts'
import { toyModel } from '../../src/sim/toyModel.ts'
import { missedAims, wrongInCoverage } from './coverage.ts'

const model = { ...toyModel, roles: { asker: toyModel.roles.asker as Role } }
const ONLY_INVOKED = { asker: { 0: 0 } }

const listing = (asker: readonly string[]): TestCoverage => ({
  unreached: [{ transitions: { asker }, why: { en: 'Nobody answers.', fr: 'Personne ne répond.' } }],
})

test('a list of just what is unreached is right', () => {
  expect(wrongInCoverage(model, listing(['*: ECHO']), ONLY_INVOKED)).toEqual([])
})

test.each([
  [[], "{ asker: ['*: ECHO'] } is never taken"],
  [['*: ECHO', '*: invoke'], "{ asker: ['*: invoke'] } is taken"],
  [['*: ECHO', '*: EHCO'], "{ asker: ['*: EHCO'] } does not exist"],
])('the list %j is wrong: %s', (listed, sentence) => {
  expect(wrongInCoverage(model, listing(listed), ONLY_INVOKED)).toEqual([expect.stringContaining(sentence)])
})

test('a run that misses its aim is reported', () => {
  expect(missedAims(model, { asker: ['*: invoke', '*: ECHO'] }, ONLY_INVOKED)).toEqual([
    expect.stringContaining('ECHO'),
  ])
})
