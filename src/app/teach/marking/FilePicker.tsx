// The open class's files, the progress of marking, and the buttons that open, update, save and close.
import { useRef } from 'react'
import { hasUnjudgedAnswer } from '../../../marking/doubts.ts'
import { isFromMoodle } from '../../../marking/reading/classSource.ts'
import { otherSheetsIgnored } from '../../../marking/texts.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { ChooseButton } from './ChooseButton.tsx'
import css from './MarkingPage.module.css'
import { replaceWork, saveMarking, useMarking } from './markingStore.ts'
import { openFiles, openFolder, updateFromFiles, updateFromFolder } from './openFiles.ts'
import { markingTexts } from './texts.ts'

export function FilePicker() {
  const texts = useTexts(markingTexts)
  const source = useMarking((marking) => marking.source)
  const isRead = useMarking(({ file }) => file !== null && !file.sheetRequired)
  const buttons = useRef<HTMLDivElement>(null)
  const name = [source?.folder?.name, source?.table?.name].filter(Boolean).join(' + ')
  const isFolderAlone = source?.folder !== undefined && !source.table
  const isMoodleArchive = isFolderAlone && isFromMoodle(source, null)

  function handleClose(): void {
    // The button that was pressed is about to disappear.
    buttons.current?.querySelector('button')?.focus()
    replaceWork(null)
  }

  return (
    <div className={css.picker} data-empty={!source}>
      <Icon name="document" size={source ? 22 : 40} />
      <div className={css.fileName}>
        <strong>{source ? name : texts.dropFile}</strong>
        {!source && <p className={css.hint}>{texts.formats}</p>}
        <Status />
        {source && <UpdateResult />}
      </div>
      <div ref={buttons} className={css.buttons}>
        <ChooseButton isPrimary={!source} onChoose={openFiles}>
          {source ? texts.chooseAnotherFile : texts.chooseFile}
        </ChooseButton>
        {!source && (
          <ChooseButton isForFolder onChoose={openFolder}>
            {texts.chooseFolder}
          </ChooseButton>
        )}
        {isRead && (
          <ChooseButton onChoose={updateFromFiles}>
            {isMoodleArchive ? texts.addWorksheet : texts.updateFromFile}
          </ChooseButton>
        )}
        {isRead && isFolderAlone && !isMoodleArchive && (
          <ChooseButton isForFolder onChoose={updateFromFolder}>
            {texts.updateFromFolder}
          </ChooseButton>
        )}
        {source && (
          <>
            <button type="button" className={controls.button} onClick={() => saveMarking(texts.markingFileName)}>
              {texts.saveMarking}
            </button>
            <button type="button" className={controls.button} onClick={handleClose}>
              {texts.closeFile}
            </button>
          </>
        )}
      </div>
    </div>
  )
}

/** A screen reader announces each phase and the outcome, but not every row. */
function Status() {
  const texts = useTexts(markingTexts)
  const phase = useMarking((marking) => marking.phase)
  const isComparing = useMarking((marking) => marking.isComparing)
  const students = useMarking(({ file, marks }) => (file?.sheetRequired ? undefined : marks?.students))
  const total = useMarking((marking) => marking.file?.submissions.length ?? 0)
  const isUnsaved = useMarking((marking) => marking.isUnsaved)
  const unjudged = students?.filter(hasUnjudgedAnswer).length ?? 0
  const outcome = [texts.rowsMarked(total - unjudged), ...(unjudged > 0 ? [texts.rowsUnjudged(unjudged)] : [])]
  return (
    <div className={css.status}>
      <span role="status">
        {phase || isComparing ? texts.phases[phase ?? 'reading'] : students && outcome.join(' · ')}
      </span>
      {phase && students && (
        <>
          <progress aria-label={texts.phases[phase]} value={students.length} max={total} />
          <span>{texts.rowsReady(students.length, total)}</span>
        </>
      )}
      {isUnsaved && <strong>{texts.unsaved}</strong>}
    </div>
  )
}

function UpdateResult() {
  const text = useText()
  const texts = useTexts(markingTexts)
  const result = useMarking((marking) => marking.updateResult)
  const sheet = useMarking((marking) => marking.file?.sheet)
  const unread = result?.newSheets.length && sheet ? [text(otherSheetsIgnored(sheet, result.newSheets))] : []
  return (
    <p className={css.hint} aria-live="polite">
      {result && [texts.updated(result), ...unread].join(' ')}
    </p>
  )
}
