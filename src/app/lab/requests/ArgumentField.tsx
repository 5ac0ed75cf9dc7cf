// The control for one argument of a request: a text field, a list of nodes, a checkbox, or a key with its value.
import { ARGUMENT_NAME } from '../../../sim/interventions/syntax/lineReader.ts'
import type { RequestField } from '../../../sim/requestFields.ts'
import controls from '../../ui/components/controls.module.css'
import css from '../../ui/components/Form.module.css'
import { TextField } from '../../ui/components/TextField.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import { fieldTitle } from './fieldErrors.ts'
import { requestTexts } from './texts.ts'

interface Props {
  readonly field: RequestField
  /** True if the field receives the focus when the dialog opens. */
  readonly isFirst: boolean
  /** The id of the error message, if the field's value was rejected. */
  readonly errorId: string | undefined
  onChange(field: RequestField): void
}

export function ArgumentField({ field, isFirst, errorId, onChange }: Props) {
  const texts = useTexts(requestTexts)
  const { language } = useMessages()
  const nameOf = useNodeNames()
  const { name, text, label, nodes, isOptional, isFlag } = field
  const focus = { 'data-first-focus': isFirst || undefined }
  const validity = { 'aria-invalid': errorId !== undefined, 'aria-describedby': errorId }
  const title = fieldTitle(field, language)
  const setText = (edited: string) => onChange({ ...field, text: edited })

  if (!label)
    return (
      <>
        <TextField
          label={texts.key}
          value={name}
          required
          pattern={ARGUMENT_NAME}
          title={texts.keyFormat}
          onEdit={(edited) => onChange({ ...field, name: edited })}
          {...focus}
        />
        <TextField label={title} value={text} aria-required onEdit={setText} {...validity} />
      </>
    )
  if (isFlag)
    return (
      <label className={css.flag}>
        <input
          type="checkbox"
          checked={text !== ''}
          onChange={(event) => setText(event.target.checked ? 'true' : '')}
          {...focus}
        />
        <span>{title}</span>
      </label>
    )
  if (nodes)
    return (
      <label className={css.field}>
        <span>{title}</span>
        <select className={controls.select} value={text} onChange={(event) => setText(event.target.value)} {...focus}>
          {nodes.map((id) => (
            <option key={id} value={id}>
              {nameOf(id)}
            </option>
          ))}
        </select>
      </label>
    )
  return (
    <TextField
      label={title}
      value={text}
      aria-required={!isOptional}
      placeholder={isOptional ? texts.optional : undefined}
      onEdit={setText}
      {...validity}
      {...focus}
    />
  )
}
