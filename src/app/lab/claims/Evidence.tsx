// Lists the trace events that prove a violation. Clicking one moves the playhead to it.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { pauseAt } from '../../../session/playback/playback.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { describeEvidence } from '../../display/narration/describeEvidence.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './Claims.module.css'

interface Props {
  readonly pattern: Pattern
  /** The ids of the trace events. */
  readonly ids: readonly number[]
  /** The run that the events belong to. Defaults to the open run. */
  readonly side?: Side
}

export function Evidence({ pattern, ids, side = openSide }: Props) {
  const m = useMessages()
  const topology = side.useStore((session) => session.topology)
  const { events } = side.recording()
  const items = ids.flatMap((id) => {
    const event = events.at(id)
    const text = topology && describeEvidence(events, id, { m, pattern, topology })
    return event && text ? [{ id, t: event.t, text }] : []
  })
  if (items.length === 0) return null
  return (
    <ul className={css.evidence} aria-label={m.claims.evidence}>
      {items.map(({ id, t, text }) => (
        <li key={id}>
          <button type="button" onClick={() => pauseAt(t)}>
            <span className={css.time}>{m.format.clock(t)}</span>
            <span>{text}</span>
          </button>
        </li>
      ))}
    </ul>
  )
}
