// Grades the programs of a class, for the page, `verify` and `grade`.
import type { Answer } from '../runs/grading/answer.ts'
import { type Grade, TOO_SLOW_TO_JUDGE } from '../runs/grading/gradeResult.ts'
import type { Runner } from '../runs/workers/workerPool.ts'

/** `short` and `long` are the two rounds of replays, and `first` and `second` the two attempts at programs. */
export type Round = 'short' | 'first' | 'second' | 'long'

export interface GradingOptions {
  /** Starts the workers that grade programs. It is called for the first attempts, and again if any was too slow. */
  startGraders(attempt: 'first' | 'second'): Runner<Required<Answer>, Grade>
  /** The grades known so far, which `gradeAll` adds to. Marking the same class again then runs no program twice. */
  readonly knownGrades?: Map<string, Grade>
  onProgress?(done: number, total: number, round: Round): void
}

export function hasTimedOut({ error }: Grade): boolean {
  return error?.en === TOO_SLOW_TO_JUDGE.en
}

/**
 * Returns the grade of each answer, in order. Equal answers are graded once. The workers slow each other down, so an
 * answer that exceeds the time limit gets a second attempt on its own after all the others. `onGrade` gets each
 * answer's index and final grade as soon as it is known.
 */
export async function gradeAll(
  answers: readonly Required<Answer>[],
  { startGraders, knownGrades = new Map(), onProgress }: GradingOptions,
  onGrade?: (index: number, grade: Grade) => void,
): Promise<Grade[]> {
  const keyOf = ({ exercise, program }: Required<Answer>) => `${exercise}\n${program}`
  const distinct = new Map(answers.map((answer) => [keyOf(answer), answer]))
  const unknown = [...distinct.values()].filter((answer) => !knownGrades.has(keyOf(answer)))
  const tooSlow: Required<Answer>[] = []
  const unreported = new Map(answers.map(keyOf).entries())

  function reportKnownGrades(): void {
    for (const [index, key] of unreported) {
      const grade = knownGrades.get(key)
      if (grade && unreported.delete(index)) onGrade?.(index, grade)
    }
  }

  reportKnownGrades()
  if (unknown.length > 0) {
    const graders = startGraders('first')
    let done = 0
    const attempts = unknown.map(async (answer) => {
      const grade = await graders.run(answer)
      if (hasTimedOut(grade)) tooSlow.push(answer)
      else knownGrades.set(keyOf(answer), grade)
      reportKnownGrades()
      onProgress?.(++done, unknown.length, 'first')
    })
    await Promise.all(attempts).finally(() => graders.close())
  }
  if (tooSlow.length > 0) {
    const graders = startGraders('second')
    try {
      for (const [index, answer] of tooSlow.entries()) {
        knownGrades.set(keyOf(answer), await graders.run(answer))
        reportKnownGrades()
        onProgress?.(index + 1, tooSlow.length, 'second')
      }
    } finally {
      graders.close()
    }
  }
  return answers.flatMap((answer) => knownGrades.get(keyOf(answer)) ?? [])
}
