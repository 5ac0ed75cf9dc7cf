// Tells a student and their teacher what an attempt at a challenge added, and what that led to.
import type { Challenge } from '../pattern-api/challenge.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { isFaultIn } from '../pattern-api/faultActions.ts'
import { challengeRun } from '../pattern-api/initialRuns.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import type { Status } from '../pattern-api/status.ts'
import { changedSettings, subtractInterventions } from '../runs/judging/challengeRules.ts'
import { categoryOf } from '../sim/interventionCategory.ts'
import { describeInterventionWithTime } from '../sim/interventions/wording/describe.ts'
import { createWording } from '../sim/interventions/wording/wording.ts'
import type { Run } from '../sim/run.ts'
import type { Language, LocalizedText } from '../text/localizedText.ts'
import { joinSentences } from '../text/sentences.ts'
import { LEVEL_NAMES } from './status/levelNames.ts'

/** An attempt that breaks the rules may have any number of lines. */
const LISTED_MAX = 6

const TEXTS = {
  en: { faults: 'Faults:', actions: 'Actions:', settings: 'Settings:', separator: '; ' },
  fr: { faults: 'Pannes\u202f:', actions: 'Actions\u202f:', settings: 'Réglages\u202f:', separator: '\u202f; ' },
}

/**
 * Describes an attempt's faults and their result. `status` is that of the instant when the attempt failed, with its
 * mentions resolved. Null if nothing was added.
 */
export function describeAttempt(
  challenge: Challenge,
  pattern: Pattern,
  run: Run,
  status: Status | null,
): LocalizedText | null {
  const added = subtractInterventions(run.interventions, challengeRun(pattern, challenge).interventions)
  const settings = challenge.limits.settings ? changedSettings(challenge, pattern, run) : []
  if (added.length + settings.length === 0) return null
  const topology = pattern.topology(resolveSettings(pattern, run.variant, run.parameters), run.variant, run.seed)
  const areFaults = added.every((line) => isFaultIn(pattern, line) || categoryOf(line) === 'repair')
  function list(language: Language): string {
    const texts = TEXTS[language]
    const wording = createWording(pattern, topology, language)
    const items = [...settings, ...added.map((line) => describeInterventionWithTime(line, wording))]
    const label = settings.length > 0 ? texts.settings : areFaults ? texts.faults : texts.actions
    return `${label} ${items.slice(0, LISTED_MAX).join(texts.separator)}${items.length > LISTED_MAX ? '…' : '.'}`
  }
  return joinSentences([{ en: list('en'), fr: list('fr') }, status && describeStatus(status)])
}

function describeStatus({ level, says }: Status): LocalizedText {
  const [en, fr] = (['en', 'fr'] as const).map((language) =>
    level ? ` (${LEVEL_NAMES[level][language].toLowerCase()})` : '',
  )
  return { en: `Final status${en}: ${says.en}`, fr: `État final${fr}\u202f: ${says.fr}` }
}
