// Writes the address of a new issue about a run. The user reads and completes it before anything is posted.
import type { Language } from '../../../text/localizedText.ts'
import { projectTexts } from './projectTexts.ts'

/** GitHub refuses an address of more than about 8,000 characters, and a login makes it longer. */
const MAX_LENGTH = 4000

export function reportUrl(repository: string, link: string, language: Language): string {
  const { question, attachRun } = projectTexts[language]
  const withRun = (run: string) =>
    `${repository}/issues/new?${new URLSearchParams({ body: `${question}\n\n\n${run}` })}`
  return withRun(link).length <= MAX_LENGTH ? withRun(link) : withRun(attachRun)
}
