// Displays the playhead's time. It updates the DOM directly, ten times per second, without a React render.
import { useEffect, useRef } from 'react'
import { textFrames } from '../../display/playback/useFrame.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './PlaybackBar.module.css'

export function Clock() {
  const { format } = useMessages()
  const output = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    // Reuse one text node, so that an update does not have to create and insert a DOM node.
    const text = new Text()
    const update = () => {
      text.data = format.clock(textFrames.current().t)
    }
    update()
    output.current?.replaceChildren(text)
    return textFrames.subscribe(update)
  }, [format])
  // Containment does not work on an item of a grid: every update would lay out the whole page.
  return (
    <div>
      <span ref={output} className={css.clock} role="timer" translate="no" />
    </div>
  )
}
