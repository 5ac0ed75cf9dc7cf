// The card that answers the open run's faults: the kind of impact, what happened, why, and the next step.

import { type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { useShallow } from 'zustand/react/shallow'
import type { NextStep } from '../../../impact/nextStep.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './ImpactCard.module.css'
import { impactWatcher, useImpact } from './impactStore.ts'
import { isWait, lookOf, nameOf } from './statusLook.ts'
import { impactTexts } from './texts.ts'

interface Props {
  /** A `strip` is wide and has a fixed height, so its text may scroll. */
  readonly layout: 'panel' | 'strip'
  /** Says which claims are violated at the playhead, if any are. */
  readonly violation: string | undefined
  onStep(step: NextStep): void
}

export function ImpactCard({ layout, violation, onStep }: Props) {
  const { language, page } = useMessages()
  const { status, impact, step, hasFailed } = useImpact(useShallow((report) => report))
  const stepId = useId()
  if (status === null) return null
  const texts = impactTexts[language]
  const { icon, tone } = lookOf(status, violation !== undefined)
  // A strip has no room for the violation, which is beside the headline anyway.
  const showsViolation = violation !== undefined && layout === 'panel'
  // A violation is answer enough, so nothing says that it is too early to tell.
  const showsStatus = !showsViolation || !isWait(status) || hasFailed
  const sentence = (text: LocalizedText) => keepUnitsWithNumbers(text[language])
  return (
    <div
      className={`${css.card} ${css[layout]}`}
      data-tone={showsViolation ? 'bad' : tone}
      data-impact={status}
      tabIndex={-1}
    >
      {showsViolation && (
        <p className={css.violation}>
          <Icon name="cross" size={16} />
          {violation}
        </p>
      )}
      {showsStatus && (
        <h3 className={css.kind}>
          <Icon name={icon} size={16} />
          {nameOf(status, language)}
        </h3>
      )}
      <div className={css.sentences} tabIndex={layout === 'strip' ? 0 : undefined}>
        {showsStatus && isWait(status) && <p className={css.note}>{texts.waits[status].says}</p>}
        {impact && <p>{sentence(impact.what)}</p>}
        {impact?.why && <p>{sentence(impact.why)}</p>}
        {impact?.isTooEarly && <p className={css.note}>{texts.endsTooSoon}</p>}
        {impact && hasFailed && <p className={css.note}>{texts.stepFailed}</p>}
        {step && (
          <p id={stepId} className={css.note}>
            {sentence(step.says)}
          </p>
        )}
      </div>
      {step && (
        <CardButton className={controls.primary} describedBy={stepId} onClick={() => onStep(step)}>
          {step.label[language]}
        </CardButton>
      )}
      {status === 'tooEarly' && (
        <CardButton className={controls.primary} onClick={usePlayback.getState().play}>
          {texts.playOn}
        </CardButton>
      )}
      {hasFailed && (
        <CardButton className={controls.button} onClick={impactWatcher.retry}>
          {page.retry}
        </CardButton>
      )}
    </div>
  )
}

interface ButtonProps {
  readonly className: string | undefined
  readonly describedBy?: string
  readonly children: ReactNode
  onClick(): void
}

/** It can disappear at any time, and then leaves the focus to the card. */
function CardButton({ className, describedBy, children, onClick }: ButtonProps) {
  const ref = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    const button = ref.current
    return () => {
      if (document.activeElement === button) button?.parentElement?.focus({ preventScroll: true })
    }
  }, [])
  return (
    <button ref={ref} type="button" className={className} aria-describedby={describedBy} onClick={onClick}>
      {children}
    </button>
  )
}
