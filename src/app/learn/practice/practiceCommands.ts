import { practiceCards } from '../../../practice/cards.ts'
import { practiceLink } from '../../../runs/links/lessonLink.ts'
import type { Command, CommandContext } from '../../ui/commands/command.ts'

const PRACTICE_WORDS = `practice practise exam quiz revision revise worksheet moodle questions by hand
  entraînement examen réviser fiche à la main`

export function practiceCommands({ catalogue }: CommandContext): readonly Command[] {
  return practiceCards.map(({ id, pattern, title }) => {
    const category = catalogue.find((card) => card.id === pattern)?.title
    return {
      id: `practice.${id}`,
      group: 'practice',
      title,
      keywords: `${PRACTICE_WORDS} ${category?.en ?? ''} ${category?.fr ?? ''}`,
      ...(category && { category }),
      icon: 'edit',
      run: () => location.assign(practiceLink(pattern, id)),
    }
  })
}
