// The centre of the screen during a comparison: one sentence above both stages. A small screen shows one stage at a
// time, starting with the change that the user asked to see.

import { type ReactNode, useEffect, useRef, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import { patternFor } from '../../../runs/subjects/designOfRun.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import type { Run } from '../../../sim/run.ts'
import { endComparison } from '../../display/comparison/comparisonActions.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { COMPARISON_VIEWS } from '../../display/views/views.ts'
import { COMPACT_QUERY, useCompact, useSideways } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { isRightPanelShown } from '../../ui/state/panels.ts'
import { type StageView, useUiStore } from '../../ui/state/uiStore.ts'
import { showSituation } from '../situations/showSituation.ts'
import { ActiveTool } from '../stage/FoldedTools.tsx'
import { OverviewArea } from '../stage/OverviewArea.tsx'
import { StageArea, type StageAreaProps } from '../stage/StageArea.tsx'
import { ToolBand } from '../stage/ToolBand.tsx'
import { TwinWarnings } from '../stage/TwinWarnings.tsx'
import css from './Compare.module.css'
import { OpenHeader, TwinHeader } from './SideHeaders.tsx'
import { suggestComparison } from './suggestComparison.ts'
import { useComparisonSummary, useIsBehind } from './useComparison.ts'
import { useDebounced } from './useDebounced.ts'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
  readonly comparison: Comparison
  /** Hides the controls that would change the comparison. Its drawings still take faults. */
  readonly readOnly?: boolean
}

export function CompareArea({ pattern, run, comparison, readOnly = false }: Props) {
  const m = useMessages()
  const compact = useCompact()
  const isFolded = useSideways() && !readOnly
  const twinRun = twin.useStore((session) => session.run)
  const playing = usePlayback((playback) => playback.playing)
  const [visibleSide, setVisibleSide] = useState('twin')
  const area = useRef<HTMLDivElement>(null)
  // On a small screen, the other design is chosen far below the stage, and is what the user wants to see.
  useEffect(() => {
    if (!comparison.design || !compact || readOnly) return
    setVisibleSide('twin')
    area.current?.scrollIntoView({ block: 'nearest' })
  }, [comparison.design, compact, readOnly])
  useComparisonLayout()
  const names = useSideNames()
  const view = useUiStore(({ stageView }) =>
    !readOnly && COMPARISON_VIEWS.includes(stageView) ? stageView : 'overview',
  )
  const isVisible = (side: typeof visibleSide) => !compact || visibleSide === side || !twinRun
  return (
    <div ref={area} className={css.area} data-tools-folded={isFolded}>
      <div className={css.top}>
        <Summary pattern={pattern} run={run} comparison={comparison} readOnly={readOnly} />
        {!readOnly && !compact && <TablesButton />}
        {!readOnly && (
          <IconButton icon="close" className={css.closeButton} title={m.compare.stop} onClick={endComparison} />
        )}
      </div>
      {compact && twinRun && (
        <div className={css.switcher}>
          <Segmented
            label={m.compare.sides}
            value={visibleSide}
            choices={[
              { value: 'open', title: names.open },
              { value: 'twin', title: names.twin },
            ]}
            onChange={setVisibleSide}
          />
        </div>
      )}
      <div className={css.stages} data-stage data-playing={playing}>
        {isVisible('open') && (
          <section className={css.side} aria-label={names.open}>
            <OpenHeader pattern={pattern} run={run} comparison={comparison} readOnly={readOnly} name={names.open} />
            <SideStage side={openSide}>
              <RunView view={view} pattern={pattern} run={run} side={openSide} name={m.compare.stage(names.open)} />
            </SideStage>
          </section>
        )}
        {twinRun && isVisible('twin') && (
          <section className={css.side} aria-label={names.twin}>
            <TwinHeader pattern={pattern} comparison={comparison} readOnly={readOnly} name={names.twin} run={twinRun} />
            <SideStage side={twin}>
              <TwinWarnings run={run} comparison={comparison} pattern={pattern} />
              <RunView
                view={view}
                pattern={patternFor(twinRun, pattern)}
                run={twinRun}
                side={twin}
                name={m.compare.stage(names.twin)}
                announces={compact}
              />
            </SideStage>
          </section>
        )}
      </div>
      {isFolded && <ActiveTool />}
      {!readOnly && !isFolded && <ToolBand view={view} views={COMPARISON_VIEWS} />}
    </div>
  )
}

function SideStage({ side, children }: { readonly side: Side; readonly children: ReactNode }) {
  return (
    <div className={css.stage} data-behind={useIsBehind(side)}>
      {children}
    </div>
  )
}

function RunView({ view, ...props }: StageAreaProps & { readonly view: StageView }) {
  return view === 'topology' ? <StageArea {...props} /> : <OverviewArea {...props} />
}

/**
 * Sums up the differences up to the playhead, and announces them to screen readers once they stop changing. If the runs
 * differ neither at the playhead nor at the end, it suggests a situation that does show a difference.
 */
function Summary({ pattern, run, comparison, readOnly }: Required<Props>) {
  const m = useMessages()
  const summary = useComparisonSummary(pattern)
  const text = summary?.sentence ?? m.compare.simulating
  const announcement = useDebounced(text)
  const suggestion =
    summary?.isSame && !readOnly && run.exercise === undefined ? suggestComparison(pattern, comparison) : null
  return (
    <>
      <p className={css.sentence}>{text}</p>
      <p className="visually-hidden" role="status">
        {announcement}
      </p>
      {suggestion && (
        <button
          type="button"
          className={controls.button}
          onClick={() => showSituation(pattern, suggestion.situation, suggestion.comparison)}
        >
          {m.compare.seeDifferenceIn(suggestion.situation.title[m.language])}
        </button>
      )}
    </>
  )
}

function TablesButton() {
  const { compare } = useMessages()
  const isShown = useUiStore((ui) => isRightPanelShown(ui) && ui.rightTab === 'compare')
  const toggle = () => useUiStore.setState({ rightOpen: !isShown, rightTab: 'compare', isInspecting: false })
  return (
    <button type="button" className={controls.quiet} aria-expanded={isShown} onClick={toggle}>
      {compare.table}
    </button>
  )
}

/** Rearranges the panels and the dock for a comparison, and restores them when it ends. An editor stays open. */
function useComparisonLayout(): void {
  useEffect(() => {
    const { leftOpen, rightOpen, rightTab, dockView } = useUiStore.getState()
    const isExercise = useSession.getState().exercise !== null
    useUiStore.setState({
      ...(isExercise ? {} : { leftOpen: false, rightOpen: false }),
      rightTab: 'compare',
      ...(isExercise || matchMedia(COMPACT_QUERY).matches ? {} : { dockView: 'charts' }),
    })
    return () => useUiStore.setState({ rightTab, dockView, ...(isExercise ? {} : { leftOpen, rightOpen }) })
  }, [])
}
