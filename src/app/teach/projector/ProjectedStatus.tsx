// The teacher's changes and the status, large enough for the back of the room. Their room is kept from the start, so
// that the drawing does not move under the pointer.
import { useId } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { listChanges } from '../../../session/changes.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import { StatusCard } from '../../display/status/StatusCard.tsx'
import { useHasCard } from '../../display/status/statusStore.ts'
import { statusTexts } from '../../display/status/texts.ts'
import { useFinalAnswer } from '../../display/status/whatIfOutcome.ts'
import { useViolation } from '../../lab/claims/useViolation.ts'
import { RequestLine } from '../../lab/ownRequest/RequestLine.tsx'
import { useLatestSetting } from '../../lab/parameters/latestSetting.ts'
import { SettingAnswer } from '../../lab/parameters/SettingAnswer.tsx'
import { OpenQuestion } from '../../lab/situations/OpenQuestion.tsx'
import { useChangeDescriber } from '../../lab/situations/useChangeDescriber.ts'
import { ReturnButton } from '../../lab/status/ReturnButton.tsx'
import { ScriptNote } from '../../lab/status/ScriptNote.tsx'
import { takeStep } from '../../lab/status/takeStep.ts'
import { useOwnLines } from '../../lab/status/useOwnLines.ts'
import { useWhatIfEvents, WhatIfEvents } from '../../lab/status/WhatIfEvents.tsx'
import { WithoutChange } from '../../lab/status/WithoutChange.tsx'
import { useWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { Notices } from '../../ui/notices/Notices.tsx'
import css from './ProjectedStatus.module.css'
import { ShrinkToFit } from './ShrinkToFit.tsx'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
  /** It goes below a drawing that needs the whole width, and in the column of a task. */
  readonly place: 'beside' | 'below' | 'task'
}

export function ProjectedStatus({ pattern, run, place }: Props) {
  const m = useMessages()
  const { title, invitation, about, events: eventsTitle } = useTexts(statusTexts)
  const whatIf = useWhatIf()
  const ownLines = useOwnLines(pattern)
  const events = useWhatIfEvents(pattern)
  const baseline = useFinalAnswer()?.baseline
  const setting = useLatestSetting()
  const hasCard = useHasCard()
  const violation = useViolation(pattern)
  const runTitle = useSideNames().open
  const headingId = useId()
  const contents = (
    <>
      <header>
        <h2 id={headingId}>{whatIf || !hasCard ? m.walkthrough.whatIf : title}</h2>
        {place !== 'task' && !whatIf && <OpenQuestion />}
        {place !== 'task' && <ChangedSettings pattern={pattern} run={run} />}
        {place !== 'task' && !whatIf && setting && <SettingAnswer {...setting} />}
        {ownLines && <p>{ownLines}</p>}
        <ScriptNote pattern={pattern} />
        {place === 'below' ? (
          events.length > 0 && (
            <details>
              <summary>{eventsTitle}</summary>
              <WhatIfEvents events={events} />
            </details>
          )
        ) : (
          <WhatIfEvents events={events} />
        )}
        <RequestLine layout={place === 'below' ? 'brief' : 'panel'} />
        {!hasCard && violation && <p>{violation.says}</p>}
        {hasCard && runTitle && <p className={css.runTitle}>{about(runTitle)}</p>}
        <ReturnButton />
      </header>
      {hasCard ? (
        <StatusCard
          layout={place === 'below' ? 'brief' : 'panel'}
          violation={violation}
          onStep={(step) => takeStep(step, pattern)}
        />
      ) : (
        <p className={css.invitation}>{invitation}</p>
      )}
      {baseline && <WithoutChange {...baseline} />}
      {place !== 'task' && <Notices />}
    </>
  )
  return (
    <section className={css.status} data-place={place} data-awaits-fault={!hasCard} aria-labelledby={headingId}>
      {place === 'task' ? contents : <ShrinkToFit>{contents}</ShrinkToFit>}
    </section>
  )
}

function ChangedSettings({ pattern, run }: Pick<Props, 'pattern' | 'run'>) {
  const past = useSession((session) => session.past)
  const story = useWhatIf()?.found?.story
  const describe = useChangeDescriber(pattern, run)
  const { language } = useMessages()
  // A situation that an edit has led to brings settings that the teacher did not choose.
  const reached = useSession(({ origin }) => (origin?.isEdited ? undefined : origin?.situation))
  if (reached && past.length > 0) return <p>{reached.title[language]}</p>
  const changes = listChanges(story ?? openedRunOf(run, past), run, pattern).filter(
    ({ kind }) => kind === 'variant' || kind === 'parameter',
  )
  return changes.length > 0 && <p>{changes.map(describe).join(' · ')}</p>
}
