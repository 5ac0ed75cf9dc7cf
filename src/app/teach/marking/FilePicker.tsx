// The open class's files, the progress of marking, and the buttons that open, save and close.
import { useRef } from 'react'
import { hasUnjudgedAnswer } from '../../../marking/doubts.ts'
import { isWorksheet } from '../../../marking/reading/worksheet.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { ChooseButton } from './ChooseButton.tsx'
import css from './MarkingPage.module.css'
import { replaceWork, saveMarking, useMarking } from './markingStore.ts'
import { addFiles, openFiles, openFolder } from './openFiles.ts'
import { markingTexts } from './texts.ts'

export function FilePicker() {
  const texts = useTexts(markingTexts)
  const source = useMarking((marking) => marking.source)
  const table = useMarking((marking) => marking.file?.table)
  const buttons = useRef<HTMLDivElement>(null)
  const name = [source?.folder?.name, source?.table?.name].filter(Boolean).join(' + ')
  const addLabel = source?.folder
    ? source.table
      ? texts.updateMoodleFile
      : texts.addWorksheet
    : table && isWorksheet(table.columns) && texts.updateMoodleFile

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
        {addLabel && <ChooseButton onChoose={addFiles}>{addLabel}</ChooseButton>}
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
  const students = useMarking(({ file, marks }) => (file?.sheetRequired ? undefined : marks?.students))
  const total = useMarking((marking) => marking.file?.submissions.length ?? 0)
  const isUnsaved = useMarking((marking) => marking.isUnsaved)
  const unjudged = students?.filter(hasUnjudgedAnswer).length ?? 0
  const outcome = [texts.rowsMarked(total - unjudged), ...(unjudged > 0 ? [texts.rowsUnjudged(unjudged)] : [])]
  return (
    <div className={css.status}>
      <span role="status">{phase ? texts.phases[phase] : students && outcome.join(' · ')}</span>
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
