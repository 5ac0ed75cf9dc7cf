// Chooses the moment that a preview's picture shows.
import { sourceLoaderOf } from '../../src/app/display/picture/pictureLoaders.ts'
import { guides } from '../../src/app/learn/guides/guides.ts'
import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import type { Walkthrough } from '../../src/pattern-api/walkthrough.ts'
import { rehearse } from '../../src/runs/walkthroughs/rehearsal.ts'
import type { DesignDocument } from '../../src/sim/run.ts'
import { figureScene, figuresOf, instantOf, openingScene, type Scene, sceneOf } from '../lessonPages/scenes.ts'
import type { Subject } from './subjects.ts'

export function loadSubjectScene({ shows }: Subject): Promise<Scene> {
  return 'story' in shows ? storyScene(shows.pattern, shows.story) : lessonScene(shows.lessonId)
}

/** A lesson's first figure. A guide has none, and borrows that of the first pattern that it compares. */
function lessonScene(lessonId: string): Promise<Scene> {
  const id = guides.find((guide) => guide.id === lessonId)?.patterns[0] ?? lessonId
  const [figure] = figuresOf(id)
  return figure ? figureScene(id, figure) : openingScene(id)
}

/** The end of the first step, which gives none of the story's answers away. */
async function storyScene(pattern: Pattern, story: Walkthrough): Promise<Scene> {
  const [step] = rehearse(pattern, { ...story, steps: story.steps.slice(0, 1) }).steps
  const source = await sourceLoaderOf(pattern.card.id)?.()
  if (!step || !source) throw new Error(`The story “${story.id}” cannot be drawn.`)
  const { run } = step.recorded
  const picture = typeof source === 'function' ? source(run.design as DesignDocument) : source
  return sceneOf(picture, instantOf(pattern, run, step.to))
}
