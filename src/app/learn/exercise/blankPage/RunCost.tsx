// What the open run costs as a whole, in messages and in latency.
import { useMemo } from 'react'
import type { Metrics } from '../../../../pattern-api/metrics.ts'
import { recording, useSession } from '../../../../session/store.ts'
import { useMessages, useText } from '../../../ui/i18n/messages.ts'
import css from '../Exercise.module.css'
import { useShownMetrics } from '../useShownMetrics.ts'

const NOT_MEASURED = '–'

export function RunCost() {
  const text = useText()
  const { language } = useMessages()
  const shown = useShownMetrics()
  const finishedVersion = useSession(({ done, limit, recordingVersion }) => (done && !limit ? recordingVersion : null))
  const metrics = useMemo(() => (finishedVersion === null ? {} : measureOpenRun()), [finishedVersion])
  return (
    <dl className={css.cost}>
      {shown.map(({ id, title, format }) => (
        <div key={id}>
          <dt>{text(title)}</dt>
          <dd>{typeof metrics[id] === 'number' ? format(metrics[id], language) : NOT_MEASURED}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Measures nothing if the page holds only a part of the trace. */
function measureOpenRun(): Metrics {
  const { pattern, run, settings } = useSession.getState()
  if (!pattern || !run || recording().bufferedRange()) return {}
  return pattern.metrics(recording().events, run.until, settings, run.variant)
}
