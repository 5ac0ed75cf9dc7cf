// Chooses what the strip says while the run has no card.
import type { ShowMe, Situation } from '../../../pattern-api/definePattern.ts'
import { latestIntervention } from '../../../session/playback/latestEdit.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { situationPresentation } from '../../../session/playback/presentation.ts'
import { useSession } from '../../../session/store.ts'
import { useIsQuestionInBand } from '../../display/narration/conclusionPlaces.ts'
import { isYourTurn } from '../../display/narration/handOver.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useOwnRequest } from '../ownRequest/ownRequest.ts'
import { describeAction, formatActionTime } from '../situations/describeAction.ts'

interface PromptChoice {
  readonly says: string
  /** False if it suggests something to do. */
  readonly isConfirmation: boolean
  readonly showMe: ShowMe | undefined
}

/**
 * Returns the user's latest action, or else the situation's question, or else `idleText` or the invitation to break
 * something. Returns null after a request, which has a line of its own.
 */
export function usePrompt(idleText: string | undefined): PromptChoice | null {
  const text = useText()
  const { invitation } = useTexts(statusTexts)
  const confirmation = useConfirmation()
  const { tryThis, showMe } = useAskingSituation() ?? {}
  const latest = useSession(latestIntervention)
  if (useOwnRequest(({ line }) => line === latest)) return null
  const says = confirmation ?? (tryThis ? text(tryThis) : (idleText ?? invitation))
  return { says, isConfirmation: confirmation !== undefined, showMe }
}

/** Names the line that the user's latest edit has added or changed, or the situation that it has led to. */
function useConfirmation(): string | undefined {
  const wording = useWording()
  const run = useSession((session) => session.run)
  const past = useSession((session) => session.past)
  const reached = useSession(({ origin }) => (origin?.isEdited ? undefined : origin?.situation))
  if (reached && past.length > 0) return reached.title[wording.lang]
  const latest = latestIntervention({ run, past })
  return latest && `${describeAction(latest, wording)} (${formatActionTime(latest, wording.lang)})`
}

/** Returns the unedited situation if the strip is to ask its question: once it has made its point, or in “Your turn”. */
function useAskingSituation(): Situation | undefined {
  const isInBand = useIsQuestionInBand()
  const pauseUs = useSession((session) => situationPresentation(session)?.endUs ?? Number.POSITIVE_INFINITY)
  const isConcluded =
    usePlayback(({ concluded, playheadUs }) => concluded !== null || playheadUs >= pauseUs) && !isInBand
  // “Your turn” may suggest a tool that an embed does not have.
  const hasYourTurn = useScreenHas('yourTurn')
  return useSession((session) =>
    session.origin?.isEdited === false && (isConcluded || (hasYourTurn && isYourTurn(session)))
      ? session.origin.situation
      : undefined,
  )
}
