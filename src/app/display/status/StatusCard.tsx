// The card of the open run: any violation, then the level and the sentence of its status, then the next step.

import { type ReactNode, useId, useLayoutEffect, useRef } from 'react'
import { LEVEL_NAMES } from '../../../impact/status/levelNames.ts'
import type { Level } from '../../../pattern-api/status.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { Icon, type IconName } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './StatusCard.module.css'
import { shownLevel } from './shownLevel.ts'
import { stepFinder, useCardCount, useShownStatus } from './statusStore.ts'
import { type CardAction, useCardStep } from './useCardStep.ts'

const ICONS: Readonly<Record<Level, IconName>> = { working: 'check', degraded: 'warning', stopped: 'crash' }

interface Props {
  /** A `brief` card is one paragraph. */
  readonly layout: 'panel' | 'brief'
  /** Says which claims are violated at the playhead, if any are. */
  readonly violation: string | undefined
  onStep(action: CardAction): void
}

export function StatusCard({ layout, violation, onStep }: Props) {
  const { language } = useMessages()
  const status = useShownStatus((shown) => shown.status)
  const { kind, title, note, button } = useCardStep(violation !== undefined) ?? {}
  const noteId = useId()
  const level = status && shownLevel(status, violation !== undefined)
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
            <span>{violation}</span>
          </p>
        )}
        {level && (
          <h3 className={css.level}>
            <Icon name={ICONS[level]} size={16} />
            <span>{LEVEL_NAMES[level][language]}</span>
          </h3>
        )}
        {status && <p className={css.sentence}>{keepUnitsWithNumbers(status.says[language])}</p>}
        {note && (
          <p id={noteId} className={css.note} data-note>
            {title && <b>{`${title}. `}</b>}
            <span>{keepUnitsWithNumbers(note)}</span>
          </p>
        )}
      </div>
      {button && (
        <CardButton
          isPrimary={!note}
          describedBy={note ? noteId : undefined}
          onClick={() => (button.action === 'retry' ? stepFinder.retry() : onStep(button.action))}
        >
          {button.label}
        </CardButton>
      )}
    </div>
  )
}

interface ButtonProps {
  readonly isPrimary: boolean
  readonly describedBy: string | undefined
  readonly children: ReactNode
  onClick(): void
}

/** It can disappear at any time, and then leaves the focus to the card. */
function CardButton({ isPrimary, describedBy, children, onClick }: ButtonProps) {
  const ref = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    const button = ref.current
    return () => {
      if (document.activeElement === button) button?.parentElement?.focus({ preventScroll: true })
    }
  }, [])
  const className = isPrimary ? controls.primary : controls.button
  return (
    <button ref={ref} type="button" className={className} aria-describedby={describedBy} onClick={onClick}>
      {children}
    </button>
  )
}
