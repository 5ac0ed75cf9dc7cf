// Says that a “what if?” has stopped the story's script, and offers the story's next event. It also introduces a run that the search has found.
import { useMemo } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { findNextLines, hasStoppedScript } from '../../../runs/scripts/storyScript.ts'
import { replayStartOf } from '../../../session/playback/experiment.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { Run } from '../../../sim/run.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { CardButton } from '../../display/status/StatusCard.tsx'
import { statusTexts } from '../../display/status/texts.ts'
import { useChangedStory } from '../../display/status/whatIfOutcome.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { describeAction } from '../situations/describeAction.ts'
import css from './ScriptNote.module.css'

export function ScriptNote({ pattern }: { readonly pattern: Pattern }) {
  const texts = useTexts(statusTexts)
  const wording = useWording()
  const job = useChangedStory()
  const next = useMemo(() => (job ? findNextLines(job.story, job.run, pattern) : []), [job, pattern])
  const violated = useSession(({ opening, past }) =>
    past.length === 0 ? pattern.claims.find(({ id }) => id === opening.whatIf?.found?.claim) : undefined,
  )
  if (violated) return <p className={css.found}>{texts.foundRun(violated.title[wording.lang])}</p>
  if (!job || !hasStoppedScript(job.story, job.run, pattern)) return null
  const labels = next.map((line) => describeAction(line, wording))
  return (
    <p className={css.note} tabIndex={-1}>
      <span>{texts.scriptStopped}</span>
      {next.length > 0 && (
        <CardButton className={controls.button} onClick={() => addAndPlay(next, job.run)}>
          {texts.nextInStory(labels.join(' · '))}
        </CardButton>
      )}
    </p>
  )
}

function addAndPlay(lines: readonly Intervention[], before: Run): void {
  useSession.getState().addInterventions(...lines)
  const { seek, play } = usePlayback.getState()
  seek(replayStartOf(useSession.getState(), before))
  play()
}
