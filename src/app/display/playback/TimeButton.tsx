// Shows the time of an event as a button that moves the playhead to that time and pauses.

import { pauseAt } from '../../../session/playback/playback.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'

interface Props {
  /** The time of the event (µs). */
  readonly t: number
  /** Describes the event for screen readers, which would otherwise announce only the time. */
  readonly description: string
}

export function TimeButton({ t, description }: Props) {
  const m = useMessages()
  return (
    <button
      type="button"
      className={controls.link}
      aria-label={m.playback.goTo(description, t)}
      onClick={() => pauseAt(t)}
    >
      {m.format.clock(t)}
    </button>
  )
}
