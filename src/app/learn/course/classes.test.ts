// Checks what the built-in classes promise a teacher: a prediction or a decision in every activity, and a note for every part.
import { describe, expect, test } from 'vitest'
import { findTextProblems } from '../../../../tests/patterns/shape/texts.ts'
import { testWalkthroughs } from '../../../../tests/patterns/walkthroughs.ts'
import { predictionPatterns } from '../../../designer/challenges/predictions/predictionPatterns.ts'
import { findStory } from '../../../pattern-api/prediction.ts'
import { readLink } from '../../../runs/links/link.ts'
import { partLink } from '../../../runs/plans/partLink.ts'
import { PLAN_LIMITS } from '../../../runs/plans/plan.ts'
import { loadStoryPattern } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import { formatMinutes } from './formatMinutes.ts'
import { findPlanPosition } from './navigation.ts'
import { openingLink, openingStory } from './openingStory.ts'
import { classPlans } from './plans.ts'

const MINUTES_PER_VOTE = 2
const MINUTES_TO_ACT = 4

const positions = classPlans.flatMap((plan) => plan.parts.map((part, index) => ({ plan, index, part })))

describe.each(positions)('the $part.kind $part.id of $plan.id', ({ plan, index, part }) => {
  test('has a note that fits in a teacher’s copy', () => {
    for (const lang of ['en', 'fr'] as const) {
      expect(part.notes?.[lang]).toBeTruthy()
      expect(part.notes?.[lang].length).toBeLessThanOrEqual(PLAN_LIMITS.notes)
    }
  })

  // The tests of stories play each one, and require exactly one right answer to each question.
  test('opens on a question that its run answers', async () => {
    const { id } = openingStory(part) ?? expect.unreachable('give it a prediction, and list it in activities.ts')
    const story = findStory(await loadStoryPattern(part.pattern, id), id) ?? expect.unreachable(`no story ${id}`)
    const questions = story.steps.flatMap(({ question }) => question ?? [])
    const measured = questions.filter(({ answers }) => answers.every(({ right }) => typeof right === 'function'))
    expect(questions).not.toEqual([])
    if (part.kind !== 'story') expect(measured).toEqual(questions)
    expect(findTextProblems(story, id)).toEqual([])
    const needed = part.kind === 'story' ? story.minutes + 1 : MINUTES_PER_VOTE * questions.length + MINUTES_TO_ACT
    expect(part.minutes, 'allow time for the votes, and for the activity').toBeGreaterThanOrEqual(needed)
  })

  test('keeps its place in the class', async () => {
    const opened = await readLink(openingLink(part, 'en', plan))
    expect(opened.ok && opened.walkthrough && findPlanPosition(part.pattern, opened.walkthrough)).toMatchObject({
      index,
    })
  })

  if (part.kind === 'challenge' || part.kind === 'checkedTask')
    test('can still be handed out without its prediction', async () => {
      expect(await readLink(partLink(part, 'en'))).toMatchObject({ run: { challenge: part.id } })
    })
})

describe('the predictions of design challenges', () => {
  // On a low stage, the designer's picture draws the database's queue over part of this link.
  const shortLink = /× 4\d\d: The link api – db is [3-9]\d px long/
  for (const pattern of predictionPatterns) testWalkthroughs(pattern, shortLink)
})

test('a list of plans gives every duration of an hour or more in hours', () => {
  expect([59, 60, 117, 123].map((total) => formatMinutes(total).en)).toEqual([
    '59 min',
    '1 h',
    '1 h 57 min',
    '2 h 3 min',
  ])
})
