// The cards of the designer's home: templates, saved designs, challenges and outages.
import { type ReactNode, useId } from 'react'
import type { DesignDocument } from '../../../sim/run.ts'
import css from './DesignCard.module.css'
import { DesignThumbnail } from './DesignThumbnail.tsx'

interface SectionProps {
  readonly title: string
  /** Shown beside the title. */
  readonly aside?: ReactNode
  /** On a wide screen. */
  readonly columns?: 3 | 4
  /** The `DesignCard`s. */
  readonly children: ReactNode
}

export function CardSection({ title, aside, columns = 4, children }: SectionProps) {
  const titleId = useId()
  return (
    <section aria-labelledby={titleId}>
      <div className={css.heading}>
        <h2 id={titleId}>{title}</h2>
        {aside}
      </div>
      <ul className={css.cards} data-columns={columns}>
        {children}
      </ul>
    </section>
  )
}

type CardProps = {
  readonly design: DesignDocument
  readonly title: string
  readonly subtitle: string
  /** Shown in a corner, such as a tick or buttons. */
  readonly children?: ReactNode
} & ({ readonly href: string; readonly onClick?: never } | { readonly href?: never; onClick(): void })

export function DesignCard({ design, title, subtitle, children, href, onClick }: CardProps) {
  const content = (
    <>
      <DesignThumbnail document={design} />
      <strong>{title}</strong> <span>{subtitle}</span>
    </>
  )
  return (
    <li className={css.item}>
      {href ? (
        <a className={css.card} href={href}>
          {content}
        </a>
      ) : (
        <button type="button" className={css.card} onClick={onClick}>
          {content}
        </button>
      )}
      {children && <div className={css.corner}>{children}</div>}
    </li>
  )
}
