// Keeps a situation's question in view once the user has started on it, on a screen without the side panel.
import { useMemo } from 'react'
import { useSession } from '../../../session/store.ts'
import { suggestionOf } from '../../../session/suggestion.ts'
import { useIsQuestionInBand } from '../../display/narration/conclusionPlaces.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './Situation.module.css'

/** In characters. On a phone, a longer question needs the room of the request button's title. */
const LONG_QUESTION = 80

/**
 * The situation's question, where no panel or conclusion shows it. With `replacesHint`, it gives way to the hint of a
 * tool that has not been used yet.
 */
export function OpenQuestion({ replacesHint = false }: { readonly replacesHint?: boolean }) {
  const text = useText()
  const question = useSession(suggestionOf)
  const isStarted = useSession(({ origin }) => origin?.isEdited && !origin.situation.yourTurn)
  const compact = useCompact()
  const hasPanels = useScreenHas('panels')
  const isInPanel = useUiStore(({ leftOpen, leftTab }) => hasPanels && !compact && leftOpen && leftTab === 'lab')
  const isInBand = useIsQuestionInBand()
  const past = useSession((session) => session.past)
  const usedTool = useMemo(() => useUiStore.getState().tool.kind, [past])
  const needsHint = useUiStore(({ tool }) => replacesHint && tool.kind !== 'select' && tool.kind !== usedTool)
  if (!question || !isStarted || isInPanel || isInBand || needsHint) return null
  return (
    <p className={css.question} data-question={text(question).length > LONG_QUESTION ? 'long' : 'short'}>
      {text(question)}
    </p>
  )
}
