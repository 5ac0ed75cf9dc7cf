// A number field with an optional slider. Typed values are validated before they are applied, and the slider's value is
// applied when it is released.
import { bisectCenter } from 'd3-array'
import { type KeyboardEvent, useId, useState } from 'react'
import { parseNumber } from '../../../text/interfaceFormats.ts'
import { type NumberRange, validateNumber, withoutUnit } from '../../ui/commands/numberRange.ts'
import controls from '../../ui/components/controls.module.css'
import { Slider } from '../../ui/components/Slider.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './Parameters.module.css'
import { sliderStops } from './sliderStops.ts'

interface Props {
  readonly id: string
  readonly describedBy: string
  readonly value: number
  readonly range: NumberRange
  readonly unit?: string | undefined
  /** If set, shows a slider with this accessible name. */
  readonly sliderLabel?: string
  onChange(value: number): void
}

export function NumberField({ id, describedBy, value, range, unit, sliderLabel, onChange }: Props) {
  const m = useMessages()
  /** The value being typed or dragged, which has not been applied yet. */
  const [draft, setDraft] = useState<string | null>(null)
  const [error, setError] = useState<string | null>(null)
  const errorId = useId()
  // If the value is changed from elsewhere, for example by Reset or Undo, the draft and its error no longer apply.
  const [previousValue, setPreviousValue] = useState(value)
  if (value !== previousValue) {
    setPreviousValue(value)
    setDraft(null)
    setError(null)
  }

  const displayText = draft ?? m.format.field(value)
  const commit = (typed: string) => {
    const text = withoutUnit(typed, unit)
    const message = validateNumber(text, range, m)
    setError(message)
    setDraft(message === null ? null : typed)
    const number = parseNumber(text)
    if (message === null && number !== value) onChange(number)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') {
      // The change may move the focus to a button, which the same key would then press.
      event.preventDefault()
      commit(displayText)
    }
    if (event.key === 'Escape' && draft !== null) {
      // Mark the key as handled, so that the global Escape shortcut does not also fire.
      event.preventDefault()
      setDraft(null)
      setError(null)
    }
  }
  const stops = sliderStops(range, value)
  const typedValue = parseNumber(displayText)
  const sliderValue = Number.isNaN(typedValue) ? value : typedValue
  const textAt = (position: number) => m.format.field(stops?.[position] ?? position)
  return (
    <div className={css.number}>
      {sliderLabel !== undefined && (
        <Slider
          name={sliderLabel}
          value={stops ? bisectCenter(stops, sliderValue) : sliderValue}
          valueText={[m.format.field(sliderValue), unit].join(' ').trim()}
          range={stops ? { min: 0, max: stops.length - 1, step: 1 } : range}
          onDrag={(position) => setDraft(textAt(position))}
          onCommit={(position) => commit(textAt(position))}
        />
      )}
      <span className={css.inputWithUnit}>
        <input
          id={id}
          type="text"
          inputMode="decimal"
          autoComplete="off"
          className={controls.field}
          value={displayText}
          aria-invalid={error !== null}
          aria-describedby={error === null ? describedBy : `${errorId} ${describedBy}`}
          onChange={(event) => setDraft(event.target.value)}
          onBlur={() => draft !== null && commit(draft)}
          onKeyDown={onKeyDown}
        />
        {unit && <span className={css.unit}>{unit}</span>}
      </span>
      {error !== null && (
        <p id={errorId} className={controls.error} role="alert">
          {error}
        </p>
      )}
    </div>
  )
}
