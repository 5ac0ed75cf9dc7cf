// Palette commands that search for a counterexample, one per claim of the open run.
import { claimAppliesTo } from '../../../sim/assumptions.ts'
import type { Command, CommandContext } from '../../ui/commands/command.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { openSearch } from '../../ui/state/uiStore.ts'

export function searchCommands({ open }: CommandContext): readonly Command[] {
  // The search would solve a challenge for the learner.
  if (!open || open.run.challenge !== undefined) return []
  return open.pattern.claims
    .filter((claim) => claimAppliesTo(claim, open.run.variant))
    .map(({ id, title }) => ({
      id: `search.${id}`,
      group: 'action',
      title: toLocalizedText(({ claims }) => claims.searchForViolation),
      category: title,
      keywords:
        'search find faults violation explore shrink counterexample chercher recherche trouver pannes explorer casser rompre contre-exemple',
      icon: 'search',
      run: () => openSearch(id),
    }))
}
