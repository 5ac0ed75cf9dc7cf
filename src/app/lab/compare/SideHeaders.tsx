// The header above each stage of a comparison: the settings in which its run differs, as controls or as text.
import { type ReactNode, useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Parameter } from '../../../pattern-api/parameter.ts'
import { BUILT_IN_COMPARISON, type Comparison, flipParameter, hasBuiltInRole } from '../../../runs/comparison.ts'
import { useSession } from '../../../session/store.ts'
import type { ParameterValue, Run } from '../../../sim/run.ts'
import { SeriesSwatch } from '../../../view/charts/ChartLegend.tsx'
import {
  type ComparedField,
  comparedFieldsOf,
  comparedFieldTitle,
  fieldId,
  fieldValue,
  type SettingField,
} from '../../display/narration/comparedFields.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { adjustableParameters, selectableVariants } from '../parameters/adjustable.ts'
import { NumberField } from '../parameters/NumberField.tsx'
import css from './Compare.module.css'
import { TwinDesignButton } from './TwinDesignButton.tsx'

interface HeaderProps {
  readonly pattern: Pattern
  readonly run: Run
  readonly comparison: Comparison
  /** If true, the header shows the values as text instead of controls. */
  readonly readOnly: boolean
  readonly name: string
}

export function OpenHeader({ pattern, run, comparison, readOnly, name }: HeaderProps) {
  const m = useMessages()
  const { setParameter, setVariant } = useSession.getState()
  const fields = comparedFieldsOf(comparison, pattern)
  if (readOnly || comparison.design) return <ReadOnlyHeader side={0} name={name} />
  return (
    <HeaderFrame side={0} name={name}>
      {comparison.builtIn && <span className={css.field}>{m.compare.program}</span>}
      {fields.filter(isSetting).map((field) => (
        <FieldControl
          key={fieldId(field)}
          field={field}
          pattern={pattern}
          run={run}
          showLabel
          onChange={(value) =>
            reportProblems(
              field.kind === 'variant' ? setVariant(String(value)) : setParameter(field.parameter.id, value),
            )
          }
        />
      ))}
    </HeaderFrame>
  )
}

/** The header of the twin, the second run of a comparison. Here `run` is the twin rather than the open run. */
export function TwinHeader({ pattern, run, comparison, readOnly, name }: HeaderProps) {
  const { compare } = useSession.getState()
  const fields = comparedFieldsOf(comparison, pattern)
  const setField = (field: SettingField, value: ParameterValue) =>
    compare(
      field.kind === 'variant'
        ? { ...comparison, variant: String(value) }
        : { ...comparison, parameters: { ...comparison.parameters, [field.parameter.id]: value } },
    )
  if (readOnly) return <ReadOnlyHeader side={1} name={name} />
  return (
    <HeaderFrame side={1} name={name}>
      {comparison.design ? (
        <>
          <span className={css.name}>{name}</span>
          <TwinDesignButton />
        </>
      ) : (
        <SettingPicker pattern={pattern} comparison={comparison} fields={fields} />
      )}
      {fields.filter(isSetting).map((field) => (
        <FieldControl
          key={fieldId(field)}
          field={field}
          pattern={pattern}
          run={run}
          showLabel={fields.length > 1}
          onChange={(value) => setField(field, value)}
        />
      ))}
    </HeaderFrame>
  )
}

interface FrameProps {
  /** 0 for the open run, 1 for the twin. */
  readonly side: 0 | 1
  readonly name: string
  readonly children: ReactNode
}

function HeaderFrame({ side, name, children }: FrameProps) {
  return (
    <fieldset className={css.header}>
      <legend className="visually-hidden">{name}</legend>
      <span className={css.swatch}>
        <SeriesSwatch kind="level" tone="calm" seriesIndex={0} run={side} />
      </span>
      {children}
    </fieldset>
  )
}

function ReadOnlyHeader({ side, name }: Omit<FrameProps, 'children'>) {
  return (
    <HeaderFrame side={side} name={name}>
      <span className={css.name}>{name}</span>
    </HeaderFrame>
  )
}

interface SettingPickerProps {
  readonly pattern: Pattern
  readonly comparison: Comparison
  readonly fields: readonly ComparedField[]
}

