// The learner's progress through the cases of a kind of question. Only the latest answer to each case counts.
import type { PracticeCard } from '../../../practice/cards.ts'
import { caseKey, type Progress, practiceKey } from '../../../runs/progress/progress.ts'
import { useProgress } from './progressStore.ts'
import { markAnswer, markDone } from './record.ts'

type Cases = PracticeCard['cases']

export function missedCases({ pattern, id, cases }: PracticeCard, { answers }: Progress): Cases {
  return cases.filter((one) => answers[caseKey(pattern, id, one.id)]?.right === false)
}

/** Returns the cases that were missed or have not been tried. */
export function remainingCases({ pattern, id, cases }: PracticeCard, { answers }: Progress): Cases {
  return cases.filter((one) => !answers[caseKey(pattern, id, one.id)]?.right)
}

export function markCase(card: PracticeCard, caseId: string, isRight: boolean): void {
  markAnswer(caseKey(card.pattern, card.id, caseId), isRight)
  if (remainingCases(card, useProgress.getState().progress).length === 0) markDone(practiceKey(card.pattern, card.id))
}
