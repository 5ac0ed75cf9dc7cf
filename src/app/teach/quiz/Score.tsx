// The end of a round: its score, and where to review each miss.
import { useEffect, useRef } from 'react'
import { findLessonId, lessonLink, practiceLink } from '../../../runs/links/lessonLink.ts'
import { writeWalkthroughLink } from '../../../runs/links/walkthroughLink.ts'
import { stripMarkup } from '../../../text/markup.ts'
import controls from '../../ui/components/controls.module.css'
import { StepHeading } from '../../ui/components/StepHeading.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './Quiz.module.css'
import { isPractice, type QuizItem, topicOf } from './questionPool.ts'
import type { Round } from './round.ts'
import { selfTestTexts } from './texts.ts'

interface Props {
  readonly round: Round
  readonly items: readonly QuizItem[]
  onRetry(): void
  onRestart(): void
}

const scoreOf = (results: readonly boolean[]) => [results.filter(Boolean).length, results.length] as const

export function Score({ round: { seed, results, firstResults }, items, onRetry, onRestart }: Props) {
  const texts = useTexts(selfTestTexts)
  const misses = items.filter((_, index) => !results[index])
  const remarks = [
    firstResults && texts.firstScore(...scoreOf(firstResults)),
    misses.length === 0 && (firstResults ? texts.noMisses : texts.allRight),
    texts.noMark,
  ]
  return (
    <div className={css.score}>
      <StepHeading as="h2" className={css.heading}>
        {(firstResults ? texts.retryScore : texts.score)(...scoreOf(results))}
      </StepHeading>
      <p>{remarks.filter(Boolean).join(' ')}</p>
      <div className={css.actions}>
        {misses.length > 0 && (
          <button type="button" className={controls.primary} onClick={onRetry}>
            {texts.retry}
          </button>
        )}
        <button type="button" className={controls.button} onClick={onRestart}>
          {texts.restart}
        </button>
      </div>
      {misses.length > 0 && (
        <>
          <h3 id="to-review">{texts.toReview}</h3>
          <ul aria-labelledby="to-review">
            {misses.map((item) => (
              <Miss key={item.key} item={item} seed={seed} />
            ))}
          </ul>
        </>
      )}
    </div>
  )
}

function Miss({ item, seed }: { readonly item: QuizItem; readonly seed: number }) {
  const text = useText()
  const texts = useTexts(selfTestTexts)
  const { pattern, id } = item.part
  const lessonId = findLessonId(pattern)
  const subject = isPractice(item)
    ? `${text(item.practice.card.title)} (${text(item.caseTitle)})`
    : stripMarkup(text(item.question.asks))
  const miss = { seed, itemKey: item.key }
  return (
    <li>
      <p id={item.key}>
        <strong>{text(topicOf(item).title)}</strong>
        <br />
        <span>{subject}</span>
      </p>
      {isPractice(item) ? (
        <ReviewLink href={practiceLink(pattern, id, item.caseId)} {...miss}>
          {texts.openPractice}
        </ReviewLink>
      ) : (
        <ReviewLink
          // A step opens on the verdict of the question before it.
          href={writeWalkthroughLink(pattern, { id, stepId: item.walkthrough.steps[item.step + 1]?.id ?? null })}
          onClick={() => useUiStore.setState({ walkthroughOrigin: { hash: location.hash } })}
          {...miss}
        >
          {texts.openStory}
        </ReviewLink>
      )}
      {lessonId && (
        <ReviewLink href={lessonLink(lessonId)} {...miss}>
          {texts.openLesson}
        </ReviewLink>
      )}
    </li>
  )
}

interface ReviewLinkProps {
  readonly href: string
  readonly seed: number
  readonly itemKey: string
  readonly children: string
  onClick?(): void
}

let lastFollowed: string | undefined

/** Takes the focus when the student comes back from it, so that they keep their place in the list. */
function ReviewLink({ href, seed, itemKey, children, onClick }: ReviewLinkProps) {
  const link = useRef<HTMLAnchorElement>(null)
  const identity = `${seed} ${itemKey} ${href}`
  useEffect(() => {
    if (lastFollowed === identity) link.current?.focus()
  }, [identity])
  function follow(): void {
    lastFollowed = identity
    onClick?.()
  }
  return (
    <a ref={link} href={href} aria-describedby={itemKey} onClick={follow}>
      {children}
    </a>
  )
}
