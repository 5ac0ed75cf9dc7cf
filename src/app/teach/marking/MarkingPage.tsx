// The page on which a teacher marks a class's homework: the file, what was assigned, and the results.
import { Icon } from '../../../view/icons.tsx'
import { Page } from '../../ui/components/Page.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { RetryButton } from '../../ui/notices/Notices.tsx'
import { HomeworkButton } from '../homework/HomeworkButton.tsx'
import { Assignment } from './Assignment.tsx'
import { FileChoices } from './FileChoices.tsx'
import { FilePicker } from './FilePicker.tsx'
import css from './MarkingPage.module.css'
import { markAgain, useMarking } from './markingStore.ts'
import { Results } from './Results.tsx'
import { MARKING_FAILED, markingTexts } from './texts.ts'
import { UnsavedDialog } from './UnsavedDialog.tsx'
import { UpdateDialog } from './UpdateDialog.tsx'

export function MarkingPage() {
  const m = useMessages()
  const text = useText()
  const texts = useTexts(markingTexts)
  const file = useMarking((marking) => marking.file)
  const marks = useMarking((marking) => marking.marks)
  const error = useMarking((marking) => marking.error)
  const updateQuestion = useMarking((marking) => marking.updateQuestion)
  const isRead = file !== null && !file.sheetRequired
  return (
    <Page title={m.page.markHomework} className={css.page}>
      {!file && (
        <p className={css.hint}>
          {texts.privacy} <HomeworkButton />
        </p>
      )}
      <FilePicker />
      {error && (
        <p className={css.message} data-tone="bad" role="alert">
          <Icon name="warning" size={18} />
          <span>
            <span>{text(error)}</span> {error === MARKING_FAILED && <RetryButton retry={() => markAgain()} />}
          </span>
        </p>
      )}
      {file && <FileChoices file={file} />}
      {isRead && marks && <Assignment marks={marks} />}
      {isRead && marks && <Results file={file} marks={marks} />}
      <UnsavedDialog />
      {updateQuestion && <UpdateDialog {...updateQuestion} />}
    </Page>
  )
}
