// The lab's tools and playback bar. They lie over the foot of the slide, and only appear when the pointer moves.
import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import type { Run } from '../../../sim/run.ts'
import { playToResult } from '../../display/playback/playToResult.ts'
import { PlaybackBar } from '../../lab/playbackBar/PlaybackBar.tsx'
import { ToolBand } from '../../lab/stage/ToolBand.tsx'
import { Scrubber } from '../../lab/timeline/Scrubber.tsx'
import { TaskSettings } from '../../learn/challenges/TaskSettings.tsx'
import { challengeTexts } from '../../learn/challenges/texts.ts'
import { EndWhatIfButton } from '../../learn/walkthrough/EndWhatIfButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './ProjectorTools.module.css'
import { projectorTexts } from './texts.ts'
import type { Attempt } from './useAttempt.ts'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
  readonly attempt: Attempt | undefined
}

export function ProjectorTools({ pattern, run, attempt }: Props) {
  return (
    <div className={css.tools} data-projector-tools>
      {attempt?.challenge.limits.settings ? (
        <Settings key={attempt.challenge.id}>
          <TaskSettings task={attempt.challenge} pattern={pattern} run={run} />
        </Settings>
      ) : (
        <ToolBand view="overview" />
      )}
      <PlaybackBar isFolded>
        <Scrubber pattern={pattern} run={run} />
        {attempt && <PlayAttemptButton {...attempt} />}
        <EndWhatIfButton />
      </PlaybackBar>
    </div>
  )
}

/** A task takes no faults, so its settings replace the fault tools. They start folded, since they cover the class's link. */
function Settings({ children }: { readonly children: ReactNode }) {
  const { taskSettings } = useTexts(projectorTexts)
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (!isOpen) return
    function closeOnEscape(event: KeyboardEvent): void {
      if (event.key !== 'Escape' || event.defaultPrevented || document.querySelector('dialog[open], :popover-open'))
        return
      event.preventDefault()
      if (button.current?.parentElement?.contains(document.activeElement)) button.current.focus()
      setOpen(false)
    }
    // The document hears a key after the focused field, and before the shortcut that would close the projector.
    document.addEventListener('keydown', closeOnEscape)
    return () => document.removeEventListener('keydown', closeOnEscape)
  }, [isOpen])
  return (
    <div className={css.settings}>
      <button
        ref={button}
        type="button"
        className={controls.primary}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {taskSettings}
      </button>
      {isOpen && <fieldset aria-label={taskSettings}>{children}</fieldset>}
    </div>
  )
}

function PlayAttemptButton({ review, isRevealed }: Attempt) {
  const { play } = useTexts(challengeTexts)
  const isPlaying = usePlayback(({ playing }) => playing)
  if (!review || isRevealed || isPlaying) return null
  return (
    <button type="button" className={controls.primary} onClick={() => playToResult(review)}>
      {play}
    </button>
  )
}
