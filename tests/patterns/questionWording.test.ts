// Quizzes, reviews and Moodle files ask a question without its story, so its texts must not point to another step.
import { expect, test } from 'vitest'
import { playableStories } from '../../src/pattern-api/prediction.ts'
import { primer, registry } from '../../src/patterns/registry.ts'
import { DESIGN_ID } from '../../src/runs/designOfRun.ts'
import { loadStoryPatterns } from '../../src/runs/walkthroughs/loadStoryPattern.ts'

const ANOTHER_STEP = {
  en: /\b((as|than) (before|earlier)|last time|(you|we)( will|’ll) see|(you|we) (just )?saw|(you|we) have (just )?seen)\b/i,
  fr: /qu’avant|comme avant|qu’auparavant|précédemment|tout à l’heure|la dernière fois|(allez|allons) (le )?voir|verr(ez|ons)|(avez|avons) vu/i,
}

test.each([primer.id, ...registry.map(({ id }) => id), DESIGN_ID])('the questions of %s stand alone', async (id) => {
  const steps = (await loadStoryPatterns(id)).flatMap(playableStories).flatMap((story) => story.steps)
  const texts = steps.flatMap(({ says, question }) =>
    question
      ? [
          question.premise ?? says,
          question.asks,
          ...question.answers.flatMap((answer) => [answer.says, answer.short, answer.why]),
        ]
      : [],
  )
  // A new pattern's story need not ask anything yet.
  expect(steps).not.toEqual([])
  for (const language of ['en', 'fr'] as const)
    expect(texts.map((text) => text?.[language] ?? '').filter((text) => ANOTHER_STEP[language].test(text))).toEqual([])
})
