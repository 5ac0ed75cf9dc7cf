// The numbers, switches and choices of one object. The labels say which to show, and the schema what each accepts.
import type { ReactNode } from 'react'
import { type ObjectSchema, ruleOf } from '../../../../designer/document/fieldRules.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { useText } from '../../../ui/i18n/messages.ts'
import { ChoiceField } from './ChoiceField.tsx'
import { NumberField, type RenderOffer } from './NumberField.tsx'
import type { FieldProps, Refusal } from './Row.tsx'
import { SwitchField } from './SwitchField.tsx'

interface FieldLabel extends LocalizedText {
  readonly unit?: 'ms' | '%' | '/s'
  readonly help?: LocalizedText
  readonly whenEmpty?: LocalizedText
  readonly options?: Readonly<Record<string, LocalizedText>>
}

export type FieldLabels<Values> = { readonly [Name in keyof Values]?: FieldLabel }

interface Props<Values> {
  readonly schema: ObjectSchema
  readonly labels: NoInfer<FieldLabels<Values>>
  readonly values: Values
  markOf?(name: string): ReactNode
  statusOf?(name: string): Pick<FieldProps<unknown>, 'isLocked'>
  readonly offers?: Readonly<Record<string, RenderOffer>>
  onChange(values: Values, changed: string): Refusal
}

export function Fields<Values extends object>(props: Props<Values>) {
  const { schema, labels, values, markOf, statusOf, offers, onChange } = props
  const text = useText()
  return Object.entries(labels as Record<string, FieldLabel>).map(([name, label]) => {
    const { unit, help, whenEmpty, options } = label
    const rule = ruleOf(schema.shape[name])
    const value: unknown = Reflect.get(values, name)
    const field = {
      label: text(label),
      help: help && text(help),
      onChange: (changed: unknown) => onChange({ ...values, [name]: changed }, name),
      mark: markOf?.(name),
      ...statusOf?.(name),
    }
    if (rule.type === 'switch') return <SwitchField key={name} {...field} value={value === true} />
    if (rule.type === 'choice') {
      const named = rule.options.map((id) => ({ id, name: options?.[id] && text(options[id]) }))
      return <ChoiceField key={name} {...field} value={String(value)} options={named} />
    }
    return (
      <NumberField
        key={name}
        {...field}
        value={value as number | undefined}
        rule={rule}
        unit={unit}
        renderOffer={offers?.[name]}
        whenEmpty={whenEmpty && text(whenEmpty)}
      />
    )
  })
}
