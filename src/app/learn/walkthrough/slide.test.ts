import { expect, test } from 'vitest'
import type { Step } from '../../../pattern-api/walkthrough.ts'
import { shownQuestion } from './slide.ts'
import type { Phase } from './walkthroughStore.ts'

const text = { en: '', fr: '' }
const step: Step = {
  id: 'a-step',
  until: 0,
  leadIn: text,
  says: text,
  short: text,
  question: { asks: text, answers: [] },
}
const verdict = [{ text, why: text, right: true }]

/** `narrated` is the most recently played step. Every step but the first answers the question before it. */
function shownAt(stepIndex: number, phase: Phase, narrated: number) {
  const narration = {
    step: narrated,
    caption: text,
    shortCaption: text,
    premise: text,
    outcomes: narrated > 0 ? verdict : null,
  }
  return shownQuestion({ steps: [step, step, step] }, stepIndex, { phase, narration })
}

test('a question stays on screen until its verdict has been read', () => {
  expect(shownAt(0, 'asking', 0)).toMatchObject({ step: 0, isOpen: true, outcomes: null })
  expect(shownAt(1, 'playing', 0)).toMatchObject({ step: 0, isOpen: false, outcomes: null })
  expect(shownAt(1, 'explaining', 1)).toMatchObject({ step: 0, isOpen: false, outcomes: verdict })
  expect(shownAt(1, 'asking', 1)).toMatchObject({ step: 1, isOpen: true, outcomes: null })
})

test('no question is shown while going back, or at the ending', () => {
  expect([shownAt(1, 'playing', 2), shownAt(2, 'ended', 2)]).toEqual([null, null])
})
