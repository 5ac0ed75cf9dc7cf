// The status beside the headline, which opens the list of claims. It shows a violation, or else the impact of the run's
// faults, or else a count of the claims.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { useImpact } from '../../display/impact/impactStore.ts'
import { lookOf, nameOf } from '../../display/impact/statusLook.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { closeRightPanel, showRightTab } from '../../ui/state/panels.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './ClaimsChip.module.css'
import { useClaimTexts } from './useClaimTexts.ts'
import { summarizeVerdicts, useVerdicts } from './useVerdicts.ts'

const ICONS = { held: 'check', violated: 'cross', open: 'log' } as const

export function ClaimsChip({ pattern }: { readonly pattern: Pattern }) {
  const texts = useClaimTexts()
  const { language } = useMessages()
  const status = useImpact((report) => report.status)
  const compact = useCompact()
  const verdicts = useVerdicts(pattern)
  const isCovered = useSession(({ why }) => why !== null)
  const isListShown = useUiStore(
    ({ rightOpen, rightTab }) => !compact && !isCovered && rightOpen && rightTab === 'claims',
  )
  if (verdicts.length === 0) return null
  const { kind, count } = summarizeVerdicts(verdicts)
  const label = texts.chip[kind](count)
  const showsImpact = status !== null && status !== 'noFault' && status !== 'unknown' && kind !== 'violated'
  const impact = showsImpact ? { name: nameOf(status, language), ...lookOf(status) } : undefined
  return (
    <button
      type="button"
      className={css.chip}
      data-verdict={impact ? undefined : kind}
      data-tone={impact?.tone}
      aria-label={impact ? `${impact.name}, ${label}` : label}
      aria-expanded={isListShown}
      onClick={() => (isListShown ? closeRightPanel() : showRightTab('claims'))}
    >
      <Icon name={impact?.icon ?? ICONS[kind]} size={14} />
      <span className={css.label}>{impact?.name ?? label}</span>
      {!impact && <span className={css.count}>{count}</span>}
    </button>
  )
}
