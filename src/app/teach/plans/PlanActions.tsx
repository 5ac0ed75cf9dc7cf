// The buttons that edit or share the open course plan.
import { useEffect, useState } from 'react'
import type { Plan } from '../../../runs/plans/plan.ts'
import { writePlanFile } from '../../../runs/plans/planFile.ts'
import { Icon } from '../../../view/icons.tsx'
import { LocalhostWarning } from '../../lab/share/LocalhostWarning.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { editPlanLink, teacherPlanLink } from '../../learn/course/navigation.ts'
import { addPlan, useMyPlans } from '../../learn/course/planStore.ts'
import { isBuiltIn as isBuiltInPlan } from '../../learn/course/plans.ts'
import { sharedPlanLink } from '../../learn/course/sharedPlanLink.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import { toFileName } from '../../ui/browser/toFileName.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { MaterialsButton } from '../materials/MaterialsButton.tsx'
import { openProjector } from '../projector/projectorMode.ts'
import plansCss from './CoursePlans.module.css'
import css from './PlanEditor.module.css'
import { planTexts } from './texts.ts'

export function PlanActions({ plan }: { readonly plan: Plan }) {
  const text = useText()
  const texts = useTexts(planTexts)
  const isBuiltIn = isBuiltInPlan(plan)
  const [link, setLink] = useState<{ readonly hash: string; readonly tooLong: boolean } | null>(null)
  const [hasCopied, setCopied] = useState(false)
  const [includesNotes, setIncludesNotes] = useState(false)
  const hasOwnNotes = !isBuiltIn && [plan, ...plan.parts].some(({ notes }) => notes)
  useEffect(() => {
    let isCurrent = true
    setLink(null)
    void sharedPlanLink(plan, { includesNotes }).then((written) => isCurrent && setLink(written))
    return () => {
      isCurrent = false
    }
  }, [plan, includesNotes])
  const download = () => {
    const name = toFileName(text(plan.title), 'plan')
    saveFile(`${name}.json`, new Blob([writePlanFile(plan)], { type: 'application/json' }))
  }
  const project = () => {
    // The cover finds the plan by its id, which a shared link does not have.
    if (location.hash !== teacherPlanLink(plan)) location.assign(teacherPlanLink(plan))
    openProjector()
  }
  return (
    <div className={css.planActions}>
      <div className={css.buttons}>
        <button type="button" className={controls.button} onClick={project}>
          <Icon name="enlarge" size={16} />
          {texts.project}
        </button>
        {!isBuiltIn && (
          <button type="button" className={controls.button} onClick={() => location.replace(editPlanLink(plan))}>
            <Icon name="edit" size={16} />
            {texts.edit}
          </button>
        )}
        <button type="button" className={controls.button} onClick={() => location.replace(editPlanLink(addPlan(plan)))}>
          <Icon name={isBuiltIn ? 'edit' : 'plus'} size={16} />
          {texts.editCopy}
        </button>
        <CopyButton
          text={pageUrl(link?.hash ?? '')}
          title={texts.copyLink}
          disabled={!link}
          onCopy={() => setCopied(true)}
        />
        {!isBuiltIn && (
          <button type="button" className={controls.button} onClick={download}>
            <Icon name="save" size={16} />
            {texts.saveFile}
          </button>
        )}
        <MaterialsButton source={plan} />
      </div>
      {hasOwnNotes && (
        <Checkbox
          className={plansCss.notesSwitch}
          label={texts.includeNotes}
          isChecked={includesNotes}
          onChange={setIncludesNotes}
        />
      )}
      {hasCopied && <LocalhostWarning />}
      {link?.tooLong && <p className={css.help}>{texts.linkTooLong}</p>}
      {!isBuiltIn && <StorageStatus plan={plan} />}
    </div>
  )
}

export function StorageStatus({ plan }: { readonly plan: Plan }) {
  const texts = useTexts(planTexts)
  const isUnsaved = useMyPlans(({ unsavedIds }) => unsavedIds.includes(plan.id))
  return (
    <p className={isUnsaved ? controls.error : css.help} aria-live="polite">
      {isUnsaved ? texts.notKept : texts.kept}
    </p>
  )
}
