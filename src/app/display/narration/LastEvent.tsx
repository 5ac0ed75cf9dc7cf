// Shows the most recent notable event before the playhead. This line is for sighted users; the stage has its own text
// alternative for screen readers.
import { recording } from '../../../session/store.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUnintroducedNodes } from '../picture/useUnintroducedNodes.ts'
import { useSnapshot } from '../playback/useFrame.ts'
import type { NarrationContext } from './describeEvent.ts'
import { describeLastEvent } from './describeLastEvent.ts'
import css from './LastEvent.module.css'
import { narrationTexts } from './texts.ts'

interface Props extends Omit<NarrationContext, 'm'> {
  /** The caption shown above. The event is left out if the caption already says the same. */
  readonly caption?: string
}

export function LastEvent({ pattern, topology, caption = '' }: Props) {
  const m = useMessages()
  const snapshot = useSnapshot()
  const hidden = useUnintroducedNodes()
  const lastEvent = describeLastEvent(recording().events, snapshot.index, { m, pattern, topology }, hidden)
  if (lastEvent && caption.includes(lastEvent.text)) return null
  return (
    <p className={css.line} title={lastEvent?.text}>
      {lastEvent ? (
        <>
          <span className={css.time}>{m.format.clock(lastEvent.t)}</span>
          <span className={css.text}>{lastEvent.text}</span>
        </>
      ) : (
        narrationTexts[m.language].none
      )}
    </p>
  )
}
