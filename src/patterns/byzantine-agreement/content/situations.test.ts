// The checks that every pattern must pass, and what the situations, explanations and search make of traitors.
import { describe, expect, test } from 'vitest'
import { testSafeguardsOff } from '../../../../tests/patterns/safeguards.ts'
import { testSituations } from '../../../../tests/patterns/situations.ts'
import { captionsOf, type RunSpec, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { subjectOf } from '../../../runs/judging/subject.ts'
import { reportViolations } from '../../../runs/why/violationReport.ts'
import { withoutFaults } from '../../../search/target.ts'
import { planTrials } from '../../../sim/check/trials.ts'
import type { Claim } from '../../../sim/claim.ts'
import pattern from '../pattern.ts'

const inSituation = testSituations(pattern)
testSafeguardsOff(pattern)

test.each([
  ['lying-lieutenant', []],
  ['two-faced-commander', []],
  ['no-relay', ['agreement']],
  ['three-generals', ['validity']],
  ['late-messages', ['agreement', 'validity']],
  ['pbft-liar', []],
  ['pbft-blocked', ['termination']],
  ['majority-quorum', ['agreement']],
])('%s violates %j', (id, violated) => {
  const { verdicts } = inSituation(id)
  expect(Object.keys(verdicts).filter((claim) => verdicts[claim] === 'violated')).toEqual(violated)
})

test('an order is narrated once, and again after a general has turned traitor', () => {
  const opening = situationSpec(pattern, 'lying-lieutenant')
  const countOrders = (spec: RunSpec) =>
    captionsOf(pattern, spec).filter((says) => says.includes('sends the order')).length
  const changed = { ...opening, interventions: ['do g3 lie at 0s', 'do g4 lie at 600ms'] }
  expect([countOrders(opening), countOrders(changed)]).toEqual([1, 2])
  expect(captionsOf(pattern, changed)).toContain('General 4 turns traitor, and will invert every order that it sends.')
})

test.each([
  ['oral', ['cut *->g2 from 0s'], 'General 3 and General 4 (silence counts as “retreat”), so it retreats.'],
  ...['800ms', '1800ms'].map((at): [string, string[], string] => [
    'pbft',
    [`crash g1 at ${at}`, `disk lose g1 at ${at}`, 'restart g1 at 2s'],
    'General 2 ignored it, because that number had already been used.',
  ]),
])('the explanation of %s with %j says “%s”', async (variant, interventions, sentence) => {
  const { run } = simulateSpec(pattern, { variant, interventions, untilMs: 3050 })
  const { violations } = await reportViolations(run, pattern)
  const texts = violations.flatMap(({ what, steps }) => [what.en, ...steps.map(({ says }) => says.en)])
  expect(texts.join(' ')).toContain(sentence)
})

describe('treason is a fault', () => {
  test.each([
    [
      ['do g3 lie at 0s', 'do g4 lie at 0s'],
      [0, 1],
    ],
    [
      ['do g3 lie at 0s', 'crash g4 at 0s'],
      [0, 1],
    ],
    [
      ['do g3 lie at 0s', 'do g4 lie at 0s', 'do g2 lie at 900ms'],
      [0, 1],
    ],
    [
      ['do g3 lie at 0s', 'do g4 lie at 0s', 'do g4 lie at 10ms'],
      [0, 1],
    ],
    [['do g3 equivocate at 0s', 'cut *->g2 from 0s'], [1]],
  ])('the explanation of %j needs the lines %j', async (interventions, needed) => {
    const { run } = simulateSpec(pattern, { interventions, untilMs: 1000 })
    const { violations } = await reportViolations(run, pattern)
    const validity = violations.find(({ claim }) => claim === 'validity')
    expect(validity?.neededFaults).toEqual(needed.map((index) => interventions[index]))
  })

  test('the search starts without the traitors of the open run', () => {
    const { run } = inSituation('lying-lieutenant')
    expect(withoutFaults(run, pattern, pattern.claims[0] as Claim).interventions).toEqual([])
  })

  test.each(['oral', 'pbft'])('at least a third of the random runs of %s have a traitor', (variant) => {
    const trials = planTrials(subjectOf(pattern), variant, 60, 1)
    const betrayed = trials.filter(({ run }) => run.interventions.some(({ kind }) => kind === 'do'))
    expect(3 * betrayed.length).toBeGreaterThan(trials.length)
  })
})
