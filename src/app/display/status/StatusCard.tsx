// The card of the open run: any violation, then the level and the sentence of its status, then the next step and the repair.

import { type ComponentProps, useId, useLayoutEffect, useRef } from 'react'
import { isServing, type Level } from '../../../pattern-api/status.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { Icon, type IconName } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { FoldedText } from './FoldedText.tsx'
import css from './StatusCard.module.css'
import { cardLevel, cardSentence, type ShownViolation } from './shownLevel.ts'
import { stepFinder, useCardCount, useIsStatusTold, useShownStatus } from './statusStore.ts'
import { type CardAction, useCardStep } from './useCardStep.ts'
import { useRepair } from './useRepair.ts'

const ICONS: Readonly<Record<Level, IconName>> = { working: 'check', degraded: 'warning', stopped: 'crash' }

interface Props {
  /** A `brief` card is one paragraph. */
  readonly layout: 'panel' | 'brief'
  readonly violation: ShownViolation | undefined
  onStep(action: CardAction): void
}

export function StatusCard({ layout, violation, onStep }: Props) {
  const { language } = useMessages()
  const status = useShownStatus((shown) => shown.status)
  const { kind, title, note, button } = useCardStep(violation !== undefined) ?? {}
  const repair = useRepair()
  const isTold = useIsStatusTold()
  const noteId = useId()
  const { level, name } = (status && cardLevel(status, violation, language)) ?? {}
  useLayoutEffect(() => {
    useCardCount.setState((count) => count + 1)
    return () => useCardCount.setState((count) => count - 1)
  }, [])
  return (
    <div
      className={`${css.card} ${css[layout]}`}
      data-level={level ?? 'none'}
      data-violated={violation !== undefined}
      data-step={kind}
      aria-busy={status === null}
      tabIndex={-1}
    >
      <div className={css.text}>
        {violation && (
          <p className={css.violation} data-violation>
            <Icon name="cross" size={16} />
            <span>{violation.says}</span>
          </p>
        )}
        {level && (
          <h3 className={css.level}>
            <Icon name={ICONS[level]} size={16} />
            <span>{name}</span>
          </h3>
        )}
        {status && !isTold && (
          <p className={css.sentence}>{keepUnitsWithNumbers(cardSentence(status, violation, language))}</p>
        )}
        {note && (
          <p id={noteId} className={css.note} data-note>
            {title && <b>{`${title}. `}</b>}
            {kind === 'assumptions' ? <FoldedText text={note} /> : <span>{keepUnitsWithNumbers(note)}</span>}
          </p>
        )}
      </div>
      {button && (
        <CardButton
          className={controls.button}
          aria-describedby={noteId}
          onClick={() => (button.action === 'retry' ? stepFinder.retry() : onStep(button.action))}
        >
          {button.label}
        </CardButton>
      )}
      {repair && (
        <CardButton
          className={status && !isServing(status) ? controls.primary : controls.button}
          data-repair
          onClick={() => onStep(repair.action)}
        >
          {repair.label}
        </CardButton>
      )}
    </div>
  )
}

/** A button that can disappear at any time, and then leaves the focus to its parent. */
export function CardButton(props: ComponentProps<'button'>) {
  const ref = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    const button = ref.current
    return () => {
      if (document.activeElement === button) button?.parentElement?.focus({ preventScroll: true })
    }
  }, [])
  return <button ref={ref} type="button" {...props} />
}
