// How a violation happened: the steps that led to it, among which are the faults that it needed.
import { type ReactNode, useEffect, useRef } from 'react'
import type { Explanation } from '../../../runs/why/explanation.ts'
import type { Step } from '../../../runs/why/steps.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { Icon } from '../../../view/icons.tsx'
import { formatCaption } from '../../display/narration/formatCaption.ts'
import { useShownStep } from '../../display/why/useShownStep.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useChosenEvent } from '../code/chosenEvent.ts'
import { LazyCodeLink } from '../code/LazyCodeLink.tsx'
import { hideStep, playSteps, showStep } from './stepPlayer.ts'
import { whyTexts } from './texts.ts'
import css from './Why.module.css'

interface Props {
  readonly explanation: Pick<Explanation, 'steps' | 'faults' | 'faultsNote'>
  /** The time of the violation, in µs. */
  readonly endUs: number
  /** A button beside the one that plays the steps. */
  readonly action?: ReactNode
  readonly children?: ReactNode
}

/** The steps can be created again. A program can send two identical messages at one instant. */
const keyOf = ({ at, says, code }: Step) => JSON.stringify([at, says.en, code])

export function Steps({ explanation: { steps, faults, faultsNote }, endUs, action, children }: Props) {
  const { language } = useMessages()
  const texts = useTexts(whyTexts)
  const { step: shown, isPlaying } = useShownStep()
  const reached = usePlayback(({ playheadUs }) => steps.findLast(({ at }) => at <= playheadUs))
  const otherFaults = faults.filter((fault) => !steps.includes(fault))
  const section = useRef<HTMLElement>(null)
  useEffect(() => hideStep, [])
  useEffect(() => {
    if (shown) section.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  }, [shown])
  return (
    <section ref={section}>
      <div className={css.row}>
        <h3>{texts.howItHappened}</h3>
        {steps.length > 0 && (
          <button
            type="button"
            className={controls.primary}
            data-plays
            onClick={() => (isPlaying && shown ? showStep(shown) : playSteps(steps, endUs))}
          >
            <Icon name={isPlaying ? 'pause' : 'play'} size={14} />
            <span>{isPlaying ? texts.stop : texts.play}</span>
          </button>
        )}
        {action}
      </div>
      <StepList steps={steps} current={shown ?? reached} />
      {otherFaults.length > 0 && <p className={css.note}>{texts.otherFaults}</p>}
      <StepList steps={otherFaults.map(({ note, ...fault }) => fault)} current={shown} />
      {faultsNote && <p className={css.note}>{faultsNote[language]}</p>}
      {children}
      <p className="visually-hidden" aria-live="polite">
        {isPlaying && shown && formatCaption(shown.says, language)}
      </p>
    </section>
  )
}

function StepList({ steps, current }: { readonly steps: readonly Step[]; readonly current: Step | null | undefined }) {
  const { language, format } = useMessages()
  const texts = useTexts(whyTexts)
  const isDetailed = useChosenEvent((event) => event.isDetailed)
  const noteOf = (step: Step) =>
    steps.find(({ note }) => note === step.note) === step ? step.note?.[language] : texts.alsoNeeded
  const isCurrent = (step: Step) => Boolean(current && keyOf(current) === keyOf(step))
  if (steps.length === 0) return null
  return (
    <ol className={css.steps}>
      {steps.map((step) => (
        <li key={keyOf(step)}>
          <button type="button" aria-current={isCurrent(step) ? 'step' : undefined} onClick={() => showStep(step)}>
            <span className={css.time}>{format.clock(step.at)}</span>{' '}
            <span>
              <span>{formatCaption((isDetailed && step.brief) || step.says, language)}</span>{' '}
              {step.note && <em>{noteOf(step)}</em>}
            </span>
          </button>
          {step.code && (
            <div className={css.code}>
              <LazyCodeLink query={step.code} isExpanded={isCurrent(step)} onOpen={() => showStep(step)} />
            </div>
          )}
        </li>
      ))}
    </ol>
  )
}
