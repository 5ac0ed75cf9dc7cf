// Shows how the file was read, and lets the teacher choose another sheet or other columns.
import { describeColumns } from '../../../marking/describeColumns.ts'
import type { ClassFile } from '../../../marking/reading/classFile.ts'
import type { Column } from '../../../marking/reading/columns.ts'
import { isWorksheet } from '../../../marking/reading/worksheet.ts'
import { COLUMN_ROLES, listColumns, worksheetAlone } from '../../../marking/texts.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { ChooseButton } from './ChooseButton.tsx'
import css from './MarkingPage.module.css'
import { chooseInFile, declareNoAttachments, useMarking } from './markingStore.ts'
import { addFiles } from './openFiles.ts'
import { markingTexts } from './texts.ts'

/** The columns on offer when no table was recognised. */
const UNNAMED_COLUMNS: readonly Column[] = [...'ABCDEFGH'].map((letter, index) => ({ index, letter, heading: '' }))

export function FileChoices({ file }: { readonly file: ClassFile }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const isTableAlone = useMarking((marking) => !marking.source?.folder)
  const hasGuessed = file.warnings.some((warning) => warning.choice && warning !== worksheetAlone)
  return (
    <section className={css.reading} aria-label={texts.columnsRead}>
      {file.warnings
        .filter((warning) => warning !== worksheetAlone)
        .map((warning) => (
          <p key={warning.en} className={css.message}>
            <Icon name="warning" size={18} />
            <span>{text(warning)}</span>
          </p>
        ))}
      {isTableAlone && file.table && isWorksheet(file.table.columns) && <Attachments />}
      <ReadingDetails file={file} isTableAlone={isTableAlone} hasGuessed={hasGuessed} />
    </section>
  )
}

/** The two ways to settle what Moodle's worksheet does not show. */
function Attachments() {
  const texts = useTexts(markingTexts)
  const noAttachments = useMarking((marking) => marking.choice.noAttachments ?? false)
  return (
    <div className={css.attachments} data-settled={noAttachments}>
      <span>{texts.attachmentsUnknown}</span>
      <ChooseButton onChoose={addFiles}>{texts.addArchive}</ChooseButton>
      <label className={css.inline}>
        <input
          type="checkbox"
          autoComplete="off"
          checked={noAttachments}
          onChange={(event) => declareNoAttachments(event.target.checked)}
        />
        {texts.noAttachments}
      </label>
    </div>
  )
}

interface ReadingDetailsProps {
  readonly file: ClassFile
  readonly isTableAlone: boolean
  readonly hasGuessed: boolean
}

function ReadingDetails({ file, isTableAlone, hasGuessed }: ReadingDetailsProps) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const hasChosen = useMarking(({ choice }) => Boolean(choice.sheet ?? choice.names ?? choice.links))
  return (
    <details className={css.details} open={hasGuessed || hasChosen}>
      <summary>{texts.columnsRead}</summary>
      {isTableAlone && file.sheets.length > 1 && (
        <label className={css.inline}>
          {texts.sheet}
          <select
            className={controls.select}
            autoComplete="off"
            value={file.sheet ?? ''}
            onChange={(event) => chooseInFile({ sheet: event.target.value })}
          >
            {file.sheets.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      <ul className={css.columnList}>
        {describeColumns(file).map((line) => (
          <li key={line.en}>{text(line)}</li>
        ))}
      </ul>
      {isTableAlone && (
        <details className={css.details}>
          <summary>{texts.chooseColumns}</summary>
          <ColumnChoice file={file} content="names" />
          <ColumnChoice file={file} content="links" />
        </details>
      )}
    </details>
  )
}

/** With no box checked, the columns are guessed again. */
function ColumnChoice({ file, content }: { readonly file: ClassFile; readonly content: 'names' | 'links' }) {
  const text = useText()
  const choice = useMarking((marking) => marking.choice)
  const chosen = choice[content] ?? file.columns?.[content].map(({ letter }) => letter) ?? []
  const columns = file.table?.columns ?? UNNAMED_COLUMNS

  function toggle(toggled: string): void {
    const letters = columns
      .map(({ letter }) => letter)
      .filter((letter) => chosen.includes(letter) !== (letter === toggled))
    chooseInFile({ ...choice, [content]: letters })
  }

  return (
    <fieldset>
      <legend>{text(COLUMN_ROLES[content])}</legend>
      {columns.map((column) => (
        <label key={column.letter} className={css.inline}>
          <input
            type="checkbox"
            autoComplete="off"
            checked={chosen.includes(column.letter)}
            onChange={() => toggle(column.letter)}
          />
          <span>{text(listColumns([column]))}</span>
        </label>
      ))}
    </fieldset>
  )
}
