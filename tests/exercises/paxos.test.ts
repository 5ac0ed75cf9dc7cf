// The checks of the Paxos exercise must not depend on how a program numbers its ballots, or on how it retries.
import { expect, test } from 'vitest'
import { RANDOM_CHECK_ID } from '../../src/exercises/checks.ts'
import { findFirstFailure, readAnswer, readMistakes, runChecks } from './answers.ts'

const exercise = 'single-decree-paxos'

function replaceIn(program: string, from: string, to: string): string {
  expect(program).toContain(from)
  return program.replace(from, to)
}

const orderedMistakes = readMistakes(exercise).filter(({ fails }) =>
  ['highest-value', 'late-accept', 'duel'].includes(fails.check),
)

test.each(orderedMistakes)(
  'fails an answer that $mistake, even if p1 has the highest ballots',
  { tags: 'long' },
  async (mistake) => {
    const program = replaceIn(mistake.program, '+ node.settings.number', '- node.settings.number')
    expect((await findFirstFailure({ exercise, program }, RANDOM_CHECK_ID))?.claim).toBe(mistake.fails.claim)
  },
)

test('passes an answer that gets no rejections and backs off for up to a second', { tags: 'long' }, async () => {
  const silent = replaceIn(readAnswer(exercise), "node.send(to, 'Nack', { ballot, promised: node.promised })", '')
  const program = replaceIn(silent, 'node.random() * node.settings.timeout', '500 + 500 * node.random()')
  expect((await runChecks({ exercise, program })).filter(({ failure }) => failure)).toEqual([])
})
