// Takes a student through a round, one question at a time, and then to its score.
import { useEffect, useState } from 'react'
import { randomSeed } from '../../learn/practice/drawQuestion.ts'
import { markCase } from '../../learn/progress/practiceProgress.ts'
import { markAnswer, markSkipped } from '../../learn/progress/record.ts'
import controls from '../../ui/components/controls.module.css'
import { StepHeading } from '../../ui/components/StepHeading.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { PracticeQuestion } from './PracticeQuestion.tsx'
import { PredictionQuestion } from './PredictionQuestion.tsx'
import css from './Quiz.module.css'
import { isPractice, type QuizItem, topicOf } from './questionPool.ts'
import { itemsOf, type Round, retryMisses, startRound, storedRound } from './round.ts'
import { Score } from './Score.tsx'
import { selfTestTexts } from './texts.ts'

interface Props {
  readonly pool: readonly QuizItem[]
  readonly storageId: string
  /** Called when the last question of a whole quiz gets its result, and not in a retry. */
  onScore(results: readonly boolean[]): void
}

export function Quiz({ pool, storageId, onScore }: Props) {
  const text = useText()
  const texts = useTexts(selfTestTexts)
  const [round, setRound] = useState(() => {
    const stored = storedRound(storageId).read()
    return stored && itemsOf(stored, pool) ? stored : startRound(pool, randomSeed())
  })
  /** A question stays on screen once it has its result, so that the student can read the explanation. */
  const [position, setPosition] = useState(round.results.length)
  useEffect(() => storedRound(storageId).update(() => round), [storageId, round])
  const items = itemsOf(round, pool) ?? []
  const item = items[position]

  function begin(next: Round): void {
    setRound(next)
    setPosition(0)
  }

  if (!item)
    return (
      <Score
        round={round}
        items={items}
        onRetry={() => begin(retryMisses(round, randomSeed()))}
        onRestart={() => begin(startRound(pool, randomSeed()))}
      />
    )

  const addResult = (isRight: boolean) => {
    const results = [...round.results, isRight]
    setRound({ ...round, results })
    if (results.length === items.length && !round.firstResults) onScore(results)
  }
  const check = (isRight: boolean) => {
    if (isPractice(item)) markCase(item.practice.card, item.caseId, isRight)
    else markAnswer(item.key, isRight)
    addResult(isRight)
  }
  const skip = () => {
    markSkipped(item.key)
    addResult(false)
    setPosition(position + 1)
  }
  return (
    <div key={`${round.seed} ${position}`}>
      <StepHeading as="h2" className={css.heading}>
        <span>{texts.question(position + 1, items.length)}</span> <span>{`· ${text(topicOf(item).title)}`}</span>
      </StepHeading>
      {isPractice(item) ? (
        <PracticeQuestion item={item} seed={round.seed} onCheck={check} />
      ) : (
        <PredictionQuestion item={item} seed={round.firstResults && round.seed} onCheck={check} />
      )}
      <div className={css.actions}>
        {position < round.results.length ? (
          <button type="button" className={controls.primary} onClick={() => setPosition(position + 1)}>
            {position + 1 < items.length ? texts.next : texts.finish}
          </button>
        ) : (
          <button type="button" className={controls.link} onClick={skip}>
            {texts.skip}
          </button>
        )}
      </div>
    </div>
  )
}
