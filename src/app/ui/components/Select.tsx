// A drop-down menu whose choice wraps, where the browser's own would cut it off.
import { Icon } from '../../../view/icons.tsx'
import controls from './controls.module.css'
import css from './Select.module.css'

interface Props {
  readonly id: string
  readonly describedBy?: string
  readonly value: string
  /** What it shows while it is closed. Default: the title of its choice. */
  readonly shownTitle?: string
  readonly choices: readonly { readonly value: string; readonly title: string }[]
  onChange(value: string): void
}

export function Select({ id, describedBy, value, shownTitle, choices, onChange }: Props) {
  return (
    <div className={`${controls.select} ${css.select}`}>
      <span aria-hidden="true">{shownTitle ?? choices.find((choice) => choice.value === value)?.title}</span>
      <Icon name="chevronDown" size={14} />
      <select id={id} aria-describedby={describedBy} value={value} onChange={({ target }) => onChange(target.value)}>
        {choices.map((choice) => (
          <option key={choice.value} value={choice.value}>
            {choice.title}
          </option>
        ))}
      </select>
    </div>
  )
}
