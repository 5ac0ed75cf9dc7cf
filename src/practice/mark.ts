// Compares an answer with the key, and recognizes the known mistakes.
import type { Answer, Mistake, Question, Value } from './question.ts'

export interface Mark {
  readonly isRight: boolean
  readonly rightFields: readonly boolean[]
  readonly mistake: Mistake | undefined
}

const isSame = (first: Value | undefined, second: Value | undefined) => JSON.stringify(first) === JSON.stringify(second)

export const isSameAnswer = (first: Answer, second: Answer) => first.every((value, at) => isSame(value, second[at]))

/** A mistake is also recognized beside one other slip, provided that the answer has all of its wrong values. */
export function markAnswer({ key, mistakes }: Question, answer: Answer): Mark {
  const rightFields = key.map((value, at) => isSame(value, answer[at]))
  function isPartOfAnswer(mistake: Mistake): boolean {
    const slips = key.flatMap((_, at) => (isSame(mistake.answer[at], answer[at]) ? [] : [at]))
    return slips.length === 1 && slips.every((at) => isSame(mistake.answer[at], key[at]))
  }
  const mistake = mistakes.find((known) => isSameAnswer(known.answer, answer)) ?? mistakes.find(isPartOfAnswer)
  return { isRight: rightFields.every(Boolean), rightFields, mistake }
}
