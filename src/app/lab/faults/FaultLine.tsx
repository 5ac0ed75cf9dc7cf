// One intervention as an editable line. It is validated on Enter or blur, and errors appear below it.
import { type KeyboardEvent, useId } from 'react'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { startTime } from '../../../sim/intervention.ts'
import type { Run } from '../../../sim/run.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { interventionTime } from './activeFaults.ts'
import css from './Faults.module.css'
import { LineErrorMessage } from './LineErrorMessage.tsx'
import type { LineSyntax } from './script.ts'
import { faultTexts } from './texts.ts'
import { keepUnapplied, useUnapplied } from './unappliedText.ts'

interface Props {
  readonly line: string
  readonly index: number
  readonly run: Run
  readonly syntax: LineSyntax
}

export function FaultLine({ line, index, run, syntax }: Props) {
  const texts = useTexts(faultTexts)
  // An edit belongs to this very line, so it is dropped when the line changes.
  const field = `line ${index} ${line}`
  const { text: draft = line, error } = useUnapplied(field) ?? {}
  const errorId = useId()

  const commit = (text: string) => {
    if (text.trim() === line) return keepUnapplied(field, undefined)
    const parsed = syntax.parse(text, interventionTime())
    if (!('intervention' in parsed)) return keepUnapplied(field, { text, error: { text, ...parsed } })
    const [problem] = useSession.getState().replaceIntervention(index, parsed.intervention)
    keepUnapplied(field, problem && { text, error: { text, why: problem.why } })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') commit(draft)
    if (event.key === 'Escape' && draft !== line) {
      // Keeps the dialog open, so that Escape only discards the edit.
      event.preventDefault()
      keepUnapplied(field, undefined)
    }
  }
  const seekToStart = () => {
    const intervention = run.interventions[index]
    if (intervention) usePlayback.getState().seek(startTime(intervention))
  }
  return (
    <li className={css.line}>
      <span className={css.number} aria-hidden="true">
        {index + 1}
      </span>
      <input
        className={`${controls.field} ${css.text}`}
        aria-label={texts.line(index + 1)}
        aria-invalid={error !== undefined}
        aria-describedby={error ? errorId : undefined}
        spellCheck={false}
        autoComplete="off"
        value={draft}
        onChange={(event) => keepUnapplied(field, { text: event.target.value, error })}
        onBlur={() => commit(draft)}
        onKeyDown={onKeyDown}
      />
      <IconButton icon="arrowRight" size={18} title={texts.goTo(line)} onClick={seekToStart} />
      <IconButton
        icon="trash"
        size={18}
        title={texts.remove(line)}
        onClick={() => useSession.getState().removeIntervention(index)}
      />
      {error && <LineErrorMessage id={errorId} error={error} onUseSuggestion={commit} />}
    </li>
  )
}