/** Lets the user choose the one setting in which the twin differs. Safeguards are listed first. */
function SettingPicker({ pattern, fields }: SettingPickerProps) {
  const m = useMessages()
  const text = useText()
  const run = useSession((session) => session.run)
  if (!run) return null
  const applicable = adjustableParameters(pattern, run)
  const [firstField, secondField] = fields
  const safeguards = applicable.filter(({ safeguard }) => safeguard)
  const selectSetting = (id: string) => {
    if (id === 'program') return useSession.getState().compare(BUILT_IN_COMPARISON)
    const parameter = applicable.find((candidate) => candidate.id === id)
    const otherVariant = pattern.variants.find((candidate) => candidate.id !== run.variant)?.id ?? run.variant
    useSession
      .getState()
      .compare(parameter ? flipParameter(parameter, run, pattern) : { variant: otherVariant, parameters: {} })
  }
  const renderOptions = (parameters: readonly Parameter[]) =>
    parameters.map(({ id, title }) => (
      <option key={id} value={id}>
        {text(title)}
      </option>
    ))
  return (
    <select
      className={`${controls.select} ${css.picker}`}
      aria-label={m.compare.twinDifference}
      title={m.compare.twinDifference}
      value={firstField && !secondField ? fieldId(firstField) : ''}
      onChange={(event) => selectSetting(event.target.value)}
    >
      {(!firstField || secondField) && <option value="">{m.compare.several}</option>}
      {run.program !== undefined && hasBuiltInRole(run) && <option value="program">{m.compare.builtIn}</option>}
      {safeguards.length > 0 && <optgroup label={m.parameters.safeguards}>{renderOptions(safeguards)}</optgroup>}
      {selectableVariants(pattern, run).length > 1 && <option value="variant">{m.parameters.variant}</option>}
      <optgroup label={m.parameters.protocol}>
        {renderOptions(applicable.filter(({ safeguard }) => !safeguard))}
      </optgroup>
    </select>
  )
}

interface ControlProps {
  readonly field: SettingField
  readonly pattern: Pattern
  /** The run whose value is shown. */
  readonly run: Run
  /** If false, the label is only available to screen readers. */
  readonly showLabel: boolean
  onChange(value: ParameterValue): void
}

function FieldControl({ field, pattern, run, showLabel, onChange }: ControlProps) {
  const m = useMessages()
  const id = useId()
  const value = fieldValue(run, field, pattern)
  const title = comparedFieldTitle(field, m)
  return (
    <span className={css.field}>
      <label htmlFor={id} className={showLabel ? css.title : 'visually-hidden'} title={title}>
        {title}
      </label>
      {field.kind === 'parameter' && field.parameter.kind === 'number' ? (
        <NumberField
          id={id}
          describedBy=""
          value={Number(value)}
          range={field.parameter}
          unit={field.parameter.unit && m.parameters.units[field.parameter.unit]}
          onChange={onChange}
        />
      ) : (
        <select
          id={id}
          className={controls.select}
          value={String(value)}
          onChange={({ target }) => onChange(isSwitch(field) ? target.value === 'true' : target.value)}
        >
          {choicesOf(field, pattern, m).map((choice) => (
            <option key={choice.value} value={choice.value}>
              {choice.title}
            </option>
          ))}
        </select>
      )}
    </span>
  )
}

function isSetting(field: ComparedField): field is SettingField {
  return field.kind === 'variant' || field.kind === 'parameter'
}

function isSwitch(field: SettingField): boolean {
  return field.kind === 'parameter' && field.parameter.kind === 'switch'
}

function choicesOf(field: SettingField, pattern: Pattern, m: ReturnType<typeof useMessages>) {
  if (isSwitch(field))
    return [
      { value: 'true', title: m.on },
      { value: 'false', title: m.off },
    ]
  const choices =
    field.kind === 'variant'
      ? pattern.variants.map(({ id, title }) => ({ value: id, title }))
      : field.parameter.kind === 'choice'
        ? field.parameter.choices
        : []
  return choices.map(({ value, title }) => ({ value, title: title[m.language] }))
}
