// Palette commands that explain a violation, one per claim that has been violated by the time at the playhead.
import { headlines, playhead } from '../../../session/playback/playback.ts'
import { openWhy } from '../../display/why/whyActions.ts'
import type { Command, CommandContext } from '../../ui/commands/command.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'

export function whyCommands({ open }: CommandContext): readonly Command[] {
  if (useUiStore.getState().isRunExplained) return []
  return (open?.pattern.claims ?? [])
    .filter(({ id }) => headlines().some(({ claim, t }) => claim === id && t <= playhead()))
    .map(({ id, title }) => ({
      id: `why.${id}`,
      group: 'action',
      title: { en: 'Explain the violation', fr: 'Expliquer la violation' },
      category: title,
      keywords: 'why cause reason remedy pourquoi raison remède',
      icon: 'help',
      run: () => openWhy(id),
    }))
}
