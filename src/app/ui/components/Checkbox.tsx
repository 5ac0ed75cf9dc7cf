interface Props {
  readonly label: string
  readonly isChecked: boolean
  readonly isDisabled?: boolean
  readonly className?: string | undefined
  onChange(isChecked: boolean): void
}

export function Checkbox({ label, isChecked, isDisabled, className, onChange }: Props) {
  return (
    <label className={className}>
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
