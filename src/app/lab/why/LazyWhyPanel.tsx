import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { closeWhy } from '../../display/why/whyActions.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'

const WhyPanel = lazyComponent(async () => (await import('./WhyPanel.tsx')).WhyPanel, closeWhy)

/** Shows the explanation of a violation, if one is open. */
export function LazyWhyPanel({ pattern }: { readonly pattern: Pattern }) {
  const claimId = useSession(({ why }) => why?.claim)
  return claimId !== undefined && <WhyPanel pattern={pattern} claimId={claimId} />
}
