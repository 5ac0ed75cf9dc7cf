// The text of a field while it is typed. It is applied on Enter or on leaving the field, and stays there if it is refused.
import { type ChangeEvent, type KeyboardEvent, useEffect, useRef, useState } from 'react'
import type { Refusal } from './Row.tsx'

export function useDraft(value: string, apply: (text: string) => Refusal) {
  const ref = useRef<HTMLInputElement>(null)
  const [draft, setDraft] = useState<{ readonly base: string; readonly text: string; readonly why: Refusal } | null>(
    null,
  )
  // The value has been changed from elsewhere, for example by Undo.
  if (draft && draft.base !== value) setDraft(null)

  const commit = () => {
    if (!draft) return
    const why = apply(draft.text.trim())
    setDraft(why && { ...draft, why })
  }
  // A press on the canvas, or a tap on a button, can remove the field without ever blurring it.
  useEffect(() => {
    if (!draft) return
    const commitOutside = ({ target }: PointerEvent) => target !== ref.current && commit()
    addEventListener('pointerdown', commitOutside, true)
    return () => removeEventListener('pointerdown', commitOutside, true)
  })

  const why = draft?.why ?? null
  const input = {
    ref,
    type: 'text',
    autoComplete: 'off',
    value: draft?.text ?? value,
    'aria-invalid': why !== null,
    onChange: (event: ChangeEvent<HTMLInputElement>) => setDraft({ base: value, text: event.target.value, why: null }),
    onBlur: commit,
    onKeyDown(event: KeyboardEvent) {
      if (event.key === 'Enter' && !event.nativeEvent.isComposing) commit()
      if (event.key !== 'Escape' || !draft) return
      event.preventDefault()
      event.stopPropagation()
      setDraft(null)
    },
  }
  return { input, why, discard: () => setDraft(null) }
}
