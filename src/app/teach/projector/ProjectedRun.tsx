// The open run in projector mode: the latest caption above its drawing, or a slide if the run is part of a course plan.
// The lab's tools, gestures and shortcuts all work.

import { type Challenge, findChallenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Caption } from '../../display/narration/Caption.tsx'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { StatusWatch } from '../../lab/status/StatusWatch.tsx'
import { LazyWhyPanel } from '../../lab/why/LazyWhyPanel.tsx'
import { useRunPosition } from '../../learn/course/navigation.ts'
import { useWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { useText } from '../../ui/i18n/messages.ts'
import { asksForWork } from './brief.ts'
import { ProjectedDrawing } from './ProjectedDrawing.tsx'
import { ProjectedMarks } from './ProjectedMarks.tsx'
import { ProjectedPart } from './ProjectedPart.tsx'
import { ProjectedStatus } from './ProjectedStatus.tsx'
import { ProjectorFrame } from './ProjectorFrame.tsx'
import { ProjectorTools } from './ProjectorTools.tsx'
import { ShrinkToFit } from './ShrinkToFit.tsx'
import css from './Slides.module.css'
import { TaskColumn } from './TaskColumn.tsx'
import { type Attempt, useAttempt } from './useAttempt.ts'
import { usePartBrief } from './usePartBrief.ts'

export function ProjectedRun({ pattern }: { readonly pattern: Pattern }) {
  const run = useSession((session) => session.run)
  const challenge = findChallenge(pattern, run?.challenge)
  if (!run) return null
  return challenge ? (
    <ChallengeSlide pattern={pattern} run={run} challenge={challenge} />
  ) : (
    <RunSlide pattern={pattern} run={run} />
  )
}

interface SlideProps {
  readonly pattern: Pattern
  readonly run: Run
}

function ChallengeSlide({ pattern, run, challenge }: SlideProps & { readonly challenge: Challenge }) {
  return <RunSlide pattern={pattern} run={run} attempt={useAttempt(challenge, pattern, run)} />
}

function RunSlide({ pattern, run, attempt }: SlideProps & { readonly attempt?: Attempt }) {
  const text = useText()
  const topology = useSession((session) => session.topology)
  const whatIf = useWhatIf()
  const hasTwoRuns = useSession(({ comparison }) => Boolean(whatIf ? comparison : comparison?.pair))
  const hasChart = useProjectedChart((chart) => chart !== null)
  const isExplaining = useSession(({ why }) => why !== null)
  const position = useRunPosition(whatIf ? null : run)
  const review = attempt?.isRevealed ? attempt.review : null
  const brief = usePartBrief(position?.part, run)
  const hasTask = position ? asksForWork(position.part, brief) : attempt !== undefined
  const place = hasTask ? 'task' : hasTwoRuns || hasChart ? 'below' : 'beside'
  const hasOwnNotices = !hasTask && !isExplaining
  const card = <ProjectedStatus pattern={pattern} run={run} place={place} />
  const drawing = (
    <div className={css.run}>
      <div className={css.runView}>
        <ProjectedDrawing pattern={pattern} />
      </div>
      {!hasTask && !isExplaining && card}
      <LazyWhyPanel pattern={pattern} />
      <ProjectorTools pattern={pattern} run={run} attempt={attempt} />
      <StatusWatch pattern={pattern} />
    </div>
  )
  const caption = (
    <ShrinkToFit className={css.runCaption}>
      {topology && <Caption pattern={pattern} topology={topology} />}
    </ShrinkToFit>
  )
  const marks = <ProjectedMarks pattern={pattern} run={run} />
  if (position)
    return (
      <ProjectedPart
        position={position}
        brief={brief}
        caption={caption}
        review={review}
        card={card}
        marks={marks}
        hasOwnNotices={hasOwnNotices}
      >
        {drawing}
      </ProjectedPart>
    )
  return (
    <ProjectorFrame
      title={text(pattern.card.title)}
      headline={caption}
      aside={
        attempt && <TaskColumn brief={{ paragraphs: [text(attempt.challenge.task)] }} review={review} card={card} />
      }
      marks={marks}
      hasSlides={false}
      hasOwnNotices={hasOwnNotices}
    >
      {drawing}
    </ProjectorFrame>
  )
}
