// The learner invents a protocol for the blank page's `broadcast` workload.
import { claims } from '../../patterns/blank-page/workloads/broadcast/claims.ts'
import { defineGrowOnlyExercise } from '../common/grow-only/exercise.ts'
import { hints, task, template } from './texts.ts'

export const exercise = defineGrowOnlyExercise({
  variant: 'broadcast',
  task,
  hints,
  template,
  claims,
  write: (client, number, atMs) => `ask ${client} broadcast value=${number} at ${atMs}ms`,
})
