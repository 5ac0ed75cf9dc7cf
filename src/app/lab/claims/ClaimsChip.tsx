// Sums up the claims at the playhead in one chip, which opens their list. It turns red when a claim is violated.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { closeRightPanel, showRightTab } from '../../ui/state/panels.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './ClaimsChip.module.css'
import { useClaimTexts } from './useClaimTexts.ts'
import { summarizeVerdicts, useVerdicts } from './useVerdicts.ts'

const ICONS = { held: 'check', violated: 'cross', open: 'log' } as const

export function ClaimsChip({ pattern }: { readonly pattern: Pattern }) {
  const texts = useClaimTexts()
  const compact = useCompact()
  const verdicts = useVerdicts(pattern)
  const isCovered = useSession(({ why }) => why !== null)
  const isListShown = useUiStore(
    ({ rightOpen, rightTab }) => !compact && !isCovered && rightOpen && rightTab === 'claims',
  )
  if (verdicts.length === 0) return null
  const { kind, count } = summarizeVerdicts(verdicts)
  const label = texts.chip[kind](count)
  return (
    <button
      type="button"
      className={css.chip}
      data-verdict={kind}
      aria-label={label}
      aria-expanded={isListShown}
      onClick={() => (isListShown ? closeRightPanel() : showRightTab('claims'))}
    >
      <Icon name={ICONS[kind]} size={14} />
      <span className={css.label}>{label}</span>
      <span className={css.count}>{count}</span>
    </button>
  )
}
