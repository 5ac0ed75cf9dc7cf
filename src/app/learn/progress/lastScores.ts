// The latest score in the quiz of each textbook chapter. It is erased with the learner's progress, but is not in its file,
// because earlier releases refuse a file with a field that they do not know.
import { createStoredValue } from '../../../session/persistence/storedValue.ts'
import { type Fields, versionedFormat } from '../../../session/persistence/versionedFormat.ts'

interface Score {
  readonly planId: string
  readonly right: number
  readonly count: number
}

interface Scores {
  /** Newest first. */
  readonly scores: readonly Score[]
}

function isScore(value: unknown): value is Score {
  const { planId, right, count }: Fields = Object(value)
  return typeof planId === 'string' && Number.isInteger(right) && Number.isInteger(count)
}

const stored = createStoredValue(
  'faultline.scores',
  versionedFormat<Scores | null>({
    version: 1,
    parse: ({ scores }) => (Array.isArray(scores) ? { scores: scores.filter(isScore) } : null),
  }),
)

export function saveLastScore(planId: string, results: readonly boolean[]): void {
  const score = { planId, right: results.filter(Boolean).length, count: results.length }
  stored.update((old) => ({ scores: [score, ...(old?.scores.filter((other) => other.planId !== planId) ?? [])] }))
}

/** A chapter's plans share one quiz. */
export function findLastScore(planIds: readonly string[]): Score | undefined {
  return stored.read()?.scores.find(({ planId }) => planIds.includes(planId))
}

export function eraseLastScores(): void {
  stored.update(() => null)
}
