// Preloads everything that a course plan's parts need, so that a class can continue if the network fails. Over plain
// HTTP this is the only protection, because the offline copy (app/ui/offline/) needs a service worker, which requires
// HTTPS.

import { loadAnyExercise } from '../../../exercises/registry.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { findPracticeCard } from '../../../practice/cards.ts'
import { patternOfLesson } from '../../../runs/links/lessonLink.ts'
import { lessonIdOf } from '../../../runs/plans/partLink.ts'
import { isSimulation, type Plan } from '../../../runs/plans/plan.ts'
import { DESIGN_ID } from '../../../runs/subjects/designOfRun.ts'
import { loadStoryPatterns } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useSession } from '../../../session/store.ts'
import { preloadDrawings } from '../../display/picture/useDrawings.ts'
import { designerQueue, preloadAll } from '../../ui/lazy/componentLoader.ts'

export async function preloadPlan({ parts }: Plan): Promise<void> {
  const lessonIds = parts.flatMap((part) => (part.kind === 'lesson' ? lessonIdOf(part) : []))
  const ofFigures = lessonIds.flatMap((id) => patternOfLesson(id) ?? [])
  const patterns = [...new Set([...parts.filter(isSimulation).map(({ pattern }) => pattern), ...ofFigures])]
  useSession.getState().preload(patterns)
  // Ignore failures. Anything missing is loaded again when its part opens, and any error is reported then.
  const exercises = parts.flatMap((part) => (part.kind === 'exercise' ? loadAnyExercise(part.id) : []))
  const kinds = parts.flatMap((part) =>
    part.kind === 'practice' ? findPracticeCard(part.pattern, part.id)?.load() : [],
  )
  await Promise.allSettled([
    ...exercises,
    ...kinds,
    ...lessonIds.map(preloadLesson),
    ...patterns.map(loadPattern),
    ...patterns.map(preloadDrawings),
    preloadAll(),
  ])
  if (patterns.includes(DESIGN_ID)) await preloadDesigner()
}

async function preloadLesson(id: string): Promise<void> {
  const { lessonLoader } = await import('../../learn/lesson/lessonLoader.ts')
  await lessonLoader(id, usePreferences.getState().lang)?.()
}

async function preloadDesigner(): Promise<void> {
  await Promise.allSettled([
    import('../../../designer/openDesign.ts'),
    import('../../../runs/subjects/designChallengeSetups.ts'),
    import('../../design/challenges/goals.ts'),
    loadStoryPatterns(DESIGN_ID),
    preloadAll(designerQueue),
  ])
  // The designer's screen has now declared its own lazy components, and Build then declares the canvas.
  await preloadAll()
  await preloadAll(designerQueue)
}
