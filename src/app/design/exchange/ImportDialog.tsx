// Imports a design from pasted text or a file. It shows what it understood before it opens anything.
import { useId } from 'react'
import type { Design } from '../../../designer/design.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { IMPORT_EXTENSIONS } from '../../../designer/exchange/detectFormat.ts'
import { scaleAction } from '../../../designer/scaling/scalingTexts.ts'
import { decodeText } from '../../../runs/files/decodeText.ts'
import { aboutFile } from '../../../runs/files/fileErrorTexts.ts'
import { useSession } from '../../../session/store.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { MAX_FILE_BYTES } from '../../ui/browser/fileLimit.ts'
import controls from '../../ui/components/controls.module.css'
import { FileButton } from '../../ui/components/FileButton.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { toLocalizedText, useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import { keepOpenDesign } from '../saved/autosave.ts'
import { openInBuilder } from '../state/currentDesign.ts'
import css from './Import.module.css'
import { ImportPreview } from './ImportPreview.tsx'
import { importFileText } from './importFileText.ts'
import { clearImport, editImport, useImportSource } from './importSource.ts'
import { exchangeTexts } from './texts.ts'
import { useImport } from './useImport.ts'

export function ImportDialog() {
  const m = useMessages()
  const texts = useTexts(exchangeTexts)
  const id = useId()
  const source = useImportSource()
  const { result, isPending } = useImport(source, m.language)
  const { design, scaling, flowchartLines = [] } = result
  return (
    <Dialog title={texts.title} onClose={closeDialog}>
      <div className={css.form}>
        <label htmlFor={id}>{texts.source}</label>
        <textarea
          id={id}
          className={controls.textarea}
          rows={4}
          wrap="off"
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          placeholder={texts.example}
          data-first-focus
          value={source.text}
          onChange={(event) => edit(event.target.value)}
        />
        {flowchartLines.length > 1 && (
          <select
            className={controls.select}
            aria-label={texts.flowchart}
            value={source.flowchartIndex}
            onChange={(event) =>
              useImportSource.setState({ flowchartIndex: Number(event.target.value), kinds: new Map(), kept: [] })
            }
          >
            {flowchartLines.map((line, index) => (
              <option key={line} value={index}>
                {texts.flowchartAt(index + 1, flowchartLines.length, line)}
              </option>
            ))}
          </select>
        )}
        <div className={css.preview} aria-busy={isPending}>
          <ImportPreview result={result} isPending={isPending} />
        </div>
        <div className={css.actions}>
          <FileButton label={m.open.choose} extensions={IMPORT_EXTENSIONS} onChoose={(file) => void chooseFile(file)} />
          {design && (
            <button type="button" className={controls.primary} disabled={isPending} onClick={() => void open(design)}>
              {texts.open}
            </button>
          )}
          {scaling && (
            <button
              type="button"
              className={controls.primary}
              disabled={isPending}
              onClick={() => void open(scaling.design)}
            >
              {scaleAction(scaling.divisor)[m.language]}
            </button>
          )}
        </div>
      </div>
    </Dialog>
  )
}

/** The reason for which a file was refused says nothing about the new text. */
function edit(text: string): void {
  useSession.getState().dismissNotices()
  editImport(text)
}

async function chooseFile(file: File): Promise<void> {
  const why = await readFile(file)
  if (why) useSession.getState().showNotice(aboutFile(file.name, why))
}

/** Resolves to the reason if the file is refused. */
async function readFile(file: File): Promise<LocalizedText | null> {
  if (file.size > MAX_FILE_BYTES) return { en: exchangeTexts.en.tooLarge, fr: exchangeTexts.fr.tooLarge }
  const bytes = await file.arrayBuffer().catch(() => null)
  if (!bytes) return toLocalizedText((m) => m.open.unreadable)
  const decoded = decodeText(new Uint8Array(bytes))
  return 'why' in decoded ? decoded.why : importFileText(decoded.text)
}

async function open(design: Design): Promise<void> {
  const why = await openInBuilder(writeDesign(design))
  if (why) return useSession.getState().showNotice(why)
  closeDialog()
  clearImport()
  keepOpenDesign()
}
