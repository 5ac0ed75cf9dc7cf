// Asks for the arguments of a client operation, and adds the request at the time when the dialog was opened.
import { type FormEvent, useId, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { type RequestField, requestFields, toArguments } from '../../../sim/requestFields.ts'
import controls from '../../ui/components/controls.module.css'
import css from '../../ui/components/Form.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useNodeNames } from '../../ui/i18n/useNodeNames.ts'
import { type DraftRequest, useUiStore } from '../../ui/state/uiStore.ts'
import { ArgumentField } from './ArgumentField.tsx'
import { type FormError, findBlankField, toFormError } from './fieldErrors.ts'
import { requestTexts } from './texts.ts'

interface Props extends DraftRequest {
  readonly pattern: Pattern
}

/** Unlike `closeDialog`, this keeps any notice that the edit has just raised, such as that of a new branch. */
const close = () => useUiStore.setState({ dialog: null })

export function RequestDialog({ pattern, client, operation, at }: Props) {
  const texts = useTexts(requestTexts)
  const text = useText()
  const nameOf = useNodeNames()
  const nodes = useSession(({ topology }) => topology?.nodes)
  const form = pattern.operations[operation]
  const [fields, setFields] = useState(() => (form && nodes ? requestFields(client, form, nodes) : []))
  const [error, setError] = useState<FormError | null>(null)
  const errorId = useId()
  if (!form) return null

  const edit = (index: number, field: RequestField) => {
    setFields(fields.with(index, field))
    setError(null)
  }
  const submit = (event: FormEvent) => {
    event.preventDefault()
    const blank = findBlankField(fields)
    if (blank) return setError(blank)
    const [problem] = useSession
      .getState()
      .addInterventions({ kind: 'ask', client, operation, arguments: toArguments(fields), at })
    if (problem) setError(toFormError(problem.why, fields))
    else close()
  }
  return (
    <Dialog title={text(form.title)} width="narrow" onClose={close}>
      <form className={css.form} onSubmit={submit}>
        <p className={css.help}>{texts.help(nameOf(client), at)}</p>
        {fields.map((field, index) => (
          <ArgumentField
            key={index}
            field={field}
            isFirst={index === 0}
            errorId={error?.field === field ? errorId : undefined}
            onChange={(edited) => edit(index, edited)}
          />
        ))}
        {error && (
          <p id={errorId} className={css.error} role="alert">
            {text(error.text)}
          </p>
        )}
        <button type="submit" className={controls.primary}>
          {texts.send}
        </button>
      </form>
    </Dialog>
  )
}
