// The open situation: a picker, its description and one thing to try. The texts stay after an edit, unless the run has
// faults, whose impact then describes it better.
import { useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { situationOf } from '../../../runs/situationOf.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { useHasImpact } from '../../display/impact/impactStore.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { findOriginalSituation } from './originalSituation.ts'
import css from './Situation.module.css'
import { SituationPicker } from './SituationPicker.tsx'
import { situationTexts } from './texts.ts'

export function OpenSituation({ pattern, run }: { readonly pattern: Pattern; readonly run: Run }) {
  const text = useText()
  const texts = useTexts(situationTexts)
  const past = useSession((session) => session.past)
  const hasImpact = useHasImpact()
  const exact = useMemo(() => situationOf(run, pattern), [run, pattern])
  const situation = useMemo(() => exact ?? findOriginalSituation(past, pattern), [exact, past, pattern])
  return (
    <section className={css.situation} aria-label={texts.situation}>
      {pattern.situations.length > 0 && (
        <SituationPicker pattern={pattern} situation={situation} isEdited={situation !== exact} />
      )}
      {!hasImpact && <p>{keepUnitsWithNumbers(text((situation ?? pattern.card).summary))}</p>}
      {!hasImpact && situation?.tryThis && (
        <>
          <h2>{texts.tryThis}</h2>
          <p>{keepUnitsWithNumbers(text(situation.tryThis))}</p>
        </>
      )}
    </section>
  )
}
