// The teacher's faults and their impact, large enough for the back of the room. A “what if?” keeps room for them from its
// start, so that the drawing does not move under the pointer.
import { useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { newInterventions } from '../../../session/edits.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { capitalize } from '../../../text/grammar.ts'
import { ImpactCard } from '../../display/impact/ImpactCard.tsx'
import { useHasImpact } from '../../display/impact/impactStore.ts'
import { impactTexts } from '../../display/impact/texts.ts'
import { useInterventionDescriber } from '../../display/narration/useInterventionDescriber.ts'
import { takeStep } from '../../lab/impact/takeStep.ts'
import { useViolation } from '../../lab/impact/useViolation.ts'
import { useSideTitles } from '../../learn/walkthrough/StepSides.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './ProjectedImpact.module.css'
import { projectorTexts } from './texts.ts'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
  /** True if the drawing needs the whole width. */
  readonly isBelow: boolean
}

export function ProjectedImpact({ pattern, run, isBelow }: Props) {
  const texts = useTexts(projectorTexts)
  const { title } = useTexts(impactTexts)
  const isWhatIf = useSession(({ opening }) => opening.whatIf !== undefined)
  const past = useSession((session) => session.past)
  const hasImpact = useHasImpact()
  const violation = useViolation(pattern)
  const describe = useInterventionDescriber()
  // Of two runs, the impact is about the open one.
  const [runTitle] = useSideTitles(pattern)
  const headingId = useId()
  if (!hasImpact && !isWhatIf) return null
  const ownLines = newInterventions(openedRunOf(run, past), run)
  const latest = ownLines.at(-1)
  return (
    <section className={css.impact} data-below={isBelow} aria-labelledby={headingId}>
      <header>
        <h2 id={headingId}>{isWhatIf ? texts.whatIf : title}</h2>
        {latest && (
          <p>
            {capitalize(describe(latest))}
            {ownLines.length > 1 && ` ${texts.earlier(ownLines.length - 1)}`}
          </p>
        )}
        {hasImpact && runTitle && <p className={css.runTitle}>{runTitle}</p>}
      </header>
      {hasImpact ? (
        <ImpactCard layout="panel" violation={violation} onStep={(step) => takeStep(step, pattern)} />
      ) : (
        <p className={css.invitation}>{texts.invitation}</p>
      )}
    </section>
  )
}
