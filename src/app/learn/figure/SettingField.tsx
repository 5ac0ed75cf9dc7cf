// A figure's control for a parameter or the variant: a switch, a slider or a few choices.
import { useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { SettingControl } from '../../../runs/figures/figureControls.ts'
import type { ParameterValue } from '../../../sim/run.ts'
import { formatParameterValue, shortTitle } from '../../display/narration/formatParameter.ts'
import controls from '../../ui/components/controls.module.css'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import css from './Figure.module.css'
import { figureTexts } from './texts.ts'

interface Props {
  readonly control: SettingControl
  readonly pattern: Pattern
  readonly value: ParameterValue
  onChange(value: ParameterValue): void
}

/** Drops a title's explanation in brackets, since the lesson has just given it. */
const toLabel = (title: string) => shortTitle(title).replace(/\s\(.*\)$/, '')

export function SettingField({ control, pattern, value, onChange }: Props) {
  const m = useMessages()
  const texts = useTexts(figureTexts)
  const id = useId()
  const { values } = control
  const title =
    control.label ?? (control.kind === 'variant' ? texts.variant : toLabel(control.parameter.title[m.language]))
  const format = (shown: ParameterValue) =>
    control.kind === 'variant'
      ? toLabel(pattern.variants.find((variant) => variant.id === shown)?.title[m.language] ?? '')
      : toLabel(formatParameterValue(control.parameter, shown, m))

  if (control.kind === 'switch')
    return (
      <label className={css.field}>
        <input
          type="checkbox"
          className={controls.switch}
          checked={value === true}
          onChange={(event) => onChange(event.target.checked)}
        />
        <span>{title}</span>
      </label>
    )
  if (control.kind === 'slider')
    return (
      <div className={css.slider}>
        <label htmlFor={id}>{title}</label>
        <span className={css.value} aria-hidden="true">
          {format(value)}
        </span>
        <input
          id={id}
          type="range"
          className={controls.range}
          min={Number(values[0])}
          max={Number(values[1])}
          step={control.parameter.step}
          value={Number(value)}
          aria-valuetext={format(value)}
          onChange={(event) => onChange(event.target.valueAsNumber)}
        />
      </div>
    )
  return (
    <div className={css.field}>
      {/* A variant's name speaks for itself. */}
      {control.kind === 'choice' && <span aria-hidden="true">{title}</span>}
      <Segmented
        label={title}
        value={String(values.indexOf(value))}
        choices={values.map((choice, index) => ({ value: String(index), title: format(choice) }))}
        onChange={(index) => onChange(values[Number(index)] ?? value)}
      />
    </div>
  )
}
