import { LEVEL_NAMES } from '../../../impact/status/levelNames.ts'
import type { Level, Status } from '../../../pattern-api/status.ts'
import type { Language } from '../../../text/localizedText.ts'
import { joinSentences, withLeadIn } from '../../../text/sentences.ts'
import { statusTexts } from './texts.ts'

/** The violations at the playhead. */
export interface ShownViolation {
  /** Counts them, and names the first with its time. */
  readonly says: string
  /** True once every fault has ended, the last of them after the latest violation. */
  readonly isRepaired: boolean
  /** True once the faults that had degraded or stopped the system have ended, even if a violation came later. */
  readonly isOutageOver: boolean
}

/** The level to name. Beside a violation, nothing may suggest that all is well. */
export function shownLevel({ level }: Status, isViolated: boolean): Level | null {
  return isViolated && level === 'working' ? null : level
}

/** The card's level and its name. Unlike a clip, the card says that a system works again after its repair. */
export function cardLevel(
  status: Status,
  violation: ShownViolation | undefined,
  language: Language,
): { readonly level: Level; readonly name: string } | null {
  if (violation?.isRepaired && status.level === 'working')
    return { level: 'working', name: statusTexts[language].workingAgain }
  const level = shownLevel(status, violation !== undefined)
  return level && { level, name: LEVEL_NAMES[level][language] }
}

const NOW = { en: 'Now', fr: 'Maintenant' }
const WORKS_AGAIN = { en: 'The system works again.', fr: 'Le système fonctionne de nouveau.' }

/** The card's sentence. Right under a violation, with no level between them, a healthy one would read like its reason. */
export function cardSentence(status: Status, violation: ShownViolation | undefined, language: Language): string {
  const isLevelHidden = status.level === 'working' && violation !== undefined && !violation.isRepaired
  if (!isLevelHidden) return status.says[language]
  return withLeadIn(NOW, joinSentences([violation.isOutageOver && WORKS_AGAIN, status.says]))[language]
}
