import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { impactTexts } from '../../display/impact/texts.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useClaimTexts } from '../claims/useClaimTexts.ts'
import { useVerdicts } from '../claims/useVerdicts.ts'

/** Counts the claims that are violated at the playhead and names the first, or returns undefined if there is none. */
export function useViolation(pattern: Pattern): string | undefined {
  const { chip } = useClaimTexts()
  const { violation } = useTexts(impactTexts)
  const text = useText()
  const violated = useVerdicts(pattern).filter(({ status }) => status.kind === 'violated')
  const [first] = violated.sort((a, b) => a.status.since - b.status.since)
  return first && violation(chip.violated(violated.length), violated.length, text(first.claim.title))
}
