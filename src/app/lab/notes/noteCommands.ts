import { type Command, type CommandContext, untranslated } from '../../ui/commands/command.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { startNewNote } from './startNewNote.ts'

export function noteCommands({ open }: CommandContext): readonly Command[] {
  if (!open) return []
  return [
    {
      id: 'notes.add',
      group: 'action',
      title: toLocalizedText(({ notes }) => notes.add),
      keywords: 'new comment annotation teacher question nouvelle commentaire enseignant',
      shortcut: untranslated('N'),
      icon: 'note',
      run: startNewNote,
    },
  ]
}
