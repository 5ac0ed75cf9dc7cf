// What there is to do in a topic. A topic is a pattern, the primer, the blank page or the designer.

import { designChallengeCards } from '../../../designer/challenges/cards.ts'
import { outageCards } from '../../../designer/outages/outageCards.ts'
import { exerciseCards } from '../../../exercises/registry.ts'
import type { Card } from '../../../pattern-api/definePattern.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { patternOfLesson } from '../../../runs/links/lessonLink.ts'
import { DEFAULT_MINUTES, type SimulationPart } from '../../../runs/plans/plan.ts'
import { listNewestFirst, type Progress, splitKey } from '../../../runs/progress/progress.ts'
import { DESIGN_ID } from '../../../runs/subjects/designOfRun.ts'
import { partsOf } from '../course/planProgress.ts'

/** Returns the topics in which the learner has done anything, the most recent first. */
export function startedTopics({ done, places, answers }: Progress): readonly string[] {
  const topics = listNewestFirst({ ...done, ...places, ...answers }).flatMap(([key]) => {
    const { kind, ids } = splitKey(key)
    if (kind === 'lesson') return patternOfLesson(ids[0] ?? '') ?? []
    return (kind === 'exercise' ? exerciseCards.find(({ id }) => id === ids[0])?.pattern : ids[0]) ?? []
  })
  return [...new Set(topics)]
}

/** Returns a topic's stories, challenges, tasks and exercises. Rejects if its pattern cannot be downloaded. */
export async function loadTopicParts(topic: string): Promise<readonly SimulationPart[]> {
  const toParts = (
    kind: 'story' | 'challenge' | 'checkedTask' | 'exercise',
    cards: readonly Pick<Card, 'id' | 'title'>[],
  ) => cards.map(({ id, title }): SimulationPart => ({ kind, pattern: topic, id, title, minutes: DEFAULT_MINUTES }))
  if (topic === DESIGN_ID) return [...toParts('story', outageCards), ...toParts('challenge', designChallengeCards)]
  const pattern = await loadPattern(topic)
  const exercises = exerciseCards.filter((card) => card.pattern === topic)
  return [
    ...(pattern ? partsOf(pattern) : []),
    ...toParts('checkedTask', pattern?.tasks ?? []),
    ...toParts('exercise', exercises),
  ]
}
