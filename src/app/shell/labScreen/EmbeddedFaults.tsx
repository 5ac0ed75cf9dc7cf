// What an embed has instead of the lab's tools and panels: one line that invites a fault or takes it back, and its impact.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { useSideNames } from '../../display/comparison/useSideNames.ts'
import { useHasImpact } from '../../display/impact/impactStore.ts'
import { impactTexts } from '../../display/impact/texts.ts'
import { useOwnLines } from '../../lab/impact/useOwnLines.ts'
import { WhatHappened } from '../../lab/impact/WhatHappened.tsx'
import { ToolBand } from '../../lab/stage/ToolBand.tsx'
import { EndWhatIfButton } from '../../learn/walkthrough/EndWhatIfButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './EmbeddedFaults.module.css'

export function EmbeddedFaults({ pattern }: { readonly pattern: Pattern }) {
  const m = useMessages()
  const texts = useTexts(impactTexts)
  const hasImpact = useHasImpact()
  const ownLines = useOwnLines(pattern)
  const canUndo = useSession(({ past }) => past.length > 0)
  // A menu can start a partition or mark nodes, and the tools then say how to go on.
  const needsTools = useUiStore(({ tool, markedNodes }) => tool.kind !== 'select' || markedNodes.length > 0)
  const runTitle = useSideNames().open
  return (
    <>
      {needsTools && <ToolBand view="overview" />}
      <div className={css.line}>
        <p>{ownLines ?? texts.invitation}</p>
        {canUndo && (
          <button type="button" className={controls.quiet} onClick={useSession.getState().undo}>
            {m.playback.undo}
          </button>
        )}
        <EndWhatIfButton />
      </div>
      {hasImpact && runTitle && <p className={css.runTitle}>{texts.about(runTitle)}</p>}
      {hasImpact && <WhatHappened pattern={pattern} layout="strip" />}
    </>
  )
}
