// The plan editor's fields. They report each valid value as it is typed. An invalid one, such as an empty title, is
// shown while the field has the focus but is never saved.
import { useState } from 'react'
import { PLAN_LIMITS, untranslated } from '../../../runs/plans/plan.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './PlanEditor.module.css'
import { planTexts } from './texts.ts'

/** `commit` receives the trimmed text, and returns false if it is invalid. */
function useDraft(saved: string, commit: (text: string) => boolean) {
  const [draft, setDraft] = useState<{ readonly text: string; readonly isValid: boolean } | null>(null)
  return {
    value: draft?.text ?? saved,
    'aria-invalid': draft?.isValid === false,
    onChange: ({ target: { value } }: { readonly target: { readonly value: string } }) =>
      setDraft({ text: value, isValid: commit(value.trim()) }),
    onBlur: () => setDraft(null),
  }
}

interface TextFieldProps {
  readonly field: 'title' | 'instructions'
  readonly label: string
  readonly isLabelHidden?: boolean
  readonly value: LocalizedText
  onChange(value: LocalizedText): void
}

export function RequiredTextField({ field, label, isLabelHidden = false, value, onChange }: TextFieldProps) {
  const draft = useDraft(useText()(value), (text) => {
    if (text !== '') onChange(untranslated(text))
    return text !== ''
  })
  const Control = field === 'title' ? 'input' : 'textarea'
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: `Control` is an input or a text area
    <label className={css.field}>
      <span className={isLabelHidden ? 'visually-hidden' : undefined}>{label}</span>
      <Control className={controls.field} maxLength={PLAN_LIMITS[field]} {...draft} />
    </label>
  )
}

interface OptionalTextFieldProps {
  readonly field: 'objectives' | 'notes' | 'slide'
  readonly value: LocalizedText | undefined
  onChange(value: LocalizedText | undefined): void
}

export function OptionalTextField({ field, value, onChange }: OptionalTextFieldProps) {
  const texts = useTexts(planTexts)
  const draft = useDraft(useText()(value ?? untranslated('')), (text) => {
    onChange(text === '' ? undefined : untranslated(text))
    return true
  })
  return (
    <label className={css.field}>
      <span>{texts[field]}</span>
      <textarea className={controls.field} maxLength={PLAN_LIMITS[field]} {...draft} />
    </label>
  )
}

export function MinutesField({ value, onChange }: { readonly value: number; onChange(minutes: number): void }) {
  const texts = useTexts(planTexts)
  const draft = useDraft(String(value), (text) => {
    const minutes = Number(text)
    const isValid = Number.isInteger(minutes) && minutes >= 1 && minutes <= PLAN_LIMITS.minutes
    if (isValid) onChange(minutes)
    return isValid
  })
  return (
    <span className={css.minutes}>
      <input
        type="number"
        className={controls.field}
        aria-label={texts.minutes}
        min={1}
        max={PLAN_LIMITS.minutes}
        {...draft}
      />
      <span aria-hidden>{texts.minutesUnit}</span>
    </span>
  )
}
