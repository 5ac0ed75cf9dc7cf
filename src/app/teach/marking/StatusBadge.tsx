import { isJudged, type LinkResult, statusLabel } from '../../../marking/linkResult.ts'
import { Icon } from '../../../view/icons.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './Results.module.css'

const ICONS = { solved: 'check', failed: 'cross', unjudged: 'warning', missing: 'minus' } as const

export function StatusBadge({ result }: { readonly result: LinkResult }) {
  const { language } = useMessages()
  const outcome = outcomeOf(result)
  return (
    <span className={css.badge} data-outcome={outcome}>
      <Icon name={ICONS[outcome]} size={14} />
      <span>{statusLabel(result, language)}</span>
    </span>
  )
}

function outcomeOf(result: LinkResult): keyof typeof ICONS {
  if (result.solved.length > 0) return 'solved'
  if (result.status === 'missing') return 'missing'
  return isJudged(result) ? 'failed' : 'unjudged'
}
