import { findStory } from '../../../pattern-api/prediction.ts'
import { firstStepOf } from '../../../runs/plans/firstStep.ts'
import { loadStoryPattern } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import type { QuizPart } from './quiz.ts'

/** Keeps each story once, from the earliest of its starts. Rejects if a story cannot be fetched. */
export async function keepEarliestStarts(parts: readonly QuizPart[]): Promise<readonly QuizPart[]> {
  const starts = await Promise.all(parts.map(async (part) => ({ part, step: await loadFirstStep(part) })))
  const earliest = new Map<string, (typeof starts)[number]>()
  for (const start of starts) {
    const key = `${start.part.kind}:${start.part.pattern}/${start.part.id}`
    if (start.step < (earliest.get(key)?.step ?? Infinity)) earliest.set(key, start)
  }
  return [...earliest.values()].map(({ part }) => part)
}

async function loadFirstStep(part: QuizPart): Promise<number> {
  if (part.kind !== 'story' || part.step === undefined) return 0
  const story = findStory(await loadStoryPattern(part.pattern, part.id), part.id)
  return story ? firstStepOf(story, part) : 0
}
