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
import { forgetUnappliedScript, keepUnappliedScript, readUnappliedScript } from './unappliedScript.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  /** The run's interventions, one per line. */
  readonly initialScript: string
}

const MAX_ERRORS_SHOWN = 50

export function ScriptEditor({ run, pattern, initialScript }: Props) {
  const lang = usePreferences((preferences) => preferences.lang)
  const texts = useTexts(faultTexts)
  const [script, setScript] = useState(readUnappliedScript(initialScript) ?? initialScript)
  const [result, setResult] = useState<(ValidatedScript & { readonly removed: number }) | null>(null)
  const firstError = useReveal<HTMLLIElement>(result)

  const apply = (text: string) => {
    const validated = validateScript(text, run, pattern, lang)
    setScript(text)
    setResult({ ...validated, removed: countRemoved(validated, run) })
    if (isAllInvalid(validated)) return
    forgetUnappliedScript()
    reportProblems(
      useSession.getState().applyEdit((current) => ({ ...current, interventions: validated.interventions })),
    )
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
        onChange={({ target }) => {
          setScript(target.value)
          keepUnappliedScript(initialScript, target.value)
        }}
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
