// The question on screen, and what the learner has entered. Each history entry keeps its own, so that Back returns to it
// from the lab. The questions that may come next are prepared while the learner answers.
import { useEffect, useState } from 'react'
import { create } from 'zustand'
import type { Practice } from '../../../practice/findQuestion.ts'
import type { Mark } from '../../../practice/mark.ts'
import type { Question } from '../../../practice/question.ts'
import type { Entry } from '../../../practice/readValue.ts'
import { remainingCases } from '../progress/practiceProgress.ts'
import { useProgress } from '../progress/progressStore.ts'
import { drawQuestion } from './drawQuestion.ts'

export interface Attempt {
  /** Counts the questions of this history entry, from 1. */
  readonly number: number
  readonly question: Question
  readonly entries: readonly Entry[]
  /** Null until the answer has been checked. */
  readonly mark: Mark | null
}

const useAttempts = create<Readonly<Record<number, Attempt>>>()(() => ({}))

/** By kind and case. */
const prepared = new Map<string, Promise<Question>>()
const keyOf = ({ card }: Practice, caseId: string) => `${card.id} ${caseId}`

function prepare(practice: Practice, caseId: string, avoid: readonly Question[] = []): Promise<Question> {
  const question = prepared.get(keyOf(practice, caseId)) ?? drawQuestion(practice, caseId, avoid)
  prepared.set(keyOf(practice, caseId), question)
  question.catch(() => prepared.delete(keyOf(practice, caseId)))
  return question
}

/** The cases come in order. After the last one, or at the start, comes the first that is still to be answered correctly. */
function caseAfter({ card }: Practice, caseId?: string): string {
  const next = caseId === undefined ? undefined : card.cases[card.cases.findIndex(({ id }) => id === caseId) + 1]
  return (next ?? remainingCases(card, useProgress.getState().progress)[0] ?? card.cases[0])?.id ?? ''
}

export function useAttempt(practice: Practice, entryId: number, firstCaseId: string | undefined) {
  const attempt = useAttempts((attempts) => attempts[entryId])
  /** The case whose question is awaited, or null. */
  const [wanted, setWanted] = useState(() => (attempt ? null : (firstCaseId ?? caseAfter(practice))))
  const [hasFailed, setFailed] = useState(false)
  const question = attempt?.question

  useEffect(() => {
    if (wanted === null || hasFailed) return
    let isCurrent = true
    function show(next: Question): void {
      if (!isCurrent) return
      prepared.delete(keyOf(practice, next.caseId))
      const number = (useAttempts.getState()[entryId]?.number ?? 0) + 1
      useAttempts.setState({ [entryId]: { number, question: next, entries: next.fields.map(() => ''), mark: null } })
      setWanted(null)
    }
    prepare(practice, wanted).then(show, () => setFailed(true))
    return () => {
      isCurrent = false
    }
  }, [practice, entryId, wanted, hasFailed])

  useEffect(() => {
    if (!question) return
    for (const caseId of [caseAfter(practice, question.caseId), question.caseId])
      void prepare(practice, caseId, [question])
  }, [practice, question])

  return {
    attempt,
    retry: hasFailed ? () => setFailed(false) : null,
    update: (changed: Attempt) => useAttempts.setState({ [entryId]: changed }),
    repeatCase: () => setWanted(question?.caseId ?? null),
    nextCase: () => setWanted(caseAfter(practice, question?.caseId)),
  }
}
