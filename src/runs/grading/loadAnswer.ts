// Loads an answer's exercise, and its program into a sandbox.
import type { LoadedExercise } from '../../exercises/exercise.ts'
import { loadExercise, unknownExercise } from '../../exercises/registry.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { loadRunnablePattern } from '../runnablePattern.ts'
import type { Answer } from './answer.ts'

export interface LoadedAnswer {
  readonly answer: Answer
  readonly exercise: LoadedExercise
  /** The exercise's pattern, in which the program plays its role. */
  readonly pattern: Pattern
}

export async function loadAnswer(answer: Answer): Promise<LoadedAnswer> {
  const exercise = await loadExercise(answer.exercise)
  const pattern = exercise && (await loadRunnablePattern({ ...answer, pattern: exercise.pattern }))
  if (!exercise || !pattern) throw new Error(unknownExercise(answer.exercise).en)
  // The learner's own invariant is never evaluated, so it can neither change a mark nor slow the grading.
  return { answer, exercise, pattern: { ...pattern, claims: pattern.claims.filter(({ invariant }) => !invariant) } }
}
