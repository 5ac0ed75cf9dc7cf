// Lists a client's operations, newest first, with their durations and outcomes. Clicking one seeks to its start.

import { useMemo, useState } from 'react'
import { pauseAt } from '../../../../session/playback/playback.ts'
import { describeOperation } from '../../../../sim/interventions/wording/describeOperation.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import controls from '../../../ui/components/controls.module.css'
import { LoadedRangeNote } from '../../../ui/components/LoadedRangeNote.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import inspector from '../Inspector.module.css'
import { historyAt, indexHistory, type OperationState } from '../indexes/history.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import css from './History.module.css'
import { OutcomeIcon } from './OutcomeIcon.tsx'

interface Props {
  readonly client: string
  /** The playhead, as a number of trace events (`eventCount`) and as a time in µs (`t`). */
  readonly eventCount: number
  readonly t: number
}

const PAGE_SIZE = 20

export function History({ client, eventCount, t }: Props) {
  const details = useTexts(detailTexts)
  const [limit, setLimit] = useState(PAGE_SIZE)
  const history = useTraceIndex(useMemo(() => indexHistory(client), [client]))
  const { total, latest } = historyAt(history, eventCount, limit)
  // All bars share one scale, so that their lengths can be compared.
  const longestUs = Math.max(1, ...latest.map((record) => (record.end?.t ?? t) - record.t))
  return (
    <section className={inspector.section}>
      <h4>{details.history(total)}</h4>
      <LoadedRangeNote className={inspector.muted} />
      {total === 0 && <p className={inspector.muted}>{details.noHistory}</p>}
      <ol className={css.history}>
        {latest.map((record) => (
          <li key={record.id}>
            <Row operation={record} t={t} longestUs={longestUs} />
          </li>
        ))}
      </ol>
      {total > latest.length && (
        <button type="button" className={controls.button} onClick={() => setLimit(limit + 5 * PAGE_SIZE)}>
          {details.showEarlier(total - latest.length)}
        </button>
      )}
    </section>
  )
}

interface RowProps {
  readonly operation: OperationState
  readonly t: number
  readonly longestUs: number
}

function Row({ operation: { operation, t: invokedUs, end }, t, longestUs }: RowProps) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const request = describeOperation(operation, useWording())
  const outcome = end?.outcome ?? 'open'
  const durationUs = (end?.t ?? t) - invokedUs
  // Durations of 100 ms or more are rounded to whole milliseconds.
  const duration = m.format.duration(
    durationUs < 100 * US_PER_MS ? durationUs : Math.round(durationUs / US_PER_MS) * US_PER_MS,
  )
  const result = `${details.outcome[outcome]} ${duration}`
  return (
    <button type="button" className={css.row} data-outcome={outcome} onClick={() => pauseAt(invokedUs)}>
      <OutcomeIcon outcome={outcome} />
      <span className={css.operation}>{request}</span>
      <span className={css.outcome}>{result}</span>
      <span className={css.time}>{m.format.clock(invokedUs)}</span>
      <span className={css.bar} style={{ width: `${(durationUs / longestUs) * 100}%` }} />
    </button>
  )
}
