// The open situation: a picker, its description and one thing to try. The description goes once the run is edited.

import type { Pattern, ShowMe } from '../../../pattern-api/definePattern.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { suggestionOf } from '../../../session/suggestion.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { useIsQuestionInBand } from '../../display/narration/conclusionPlaces.ts'
import { showMe, useHasTriedSuggestion, useIsAsking, useIsAskingAgain } from '../../display/narration/handOver.ts'
import { narrationTexts } from '../../display/narration/texts.ts'
import { useHasCard } from '../../display/status/statusStore.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { hasChanges } from './hasChanges.ts'
import css from './Situation.module.css'
import { SituationPicker } from './SituationPicker.tsx'
import { situationTexts } from './texts.ts'

export function OpenSituation({ pattern }: { readonly pattern: Pattern }) {
  const texts = useTexts(situationTexts)
  const narration = useTexts(narrationTexts)
  const origin = useSession((session) => session.origin)
  const isInBand = useIsQuestionInBand()
  const isAsking = useIsAsking()
  const isAskingAgain = useIsAskingAgain()
  const hasTried = useHasTriedSuggestion()
  const suggestion = useSession((session) =>
    isAskingAgain ? session.origin?.situation.tryThis : suggestionOf(session),
  )
  const isChanged = useSession(hasChanges)
  const isDescribed = !useHasCard() && !isChanged
  const { situation, isEdited = false, shown } = origin ?? {}
  return (
    <section className={css.situation} aria-label={texts.situation} data-described={isDescribed}>
      {pattern.situations.length > 0 && <SituationPicker pattern={pattern} situation={situation} isEdited={isEdited} />}
      {isDescribed && <Paragraph says={(situation ?? pattern.card).summary} />}
      {suggestion && !isInBand && (
        <>
          <h2>{hasTried ? texts.tried : texts.tryThis}</h2>
          <Paragraph says={suggestion} isEmphasised={isAsking || isAskingAgain} />
        </>
      )}
      {(!isChanged || isAskingAgain) && !isInBand && situation?.showMe && (
        <button type="button" className={isAsking ? controls.primary : controls.button} onClick={showMe}>
          {narration.showMe}
        </button>
      )}
      {shown && !isInBand && <Answer {...shown} />}
    </section>
  )
}

/** The written answer, once the run has shown it. */
function Answer({ answer, answeredAtMs }: ShowMe) {
  const isDue = usePlayback(({ playheadUs }) => playheadUs >= answeredAtMs * US_PER_MS)
  return isDue && <Paragraph says={answer} isEmphasised />
}

function Paragraph({ says, isEmphasised = false }: { readonly says: LocalizedText; readonly isEmphasised?: boolean }) {
  const text = useText()
  return <p className={isEmphasised ? css.emphasised : undefined}>{keepUnitsWithNumbers(text(says))}</p>
}
