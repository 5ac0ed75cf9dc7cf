import { latestIntervention } from '../../../session/playback/latestEdit.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { situationPresentation } from '../../../session/playback/presentation.ts'
import { useSession } from '../../../session/store.ts'
import { useIsQuestionInBand } from '../../display/narration/conclusionPlaces.ts'
import { isYourTurn, showMe, useIsAsking } from '../../display/narration/handOver.ts'
import { narrationTexts } from '../../display/narration/texts.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { statusTexts } from '../../display/status/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { showLeftTab } from '../../ui/state/panels.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useOwnRequest } from '../ownRequest/ownRequest.ts'
import { describeAction, formatActionTime } from '../situations/describeAction.ts'
import css from './Strip.module.css'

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

/** Without a card: the user's latest action, or else something to try. A situation first gets to make its point. */
export function Prompt({ idleText }: { readonly idleText: string | undefined }) {
  const confirmation = useConfirmation()
  const text = useText()
  const { invitation } = useTexts(statusTexts)
  const narration = useTexts(narrationTexts)
  const isInBand = useIsQuestionInBand()
  const pauseUs = useSession((session) => situationPresentation(session)?.endUs ?? Number.POSITIVE_INFINITY)
  const isConcluded =
    usePlayback(({ concluded, playheadUs }) => concluded !== null || playheadUs >= pauseUs) && !isInBand
  const isAsking = useIsAsking()
  const { parameters } = useMessages()
  const hasPanels = useScreenHas('panels')
  // “Your turn” may suggest a tool that an embed does not have.
  const hasYourTurn = useScreenHas('yourTurn')
  const situation = useSession((session) =>
    session.origin?.isEdited === false && (isConcluded || (hasYourTurn && isYourTurn(session)))
      ? session.origin.situation
      : undefined,
  )
  // A request has a line of its own.
  const latest = useSession(latestIntervention)
  if (useOwnRequest(({ line }) => line === latest)) return null
  return (
    <div className={css.prompt} data-suggests={confirmation === undefined}>
      <p>{confirmation ?? (situation?.tryThis ? text(situation.tryThis) : (idleText ?? invitation))}</p>
      {hasPanels && situation?.showMe && !situation.showMe.interventions && (
        <IconButton icon="settings" size={18} title={parameters.protocol} onClick={showSettings} />
      )}
      {situation?.showMe && (
        <button type="button" className={isAsking ? controls.primary : controls.button} onClick={showMe}>
          {narration.showMe}
        </button>
      )}
    </div>
  )
}

function showSettings(): void {
  showLeftTab('lab')
  requestAnimationFrame(() => document.querySelector('[data-run-settings]')?.scrollIntoView({ block: 'nearest' }))
}
