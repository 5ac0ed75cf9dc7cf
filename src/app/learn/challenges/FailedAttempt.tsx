// A failed attempt. It leads with what is still missing and what can be changed, and folds the rest away.
import { type ReactNode, useMemo, useState } from 'react'
import { describeAttempt } from '../../../impact/describeAttempt.ts'
import type { Challenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { addedInterventions } from '../../../runs/judging/challengeRules.ts'
import { deadlineOf } from '../../../runs/judging/judgeChallenges.ts'
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { Run } from '../../../sim/run.ts'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { amountOf } from '../../lab/faults/adjust/amounts.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { AttemptOutcome, Checklist } from './AttemptOutcome.tsx'
import css from './Challenge.module.css'
import { OutcomePill } from './OutcomePill.tsx'
import { challengeTexts } from './texts.ts'

interface Props {
  readonly challenge: Challenge
  readonly pattern: Pattern
  readonly run: Run
  readonly review: AttemptReview
}

export function FailedAttempt(props: Props) {
  const { challenge, pattern, run, review } = props
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(challengeTexts)
  // A task's goal is a list of measurements, which are all needed to choose the next setting.
  if (challenge.limits.settings)
    return (
      <>
        <AttemptOutcome review={review} />
        <Details {...props} />
      </>
    )
  const { summary, checklist, earlier } = review
  // An attempt ends early only on the event that it had to avoid, which then matters more than the goal.
  const missing = review.at < deadlineOf(challenge, run) ? undefined : checklist.find(({ isMet }) => !isMet)
  const explanation = review.explanation && formatCaption(review.explanation, language)
  return (
    <>
      <p>
        <OutcomePill outcome="failed" /> {missing && <b>{texts.missing}</b>}{' '}
        <span>{missing ? `${text(missing.text)}.` : text(summary)}</span>
      </p>
      <p>{earlier ? explanation : texts.adjustable[whatToAdjust(addedInterventions(challenge, pattern, run))]}</p>
      <Details {...props}>
        {missing && <p>{text(summary)}</p>}
        {(checklist.length > 1 || !missing) && <Checklist items={checklist} />}
        {explanation && !earlier && <p>{explanation}</p>}
      </Details>
    </>
  )
}

function whatToAdjust(lines: readonly Intervention[]): keyof typeof challengeTexts.en.adjustable {
  const hasAmount = lines.some(amountOf)
  if (lines.some((line) => 'link' in line)) return hasAmount ? 'amountAndLinks' : 'links'
  return hasAmount ? 'amount' : 'time'
}

/** It ends with the attempt's faults, and the status that they led to. */
function Details({ challenge, pattern, run, review: { at }, children }: Props & { readonly children?: ReactNode }) {
  const text = useText()
  const texts = useTexts(challengeTexts)
  const [isShown, setShown] = useState(false)
  // A run that hits a limit ends early.
  const t = useSession(({ frontier }) => Math.min(frontier, at))
  const attempt = useMemo(
    () => describeAttempt(challenge, pattern, run, statusHistory()?.statusAt(t) ?? null),
    [challenge, pattern, run, t],
  )
  return (
    <div className={css.more} data-more>
      <button type="button" className={controls.link} aria-expanded={isShown} onClick={() => setShown(!isShown)}>
        {texts.details}
      </button>
      {isShown && children}
      {isShown && attempt && <p>{text(attempt)}</p>}
    </div>
  )
}
