// Edits the whole script in one text area. Applying it replaces the run's interventions with the valid lines, unless
// every line is invalid. Invalid lines stay in the text area, and their errors are listed below it.
import { useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { useReveal } from '../../ui/browser/useReveal.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'
import css from './Faults.module.css'
import { LineErrorMessage } from './LineErrorMessage.tsx'
import { countRemoved, isAllInvalid, type LineError, type ValidatedScript, validateScript } from './script.ts'
import { faultTexts } from './texts.ts'
import { keepUnapplied, scriptFieldOf, useUnapplied } from './unappliedText.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  /** The run's interventions, one per line. */
  readonly runScript: string
}

/** The outcome of “Apply”, which is shown for as long as the run has the lines that it left. */
interface Applied extends ValidatedScript {
  readonly field: string
  readonly text: string
  readonly removed: number
}

const MAX_ERRORS_SHOWN = 50

export function ScriptEditor({ run, pattern, runScript }: Props) {
  const lang = usePreferences((preferences) => preferences.lang)
  const texts = useTexts(faultTexts)
  const field = scriptFieldOf(run)
  const [applied, setApplied] = useState<Applied | null>(null)
  const result = applied?.field === field ? applied : null
  const cleanScript = result?.errors.length === 0 ? result.text : runScript
  const script = useUnapplied(field)?.text ?? cleanScript
  const firstError = useReveal<HTMLLIElement>(result)

  const apply = (text: string) => {
    const validated = validateScript(text, run, pattern, lang)
    const { interventions, errors } = validated
    const problems = isAllInvalid(validated)
      ? []
      : useSession.getState().applyEdit((current) => ({ ...current, interventions }))
    reportProblems(problems)
    const newField = scriptFieldOf(useSession.getState().run ?? run)
    keepUnapplied(field, undefined)
    keepUnapplied(newField, errors.length + problems.length > 0 ? { text } : undefined)
    setApplied({ ...validated, field: newField, text, removed: countRemoved(validated, run) })
  }
  const replaceLine = ({ line }: LineError, suggestion: string) => {
    const lines = script.split(/\r\n|[\r\n]/)
    lines[line] = suggestion
    apply(lines.join('\n'))
  }
  return (
    <div className={css.script}>
      <textarea
        className={controls.textarea}
        aria-label={texts.script}
        aria-invalid={result !== null && result.errors.length > 0}
        rows={Math.min(14, Math.max(6, script.split('\n').length + 1))}
        spellCheck={false}
        value={script}
        onChange={({ target: { value } }) => keepUnapplied(field, value === cleanScript ? undefined : { text: value })}
      />
      <div className={css.bar}>
        <button type="button" className={controls.primary} onClick={() => apply(script)}>
          {texts.apply}
        </button>
        <p role="status" className={css.help}>
          {result &&
            (isAllInvalid(result)
              ? texts.allInvalid
              : texts.applied(result.interventions.length, result.errors.length, result.removed))}
        </p>
      </div>
      {result && result.errors.length > 0 && (
        <ol className={css.errors}>
          {result.errors.slice(0, MAX_ERRORS_SHOWN).map((error, index) => (
            <li key={error.line} ref={index === 0 ? firstError : undefined}>
              <b>{texts.line(error.line + 1)}</b>
              <LineErrorMessage error={error} onUseSuggestion={(suggestion) => replaceLine(error, suggestion)} />
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}
