// What an import understood, and what it skipped or adapted.
import { useId, useMemo } from 'react'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import type { ImportResult } from '../../../designer/exchange/importDesign.ts'
import { NOTE_TITLES } from '../../../designer/exchange/importTexts.ts'
import { readBack } from '../../../designer/exchange/readBack.ts'
import { readBackTexts } from '../../../designer/exchange/readBackTexts.ts'
import { groupNotes, type ImportNote, type Kind } from '../../../designer/exchange/sketch/sketch.ts'
import { KINDS } from '../../../designer/kinds.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { DesignThumbnail } from '../cards/DesignThumbnail.tsx'
import css from './Import.module.css'
import { useImportSource } from './importSource.ts'
import { exchangeTexts } from './texts.ts'

interface Props {
  readonly result: ImportResult
  readonly isPending: boolean
}

export function ImportPreview({ result, isPending }: Props) {
  const { design, scaling, why, notes, sourceKeys, restorable = [] } = result
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(exchangeTexts)
  const chosenKinds = useImportSource(({ kinds }) => kinds)
  const document = useMemo(() => design && writeDesign(design), [design])
  const skipped = notes.filter(({ kind }) => kind === 'skipped')
  return (
    <>
      <p role="status" className={why ? controls.error : 'visually-hidden'}>
        {why ? text(why) : design && texts.summary(design.components.length, skipped.length)}
      </p>
      {scaling && (
        <div className={css.scaling} role="alert">
          {scaling.paragraphs.map((paragraph) => (
            <p key={paragraph.en}>{text(paragraph)}</p>
          ))}
        </div>
      )}
      {document && <DesignThumbnail document={document} />}
      {design && (
        <ul className={css.components} aria-label={texts.components}>
          {design.components.map((component, index) => {
            const { id, name = id, kind } = component
            const key = sourceKeys?.[index] ?? null
            const pendingKind = isPending && key !== null ? chosenKinds.get(key) : undefined
            const line = readBack(design, component, language)
            return <ComponentRow key={id} name={name} kind={pendingKind ?? kind} sourceKey={key} line={line} />
          })}
        </ul>
      )}
      {design && sourceKeys && <p className={css.reason}>{readBackTexts[language].guessed}</p>}
      {design?.guessed && <p className={css.reason}>{texts.guesses}</p>}
      <Notes kind="skipped" notes={notes} />
      {restorable.length > 0 && <KeepBoxes restorable={restorable} />}
      <Notes kind="unreached" notes={notes} />
      <Notes kind="unconsumed" notes={notes} />
      <Notes kind="adapted" notes={notes} />
    </>
  )
}

interface RowProps {
  readonly name: string
  readonly kind: Kind
  /** Null if the kind was not guessed, and so cannot be corrected. */
  readonly sourceKey: string | null
  /** Its read-back. */
  readonly line: string | undefined
}

function ComponentRow({ name, kind, sourceKey, line }: RowProps) {
  const lineId = useId()
  const text = useText()
  const texts = useTexts(exchangeTexts)
  const correct = (chosen: Kind) =>
    useImportSource.setState(({ kinds }) => ({ kinds: new Map(kinds).set(sourceKey ?? '', chosen) }))
  return (
    <li>
      <span>{name}</span>
      <select
        className={controls.select}
        aria-label={texts.kindOf(name)}
        aria-describedby={line && lineId}
        disabled={sourceKey === null}
        value={kind}
        onChange={(event) => correct(event.target.value as Kind)}
      >
        {Object.entries(KINDS).map(([value, { name: label }]) => (
          <option key={value} value={value}>
            {text(label)}
          </option>
        ))}
      </select>
      {line && <p id={lineId}>{line}</p>}
    </li>
  )
}

function KeepBoxes({ restorable }: Required<Pick<ImportResult, 'restorable'>>) {
  const texts = useTexts(exchangeTexts)
  const kept = useImportSource((source) => source.kept)
  const toggle = (key: string) =>
    useImportSource.setState({ kept: kept.includes(key) ? kept.filter((other) => other !== key) : [...kept, key] })
  return (
    <fieldset className={css.keep}>
      <legend>{texts.keep}</legend>
      {restorable.map(({ key, name }) => (
        <label key={key}>
          <input
            type="checkbox"
            aria-label={texts.keepOne(name)}
            checked={kept.includes(key)}
            onChange={() => toggle(key)}
          />
          <span>{name}</span>
        </label>
      ))}
    </fieldset>
  )
}

function Notes({ kind, notes }: { readonly kind: ImportNote['kind']; readonly notes: readonly ImportNote[] }) {
  const { language } = useMessages()
  const title = NOTE_TITLES[kind][language]
  const groups = groupNotes(notes, kind, language)
  return (
    groups.length > 0 && (
      <section className={css.notes} aria-label={title}>
        <h3>{title}</h3>
        <dl>
          {groups.map(({ reason, subjects }) => (
            <div key={reason}>
              <dt>{subjects}</dt>
              <dd className={css.reason}>{reason}</dd>
            </div>
          ))}
        </dl>
      </section>
    )
  )
}
