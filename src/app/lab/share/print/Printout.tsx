// Content that is hidden on screen, and that replaces the whole page in print for as long as it is mounted.
import { type CSSProperties, type ReactNode, useEffect } from 'react'
import { createPortal } from 'react-dom'
import css from './Printout.module.css'

interface Props {
  /** The document's title while it prints. Browsers name the PDF file after it. */
  readonly title: string
  /** A CSS `@page` rule, which sets the paper size and the margins. */
  readonly pageRule?: string
  /** For content that measures itself. It is laid out at this width, in pixels, while it is hidden. */
  readonly measuredWidth?: number
  readonly children: ReactNode
}

export function Printout({ title, pageRule, measuredWidth, children }: Props) {
  useEffect(() => {
    const pageTitle = document.title
    document.title = title
    return () => {
      // The app may have set a newer title in the meantime.
      if (document.title === title) document.title = pageTitle
    }
  }, [title])
  return createPortal(
    <div
      className={css.printout}
      data-theme="light"
      data-measured={measuredWidth !== undefined}
      style={{ '--measured-width': `${measuredWidth ?? 0}px` } as CSSProperties}
    >
      {pageRule && <style>{pageRule}</style>}
      {children}
    </div>,
    document.body,
  )
}
