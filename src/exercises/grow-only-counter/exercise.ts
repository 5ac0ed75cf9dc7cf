// The learner invents a protocol for the blank page's `grow-only-counter` workload.
import { claims } from '../../patterns/blank-page/workloads/grow-only-counter/claims.ts'
import { defineGrowOnlyExercise } from '../common/grow-only/exercise.ts'
import { hints, task, template } from './texts.ts'

export const exercise = defineGrowOnlyExercise({
  variant: 'grow-only-counter',
  task,
  hints,
  template,
  claims,
  write: (client, number, atMs) => `ask ${client} add amount=${number + 1} at ${atMs}ms`,
})
