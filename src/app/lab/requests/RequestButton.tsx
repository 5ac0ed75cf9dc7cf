// The button that sends the pattern's usual request at the playhead, in one press.
import { useMemo } from 'react'
import { frames, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { commandIgnored } from '../../../session/texts.ts'
import { namedNode } from '../../../sim/interventions/validation/namedNode.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Icon } from '../../../view/icons.tsx'
import { useAtPlayhead } from '../../display/playback/useFrame.ts'
import controls from '../../ui/components/controls.module.css'
import { useText } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import { interventionTime } from '../faults/activeFaults.ts'
import { findOfferedRequest, type OfferedRequest } from './offeredRequest.ts'
import { findQuietTime } from './quietTime.ts'
import css from './RequestButton.module.css'

const ALL_BUSY: LocalizedText = {
  en: 'Every node that could send this request is still busy with its previous one.',
  fr: 'Tous les nœuds qui pourraient envoyer cette requête sont encore occupés par la précédente.',
}

const clientPaused = (name: LocalizedText): LocalizedText => ({
  en: `“${name.en}” is paused, and will send this request when it resumes.`,
  fr: `Le nœud « ${name.fr} » est en pause : il enverra cette requête à sa reprise.`,
})

export function RequestButton() {
  const text = useText()
  const pattern = useSession((session) => session.pattern)
  const run = useSession((session) => session.run)
  const topology = useSession((session) => session.topology)
  // A challenge is solved with faults, against its own requests.
  const offered = useMemo(
    () =>
      pattern && run && topology && run.challenge === undefined ? findOfferedRequest(pattern, run, topology) : null,
    [pattern, run, topology],
  )
  const past = useSession((session) => session.past)
  const quietUs = useMemo(() => pattern && run && findQuietTime(pattern, run, past), [pattern, run, past])
  // The hook's own frame lags a little, which would make the button blink after a press.
  const isNeeded = useAtPlayhead(() => quietUs !== null && interventionTime() >= quietUs)
  if (!offered) return null
  return (
    <button
      type="button"
      className={`${isNeeded ? controls.primary : controls.button} ${css.request}`}
      data-request-button={isNeeded ? 'needed' : 'plain'}
      aria-label={text(offered.title)}
      title={text(offered.title)}
      onClick={() => send(offered)}
    >
      <Icon name="send" size={16} />
      <span>{text(offered.title)}</span>
    </button>
  )
}

function send({ press }: OfferedRequest): void {
  const { topology, addInterventions, showToast } = useSession.getState()
  if (!topology) return
  const { request, obstacle } = press(frames.current().snapshot, interventionTime())
  if (obstacle === 'down') showToast(commandIgnored({ command: request, node: request.client }, topology))
  else if (obstacle === 'busy') showToast(ALL_BUSY)
  else {
    const problems = addInterventions(request)
    reportProblems(problems)
    if (problems.length > 0) return
    const { name } = namedNode(request.client, topology.nodes)
    if (obstacle === 'paused') showToast(clientPaused(name))
    if (!usePlayback.getState().playing) usePlayback.getState().playOn()
  }
}
