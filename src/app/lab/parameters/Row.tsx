// One compact row of settings. Its help appears while it has the focus, and a screen reader always has it.
import { type ReactNode, useRef } from 'react'
import { create } from 'zustand'
import css from './Parameters.module.css'

/** The `id` of the row that had the focus last. It keeps its help until another has, so that a click elsewhere moves nothing. */
const useOpenRow = create<string | null>()(() => null)

interface Props {
  /** That of the control. The help's is `${id}-help`. */
  readonly id: string
  readonly kind: 'number' | 'switch' | 'choice'
  readonly title: ReactNode
  /** It follows the title. */
  readonly reset?: ReactNode
  readonly control: ReactNode
  readonly help: ReactNode
  /** It is shown with the help. */
  readonly action?: ReactNode
  /** Shows the help even without the focus. */
  readonly isOpen?: boolean
  /** It is always shown, between the control and the help. */
  readonly children?: ReactNode
}

export function Row({ id, kind, title, reset, control, help, action, isOpen = false, children }: Props) {
  const hadFocus = useOpenRow((open) => open === id)
  const isPressed = useRef(false)
  const open = () => useOpenRow.setState(id)
  return (
    <div
      className={css.row}
      data-kind={kind}
      // Closing another row moves this one, so it waits for the end of a click or a drag.
      onPointerDownCapture={() => {
        isPressed.current = true
      }}
      onFocusCapture={() => isPressed.current || open()}
      onClickCapture={open}
      onBlurCapture={({ currentTarget, relatedTarget }) => {
        if (!currentTarget.contains(relatedTarget)) isPressed.current = false
      }}
    >
      <div className={css.header}>
        <label htmlFor={id}>{title}</label>
        {reset}
      </div>
      {control}
      {children}
      <div hidden={!isOpen && !hadFocus}>
        <p id={`${id}-help`} className={css.help}>
          {help}
        </p>
        {action}
      </div>
    </div>
  )
}
