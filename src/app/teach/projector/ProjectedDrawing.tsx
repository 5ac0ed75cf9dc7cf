// The projector's drawing of the open run, or of two, which takes faults as in the lab.

import { useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Step, Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Pair } from '../../display/comparison/Pair.tsx'
import { usePicture } from '../../display/picture/usePicture.ts'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { useViolationMarks } from '../../lab/claims/useViolationMarks.ts'
import { OverviewArea } from '../../lab/stage/OverviewArea.tsx'
import { useContextMenu } from '../../lab/stage/useContextMenu.tsx'
import { useStageControls } from '../../lab/stage/useStageControls.ts'
import { StepSides } from '../../learn/walkthrough/StepSides.tsx'
import { StepStage } from '../../learn/walkthrough/StepStage.tsx'
import { walkthroughOf } from '../../learn/walkthrough/walkthroughStore.ts'
import { useWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './Slides.module.css'

export function ProjectedDrawing({ pattern }: { readonly pattern: Pattern }) {
  const comparison = useSession((session) => session.comparison)
  const stepRef = useWhatIf()?.stepRef
  const story = walkthroughOf(pattern, stepRef ?? null)
  const step = stepRef && story?.steps[stepRef.step]
  const nodeIds = useSession(({ topology }) => topology?.nodes.map(({ id }) => id).join())
  const [scriptedIds] = useState(nodeIds)
  // A story has no place for the nodes that a setting or a variant brings.
  const places = nodeIds === scriptedIds ? story?.places : undefined
  // A statechart follows the open run, and takes the room of the other.
  const isAlone = useProjectedChart((chart) => chart !== null)
  const draw = (side: Side) => <RunDrawing pattern={pattern} side={side} step={step} places={places} />
  if (comparison?.pair)
    return (
      <Pair situation={comparison.pair} hidesTwin={isAlone}>
        {draw}
      </Pair>
    )
  if (!comparison || !stepRef) return draw(openSide)
  return (
    <div className={css.stepSides}>
      <StepSides step={step} hidesTwin={isAlone}>
        {draw}
      </StepSides>
    </div>
  )
}

interface DrawingProps {
  readonly pattern: Pattern
  readonly side: Side
  /** In a “what if?”, the drawing is that of its step, but with every part of the picture: the fault may show anywhere. */
  readonly step: Step | undefined
  readonly places: Walkthrough['places']
}

/** Shows the picture or the network, following the lab's view. Only one of them is legible from the back of a room. */
function RunDrawing(props: DrawingProps) {
  const { pattern, side, step } = props
  const run = side.useStore((session) => session.run)
  const picture = usePicture(side)
  const isOverview = useUiStore(({ stageView }) => stageView === 'overview')
  const showsPicture = picture && (step ? (step.shows ?? 'topology') !== 'topology' : isOverview)
  if (!run) return null
  return (
    <div className={css.runDrawing}>
      {showsPicture ? (
        <OverviewArea pattern={pattern} run={run} side={side} announces={side === openSide} />
      ) : (
        <Network {...props} run={run} />
      )}
    </div>
  )
}

function Network({ pattern, run, side, step, places }: DrawingProps & { readonly run: Run }) {
  const controls = useStageControls(side)
  const { menu, openMenu } = useContextMenu(controls, { pattern, run, side })
  const violationMarks = useViolationMarks(side)
  if (!controls) return null
  return (
    <>
      <StepStage
        pattern={pattern}
        side={side}
        places={places}
        fields={step?.fields}
        violationMarks={violationMarks}
        input={{ ...controls, onMenu: openMenu }}
      />
      {menu}
    </>
  )
}
