import type { ReactNode } from 'react'
import type { Refusal } from './fields/Row.tsx'
import { SwitchField } from './fields/SwitchField.tsx'
import { LessonLink } from './LessonNote.tsx'
import css from './Settings.module.css'

interface Props {
  readonly title: string
  readonly lesson: string
  /** A tooltip while it is off, and a line of text while it is on. */
  readonly help?: string
  readonly isOn: boolean
  readonly isLocked?: boolean
  readonly children?: ReactNode
  onSwitch(isOn: boolean): Refusal
}

/** A protection that can be switched on, with a link to its lesson. Its fields show while it is on. */
export function PolicySwitch({ title, lesson, help, isOn, isLocked, onSwitch, children }: Props) {
  return (
    <fieldset className={css.policy} aria-label={title}>
      <SwitchField
        label={title}
        help={isOn ? undefined : help}
        mark={<LessonLink subject={title} lesson={lesson} />}
        value={isOn}
        isLocked={isLocked}
        onChange={onSwitch}
      />
      {isOn && help && <p className={css.note}>{help}</p>}
      {isOn && children}
    </fieldset>
  )
}
