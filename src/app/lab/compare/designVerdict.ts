// Sums up two designs by the objectives that they miss over the whole run, since the better design often looks worse for
// a moment. It gives no figure, so that all those on screen are the playhead's.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Claim } from '../../../sim/claim.ts'
import { claimStatusOf } from '../../../sim/replay/claimStatus.ts'
import type { SideNames } from '../../display/narration/comparedFields.ts'
import type { Messages } from '../../ui/i18n/allTexts.ts'
import type { SideData } from './differences.ts'
import { differenceTexts } from './differenceTexts.ts'
import { compareViolations, isUntested } from './sharedClaims.ts'

export interface DesignVerdict {
  readonly sentence: string
  /** True if both designs miss the same objectives. */
  readonly isDraw: boolean
}

/** Takes both runs at their end. Returns null if they miss none of the objectives that both have tested. */
export function judgeDesigns(
  { open, twin }: { readonly open: SideData; readonly twin: SideData },
  names: SideNames,
  pattern: Pattern,
  { language }: Messages,
): DesignVerdict | null {
  const texts = differenceTexts[language]
  const isTested = ({ id }: Claim) => ![open, twin].some(({ snapshot }) => isUntested(claimStatusOf(snapshot, id)))
  const titlesOf = (claims: readonly Claim[]) => claims.filter(isTested).map(({ title }) => title[language])
  const missedBy = (name: string, titles: readonly string[]) =>
    titles.length > 0 ? [texts.missedByOne(name, texts.objectives(titles))] : []
  const { fixed, broken, kept } = compareViolations(open, twin, pattern)
  const clauses = [...missedBy(names.open, titlesOf(fixed)), ...missedBy(names.twin, titlesOf(broken))]
  if (clauses.length > 0) return { sentence: texts.sentence(texts.wholeRun, clauses), isDraw: false }
  return kept.length > 0 ? { sentence: texts.missedByBoth(texts.objectives(titlesOf(kept))), isDraw: true } : null
}
