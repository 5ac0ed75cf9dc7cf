// One part in the plan editor. It is moved with its buttons, or by dragging its number.

import { type DragEvent, useState } from 'react'
import { findStory } from '../../../pattern-api/prediction.ts'
import { firstStepOf } from '../../../runs/plans/firstStep.ts'
import { isLinked, type PlanPart } from '../../../runs/plans/plan.ts'
import { loadStoryPattern } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import { createDownloadHook } from '../../learn/lesson/useDownload.ts'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import { MinutesField, OptionalTextField, RequiredTextField } from './fields.tsx'
import css from './PlanEditor.module.css'
import { SlideFields } from './SlideFields.tsx'
import { subjectOfPart } from './subjectOfPart.ts'
import { planTexts } from './texts.ts'

/** The drag's data is the index of the part being moved. */
const DRAG_TYPE = 'application/x-faultline-part'

interface Props {
  readonly part: PlanPart
  readonly index: number
  readonly count: number
  onChange(part: PlanPart): void
  onMove(from: number, to: number): void
  onRemove(): void
}

export function PartRow({ part, index, count, onChange, onMove, onRemove }: Props) {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(planTexts)
  const catalogue = useCatalogue()
  const firstStep = useFirstStep(part)
  const subtitle = [
    text(PART_KIND_NAMES[part.kind]),
    isLinked(part) && text(subjectOfPart(part, catalogue).title),
    firstStep > 0 && texts.fromStep(firstStep + 1),
  ]
  const [isExpanded, setExpanded] = useState(part.notes !== undefined)
  const [isDropTarget, setDropTarget] = useState(false)
  const acceptDrag = (event: DragEvent) => {
    if (!event.dataTransfer.types.includes(DRAG_TYPE)) return
    event.preventDefault()
    setDropTarget(event.type === 'dragover')
    if (event.type === 'drop') onMove(Number(event.dataTransfer.getData(DRAG_TYPE)), index)
  }
  return (
    <li onDragOver={acceptDrag} onDragLeave={acceptDrag} onDrop={acceptDrag}>
      <fieldset className={css.part} aria-label={m.walkthrough.part(index + 1, count)} data-drop-target={isDropTarget}>
        <span
          className={css.handle}
          title={texts.dragToMove}
          aria-hidden
          draggable
          onDragStart={({ dataTransfer }) => dataTransfer.setData(DRAG_TYPE, String(index))}
        >
          {index + 1}
        </span>
        <RequiredTextField
          field="title"
          label={texts.title}
          isLabelHidden
          value={part.title}
          onChange={(title) => onChange({ ...part, title })}
        />
        <MinutesField value={part.minutes} onChange={(minutes) => onChange({ ...part, minutes })} />
        {part.kind === 'slide' && <SlideFields part={part} onChange={onChange} />}
        <div className={css.partFooter}>
          <span className={css.help}>{subtitle.filter(Boolean).join(' · ')}</span>
          <IconButton
            icon="note"
            size={18}
            title={part.kind === 'task' ? texts.details : texts.notes}
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          />
          {/* These two are never `disabled`, which would drop the focus when a part reaches either end. */}
          <IconButton
            icon="chevronUp"
            size={18}
            title={texts.moveUp}
            aria-disabled={index === 0}
            onClick={() => onMove(index, index - 1)}
          />
          <IconButton
            icon="chevronDown"
            size={18}
            title={texts.moveDown}
            aria-disabled={index === count - 1}
            onClick={() => onMove(index, index + 1)}
          />
          <IconButton icon="trash" size={18} title={texts.remove} onClick={onRemove} />
        </div>
        {isExpanded && (
          <div className={css.partDetails}>
            {part.kind === 'task' && (
              <RequiredTextField
                field="instructions"
                label={texts.instructions}
                value={part.instructions}
                onChange={(instructions) => onChange({ ...part, instructions })}
              />
            )}
            <OptionalTextField field="notes" value={part.notes} onChange={(notes) => onChange({ ...part, notes })} />
          </div>
        )}
      </fieldset>
    </li>
  )
}

/** The key is the story's pattern and its id, with a space between them. */
const useStory = createDownloadHook(async (key) => {
  const [pattern = '', id = ''] = key.split(' ')
  return findStory(await loadStoryPattern(pattern, id), id)
})

/** Returns 0 until the story has loaded. */
function useFirstStep(part: PlanPart): number {
  const { value: story } = useStory(part.kind === 'story' && part.step ? `${part.pattern} ${part.id}` : null)
  return story ? firstStepOf(story, part) : 0
}
