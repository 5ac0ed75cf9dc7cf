// One parameter: its label, control, help text and reset button.
import { type ReactNode, useId } from 'react'
import type { ChoiceParameter, Parameter, SettingsWarning } from '../../../pattern-api/parameter.ts'
import type { ParameterValue } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { Select } from '../../ui/components/Select.tsx'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { NumberField } from './NumberField.tsx'
import css from './Parameters.module.css'
import { ParameterTitle } from './ParameterTitle.tsx'
import { Row } from './Row.tsx'

interface Props {
  readonly parameter: Parameter
  readonly value: ParameterValue
  /** The default for the open variant. */
  readonly defaultValue: ParameterValue
  /** The value in the open situation or task, which the row's button restores. */
  readonly originalValue: ParameterValue
  readonly warnings: readonly SettingsWarning[]
  /** Set on the row that was changed last. */
  readonly answer?: ReactNode
  onChange(value: ParameterValue): void
  /** Compares the run with a copy of it (its twin) in which this parameter has another value. */
  onCompare?: (() => void) | undefined
}

export function ParameterRow(props: Props) {
  const { parameter, value, defaultValue, originalValue, warnings, answer, onChange, onCompare } = props
  const m = useMessages()
  const text = useText()
  const id = useId()
  const title = text(parameter.title)
  const reset = value !== originalValue && (
    <button
      type="button"
      className={css.reset}
      aria-label={m.parameters.reset(title)}
      title={m.parameters.reset(title)}
      onClick={() => onChange(originalValue)}
    >
      <Icon name="undo" size={16} />
    </button>
  )
  const compare = onCompare && !answer && (
    <button
      type="button"
      className={`${controls.link} ${css.link}`}
      aria-label={m.compare.named(title, compareLabel(parameter, value, m))}
      onClick={onCompare}
    >
      {compareLabel(parameter, value, m)}
    </button>
  )
  return (
    <Row
      id={id}
      kind={parameter.kind}
      title={<ParameterTitle {...parameter} />}
      reset={reset}
      control={renderControl(parameter, value, id, m.parameters, onChange, text)}
      help={
        <>
          <TextWithCode text={text(parameter.help)} />{' '}
          <span className={css.limits}>{describeRangeAndDefault(parameter, defaultValue, m, text)}</span>
        </>
      }
      action={compare}
      isOpen={Boolean(answer)}
    >
      {warnings.map((warning) => (
        <p key={warning.text.en} className={css.warning}>
          <Icon name="warning" size={16} />
          <span>{text(warning.text)}</span>
        </p>
      ))}
      {answer}
    </Row>
  )
}

function compareLabel({ kind }: Parameter, value: ParameterValue, { compare }: ReturnType<typeof useMessages>): string {
  if (kind !== 'switch') return compare.withOther
  return value === true ? compare.withOff : compare.withOn
}

/** Describes a parameter's range and default, for example "3 to 9, default 5". */
function describeRangeAndDefault(
  parameter: Parameter,
  defaultValue: ParameterValue,
  { parameters, format, on, off }: ReturnType<typeof useMessages>,
  text: ReturnType<typeof useText>,
): string {
  switch (parameter.kind) {
    case 'number': {
      const range = parameters.range(format.number(parameter.min), format.number(parameter.max))
      return `${range}, ${parameters.default(format.number(Number(defaultValue)))}`
    }
    case 'switch':
      return parameters.default(defaultValue === true ? on : off)
    case 'choice': {
      const choice = parameter.choices.find(({ value }) => value === defaultValue)
      return parameters.default(choice ? text(choice.title) : String(defaultValue))
    }
  }
}

function renderControl(
  parameter: Parameter,
  value: ParameterValue,
  id: string,
  { units }: ReturnType<typeof useMessages>['parameters'],
  onChange: Props['onChange'],
  text: ReturnType<typeof useText>,
): ReactNode {
  switch (parameter.kind) {
    case 'number':
      return (
        <NumberField
          id={id}
          describedBy={`${id}-help`}
          value={Number(value)}
          range={parameter}
          unit={parameter.unit && units[parameter.unit]}
          sliderLabel={text(parameter.title)}
          onChange={onChange}
        />
      )
    case 'switch':
      return (
        <input
          id={id}
          type="checkbox"
          className={controls.switch}
          aria-describedby={`${id}-help`}
          checked={value === true}
          onChange={(event) => onChange(event.target.checked)}
        />
      )
    case 'choice':
      return <ChoiceSelect parameter={parameter} value={String(value)} id={id} text={text} onChange={onChange} />
  }
}

interface ChoiceSelectProps {
  readonly parameter: ChoiceParameter
  readonly value: string
  readonly id: string
  readonly text: ReturnType<typeof useText>
  onChange(value: string): void
}

function ChoiceSelect({ parameter, value, id, text, onChange }: ChoiceSelectProps) {
  const choices = parameter.choices.map((choice) => ({ value: choice.value, title: text(choice.title) }))
  return <Select id={id} describedBy={`${id}-help`} value={value} choices={choices} onChange={onChange} />
}
