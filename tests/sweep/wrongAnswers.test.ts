// Checks that the wrong answers to every exercise get fair marks. They are graded on worker threads, which this file
// keeps busy by running all of its tests concurrently.
import { availableParallelism } from 'node:os'
import { afterAll, describe, expect, test } from 'vitest'
import { createGraderPool } from '../../src/cli/threads/graders.ts'
import { exerciseCards, loadExercise } from '../../src/exercises/registry.ts'
import { readLazyAnswers, readMistakes } from '../exercises/answers.ts'
import { sample } from '../tools/level.ts'

const graders = createGraderPool(availableParallelism())
afterAll(() => graders.close())

// The sample has a slip for every other exercise, and an answer that ignores the pattern for the rest.
describe.concurrent.each(exerciseCards.map(({ id }, index) => [id, index % 2] as const))('%s', (id, slips) => {
  // A mistake with an exact mark is there to test the marking rules, so it is always graded.
  const mistakes = readMistakes(id)
  const sampled = sample(mistakes, slips)
  test.each(mistakes.filter((mistake) => mistake.mark || sampled.includes(mistake)))(
    'an answer that $mistake loses a fair share of its points',
    async ({ program, fails, isMajor, mark: exactMark }) => {
      const { passed, mark, requirements } = await graders.run({ exercise: id, program })
      const unmet = requirements.filter(({ met }) => !met)
      expect(passed).toBe(false)
      expect(unmet.filter(({ failure }) => failure).map((requirement) => requirement.id)).toContain(fails.requirement)
      expect(mark, `Not met: ${unmet.map((requirement) => requirement.id).join(', ')}`).toBeGreaterThanOrEqual(
        isMajor ? 0 : 0.5,
      )
      const isUnsafe = (await loadExercise(id))?.guarantee.claims.includes(fails.claim)
      expect(mark).toBeLessThanOrEqual(isUnsafe ? 0.6 : 0.99)
      if (exactMark) expect(mark).toBe(exactMark)
    },
  )

  test('has at least two answers that ignore the pattern', () => {
    expect(readLazyAnswers(id).length).toBeGreaterThanOrEqual(2)
  })

  test.each(sample(readLazyAnswers(id), 1 - slips))(
    '$file, which ignores the pattern, gets at most 20%',
    async ({ program }) => {
      const { mark, requirements } = await graders.run({ exercise: id, program })
      const met = requirements.filter((requirement) => requirement.met).map((requirement) => requirement.id)
      expect(met, 'An error would lower the mark for another reason').toContain('no-errors')
      expect(mark, `Met: ${met.join(', ')}`).toBeLessThanOrEqual(0.2)
    },
  )
})
