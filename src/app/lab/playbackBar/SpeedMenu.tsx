// Shows the playback speed under the clock. A click opens the speed control, in a native popover.
import { useId, useRef } from 'react'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './PlaybackBar.module.css'
import { SpeedSlider } from './SpeedSlider.tsx'

export function SpeedMenu() {
  const { playback } = useMessages()
  const id = useId()
  const popover = useRef<HTMLDivElement>(null)
  const speed = usePlayback(({ speed, autoSpeed }) => (autoSpeed ? playback.automatic : playback.relativeSpeed(speed)))
  function placeAbove(button: HTMLElement): void {
    const { left, top } = (button.parentElement ?? button).getBoundingClientRect()
    popover.current?.style.setProperty('inset', `auto auto ${innerHeight - top}px ${left}px`)
  }
  return (
    <>
      <button
        type="button"
        className={css.currentSpeed}
        title={playback.speed}
        popoverTarget={id}
        onClick={({ currentTarget }) => placeAbove(currentTarget)}
      >
        <span className="visually-hidden">{playback.speed} </span>
        <span>{speed}</span>
      </button>
      <div ref={popover} id={id} className={css.speedMenu} popover="auto">
        <SpeedSlider />
      </div>
    </>
  )
}
