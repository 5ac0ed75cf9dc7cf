import { Icon } from '../../../view/icons.tsx'
import type { CellStatus } from './cells.ts'
import css from './WeakPoints.module.css'

const ICONS = {
  held: 'check',
  violated: 'cross',
  untested: 'minus',
  stopped: 'warning',
  unfinished: 'warning',
  declining: 'warning',
  pending: 'more',
} as const

export function StatusIcon({ status }: { readonly status: CellStatus }) {
  return (
    <span className={css.icon} data-status={status}>
      {status === 'same' ? '=' : <Icon name={ICONS[status]} size={16} />}
    </span>
  )
}
