// Shows how the file was read, and lets the teacher choose another sheet, other columns or the identifier.
import { type MouseEvent, useMemo } from 'react'
import { describeColumns } from '../../../marking/describeColumns.ts'
import { hasLookalikes } from '../../../marking/people.ts'
import type { ClassFile } from '../../../marking/reading/classFile.ts'
import type { Column } from '../../../marking/reading/columns.ts'
import { isWorksheet } from '../../../marking/reading/worksheet.ts'
import { COLUMN_ROLES, HEADINGS, listColumns, worksheetAlone } from '../../../marking/texts.ts'
import { Icon } from '../../../view/icons.tsx'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { ChooseButton } from './ChooseButton.tsx'
import css from './MarkingPage.module.css'
import { chooseInFile, declareNoAttachments, useMarking } from './markingStore.ts'
import { updateFromFiles } from './openFiles.ts'
import { markingTexts } from './texts.ts'

/** The columns on offer when no table was recognised. */
const UNNAMED_COLUMNS: readonly Column[] = [...'ABCDEFGH'].map((letter, index) => ({ index, letter, heading: '' }))
/** The only identifier that a list has. */
const NAME_IN_LIST: Column = { index: 0, letter: 'name', heading: '' }

export function FileChoices({ file }: { readonly file: ClassFile }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const isTableAlone = useMarking((marking) => !marking.source?.folder)
  const isFromMoodle = file.table !== null && isWorksheet(file.table.columns)
  const hasGuessed = file.warnings.some(({ choice }) => choice === 'name' || choice === 'link')
  return (
    <section className={css.reading} aria-label={texts.columnsRead}>
      {file.sheets.length > 1 && (
        <div className={css.question} data-settled={!file.sheetRequired}>
          {file.sheetRequired && <span role="status">{text(file.sheetRequired)}</span>}
          <SheetChoice file={file} />
        </div>
      )}
      {file.warnings
        .filter((warning) => warning !== worksheetAlone)
        .map((warning) => (
          <p key={warning.en} className={css.message}>
            <Icon name="warning" size={18} />
            <span>{text(warning)}</span>
          </p>
        ))}
      {isTableAlone && isFromMoodle && <Attachments />}
      {!file.sheetRequired && (
        <ReadingDetails file={file} isTableAlone={isTableAlone} isFromMoodle={isFromMoodle} hasGuessed={hasGuessed} />
      )}
    </section>
  )
}

/** The two ways to settle what Moodle's worksheet does not show. */
function Attachments() {
  const texts = useTexts(markingTexts)
  const noAttachments = useMarking((marking) => marking.choice.noAttachments ?? false)
  return (
    <div className={css.question} data-settled={noAttachments}>
      <span>{texts.attachmentsUnknown}</span>
      <ChooseButton onChoose={updateFromFiles}>{texts.addArchive}</ChooseButton>
      <Checkbox
        className={css.inline}
        label={texts.noAttachments}
        isChecked={noAttachments}
        onChange={declareNoAttachments}
      />
    </div>
  )
}

interface ReadingDetailsProps {
  readonly file: ClassFile
  readonly isTableAlone: boolean
  readonly isFromMoodle: boolean
  readonly hasGuessed: boolean
}

function ReadingDetails({ file, isTableAlone, isFromMoodle, hasGuessed }: ReadingDetailsProps) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const hasChosen = useMarking(({ choice }) => Boolean(choice.names ?? choice.links))
  const hasChosenId = useMarking(({ choice }) => choice.ids !== undefined)
  // The remarks in such rows send the teacher to this choice.
  const needsId = useMemo(() => hasLookalikes(file.submissions), [file])
  const showsIdentifier = hasChosenId || needsId
  return (
    <details className={css.details} open={hasGuessed || hasChosen || showsIdentifier}>
      <summary>{texts.columnsRead}</summary>
      <ul className={css.columnList}>
        {describeColumns(file).map((line) => (
          <li key={line.en}>{text(line)}</li>
        ))}
      </ul>
      {isTableAlone && (
        <details className={css.details} open={showsIdentifier}>
          <summary>{texts.chooseColumns}</summary>
          {!isFromMoodle && <IdentifierChoice file={file} />}
          <ColumnChoice file={file} content="names" />
          <ColumnChoice file={file} content="links" />
        </details>
      )}
    </details>
  )
}

function SheetChoice({ file }: { readonly file: ClassFile }) {
  const texts = useTexts(markingTexts)
  return (
    <label className={css.inline}>
      {texts.sheet}
      <select
        className={controls.select}
        autoComplete="off"
        value={file.sheet ?? ''}
        onChange={(event) => chooseInFile({ sheet: event.target.value })}
      >
        {file.sheet === null && <option value="">{texts.chooseSheet}</option>}
        {file.sheets.map((name) => (
          <option key={name} value={name}>
            {name}
          </option>
        ))}
      </select>
    </label>
  )
}

/** With no box checked, the columns are guessed again. */
function ColumnChoice({ file, content }: { readonly file: ClassFile; readonly content: 'names' | 'links' }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const choice = useMarking((marking) => marking.choice)
  const chosen = choice[content] ?? file.columns?.[content].map(({ letter }) => letter) ?? []
  const columns = file.table?.columns ?? UNNAMED_COLUMNS

  function toggle(letter: string): void {
    // A list that gains columns no longer has the name as an identifier.
    const { ids, ...withoutIds } = choice
    chooseInFile({ ...(file.table ? choice : withoutIds), [content]: toggleColumn(columns, chosen, letter) })
  }

  function confirm(event: MouseEvent<HTMLButtonElement>): void {
    // The button is about to disappear.
    event.currentTarget.parentElement?.querySelector('input')?.focus()
    chooseInFile({ ...choice, links: chosen })
  }

  return (
    <fieldset>
      <legend>{text(COLUMN_ROLES[content])}</legend>
      {columns.map((column) => (
        <Checkbox
          key={column.letter}
          className={css.inline}
          label={text(listColumns([column]))}
          isChecked={chosen.includes(column.letter)}
          onChange={() => toggle(column.letter)}
        />
      ))}
      {content === 'links' && !choice.links?.length && chosen.length > 0 && (
        <button type="button" className={controls.link} onClick={confirm}>
          {texts.confirmLinkColumns}
        </button>
      )}
    </fieldset>
  )
}

/** With no box checked, rows are joined only where that is safe. */
function IdentifierChoice({ file: { table } }: { readonly file: ClassFile }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const choice = useMarking((marking) => marking.choice)
  // The entries of an older marking are converted as its rows are marked, which needs the rows joined as they were saved.
  const isConverting = useMarking(
    ({ phase, adjustments }) => phase !== null && !choice.ids && Object.keys(adjustments).length > 0,
  )
  const chosen = choice.ids ?? []
  const columns = table?.columns ?? [NAME_IN_LIST]
  return (
    <fieldset disabled={isConverting}>
      <legend>{text(COLUMN_ROLES.chosenIds)}</legend>
      {columns.map((column) => (
        <Checkbox
          key={column.letter}
          className={css.inline}
          label={text(table ? listColumns([column]) : HEADINGS.name)}
          isChecked={chosen.includes(column.letter)}
          onChange={() => chooseInFile({ ...choice, ids: toggleColumn(columns, chosen, column.letter) })}
        />
      ))}
      <p className={css.hint}>{texts.identifierHelp}</p>
    </fieldset>
  )
}

function toggleColumn(columns: readonly Column[], chosen: readonly string[], toggled: string): string[] {
  return columns.map(({ letter }) => letter).filter((letter) => chosen.includes(letter) !== (letter === toggled))
}
