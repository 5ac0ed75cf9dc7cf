// Tells the learner when the editor does not show their draft, or when the draft was replaced, has another version
// or could not be saved.
import { useSession } from '../../../session/store.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { deleteOtherVersions, replaceDraft, showOtherVersion, useAnswer } from './answerStore.ts'
import css from './Exercise.module.css'
import { exerciseTexts } from './texts.ts'

export function DraftBanner({ program, template }: { readonly program: string; readonly template: string }) {
  const texts = useTexts(exerciseTexts)
  const { draft, isOwn, isSaved, replacedDraft, otherVersions } = useAnswer()
  const [otherVersion] = otherVersions
  const isUnapproved = useSession(({ status }) => status === 'unapproved')
  // On a small screen, the panel covers the stage and its advice to read the code first.
  const coversStage = useCompact()
  const action = (title: string, onClick: () => void) => (
    <button type="button" className={controls.link} onClick={onClick}>
      {title}
    </button>
  )
  return (
    <div role="status">
      {!isOwn && (
        <div className={css.banner}>
          <p>{isUnapproved && coversStage ? texts.preview.explanation : texts.notYourDraft}</p>
          {action(draft === null ? texts.editCopy : texts.replaceDraft, () => replaceDraft(program))}
          {action(draft === null ? texts.startFromTemplate : texts.backToDraft, () => replaceDraft(draft ?? template))}
        </div>
      )}
      {isOwn && replacedDraft !== null && (
        <p className={css.banner}>
          {texts.wasReplaced} {action(texts.restoreDraft, () => replaceDraft(replacedDraft, { canUndo: false }))}
        </p>
      )}
      {isOwn && otherVersion !== undefined && (
        <div className={css.banner}>
          <p>{texts.versionsKept(otherVersions.length + 1)}</p>
          {action(texts.showOtherVersion, () => showOtherVersion(otherVersion))}
          {action(texts.keepThisVersion, deleteOtherVersions)}
        </div>
      )}
      {!isSaved && <p className={css.banner}>{texts.notSaved}</p>}
    </div>
  )
}
