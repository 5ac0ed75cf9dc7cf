// The slide of a part that has no run: the teacher's own points, or the opening of a lesson or a section, and its link.
import { useEffect } from 'react'
import { partLink } from '../../../runs/plans/partLink.ts'
import type { PartInPlan } from '../../learn/course/navigation.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { reconnectSpeaker } from '../speaker/openSpeaker.ts'
import { FittedPoints, MAX_POINT_SIZE } from './FittedPoints.tsx'
import { PartHeading } from './PartHeading.tsx'
import { ProjectedLink } from './ProjectedLink.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import css from './Slides.module.css'
import { usePartBrief } from './usePartBrief.ts'
import { useTextSlideKeys } from './useTextSlideKeys.ts'

export function ProjectedText({ position }: { readonly position: PartInPlan }) {
  const { plan, index, part } = position
  const { language } = useMessages()
  const text = useText()
  const isLast = index === plan.parts.length - 1
  const brief = usePartBrief(part)
  useEffect(reconnectSpeaker, [])
  useTextSlideKeys()
  return (
    <ProjectorFrame
      title={text(plan.title)}
      headline={<PartHeading {...position} isLast={isLast} />}
      partIndex={index}
      hasSlides
      isLast={isLast}
    >
      <div className={css.ending}>
        <FittedPoints points={brief?.paragraphs ?? []} maxSize={MAX_POINT_SIZE} />
        {part.kind === 'lesson' && <ProjectedLink hash={partLink(part, language)} size="large" />}
      </div>
    </ProjectorFrame>
  )
}
