// The lab's tools and playback bar. They lie over the foot of the slide, and only appear when the pointer moves.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Run } from '../../../sim/run.ts'
import { PlaybackBar } from '../../lab/playbackBar/PlaybackBar.tsx'
import { ToolBand } from '../../lab/stage/ToolBand.tsx'
import { Scrubber } from '../../lab/timeline/Scrubber.tsx'
import { EndWhatIfButton } from '../../learn/walkthrough/EndWhatIfButton.tsx'
import css from './ProjectorTools.module.css'

export function ProjectorTools({ pattern, run }: { readonly pattern: Pattern; readonly run: Run }) {
  return (
    <div className={css.tools} data-projector-tools>
      <ToolBand view="overview" />
      <PlaybackBar isFolded>
        <Scrubber pattern={pattern} run={run} />
        <EndWhatIfButton />
      </PlaybackBar>
    </div>
  )
}
