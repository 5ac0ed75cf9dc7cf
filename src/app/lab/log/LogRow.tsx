// One row of the log: icon, time and sentence.
import { memo, type ReactNode, type Ref } from 'react'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { NarrationContext } from '../../display/narration/describeEvent.ts'
import { useTexts } from '../../ui/i18n/messages.ts'
import { kindOf } from './filtering/kinds.ts'
import css from './Log.module.css'
import { RowIcon } from './RowIcon.tsx'
import { logTexts } from './texts.ts'

export interface RowProps {
  /** DOM id of the row. */
  readonly id: string
  /** The row's first trace event. */
  readonly event: TraceEvent
  readonly eventId: number
  /** The row's index in the filtered list. */
  readonly index: number
  /** The row's vertical position in the scrollable area, in px. */
  readonly top: number
  readonly text: string
  readonly isFuture: boolean
  /** True for the last row at or before the playhead. */
  readonly isCurrent: boolean
  /** True if the row has the keyboard cursor. */
  readonly isActive: boolean
  /** True if the row is the selected violation or part of its evidence. */
  readonly isEvidence: boolean
  /** The caption for this event. Null if it has none or lies after the playhead. */
  readonly caption: string | null
  readonly narrationContext: NarrationContext
}

interface Props extends RowProps {
  readonly ref?: Ref<HTMLDivElement>
  /** Details to show when the row is expanded. */
  readonly children?: ReactNode
}

export const LogRow = memo(function LogRow({
  ref,
  id,
  event,
  eventId,
  index,
  top,
  text,
  narrationContext,
  children,
  ...flags
}: Props) {
  const { m } = narrationContext
  const texts = useTexts(logTexts)
  return (
    // biome-ignore lint/a11y/useFocusableInteractive: the grid holds the focus and uses aria-activedescendant
    // biome-ignore lint/a11y/useSemanticElements: table rows cannot be positioned absolutely
    <div
      ref={ref}
      role="row"
      id={id}
      className={css.row}
      style={{ top }}
      aria-rowindex={index + 1}
      aria-selected={children !== undefined}
      aria-current={flags.isCurrent}
      data-row={eventId}
      data-future={flags.isFuture}
      data-active={flags.isActive}
      data-evidence={flags.isEvidence}
      data-captioned={flags.caption !== null}
    >
      <RowIcon event={event} narrationContext={narrationContext} />
      {/* biome-ignore lint/a11y/useFocusableInteractive: the grid holds the focus */}
      {/* biome-ignore lint/a11y/useSemanticElements: the row is not a table row */}
      <div role="gridcell" className={css.cell}>
        <p className={css.text} title={children === undefined ? (flags.caption ?? text) : undefined}>
          <span className="visually-hidden">{`${texts.kind[kindOf(event)]} `}</span>
          <time className={css.time}>{m.format.clock(event.t)}</time> <span>{text}</span>
          {flags.caption !== null && <span className="visually-hidden">{` ${flags.caption}`}</span>}
        </p>
        {children}
      </div>
    </div>
  )
})
