// A native modal dialog. It traps the focus, closes on Escape or a backdrop click, and then restores the focus. On
// small screens it is a bottom sheet.
import { type MouseEvent, type ReactNode, type SyntheticEvent, useId, useLayoutEffect, useRef } from 'react'
import { IconButton } from '../components/IconButton.tsx'
import { useMessages } from '../i18n/messages.ts'
import { Notices } from '../notices/Notices.tsx'
import css from './Dialog.module.css'

interface Props {
  readonly title: string
  /** Replaces the visible title, for example with a search field. Screen readers still announce `title`. */
  readonly header?: ReactNode
  /** Use `narrow` for little content and `full` for a diagram. With `window`, the content fills the whole window. */
  readonly width?: 'narrow' | 'medium' | 'wide' | 'full' | 'window'
  /** Keeps the stage visible on small screens, for dialogs whose changes appear there. */
  readonly showsStage?: boolean
  readonly children: ReactNode
  onClose(): void
}

export function Dialog({ title, width = 'medium', header, showsStage = false, children, onClose }: Props) {
  const m = useMessages()
  const dialog = useRef<HTMLDialogElement>(null)
  const isPressedInside = useRef(false)
  const headingId = useId()

  useLayoutEffect(() => {
    const element = dialog.current
    element?.showModal()
    // Focuses the element marked with `data-first-focus`, or else the heading. By default the browser would focus the
    // close button.
    const initialFocus = element?.querySelector<HTMLElement>('[data-first-focus]')
    ;(initialFocus ?? element?.querySelector('h2'))?.focus()
    return () => element?.close()
  }, [])

  // `onClose` cannot wait for the close event, which comes later: it would dismiss a notice raised in between. A
  // field that still has the focus loses it first, so that it commits its text.
  const close = () => {
    dialog.current?.querySelector<HTMLElement>('input:focus')?.blur()
    dialog.current?.close()
    onClose()
  }
  // Calls `onClose` only if this dialog is still mounted and is closed. The close event is asynchronous, and after
  // unmounting `onClose` would close the next dialog instead.
  const handleClose = () => {
    if (dialog.current?.open === false) onClose()
  }
  // Handles Escape immediately. The close event comes slightly later, and a key pressed in between would be lost.
  const handleCancel = (event: SyntheticEvent) => {
    if (event.target !== dialog.current) return
    event.preventDefault()
    close()
  }
  // The content fills the dialog, so the dialog element itself stands for the backdrop. It also gets the click that ends a
  // drag from the content to the backdrop, as when text is selected.
  const rememberPress = (event: MouseEvent) => {
    isPressedInside.current = event.target !== dialog.current
  }
  const closeOnBackdropClick = (event: MouseEvent) => {
    if (event.target === dialog.current && !isPressedInside.current) close()
  }
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape already closes a native dialog
    <dialog
      ref={dialog}
      className={css.dialog}
      data-width={width}
      data-custom-header={header !== undefined}
      data-shows-stage={showsStage || undefined}
      aria-labelledby={headingId}
      onClose={handleClose}
      onCancel={handleCancel}
      onPointerDownCapture={rememberPress}
      onClick={closeOnBackdropClick}
    >
      <div className={css.content}>
        <header className={css.header}>
          <h2 id={headingId} className={header === undefined ? undefined : 'visually-hidden'} tabIndex={-1}>
            {title}
          </h2>
          {header}
          <IconButton icon="close" title={m.close} onClick={close} />
        </header>
        <div className={css.body}>
          {/* A modal dialog makes the rest of the page inert, so notices are also rendered inside it. */}
          <Notices isInDialog />
          {children}
        </div>
      </div>
    </dialog>
  )
}
