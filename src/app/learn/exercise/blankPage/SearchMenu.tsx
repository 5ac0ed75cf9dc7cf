// Opens the fault search on one of the workload's claims.
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { claimAppliesTo } from '../../../../sim/assumptions.ts'
import { useMessages, useText, useTexts } from '../../../ui/i18n/messages.ts'
import type { MenuItem } from '../../../ui/menu/Menu.tsx'
import { MenuButton } from '../../../ui/menu/MenuButton.tsx'
import { openSearch } from '../../../ui/state/uiStore.ts'
import { blankPageTexts } from './texts.ts'

export function SearchMenu({ pattern, variant }: { readonly pattern: Pattern; readonly variant: string }) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(blankPageTexts)
  const items = pattern.claims
    .filter((claim) => claimAppliesTo(claim, variant))
    .map(({ id, title }): MenuItem => ({ icon: 'search', title: text(title), onSelect: () => openSearch(id) }))
  return (
    <MenuButton menuTitle={texts.whichClaim} items={items}>
      {m.claims.searchForViolation}
    </MenuButton>
  )
}
