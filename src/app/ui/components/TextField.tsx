import { type ComponentProps, useId } from 'react'
import controls from './controls.module.css'
import css from './Form.module.css'

interface Props extends ComponentProps<'input'> {
  readonly label: string
  readonly help?: string | undefined
  onEdit(text: string): void
}

const TEXT_LENGTH_MAX = 100

/** A labelled field of a form, for a short value. */
export function TextField({ label, help, onEdit, ...props }: Props) {
  const id = useId()
  const helpId = useId()
  return (
    <div className={css.field}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        className={controls.field}
        maxLength={TEXT_LENGTH_MAX}
        spellCheck={false}
        autoComplete="off"
        autoCapitalize="off"
        aria-describedby={help && helpId}
        onFocus={(event) => event.target.select()}
        onChange={(event) => onEdit(event.target.value)}
        {...props}
      />
      {help && (
        <p id={helpId} className={css.help}>
          {help}
        </p>
      )}
    </div>
  )
}
