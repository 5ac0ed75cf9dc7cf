// The status of the learner's attempt at a challenge, and the buttons for the next step.

import { useEffect, useRef } from 'react'
import type { Challenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import { challengeKey } from '../../../runs/progress/progress.ts'
import { pauseAt, usePlayback } from '../../../session/playback/playback.ts'
import { getHistory, useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import { playToResult } from '../../display/playback/playToResult.ts'
import { WhyButton } from '../../display/why/WhyButton.tsx'
import { adjustableLines } from '../../lab/faults/adjust/adjustFault.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { openFault } from '../../ui/state/uiStore.ts'
import { NextPart } from '../course/NextPart.tsx'
import { markDone } from '../progress/record.ts'
import { AttemptOutcome } from './AttemptOutcome.tsx'
import css from './Challenge.module.css'
import { FailedAttempt } from './FailedAttempt.tsx'
import { NextChallenge } from './NextChallenge.tsx'
import { ReplayEarlierButton } from './ReplayEarlierButton.tsx'
import { SolutionLink } from './SolutionLink.tsx'
import { showChallenge } from './showChallenge.ts'
import { challengeTexts } from './texts.ts'
import { useIsHomework } from './useIsHomework.ts'
import { useReveal } from './useReveal.ts'
import { useReview } from './useReview.ts'

interface Props {
  readonly challenge: Challenge
  readonly pattern: Pattern
  readonly run: Run
  /** False where the tool band has room to confirm an edit. */
  readonly offersUndo: boolean
  readonly isStrip: boolean
  /** Shows the settings of a task and, in a strip, the list of faults. */
  onUnfold(): void
}

export function AttemptStatus({ challenge, pattern, run, offersUndo, isStrip, onUnfold }: Props) {
  const m = useMessages()
  const canUndo = useSession(({ past }) => past.length > 0)
  const texts = useTexts(challengeTexts)
  const status = useReview(challenge, pattern, run)
  const review = typeof status === 'string' ? null : status
  const isRevealed = useReveal(review, run)
  const isPlaying = usePlayback((playback) => playback.playing)
  const message = useRef<HTMLDivElement>(null)
  // The buttons replace one another, so the focus moves to the message that they change.
  const withFocus = (action: (review: AttemptReview) => void) => () => {
    message.current?.focus()
    if (review) action(review)
  }
  function undo(): void {
    message.current?.focus()
    useSession.getState().undo()
  }
  const outcome = isRevealed ? review?.outcome : undefined
  useEffect(() => {
    // A solution that was opened from a link and never edited is someone else's work.
    if (outcome === 'solved' && getHistory()?.past.length) markDone(challengeKey(pattern.card.id, challenge.id))
  }, [outcome, pattern, challenge])
  const isTask = challenge.limits.settings !== undefined
  const [ownLine, ...otherLines] = adjustableLines(run, pattern)
  // With several faults, the learner chooses one in their list.
  const adjust =
    ownLine && otherLines.length === 0 ? () => openFault(run.interventions.indexOf(ownLine)) : isStrip && onUnfold
  const handsIn = useIsHomework(run) || isTask
  // The judge takes a moment, during which the goal should not flicker.
  const isAttempted = review ? review.outcome !== 'empty' : Boolean(getHistory()?.past.length)
  const waitingText = typeof status === 'string' ? texts[status] : isPlaying ? texts.playing : texts.ready
  return (
    <div className={css.status} data-outcome={outcome} data-attempted={isAttempted}>
      <div ref={message} role="status" tabIndex={-1} aria-busy={status === 'judging'} className={css.message}>
        {!outcome && <p>{waitingText}</p>}
        {review && outcome && outcome !== 'failed' && <AttemptOutcome review={review} />}
        {review && outcome === 'failed' && (
          <FailedAttempt challenge={challenge} pattern={pattern} run={run} review={review} />
        )}
        {outcome === 'solved' && isTask && <p>{texts.handIn}</p>}
      </div>
      <div className={css.row}>
        {review && !isRevealed && !isPlaying && (
          <button type="button" className={controls.primary} onClick={withFocus(playToResult)}>
            <Icon name="play" size={16} />
            {texts.play}
          </button>
        )}
        {review && !isRevealed && (
          <button type="button" className={controls.link} onClick={withFocus(({ at }) => pauseAt(at))}>
            {texts.skip}
          </button>
        )}
        {isRevealed && review?.earlier && <ReplayEarlierButton earlier={review.earlier} />}
        {outcome === 'failed' && !isTask && adjust && (
          <button
            type="button"
            className={review?.earlier ? controls.button : controls.primary}
            data-overflows={Boolean(review?.earlier)}
            onClick={withFocus(adjust)}
          >
            {texts.adjust}
          </button>
        )}
        {((outcome === 'failed' && !isTask) || outcome === 'invalid') && (
          <button
            type="button"
            className={controls.button}
            onClick={() => showChallenge(pattern, challenge, run.notes)}
          >
            {texts.tryAgain}
          </button>
        )}
        {outcome === 'failed' && isTask && (
          <button type="button" className={`${controls.button} ${css.showSettings}`} onClick={onUnfold}>
            {texts.tryAgain}
          </button>
        )}
        {outcome === 'solved' && !handsIn && <NextChallenge pattern={pattern} challenge={challenge} isPrimary />}
        {review?.claim && outcome === 'solved' && <WhyButton claim={review.claim} />}
        {review && outcome === 'solved' && (
          <SolutionLink pattern={pattern} run={run} atUs={review.at} isPrimary={handsIn} />
        )}
        {(outcome === 'solved' || outcome === 'failed') && (
          <button
            type="button"
            className={controls.link}
            data-overflows={outcome === 'solved' || Boolean(review?.earlier)}
            onClick={withFocus(playToResult)}
          >
            {texts.replay}
          </button>
        )}
        {outcome === 'solved' && handsIn && (
          <NextPart run={run} className={controls.link}>
            {!isTask && <NextChallenge pattern={pattern} challenge={challenge} isPrimary={false} />}
          </NextPart>
        )}
        {offersUndo && canUndo && outcome !== 'solved' && (
          <IconButton icon="undo" size={18} title={m.playback.undo} onClick={undo} />
        )}
      </div>
    </div>
  )
}
