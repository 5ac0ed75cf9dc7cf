import type { Term } from '../../../pattern-api/term.ts'
import { GLOSSARY_LINK } from '../../../session/navigation/router.ts'
import type { Command } from '../../ui/commands/command.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { termHeading } from './termHeading.ts'
import { termLink } from './termLinks.ts'
import { glossaryTexts } from './texts.ts'

export function glossaryCommands(): readonly Command[] {
  return [
    {
      id: 'page.glossary',
      group: 'action',
      title: toLocalizedText(({ language }) => glossaryTexts[language].openGlossary),
      keywords: 'terms definitions vocabulary dictionary termes vocabulaire lexique dictionnaire',
      icon: 'document',
      suggested: true,
      run: () => location.assign(GLOSSARY_LINK),
    },
  ]
}

export function termCommand(term: Term): Command {
  return {
    id: `term.${term.id}`,
    group: 'term',
    title: toLocalizedText(({ language }) => termHeading(term, language)),
    synonyms: term.forms ?? [],
    relatedId: `pattern.${term.example.pattern}`,
    detail: term.definition,
    icon: 'info',
    run: () => location.assign(termLink(term)),
  }
}
