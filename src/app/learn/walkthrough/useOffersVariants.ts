import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { useWhatIf } from './whatIf.ts'

/** True in a “what if?” of a pattern with several variants, unless its step already shows two of them side by side. */
export function useOffersVariants({ variants }: Pattern): boolean {
  const comparesVariants = useSession(({ comparison }) => comparison?.variant !== undefined)
  return useWhatIf() !== undefined && variants.length > 1 && !comparesVariants
}
