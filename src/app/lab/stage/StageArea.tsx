// Connects a stage to the open run or to its twin, the run that it is compared with.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { openSide, type Side } from '../../../session/side.ts'
import type { Run } from '../../../sim/run.ts'
import { Stage } from '../../../view/stage/Stage.tsx'
import { useDrawings } from '../../display/picture/useDrawings.ts'
import { useVisibleView } from '../../display/views/visibleViews.ts'
import { useMedia } from '../../ui/browser/useMedia.ts'
import { useViolationMarks } from '../claims/useViolationMarks.ts'
import { ownMessagesAt } from '../ownRequest/ownRequest.ts'
import css from './StageArea.module.css'
import { useAnnouncedEvents } from './useAnnouncedEvents.ts'
import { useContextMenu } from './useContextMenu.tsx'
import { useStageControls } from './useStageControls.ts'

export interface StageAreaProps {
  readonly pattern: Pattern
  readonly run: Run
  /** The run to show. Defaults to the open run. */
  readonly side?: Side
  /** The name that distinguishes this stage from the other stage in a comparison. */
  readonly name?: string
  /** Whether this stage announces events to screen readers. In a comparison, only one of the two stages does. */
  readonly announces?: boolean
}

export function StageArea(props: StageAreaProps) {
  const { pattern, run, side = openSide, name, announces = true } = props
  const settings = side.useStore((session) => session.settings)
  const controls = useStageControls(side)
  const { menu, openMenu } = useContextMenu(controls, { pattern, run, side })
  const reducedMotion = useMedia('(prefers-reduced-motion: reduce)')
  const drawings = useDrawings(run.pattern)
  const announced = useAnnouncedEvents(side, announces)
  const registerView = useVisibleView(side, 'stage')
  const violationMarks = useViolationMarks(side)
  if (!controls) return null
  return (
    <div className={css.area}>
      <Stage
        {...controls}
        {...announced}
        name={name}
        violationMarks={violationMarks}
        ownMessagesAt={side === openSide ? ownMessagesAt : undefined}
        reducedMotion={reducedMotion}
        overlay={drawings.overlay}
        settings={settings}
        patternStyles={pattern}
        trace={() => side.recording().events}
        glyphs={drawings.glyphs}
        variant={run.variant}
        registerForExport={registerView}
        onMenu={openMenu}
      />
      {menu}
    </div>
  )
}
