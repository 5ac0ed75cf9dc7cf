import { expect, test } from 'vitest'
import { listChecks } from '../../src/exercises/checks.ts'
import { grade } from '../../src/runs/grading/grade.ts'
import { readAnswer } from './answers.ts'

const exercise = 'raft-store'

test('an answer to raft-log runs unchanged, and earns only the points of its Raft', { tags: 'long' }, async () => {
  const { mark, requirements } = await grade({ exercise, program: readAnswer('raft-log') })
  expect(requirements.filter(({ met }) => met).map(({ id }) => id)).toEqual(['raft', 'no-errors'])
  expect(mark).toBeLessThanOrEqual(0.2)
})
