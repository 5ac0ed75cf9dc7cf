// How failures become a mark, shown on the token bucket. The marks of every exercise are in tests/sweep/.

import { expect, test } from 'vitest'
import type { LoadedExercise } from '../../src/exercises/exercise.ts'
import { loadExercise } from '../../src/exercises/registry.ts'
import { explainGrade } from '../../src/marking/explainGrade.ts'
import type { Check, CheckFailure } from '../../src/runs/grading/answer.ts'
import { grade } from '../../src/runs/grading/grade.ts'
import { describeGrade } from '../../src/runs/grading/gradeResult.ts'
import { markChecks } from '../../src/runs/grading/mark.ts'
import { readLink } from '../../src/runs/links/link.ts'
import { readAnswer, runChecks } from './answers.ts'

const exercise = 'token-bucket'
const solution = readAnswer(exercise)
const wrongRetryAfter = solution.replace('(1 - node.tokens) * 1000', '1000')

async function markOf(program: string) {
  const { mark, cap, requirements } = await grade({ exercise, program })
  return { mark, uncappedMark: cap?.uncappedMark, unmet: requirements.filter(({ met }) => !met).map(({ id }) => id) }
}

test('a slip is not counted again under a fault that plays no part in it', { tags: 'long' }, async () => {
  expect(await markOf(wrongRetryAfter)).toEqual({ mark: 0.9, unmet: ['retry-after'] })
})

test('a second slip, which needs that fault, costs its own points, and caps the mark since it breaks the limit', {
  tags: 'long',
}, async () => {
  const program = wrongRetryAfter.replaceAll('node.elapsed', 'node.now')
  expect(await markOf(program)).toEqual({ mark: 0.6, uncappedMark: 0.8, unmet: ['retry-after', 'time-of-day'] })
})

test.each([
  [1, true],
  [2, false],
])('if %i of a fault rule’s four claims fail without the fault, the rule is met: %s', async (count, isMet) => {
  const loaded = (await loadExercise(exercise)) as LoadedExercise
  const claims = ['rejects-without-token', 'within-limit', 'admits-with-token', 'accurate-retry-after']
  const failures = claims.slice(0, count).map((claim) => ({ claim }) as CheckFailure)
  const check: Check = {
    id: 'burst',
    title: loaded.title,
    failure: failures[0] ?? null,
    broken: { limit: failures },
    excused: {},
    confirmed: { 'time-of-day': claims.slice(count) },
  }
  const { requirements } = markChecks(loaded, [check])
  expect(requirements.find(({ requirement }) => requirement.id === 'time-of-day')?.met).toBe(isMet)
})

test('an error in some runs costs a fifth of the points', async () => {
  const program = solution.replace('error: (node, { call })', 'error: (node, { call: { a: { b: call } } })')
  expect(await markOf(program)).toEqual({ mark: 0.8, unmet: ['no-errors'] })
})

test('a requirement that keeps its points despite a violation gives that violation', { tags: 'long' }, async () => {
  const id = 'single-decree-paxos'
  const program = readAnswer(id).replace('acceptedBallot: ballot, acceptedValue: value', 'acceptedValue: value')
  const { requirements } = markChecks(
    (await loadExercise(id)) as LoadedExercise,
    await runChecks({ exercise: id, program }),
  )
  expect(requirements.filter(({ excused }) => excused)).toMatchObject([
    { met: true, excused: { why: { en: expect.stringContaining('Two different values were chosen') } } },
    { met: true, requirement: { id: 'recovery' }, excused: { claim: 'reports-truthfully' } },
  ])
})

test('a failure that only the random check finds is shrunk to a short run', { tags: 'long' }, async () => {
  const program = solution.replace('node.tokens < 1', 'node.tokens <= 1')
  const { firstFailure } = await grade({ exercise, program })
  expect(firstFailure?.check).toBe('random-runs')
  expect(await readLink(firstFailure?.link ?? '')).toMatchObject({
    run: { parameters: { burst: 1 }, interventions: [{ kind: 'ask' }] },
  })
})

test('a bucket without its cap is told so first, and once, although an earlier check sees a wrong `retryAfter`', {
  tags: 'long',
}, async () => {
  const result = await grade({ exercise, program: solution.replace('Math.min(burst, ', '(') })
  const sentence =
    'The limiter sent `request` to the service, although the token count should have been 0.72 out of 2. It left its own `tokens` at 0.16, so it counted 1.16 if it took a token.'
  expect(result.checks.find(({ passed }) => !passed)?.id).toBe('burst')
  expect(result.firstFailure?.why.en).toBe(sentence)
  const feedback = [describeGrade(result), ...explainGrade(result)].map(({ en }) => en)
  expect(feedback.filter((line) => line.includes(sentence))).toEqual([feedback[0]])
  expect(feedback[1]).toContain('never holds more than')
  expect(result.requirements.find(({ id }) => id === 'retry-after')?.failure?.why.en).toContain(
    'which is right for its own count of 0.42, but the token count should have been 0.2 out of 5.',
  )
})
