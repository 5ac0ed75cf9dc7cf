// The outcome of an attempt: the verdict, a checklist of the goal's parts, and a sentence of explanation.
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import { Icon } from '../../../view/icons.tsx'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Challenge.module.css'
import { OutcomePill } from './OutcomePill.tsx'
import { challengeTexts } from './texts.ts'

export function AttemptOutcome({ review }: { readonly review: AttemptReview }) {
  const { language } = useMessages()
  const text = useText()
  const { outcome, summary, checklist, explanation } = review
  if (outcome === 'empty') return <p>{text(summary)}</p>
  return (
    <>
      <p>
        <OutcomePill outcome={outcome} /> <span>{text(summary)}</span>
      </p>
      {checklist.length > 0 && <Checklist items={checklist} />}
      {explanation && <p>{formatCaption(explanation, language)}</p>}
    </>
  )
}

export function Checklist({ items }: { readonly items: AttemptReview['checklist'] }) {
  const text = useText()
  const texts = useTexts(challengeTexts)
  return (
    <ul className={css.checklist} aria-label={texts.goal}>
      {items.map((item) => (
        <li key={item.text.en} data-met={item.isMet}>
          <Icon name={item.isMet ? 'check' : 'cross'} size={16} />
          <span>
            <b className={item.isMet ? 'visually-hidden' : undefined}>
              <span>{item.isMet ? texts.met : texts.missing}</span>{' '}
            </b>
            <span>{text(item.text)}</span>
          </span>
        </li>
      ))}
    </ul>
  )
}
