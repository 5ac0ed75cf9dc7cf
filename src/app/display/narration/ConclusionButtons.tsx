// What a conclusion offers: “Show me” for its question, “Your turn” after the answer, or more of the run.
import type { ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useFlag } from '../../ui/state/useFlag.ts'
import css from './Conclusion.module.css'
import { useButtonSlot, useIsTurnOffered } from './conclusionPlaces.ts'
import {
  offersYourTurn,
  showMe,
  startYourTurn,
  useHasTriedSuggestion,
  useIsAsking,
  useLacksAnswer,
} from './handOver.ts'
import { narrationTexts } from './texts.ts'

interface Props {
  /** False for a pause. */
  readonly isEnd: boolean
  /** False if the question is elsewhere, with its button. */
  readonly hasQuestion: boolean
  /** “Why?” */
  readonly children: ReactNode
  /** Called when a button is pressed, which removes the conclusion. */
  onLeave(): void
}

export function ConclusionButtons({ isEnd, hasQuestion, children, onLeave }: Props) {
  const texts = useTexts(narrationTexts)
  const { slot } = useButtonSlot()
  const { replay, playOn } = usePlayback.getState()
  const situation = useSession(({ origin }) => origin?.situation)
  const awaitsAnswer = useIsAsking() && situation?.showMe !== undefined
  const hasTried = useHasTriedSuggestion()
  const offersAnswer = useLacksAnswer() && (hasQuestion || hasTried)
  const allowsTurn = useScreenHas('yourTurn')
  const hasTurn = useSession(offersYourTurn) && allowsTurn
  const handsOver = hasTurn && (isEnd ? situation !== undefined && !situation.yourTurn : !awaitsAnswer)
  const canPlayOn = useSession(({ limit }) => limit === null) && (isEnd || !hasTurn)
  useFlag(useIsTurnOffered, handsOver)
  const button = (label: string, className: string | undefined, action: () => void) => (
    <button
      type="button"
      className={className}
      onClick={() => {
        onLeave()
        action()
      }}
    >
      {label}
    </button>
  )
  const buttons = (
    <div className={css.buttons}>
      {children}
      {awaitsAnswer && hasQuestion && button(texts.showMe, controls.primary, showMe)}
      {handsOver && button(texts.yourTurn, controls.primary, startYourTurn)}
      {offersAnswer && button(hasTried ? texts.showAnswer : texts.showMe, controls.button, showMe)}
      {canPlayOn && button(texts.playOn, controls.button, playOn)}
      {!offersAnswer && button(texts.replay, controls.quiet, replay)}
    </div>
  )
  return slot ? createPortal(buttons, slot) : buttons
}
