// The side of the plan editor from which parts are added.

import { useId, useState } from 'react'
import { PART_KINDS, type PlanPart } from '../../../runs/plans/plan.ts'
import { Icon } from '../../../view/icons.tsx'
import { PART_KIND_NAMES } from '../../learn/course/partKinds.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { PartBrowser } from '../partBrowser/PartBrowser.tsx'
import { LessonForm } from './LessonForm.tsx'
import css from './PlanEditor.module.css'
import { SavedRunForm } from './SavedRunForm.tsx'
import { NEW_SLIDE_TITLE, planTexts } from './texts.ts'

type Kind = PlanPart['kind']

const NEW_SLIDE: PlanPart = { kind: 'slide', title: NEW_SLIDE_TITLE, minutes: 2 }

export function PartPicker({ onAdd }: { onAdd(part: PlanPart): void }) {
  const text = useText()
  const texts = useTexts(planTexts)
  const headingId = useId()
  const [kind, setKind] = useState<Kind>('story')
  return (
    <section className={css.picker} aria-labelledby={headingId}>
      <div className={css.pickerHeader}>
        <h3 id={headingId}>{texts.addPart}</h3>
        <button type="button" className={controls.button} onClick={() => onAdd(NEW_SLIDE)}>
          <Icon name="plus" size={16} />
          {texts.addSlide}
        </button>
      </div>
      <div className={css.kinds}>
        <Segmented<Kind>
          label={texts.kind}
          value={kind}
          choices={PART_KINDS.filter((value) => value !== 'task' && value !== 'slide').map((value) => ({
            value,
            title: value === 'run' ? texts.run : text(PART_KIND_NAMES[value]),
          }))}
          onChange={setKind}
        />
      </div>
      {kind === 'run' && <SavedRunForm onAdd={onAdd} />}
      {kind === 'lesson' && <LessonForm onAdd={onAdd} />}
      {kind !== 'run' && kind !== 'lesson' && (
        <PartBrowser
          include={({ part }) => part.kind === kind}
          renderActions={(part) => (
            <IconButton
              icon="plus"
              size={18}
              aria-label={texts.addNamed(text(part.title))}
              title={texts.add}
              onClick={() => onAdd(part)}
            />
          )}
        />
      )}
    </section>
  )
}
