// A way in for each kind of visitor: first stories for a learner, tools for a teacher, and the designer and
// symptoms for an engineer.

import { BLANK_PAGE_LINK, BLANK_PAGE_SUMMARY } from '../../../exercises/blank-page/card.ts'
import { card as primer } from '../../../patterns/primer/content/card.ts'
import { lessonLink } from '../../../runs/links/lessonLink.ts'
import { partLink } from '../../../runs/plans/partLink.ts'
import type { StoryPart } from '../../../runs/plans/plan.ts'
import { DESIGNER_LINK, MARKING_LINK } from '../../../session/navigation/router.ts'
import { Icon } from '../../../view/icons.tsx'
import { formatMinutes } from '../../learn/course/formatMinutes.ts'
import { editPlanLink } from '../../learn/course/navigation.ts'
import { partKey } from '../../learn/course/planProgress.ts'
import { addPlan } from '../../learn/course/planStore.ts'
import { gettingStartedStories } from '../../learn/course/plans.ts'
import { useMissedQuestions } from '../../learn/progress/missedQuestions.ts'
import { useIsDone } from '../../learn/progress/progressStore.ts'
import { ReviewButton } from '../../learn/progress/ReviewButton.tsx'
import { Tick } from '../../learn/progress/Tick.tsx'
import { progressTexts } from '../../learn/progress/texts.ts'
import { HOMEWORK_TITLE } from '../../teach/homework/HomeworkButton.tsx'
import { NEW_PLAN_TITLE, planTexts } from '../../teach/plans/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { openDialog } from '../../ui/state/uiStore.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { useStartTexts } from './texts.ts'
import css from './WaysIn.module.css'

export function WaysIn() {
  return (
    <div className={css.waysIn}>
      <ForLearners />
      <ForTeachers />
      <ForEngineers />
    </div>
  )
}

function ForLearners() {
  const text = useText()
  const { forLearners, readLessons } = useStartTexts()
  const { title } = useTexts(progressTexts)
  return (
    <section aria-labelledby="learners">
      <h2 id="learners">{forLearners}</h2>
      <ol>
        {gettingStartedStories.map((story) => (
          <li key={story.id}>
            <StoryLink story={story} />
          </li>
        ))}
      </ol>
      <p className={css.more}>
        <a className={controls.link} href={lessonLink(primer.id)}>
          {readLessons}
        </a>
        <a className={controls.link} href={BLANK_PAGE_LINK}>
          {text(BLANK_PAGE_SUMMARY)}
        </a>
        <button type="button" className={controls.link} aria-haspopup="dialog" onClick={() => openDialog('progress')}>
          {title}
        </button>
        <ReviewButton questions={useMissedQuestions()} className={controls.link} />
      </p>
    </section>
  )
}

function StoryLink({ story }: { readonly story: StoryPart }) {
  const { language } = useMessages()
  const text = useText()
  const isDone = useIsDone(partKey(story))
  return (
    <a className={css.row} href={partLink(story, language)}>
      {text(story.title)} {isDone ? <Tick /> : <small>{text(formatMinutes(story.minutes))}</small>}
    </a>
  )
}

function ForTeachers() {
  const m = useMessages()
  const text = useText()
  const { presentPlan } = useStartTexts()
  const texts = useTexts(planTexts)
  const showPlans = () => document.querySelector<HTMLElement>('[aria-labelledby="plans"] button')?.focus()
  const createPlan = () => location.replace(editPlanLink(addPlan({ title: NEW_PLAN_TITLE, parts: [] })))
  return (
    <section aria-labelledby="teachers">
      <h2 id="teachers">{texts.forTeachers}</h2>
      <button type="button" className={css.row} onClick={showPlans}>
        {presentPlan} <Icon name="chevronDown" size={18} />
      </button>
      <button type="button" className={css.row} aria-haspopup="dialog" onClick={createPlan}>
        {texts.newPlan} <Icon name="chevronRight" size={18} />
      </button>
      <button type="button" className={css.row} aria-haspopup="dialog" onClick={() => openDialog('homework')}>
        {text(HOMEWORK_TITLE)} <Icon name="chevronRight" size={18} />
      </button>
      <a className={css.row} href={MARKING_LINK}>
        {m.page.markHomework} <Icon name="chevronRight" size={18} />
      </a>
    </section>
  )
}

/** The patterns whose first symptom is offered. */
const COMMON_TROUBLES = ['retry', 'partitioned-log', 'leader-election']

function ForEngineers() {
  const text = useText()
  const texts = useStartTexts()
  const cards = useCatalogue().filter(({ id }) => COMMON_TROUBLES.includes(id))
  return (
    <section aria-labelledby="engineers">
      <h2 id="engineers">{texts.forEngineers}</h2>
      <a className={css.row} href={DESIGNER_LINK}>
        {texts.designSystem} <Icon name="chevronRight" size={18} />
      </a>
      {cards.map(
        ({ id, symptoms: [symptom] }) =>
          symptom && (
            <a key={id} className={css.row} href={`#/${id}?situation=${symptom.situation}`}>
              {text(symptom.says)} <Icon name="chevronRight" size={18} />
            </a>
          ),
      )}
      <button type="button" className={css.row} aria-haspopup="dialog" onClick={() => openDialog('palette')}>
        {texts.otherSymptom} <Icon name="search" size={18} />
      </button>
    </section>
  )
}
