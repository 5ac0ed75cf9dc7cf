import css from './MarkingPage.module.css'

interface Props {
  readonly label: string
  readonly isChecked: boolean
  readonly isDisabled?: boolean
  onChange(isChecked: boolean): void
}

export function Checkbox({ label, isChecked, isDisabled, onChange }: Props) {
  return (
    <label className={css.inline}>
      <input
        type="checkbox"
        autoComplete="off"
        disabled={isDisabled}
        checked={isChecked}
        onChange={(event) => onChange(event.target.checked)}
      />
      <span>{label}</span>
    </label>
  )
}
