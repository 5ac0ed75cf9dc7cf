// Tests the messages for a walkthrough step whose conditions fail. The real walkthroughs are played by walkthroughs.ts.
import { expect, test } from 'vitest'
import type { Walkthrough } from '../../src/pattern-api/walkthrough.ts'
import saga from '../../src/patterns/saga/pattern.ts'
import { rehearse } from '../../src/runs/walkthroughs/rehearsal.ts'
import { findHighlightProblems } from './highlights.ts'
import { findOverlongTexts, findUnspeakableTexts } from './storyTexts.ts'

const [walkthrough] = saga.walkthroughs as readonly [Walkthrough]
const [firstStep] = walkthrough.steps as readonly [Walkthrough['steps'][number]]
const problemsWith = (changes: Partial<typeof firstStep>) =>
  rehearse(saga, { ...walkthrough, steps: [{ ...firstStep, ...changes }] }).problems

test('reports an `until` condition that is never met', () => {
  expect(problemsWith({ fromMs: 500, until: () => false })).toEqual([
    `${walkthrough.id}, step 1: the condition \`until\` is never met between 500 ms and the end of the run.`,
  ])
})

test('reports a `holds` condition that is false at the end of the step', () => {
  expect(problemsWith({ until: 700, holds: [() => true, () => false] })).toEqual([
    `${walkthrough.id}, step 1: condition 2 of \`holds\` is false at the end of the step (700 ms).`,
  ])
})

test('reports a highlight that is not drawn, and a projector caption that is too long', async () => {
  const short = { en: `**${'a'.repeat(90)}**`, fr: 'a'.repeat(111) }
  const story = { ...walkthrough, steps: [{ ...firstStep, nodes: ['ghost'], parts: ['attic'], short }] }
  const { steps } = rehearse(saga, story)
  expect(await findHighlightProblems(story, steps)).toEqual([
    `${story.id}, step 1: the node “ghost” is highlighted but not drawn.`,
    `${story.id}, step 1: the part “attic” is highlighted but not drawn.`,
  ])
  expect(findOverlongTexts(story, steps)).toEqual([expect.stringContaining('has 111 characters')])
})

test('reports a symbol that a voice cannot say', () => {
  const story = { ...walkthrough, steps: [{ ...firstStep, leadIn: { en: 'Is s1 ∈ Q?', fr: 'Après 4 ms, x = 2.' } }] }
  expect(findUnspeakableTexts(story, rehearse(saga, story).steps)).toEqual([expect.stringContaining('cannot say “∈”')])
})

test('reports a premise with too many words in either language, even if it is only the step’s caption', () => {
  const question = { asks: { en: 'Why?', fr: 'Pourquoi\u202f?' }, answers: [] }
  const words = (en: number, fr: number) => ({ en: 'a '.repeat(en), fr: 'à '.repeat(fr) })
  function problemsOf(changes: Partial<typeof firstStep>): string[] {
    const story = { ...walkthrough, steps: [{ ...firstStep, question, ...changes }] }
    return findOverlongTexts(story, rehearse(saga, story).steps)
  }
  expect(problemsOf({ says: words(51, 60) })).toEqual([expect.stringContaining('has 51 words')])
  expect(problemsOf({ says: words(51, 61), question: { ...question, premise: words(50, 60) } })).toEqual([])
  expect(problemsOf({ question: { ...question, premise: words(50, 61) } })).toEqual([
    expect.stringContaining('has 61 words'),
  ])
})
