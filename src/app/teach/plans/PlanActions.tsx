// The buttons that edit or share the open course plan.
import { useState } from 'react'
import { hasNotes, type Plan } from '../../../runs/plans/plan.ts'
import { writePlanFile } from '../../../runs/plans/planFile.ts'
import { Icon } from '../../../view/icons.tsx'
import { MAX_QR_LENGTH } from '../../lab/share/encodeQr.ts'
import { LocalhostWarning } from '../../lab/share/LocalhostWarning.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { editPlanLink, teacherPlanLink } from '../../learn/course/navigation.ts'
import { addPlan, deletePlan, useMyPlans } from '../../learn/course/planStore.ts'
import { isBuiltIn as isBuiltInPlan } from '../../learn/course/plans.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import { toFileName } from '../../ui/browser/toFileName.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { ShortAddress } from '../hosting/ShortAddress.tsx'
import { hostingTexts } from '../hosting/texts.ts'
import { useSharedLink } from '../hosting/useSharedLink.ts'
import { MaterialsButton } from '../materials/MaterialsButton.tsx'
import { openProjector } from '../projector/projectorMode.ts'
import plansCss from './CoursePlans.module.css'
import { DeleteButton } from './DeleteButton.tsx'
import css from './PlanEditor.module.css'
import { planTexts } from './texts.ts'

export function PlanActions({ plan, onRemoved }: { readonly plan: Plan; onRemoved(): void }) {
  const text = useText()
  const texts = useTexts(planTexts)
  const hosting = useTexts(hostingTexts)
  const isBuiltIn = isBuiltInPlan(plan)
  const isOwn = !isBuiltIn && !plan.hosted
  const [hasCopied, setCopied] = useState(false)
  const [includesNotes, setIncludesNotes] = useState(false)
  const link = useSharedLink(plan, includesNotes)
  const coverLink = useSharedLink(plan)
  const hasNoCode = coverLink !== null && pageUrl(coverLink.hash).length > MAX_QR_LENGTH
  const remove = () => {
    onRemoved()
    deletePlan(plan)
  }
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
        {isOwn && (
          <button type="button" className={controls.button} onClick={() => location.replace(editPlanLink(plan))}>
            <Icon name="edit" size={16} />
            {texts.edit}
          </button>
        )}
        <button type="button" className={controls.button} onClick={() => location.replace(editPlanLink(addPlan(plan)))}>
          <Icon name={isOwn ? 'plus' : 'edit'} size={16} />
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
        {plan.hosted && <DeleteButton onConfirm={remove} />}
      </div>
      {isOwn && hasNotes(plan) && (
        <Checkbox
          className={plansCss.notesSwitch}
          label={texts.includeNotes}
          isChecked={includesNotes}
          onChange={setIncludesNotes}
        />
      )}
      {hasCopied && <LocalhostWarning />}
      {link?.tooLong && <p className={css.help}>{texts.linkTooLong}</p>}
      {hasNoCode && <p className={css.help}>{isOwn ? `${hosting.noCode} ${hosting.noCodeRemedy}` : hosting.noCode}</p>}
      {isOwn && <ShortAddress plan={plan} />}
      {isOwn && <StorageStatus plan={plan} />}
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
