// The teacher's faults and their impact, large enough for the back of the room. A “what if?” keeps room for them from its
// start, so that the drawing does not move under the pointer.
import { useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import type { Language } from '../../../text/localizedText.ts'
import { useSideNames } from '../../display/comparison/useSideNames.ts'
import { ImpactCard } from '../../display/impact/ImpactCard.tsx'
import { useHasImpact, useImpact } from '../../display/impact/impactStore.ts'
import type { ImpactReport } from '../../display/impact/report.ts'
import { impactTexts } from '../../display/impact/texts.ts'
import { takeStep } from '../../lab/impact/takeStep.ts'
import { useOwnLines } from '../../lab/impact/useOwnLines.ts'
import { useViolation } from '../../lab/impact/useViolation.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import css from './ProjectedImpact.module.css'
import { shrinkBeyond } from './shrinkBeyond.ts'

interface Props {
  readonly pattern: Pattern
  /** True if the drawing needs the whole width. */
  readonly isBelow: boolean
}

/** How many characters fit in the card at full size. */
const CAPACITY = { beside: 250, below: 330 }
/** About one line beside the drawing. */
const LINE = 25

export function ProjectedImpact({ pattern, isBelow }: Props) {
  const m = useMessages()
  const { title, invitation, about } = useTexts(impactTexts)
  const isWhatIf = useSession(({ opening }) => opening.whatIf !== undefined)
  const hasImpact = useHasImpact()
  const violation = useViolation(pattern)
  const length = useImpact((report) => lengthOf(report, m.language, violation !== undefined))
  const runTitle = useSideNames().open
  const headingId = useId()
  const ownLines = useOwnLines(pattern)
  if (!hasImpact && !isWhatIf) return null
  return (
    <section className={css.impact} data-below={isBelow} aria-labelledby={headingId}>
      <header>
        <h2 id={headingId}>{isWhatIf ? m.walkthrough.whatIf : title}</h2>
        {ownLines && <p>{ownLines}</p>}
        {hasImpact && runTitle && <p className={css.runTitle}>{about(runTitle)}</p>}
      </header>
      {hasImpact ? (
        <div className={css.card} style={shrinkBeyond(CAPACITY[isBelow ? 'below' : 'beside'], length)}>
          <ImpactCard layout="panel" violation={violation} onStep={(step) => takeStep(step, pattern)} />
        </div>
      ) : (
        <p className={css.invitation}>{invitation}</p>
      )}
    </section>
  )
}

/** Counts whole pairs of lines, so that the size of the text does not follow every change in its figures. */
function lengthOf({ impact, step }: ImpactReport, language: Language, isViolated: boolean): number {
  const characters = [impact?.what, impact?.why, step?.says].map((text) => text?.[language] ?? '').join('').length
  const otherLines = (step ? 1 : 0) + (isViolated ? 2 : 0) + (impact?.isTooEarly ? 2 : 0)
  return Math.ceil((characters / LINE + otherLines) / 2) * 2 * LINE
}
