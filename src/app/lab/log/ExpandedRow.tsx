// The expanded log row, which also shows the message's fields and the event's cause.
import { useLayoutEffect, useRef } from 'react'
import { recording } from '../../../session/store.ts'
import { formatValue } from '../../../sim/formatValue.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { Icon } from '../../../view/icons.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { WaterfallButton } from '../inspector/message/WaterfallButton.tsx'
import { causeOf } from './causeOf.ts'
import { describeRow, payloadOf } from './describeRow.ts'
import { kindOf } from './filtering/kinds.ts'
import css from './Log.module.css'
import { LogRow, type RowProps } from './LogRow.tsx'
import { rowStartOf } from './rows.ts'
import { logTexts } from './texts.ts'

interface Props extends RowProps {
  /** Reports the row's measured height, in px. */
  onHeight(height: number): void
  onGoTo(id: number): void
}

export function ExpandedRow({ onHeight, onGoTo, ...row }: Props) {
  const { event, eventId, narrationContext } = row
  const { m } = narrationContext
  const texts = useTexts(logTexts)
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => onHeight(element.current?.offsetHeight ?? 0))
  const { events } = recording()
  // After the run forks, `eventId` may refer to a different event, whose cause must not be shown here.
  const cause = events.at(eventId) === event ? causeOf(recording(), eventId) : null
  const isCauseBuffered = cause !== null && events.at(cause) !== undefined
  return (
    <LogRow {...row} ref={element}>
      <dl className={css.fields}>
        <div>
          <dt className="visually-hidden">{texts.kindLabel}</dt>
          <dd className={css.kind}>{texts.kind[kindOf(event)]}</dd>
        </div>
        {payloadFields(event).map(([field, value]) => (
          <div key={field}>
            <dt>{field}</dt> <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {cause !== null && !isCauseBuffered && <p className={css.causeLabel}>{m.longRun.causeNotLoaded}</p>}
      {cause !== null && isCauseBuffered && (
        <CauseButton id={rowStartOf(events, cause)} narrationContext={narrationContext} onGoTo={onGoTo} />
      )}
      <WaterfallButton event={event} />
    </LogRow>
  )
}

function CauseButton({
  id,
  narrationContext,
  onGoTo,
}: { readonly id: number } & Pick<Props, 'narrationContext' | 'onGoTo'>) {
  const { m } = narrationContext
  const texts = useTexts(logTexts)
  const { events } = recording()
  const text = describeRow(events, id, narrationContext)
  return (
    <button type="button" className={css.cause} aria-label={texts.goToCause(text)} onClick={() => onGoTo(id)}>
      <span>
        <span className={css.causeLabel}>{texts.because}</span>{' '}
        <span className={css.time}>{m.format.clock(events.at(id)?.t ?? 0)}</span> <span>{text}</span>
      </span>
      <Icon name="arrowRight" size={16} />
    </button>
  )
}

/** Returns the payload's non-null fields, except `type`. Empty if the row's sentence already lists the fields. */
function payloadFields(event: TraceEvent): readonly (readonly [field: string, value: string])[] {
  if ('changes' in event || 'operation' in event) return []
  const { type: _, ...fields } = payloadOf(event) ?? {}
  return Object.entries(fields).flatMap(([field, value]) =>
    value === null ? [] : [[field, formatValue(value)] as const],
  )
}
