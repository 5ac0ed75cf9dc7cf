// A story's question stands alone in a quiz, and is in view without scrolling.

import { selfTestTexts } from '../../../src/app/teach/quiz/texts.ts'
import type { Step } from '../../../src/pattern-api/walkthrough.ts'
import { registry } from '../../../src/patterns/registry.ts'
import type { StoryPart } from '../../../src/runs/plans/plan.ts'
import { writePlanLink } from '../../../src/runs/plans/planLink.ts'
import { QUIZ_LINK } from '../../../src/session/navigation/router.ts'
import { stripMarkup } from '../../../src/text/markup.ts'
import { sample } from '../../tools/level.ts'
import { expect, test } from '../support/fixtures.ts'

const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))
const stories = patterns.flatMap(({ card, walkthroughs = [] }) =>
  walkthroughs.map(({ id, title, minutes, steps }) => ({
    part: { kind: 'story', pattern: card.id, id, title, minutes } satisfies StoryPart,
    steps,
  })),
)

for (const [lang, viewport] of sample([
  ['fr', { width: 390, height: 844 }],
  ['en', { width: 1280, height: 720 }],
] as const)) {
  test.describe(`${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport, locale: lang })

    test('the longest question, and one that needs its picture, are in view with their choices', async ({ page }) => {
      const lengthOf = ({ says, question }: Step) =>
        question ? (question.premise ?? says)[lang].length + question.asks[lang].length : 0
      const longest = Math.max(...stories.flatMap(({ steps }) => steps.map(lengthOf)))
      const chosen = [
        stories.find(({ steps }) => steps.some((step) => lengthOf(step) === longest)),
        stories.find(({ steps }) => steps.some(({ question }) => question?.needsPicture)),
      ].flatMap((story) => story ?? [])
      expect(chosen).toHaveLength(2)
      const { hash } = await writePlanLink({
        title: { en: 'Week 1', fr: 'Semaine 1' },
        parts: chosen.map(({ part }) => part),
      })
      await page.goto(`./${QUIZ_LINK}${hash.slice(hash.indexOf('?'))}`)

      for (const question of chosen.flatMap(({ steps }) => steps.flatMap((step) => step.question ?? []))) {
        const asked = page.getByRole('group', { name: stripMarkup(question.asks[lang]) })
        await expect(asked).toBeInViewport({ ratio: 1 })
        await expect(page.getByRole('heading', { name: /^Question \d/ })).toBeInViewport({ ratio: 1 })
        await expect(page.getByRole('figure')).toHaveCount(question.needsPicture ? 1 : 0)
        await page.getByRole('button', { name: selfTestTexts[lang].skip }).click()
      }
    })
  })
}
