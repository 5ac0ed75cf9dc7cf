// Shows the learner's quiz scores and progress by topic, and exports, imports or erases it.
import { useEffect, useState } from 'react'
import { lastActivity } from '../../../runs/progress/progress.ts'
import { writeProgressFile } from '../../../runs/progress/progressFile.ts'
import { PRACTICE_LINK } from '../../../session/navigation/router.ts'
import { Icon } from '../../../view/icons.tsx'
import { saveFile } from '../../ui/browser/saveFile.ts'
import { useReveal } from '../../ui/browser/useReveal.ts'
import controls from '../../ui/components/controls.module.css'
import { FileButton } from '../../ui/components/FileButton.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'
import { PRACTICE_TITLE } from '../practice/texts.ts'
import { importProgress, useImportOutcome } from '../progress/importProgress.ts'
import { useMissedQuestions } from '../progress/missedQuestions.ts'
import { eraseProgress, useProgress } from '../progress/progressStore.ts'
import { ReviewButton } from '../progress/ReviewButton.tsx'
import { progressTexts } from '../progress/texts.ts'
import { ChapterScores } from './ChapterScores.tsx'
import css from './ProgressDialog.module.css'
import { Topics } from './Topics.tsx'
import { progressDialogTexts } from './texts.ts'

export function ProgressDialog() {
  const { title } = useTexts(progressTexts)
  const texts = useTexts(progressDialogTexts)
  const text = useText()
  const { progress, storage } = useProgress()
  const missed = useMissedQuestions()
  const isEmpty = lastActivity(progress) === null
  const download = () => saveFile(texts.fileName, new Blob([writeProgressFile(progress)], { type: 'application/json' }))
  useEffect(() => useUiStore.subscribe(({ dialog }) => dialog !== 'progress' && forgetImport()), [])
  return (
    <Dialog title={title} width="wide" onClose={closeDialog}>
      <div className={css.content}>
        <ReviewButton questions={missed} className={controls.primary} />
        <ChapterScores />
        <Topics missed={missed} />
        <a className={css.practice} href={PRACTICE_LINK} onClick={closeDialog}>
          {text(PRACTICE_TITLE)}
        </a>
        <p className={storage === 'saved' ? css.help : controls.error}>{texts.storage[storage]}</p>
        <div className={css.buttons}>
          <button type="button" className={controls.button} disabled={isEmpty} onClick={download}>
            <Icon name="save" size={16} />
            {texts.export}
          </button>
          <FileButton label={texts.import} onChoose={(file) => void importProgress(file)} />
          <EraseButton isDisabled={isEmpty && storage !== 'unreadable'} />
        </div>
        <ImportOutcome />
      </div>
    </Dialog>
  )
}

function forgetImport(): void {
  useImportOutcome.setState(null, true)
}

function EraseButton({ isDisabled }: { readonly isDisabled: boolean }) {
  const texts = useTexts(progressDialogTexts)
  const [isConfirming, setConfirming] = useState(false)
  const confirmation = useReveal<HTMLDivElement>(isConfirming)
  const erase = () => {
    eraseProgress()
    forgetImport()
    setConfirming(false)
  }
  return (
    <>
      <button
        type="button"
        className={`${controls.button} ${css.erase}`}
        disabled={isDisabled}
        onClick={() => setConfirming(!isConfirming)}
      >
        {isConfirming ? texts.cancel : texts.erase}
      </button>
      {isConfirming && (
        <div ref={confirmation} className={css.confirmation}>
          <p role="alert">{texts.eraseWarning}</p>
          <button type="button" className={`${controls.button} ${css.danger}`} onClick={erase}>
            {texts.confirmErase}
          </button>
        </div>
      )}
    </>
  )
}

function ImportOutcome() {
  const text = useText()
  const texts = useTexts(progressDialogTexts)
  const outcome = useImportOutcome()
  const message = useReveal<HTMLParagraphElement>(outcome)
  if (!outcome) return null
  if ('why' in outcome)
    return (
      <p ref={message} role="alert" className={controls.error}>
        {`${text(outcome.why)} ${texts.unchanged}`}
      </p>
    )
  return (
    <p ref={message} role="alert" className={css.imported}>
      {outcome.hasNews ? texts.imported : texts.noNews}
    </p>
  )
}
