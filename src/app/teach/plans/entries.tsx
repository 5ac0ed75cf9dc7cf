// The rows of a plan's list of parts.

import type { KeyboardEvent } from 'react'
import { exerciseCards } from '../../../exercises/registry.ts'
import { DIFFICULTY_TITLES } from '../../../exercises/texts.ts'
import { type LinkedPart, listPoints, type SlidePart } from '../../../runs/plans/plan.ts'
import { Icon } from '../../../view/icons.tsx'
import { thumbnailOf } from '../../learn/cards/cards.ts'
import { Thumbnail } from '../../learn/cards/Thumbnail.tsx'
import { useHoverPlayer } from '../../learn/cards/useHoverPlayer.ts'
import { formatMinutes } from '../../learn/course/formatMinutes.ts'
import { type PlanPosition, slideLink } from '../../learn/course/navigation.ts'
import { PartAnchor } from '../../learn/course/PartAnchor.tsx'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { isPartDone } from '../../learn/course/planProgress.ts'
import { useMissedQuestions } from '../../learn/progress/missedQuestions.ts'
import { useProgress } from '../../learn/progress/progressStore.ts'
import { Tick } from '../../learn/progress/Tick.tsx'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { PointList } from '../projector/PointList.tsx'
import { openProjector } from '../projector/projectorMode.ts'
import css from './CoursePlans.module.css'
import { subjectOfPart } from './subjectOfPart.ts'
import { planTexts } from './texts.ts'

export function PartEntry({ plan, index, part }: PlanPosition & { readonly part: LinkedPart }) {
  const text = useText()
  const { player, playbackHandlers } = useHoverPlayer()
  const card = subjectOfPart(part, useCatalogue())
  const difficulty = part.kind === 'exercise' && exerciseCards.find(({ id }) => id === part.id)?.difficulty
  const isTitledAfterLesson = part.kind === 'lesson' && text(part.title).startsWith(text(card.title))
  const isDone = useProgress(({ progress }) => isPartDone(part, progress))
  const hasMisses = useMissedQuestions(part.kind === 'story' ? part.pattern : '').some(
    ({ story }) => part.kind === 'story' && story === part.id,
  )
  return (
    <PartAnchor className={css.step} plan={plan} index={index} {...playbackHandlers}>
      <span className={css.thumbnail}>
        {part.kind === 'lesson' ? (
          <Icon name="document" size={24} />
        ) : (
          <Thumbnail marks={thumbnailOf(card)} player={player} />
        )}
      </span>
      <span>
        <strong>{text(part.title)}</strong>
        <span className={css.subtitle}>
          {[
            !isTitledAfterLesson && card.title,
            part.kind !== 'story' && PART_KIND_NAMES[part.kind],
            difficulty && DIFFICULTY_TITLES[difficulty],
          ]
            .flatMap((name) => (name ? text(name) : []))
            .join(' · ')}
        </span>
      </span>
      {isDone ? (
        <Tick hasMisses={hasMisses} />
      ) : (
        <span className={css.minutes}>{text(formatMinutes(part.minutes))}</span>
      )}
    </PartAnchor>
  )
}

interface SlideEntryProps extends PlanPosition {
  readonly part: SlidePart
  readonly isCurrent: boolean
}

/** A slide is read here, since it has no page of its own. */
export function SlideEntry({ plan, index, part, isCurrent }: SlideEntryProps) {
  const text = useText()
  const texts = useTexts(planTexts)
  const points = listPoints(part.points && text(part.points))
  const project = () => {
    location.assign(slideLink({ plan, index }))
    openProjector()
  }
  // Shift P projects any other part, but a dialog turns the page's shortcuts off.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key.toLowerCase() !== 'p' || !event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return
    // The dialog is gone by the time the page gets the key, which would then project a second time.
    event.preventDefault()
    project()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the key is a shortcut for the button inside.
    <div
      className={css.slide}
      tabIndex={-1}
      aria-current={isCurrent}
      data-first-focus={isCurrent || undefined}
      onKeyDown={onKeyDown}
    >
      <h3>{text(part.title)}</h3>
      <IconButton icon="enlarge" size={18} title={texts.projectFromSlide} onClick={project} />
      {points.length > 0 && <PointList points={points} />}
    </div>
  )
}
