// The slide for any part of a course plan other than a story: its title, what to do, its run and its link.

import { type ReactNode, useEffect } from 'react'
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import type { Run } from '../../../sim/run.ts'
import type { PartInPlan } from '../../learn/course/navigation.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { reconnectSpeaker } from '../speaker/openSpeaker.ts'
import type { Brief } from './brief.ts'
import { shortPartLink } from './classLinks.ts'
import { ProjectedLink } from './ProjectedLink.tsx'
import { ProjectedOutcome } from './ProjectedOutcome.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import css from './Slides.module.css'
import { shrinkBeyond } from './shrinkBeyond.ts'
import { projectorTexts } from './texts.ts'
import { usePartBrief } from './usePartBrief.ts'

/** In characters. A longer text fills its column, so the link goes below the drawing. */
const MAX_SHORT_BRIEF = 250

interface Props {
  /** Practice has no run, and shows a question in its place. */
  readonly run?: Run
  readonly position: PartInPlan
  /** The latest caption, which is shown if the part has no instructions. */
  readonly caption?: ReactNode
  /** The outcome of the teacher's attempt. A solution replaces the instructions. */
  readonly review?: AttemptReview | null
  /** The drawing of the run. */
  readonly children: ReactNode
}

export function ProjectedPart({ run, position: { plan, index, part }, caption, review = null, children }: Props) {
  const m = useMessages()
  const text = useText()
  const { endOfPlan } = useTexts(projectorTexts)
  const isLast = index === plan.parts.length - 1
  const brief = usePartBrief(part, run)
  // A saved run without instructions is only there to be watched.
  const isWork = part.kind !== 'run' || Boolean(brief?.paragraphs.length)
  const isShort = !brief || lengthOf(brief) <= MAX_SHORT_BRIEF
  const link = <ProjectedLink hash={shortPartLink(part)} />
  useEffect(reconnectSpeaker, [])
  const minutes = m.walkthrough.minutes(part.minutes)
  return (
    <ProjectorFrame
      title={text(plan.title)}
      headline={
        <>
          <p className={css.planPosition}>
            {text(PART_KIND_NAMES[part.kind])} · {m.walkthrough.part(index + 1, plan.parts.length)} · {minutes}
            {isLast && ` · ${endOfPlan}`}
          </p>
          <h2 className={css.title} aria-live="polite">
            {text(part.title)}
          </h2>
        </>
      }
      subhead={!isWork && <div className={css.partCaption}>{caption}</div>}
      aside={
        isWork && (
          <div className={css.brief}>
            <ProjectedOutcome review={review} />
            {brief && review?.outcome !== 'solved' && <BriefText {...brief} />}
            {isShort && link}
          </div>
        )
      }
      link={isWork && !isShort && link}
      hasSlides
      isLast={isLast}
    >
      {children}
    </ProjectorFrame>
  )
}

function lengthOf({ paragraphs, goals = [] }: Brief): number {
  // A goal also leaves the rest of its last line empty.
  return paragraphs.join('').length + 1.5 * goals.join('').length
}

function BriefText(brief: Brief) {
  const { paragraphs, goals = [] } = brief
  return (
    <div style={shrinkBeyond(400, lengthOf(brief))}>
      {paragraphs.map((paragraph, index) => (
        <p key={index}>{paragraph}</p>
      ))}
      {goals.length > 0 && (
        <ul>
          {goals.map((goal) => (
            <li key={goal}>{goal}</li>
          ))}
        </ul>
      )}
    </div>
  )
}
