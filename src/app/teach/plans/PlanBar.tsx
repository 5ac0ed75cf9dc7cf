// The lab's bar for a part of the course plan that the user is following: its title, its notes and its neighbours.

import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import { isLinked, type LinkedPart } from '../../../runs/plans/plan.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import { Icon } from '../../../view/icons.tsx'
import { planLink, useFollowedPosition } from '../../learn/course/navigation.ts'
import { PartAnchor } from '../../learn/course/PartAnchor.tsx'
import { finishingKeys, partKey } from '../../learn/course/planProgress.ts'
import { isBuiltIn } from '../../learn/course/plans.ts'
import { useProgress } from '../../learn/progress/progressStore.ts'
import { markDone, markNotDone } from '../../learn/progress/record.ts'
import { Tick } from '../../learn/progress/Tick.tsx'
import { useCompact, useSideways } from '../../ui/browser/useMedia.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { openProjector } from '../projector/projectorMode.ts'
import css from './PlanBar.module.css'

const ClickerKeys = lazyComponent(async () => (await import('../projector/ClickerKeys.tsx')).ClickerKeys)

const barTexts = {
  en: {
    label: 'Course plan',
    previous: 'Previous part',
    next: 'Next part',
    explanation: 'Explanation',
    notes: 'Notes',
    done: 'Done',
    lessonDone: 'Lesson read',
  },
  fr: {
    label: 'Plan de cours',
    previous: 'Partie précédente',
    next: 'Partie suivante',
    explanation: 'Explication',
    notes: 'Notes',
    done: 'Terminé',
    lessonDone: 'Leçon lue',
  },
}

/** Practice and lessons have no run. */
export function PlanBar({ run }: { readonly run?: Run }) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(barTexts)
  const isProjected = useScreenHas('slides')
  const position = useFollowedPosition(run)
  if (!position) return null
  const { plan, index, part } = position
  const projectorLabel = { 'aria-label': m.projector.open, title: m.projector.open }
  return (
    <nav className={css.bar} aria-label={texts.label} data-plan-bar>
      <a className={css.planLink} href={planLink(plan)} title={text(plan.title)}>
        {m.walkthrough.part(index + 1, plan.parts.length)}
      </a>
      {/* A task's title is already shown below, with its instructions. */}
      <span className={css.title}>
        {text(part.kind === 'task' || part.kind === 'checkedTask' ? plan.title : part.title)}
      </span>
      {isLinked(part) && isTickedByHand(part) && <DoneCheckbox part={part} />}
      <button type="button" className={`${controls.icon} ${css.projector}`} {...projectorLabel} onClick={openProjector}>
        <Icon name="enlarge" size={18} />
      </button>
      <PartAnchor
        className={`${controls.icon} ${css.previous}`}
        plan={plan}
        index={index - 1}
        aria-label={texts.previous}
        title={texts.previous}
      >
        <Icon name="chevronRight" size={18} />
      </PartAnchor>
      <PartAnchor className={controls.icon} plan={plan} index={index + 1} aria-label={texts.next} title={texts.next}>
        <Icon name="chevronRight" size={18} />
      </PartAnchor>
      {part.kind === 'run' && <SituationExplanation key={`explanation ${index}`} />}
      {/* A built-in plan's notes are for the teacher. */}
      {part.notes && !isBuiltIn(plan) && (
        <details key={index} className={css.notes}>
          <summary>{texts.notes}</summary>
          <span>{text(part.notes)}</span>
        </details>
      )}
      {/* The lab replaces the projector while a program waits for approval, and the remote must be able to skip it. */}
      {isProjected && <ClickerKeys />}
    </nav>
  )
}

/** Stands in for the side panel, which otherwise has it. It outlasts an edit, so that a fault does not move the drawing. */
function SituationExplanation() {
  const text = useText()
  const texts = useTexts(barTexts)
  const summary = useSession(({ origin }) => origin?.situation.summary)
  const isCompact = useCompact()
  const isSideways = useSideways()
  const isPanelOpen = useUiStore(({ leftOpen }) => leftOpen)
  if (!summary || (isPanelOpen && !isCompact)) return null
  return (
    <details className={css.notes} open={!isSideways}>
      <summary>{texts.explanation}</summary>
      <span>{keepUnitsWithNumbers(text(summary))}</span>
    </details>
  )
}

/** Nothing judges a free-text task, a saved run, a lesson's section or the blank page, so the learner says when it is done. */
function isTickedByHand(part: LinkedPart): boolean {
  if (part.kind === 'lesson') return part.section !== undefined
  return part.kind === 'task' || part.kind === 'run' || (part.kind === 'exercise' && part.id === BLANK_PAGE.id)
}

/** A section of a finished lesson gets a plain tick, because clearing a box could not undo that. */
function DoneCheckbox({ part }: { readonly part: LinkedPart }) {
  const texts = useTexts(barTexts)
  const done = useProgress(({ progress }) => progress.done)
  const ownKey = partKey(part)
  const isDone = ownKey in done
  if (finishingKeys(part).some((key) => key !== ownKey && key in done))
    return (
      <span className={css.lessonDone}>
        <Tick />
        <span>{texts.lessonDone}</span>
      </span>
    )
  return (
    <Checkbox
      className={css.done}
      label={texts.done}
      isChecked={isDone}
      onChange={() => (isDone ? markNotDone : markDone)(ownKey)}
    />
  )
}
