// The slide for a task, a challenge, an exercise, practice or a saved run in a course plan: its title, what to do, its run and its link.

import { type ReactNode, useEffect } from 'react'
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import { isLinked } from '../../../runs/plans/plan.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import type { PartInPlan } from '../../learn/course/navigation.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { reconnectSpeaker } from '../speaker/openSpeaker.ts'
import { asksForWork, type Brief } from './brief.ts'
import { PartHeading } from './PartHeading.tsx'
import { ProjectedLink } from './ProjectedLink.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import css from './Slides.module.css'
import { shortPartLink } from './shortPartLink.ts'
import { isShort, TaskColumn } from './TaskColumn.tsx'

interface Props {
  readonly position: PartInPlan
  readonly brief: Brief | null
  /** The latest caption, which is shown if the part has no instructions. */
  readonly caption?: ReactNode
  /** The outcome of the teacher's attempt, and its status. */
  readonly review?: AttemptReview | null
  readonly card?: ReactNode
  readonly marks?: ReactNode
  readonly hasOwnNotices?: boolean
  /** The drawing of the run, or a practice question. */
  readonly children: ReactNode
}

export function ProjectedPart({
  position,
  brief,
  caption,
  review = null,
  card,
  marks,
  hasOwnNotices = false,
  children,
}: Props) {
  const { plan, index, part } = position
  const text = useText()
  const isLast = index === plan.parts.length - 1
  const isWork = asksForWork(part, brief)
  const hasChart = useProjectedChart((chart) => chart !== null)
  const canSkip = usePlayback(({ playing }) => playing && part.kind === 'run')
  const link = isLinked(part) && <ProjectedLink hash={shortPartLink(part)} />
  useEffect(reconnectSpeaker, [])
  return (
    <ProjectorFrame
      title={text(plan.title)}
      headline={hasChart ? caption : <PartHeading {...position} isLast={isLast} />}
      subhead={
        !isWork &&
        !hasChart && (
          <>
            {brief?.explanation && <p className={css.explanation}>{brief.explanation}</p>}
            <div className={css.partCaption}>{caption}</div>
          </>
        )
      }
      aside={isWork && <TaskColumn brief={brief} review={review} card={card} link={isShort(brief) && link} />}
      isAsideNarrow={part.kind === 'practice'}
      link={isWork && !isShort(brief) && link}
      marks={marks}
      hasOwnNotices={hasOwnNotices}
      hasSlides
      isLast={isLast && !canSkip}
    >
      {children}
    </ProjectorFrame>
  )
}
