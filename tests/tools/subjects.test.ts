import { describe, expect, test } from 'vitest'
import { findSubject, findTests } from './subjects.ts'

const testsOf = (words: string) => findTests(findSubject(words.split(' ')))

test.each([
  ['sgaa', 'There is no stage, pattern or exercise “sgaa”. Did you mean “saga”?'],
  ['exercise saga', 'There is no exercise “saga”.'],
  ['circuit-breaker', 'Write `pattern circuit-breaker` or `exercise circuit-breaker`.'],
  ['saga retry', 'Name one pattern'],
  ['pattern', 'Name one pattern'],
])('“%s” is refused', (words, message) => {
  expect(() => testsOf(words)).toThrow(message)
})

describe('the tests of a subject', () => {
  test('for a pattern: its folder, its exercises, and whatever mentions it or goes through every pattern', () => {
    const { own, shared, titles, browser } = testsOf('saga')
    expect(own).toContain('src/patterns/saga/content/situations.test.ts')
    expect(own).toContain('src/cli/resolveRun.test.ts')
    expect(own).not.toContain('src/patterns/chord/content/situations.test.ts')
    expect(shared).toEqual(expect.arrayContaining(['tests/sweep/claims.test.ts', 'tests/sweep/wrongAnswers.test.ts']))
    expect(browser).toContain('tests/e2e/patterns/saga.spec.ts')
    expect(browser).not.toContain('tests/e2e/loading/offline.spec.ts')
    const kept = ['the claims of saga hold', 'saga-orchestrator is complete', 'a retry in saga', 'every id is unique']
    expect([...kept, 'the claims of chord hold'].filter((title) => titles.test(title))).toEqual(kept)
  })

  test('for an exercise: its own answers only', () => {
    const { shared, titles } = testsOf('exercise circuit-breaker')
    expect(shared).not.toContain('tests/patterns/stepper.test.ts')
    expect(shared).toEqual(
      expect.arrayContaining(['tests/exercises/exercises.test.ts', 'tests/sweep/correctAnswers.test.ts']),
    )
    expect(['circuit-breaker', 'retry-backoff'].filter((title) => titles.test(title))).toEqual(['circuit-breaker'])
  })

  test('for the designer: its folders, and its commands', () => {
    const { own, browser } = testsOf('designer')
    expect(own).toEqual(
      expect.arrayContaining(['tests/designer/challenges.test.ts', 'src/cli/commands/weakPoints.test.ts']),
    )
    expect(browser).toContain('tests/e2e/sharing/designs.spec.ts')
  })
})
