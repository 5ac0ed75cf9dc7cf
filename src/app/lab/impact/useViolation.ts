import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useClaimTexts } from '../claims/useClaimTexts.ts'
import { summarizeVerdicts, useVerdicts } from '../claims/useVerdicts.ts'

/** Says how many claims are violated at the playhead, or returns undefined if none is. */
export function useViolation(pattern: Pattern): string | undefined {
  const texts = useClaimTexts()
  const { kind, count } = summarizeVerdicts(useVerdicts(pattern))
  return kind === 'violated' ? texts.chip.violated(count) : undefined
}
