// The mark of the user's own request. It has the halo of that request's messages.
import type { CSSProperties, ReactNode } from 'react'
import type { Mark } from '../../../pattern-api/status.ts'
import { Icon, type IconName } from '../../icons.tsx'
import styles from './RequestMark.module.css'

/** `sent` is a success that says nothing of what became of the request. */
export type OwnMark = Mark | 'sent'

const ICONS: Readonly<Record<OwnMark, IconName>> = {
  waiting: 'more',
  sent: 'arrowRight',
  succeeded: 'check',
  partial: 'minus',
  failed: 'cross',
  unknown: 'cross',
  refused: 'minus',
}

/** `at` puts its centre there, in its positioned parent. */
export function RequestMark({ mark, at }: { readonly mark: OwnMark; readonly at?: CSSProperties }): ReactNode {
  return (
    <span className={styles.mark} data-own-mark={mark} data-placed={at !== undefined} style={at}>
      <Icon name={ICONS[mark]} />
    </span>
  )
}
