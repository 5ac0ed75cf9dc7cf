// A slider whose value is applied when it is released, or at each key press.
import { useEffect, useRef } from 'react'
import controls from './controls.module.css'

interface Props {
  readonly name: string
  readonly value: number
  /** What a screen reader says instead of the value. */
  readonly valueText: string
  readonly range: { readonly min: number; readonly max: number; readonly step: number }
  onDrag(value: number): void
  onCommit(value: number): void
}

export function Slider({ name, value, valueText, range, onDrag, onCommit }: Props) {
  const input = useRef<HTMLInputElement>(null)
  // React's onChange fires on every DOM `input` event. Listen to the native `change`, so the run is only resimulated on
  // release. The effect has no dependency array, so the listener always calls the latest `onCommit`.
  useEffect(() => {
    const element = input.current
    const onRelease = () => element && onCommit(element.valueAsNumber)
    element?.addEventListener('change', onRelease)
    return () => element?.removeEventListener('change', onRelease)
  })
  return (
    <input
      ref={input}
      type="range"
      className={controls.range}
      aria-label={name}
      aria-valuetext={valueText}
      min={range.min}
      max={range.max}
      step={range.step}
      value={value}
      onChange={(event) => onDrag(event.target.valueAsNumber)}
    />
  )
}
