// Keeps a situation's question in view once the user has started on it, on a screen without the side panel.
import { useMemo } from 'react'
import { useSession } from '../../../session/store.ts'
import { suggestionOf } from '../../../session/suggestion.ts'
import { useIsQuestionInBand } from '../../display/narration/conclusionPlaces.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './ToolBand.module.css'

export function OpenQuestion() {
  const text = useText()
  const question = useSession(suggestionOf)
  const isStarted = useSession(({ origin }) => origin?.isEdited && !origin.situation.yourTurn)
  const compact = useCompact()
  const isInPanel = useUiStore(({ leftOpen, leftTab }) => !compact && leftOpen && leftTab === 'lab')
  const isInBand = useIsQuestionInBand()
  // A tool needs its hint until it has been used.
  const past = useSession((session) => session.past)
  const usedTool = useMemo(() => useUiStore.getState().tool.kind, [past])
  const needsHint = useUiStore(({ tool }) => tool.kind !== 'select' && tool.kind !== usedTool)
  if (!question || !isStarted || isInPanel || isInBand || needsHint) return null
  return (
    <p className={css.question} data-question>
      {text(question)}
    </p>
  )
}
