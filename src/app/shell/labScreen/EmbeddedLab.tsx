// The reduced lab for embedding in a slide or document: the stage (two in a comparison), which takes faults through its
// menus, the status, the playback bar with its scrubber, and the dialogs that shortcuts open.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { openExcerpt } from '../../../session/playback/presentation.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { useHeldOutOfView } from '../../display/playback/useHeldOutOfView.ts'
import { PlaybackBar } from '../../lab/playbackBar/PlaybackBar.tsx'
import { FullPageLink } from '../../lab/share/FullPageLink.tsx'
import { useLink } from '../../lab/share/useLink.ts'
import { MainView } from '../../lab/stage/MainView.tsx'
import { StatusWatch } from '../../lab/status/StatusWatch.tsx'
import { Scrubber } from '../../lab/timeline/Scrubber.tsx'
import { useExcerptView } from '../../lab/timeline/useExcerptView.ts'
import { LazyWhyPanel } from '../../lab/why/LazyWhyPanel.tsx'
import { ProgramPreview } from '../../learn/exercise/lazyComponents.ts'
import { useMedia } from '../../ui/browser/useMedia.ts'
import { lazyPanel } from '../../ui/lazy/lazyComponent.tsx'
import { Notices } from '../../ui/notices/Notices.tsx'
import { Dialogs } from '../dialogs/Dialogs.tsx'
import { LoadingState } from '../loading/LoadingState.tsx'
import { useShortcuts } from '../shortcuts/useShortcuts.ts'
import { EmbeddedFaults } from './EmbeddedFaults.tsx'
import { EmbedHeader } from './EmbedHeader.tsx'
import css from './Lab.module.css'

// If the comparison view fails to load, end the comparison so that the stage is not left blank.
const CompareArea = lazyPanel(
  async () => (await import('../../lab/compare/CompareArea.tsx')).CompareArea,
  () => useSession.getState().compare(null),
)

export function EmbeddedLab() {
  const pattern = useSession((session) => session.pattern)
  const run = useSession((session) => session.run)
  const comparison = useSession((session) => session.comparison)
  const isUnapproved = useSession((session) => session.status === 'unapproved')
  const isNarrow = useMedia('(max-width: 48rem)')
  const view = useExcerptView(run?.until ?? 0)
  useShortcuts()
  useHeldOutOfView()
  if (!pattern || !run)
    return (
      <div className={css.embedded}>
        <LoadingState embedded />
      </div>
    )
  const isComparing = comparison !== null && !comparison.pair
  return (
    <div className={css.embedded}>
      <main id="stage" className={css.stage}>
        <div className={css.workspace}>
          <EmbedHeader pattern={pattern} run={run} invites={!isUnapproved && !isComparing} />
          <div className={css.viewArea}>
            {isUnapproved ? (
              <ProgramPreview program={run.program} />
            ) : isComparing ? (
              <CompareArea pattern={pattern} run={run} comparison={comparison} readOnly />
            ) : (
              <MainView pattern={pattern} run={run} />
            )}
          </div>
        </div>
        <div className={css.notices}>
          <Notices />
        </div>
        <StatusWatch pattern={pattern} />
      </main>
      <LazyWhyPanel pattern={pattern} />
      <div className={css.bottom}>
        {!isUnapproved && <EmbeddedFaults pattern={pattern} />}
        <PlaybackBar isFolded={isNarrow}>
          <Scrubber pattern={pattern} run={run} view={view} readOnly needsWords />
          <LinkToRun pattern={pattern} run={run} comparison={comparison} />
        </PlaybackBar>
      </div>
      <Dialogs pattern={pattern} run={run} />
    </div>
  )
}

interface LinkProps {
  readonly pattern: Pattern
  readonly run: Run
  readonly comparison: Comparison | null
}

/** While playback is paused, the link opens the run at the same instant. */
function LinkToRun({ pattern, run, comparison }: LinkProps) {
  const pausedAtUs = usePlayback(({ playing, playheadUs }) => (playing || playheadUs === 0 ? null : playheadUs))
  const link = useLink(run, pattern, { atUs: pausedAtUs, comparison, excerpt: useSession(openExcerpt) })
  const isEdited = useSession(({ past }) => past.length > 0)
  return <FullPageLink hash={link ? new URL(link.url).hash : location.hash} isOwnRun={isEdited} />
}
