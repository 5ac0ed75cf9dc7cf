// The open run in projector mode: the latest caption above its drawing, or a slide if the run is part of a course plan.
// The lab's tools, gestures and shortcuts all work.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import { Caption } from '../../display/narration/Caption.tsx'
import { ImpactWatch } from '../../lab/impact/ImpactWatch.tsx'
import { LazyWhyPanel } from '../../lab/why/LazyWhyPanel.tsx'
import { useRunPosition } from '../../learn/course/navigation.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { ProjectedDrawing } from './ProjectedDrawing.tsx'
import { ProjectedImpact } from './ProjectedImpact.tsx'
import { ProjectedPart } from './ProjectedPart.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import { ProjectorTools } from './ProjectorTools.tsx'
import css from './Slides.module.css'

export function ProjectedRun({ pattern }: { readonly pattern: Pattern }) {
  const text = useText()
  const topology = useSession((session) => session.topology)
  const run = useSession((session) => session.run)
  const isWhatIf = useSession(({ opening }) => opening.whatIf !== undefined)
  const hasTwoRuns = useSession(({ comparison }) => comparison !== null && (isWhatIf || comparison.pair !== undefined))
  const isExplaining = useSession(({ why }) => why !== null)
  const position = useRunPosition(isWhatIf ? null : run)
  if (!run) return null
  const drawing = (
    <div className={css.run}>
      <div className={css.runView}>
        <ProjectedDrawing pattern={pattern} />
      </div>
      {!isExplaining && <ProjectedImpact pattern={pattern} isBelow={hasTwoRuns || position !== null} />}
      <LazyWhyPanel pattern={pattern} />
      <ProjectorTools pattern={pattern} run={run} />
      <ImpactWatch pattern={pattern} />
    </div>
  )
  const caption = <div className={css.runCaption}>{topology && <Caption pattern={pattern} topology={topology} />}</div>
  if (position)
    return (
      <ProjectedPart run={run} position={position} caption={caption}>
        {drawing}
      </ProjectedPart>
    )
  return (
    <ProjectorFrame title={text(pattern.card.title)} headline={caption} hasSlides={false}>
      {drawing}
    </ProjectorFrame>
  )
}
