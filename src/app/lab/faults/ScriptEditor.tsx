// Edits the whole script in one text area. Applying it replaces the run's interventions with the valid lines, unless
// every line is invalid. Invalid lines stay in the text area, and their errors are listed below it.
import { useMemo, useState } from 'react'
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
import {
  carryOver,
  countRemoved,
  isAllInvalid,
  type LineError,
  type LineSyntax,
  type ValidatedScript,
  validateScript,
} from './script.ts'
import { faultTexts } from './texts.ts'
import { keepUnapplied, SCRIPT_FIELD, type UnappliedText, useUnapplied } from './unappliedText.ts'

interface Props {
  readonly run: Run
  readonly pattern: Pattern
  readonly syntax: LineSyntax
  /** The run's interventions, one per line. */
  readonly runScript: string
}

/** The outcome of “Apply”, which is shown for as long as the run has the lines that it left. */
interface Applied extends ValidatedScript {
  readonly runScript: string
  readonly text: string
  readonly removed: number
}

const MAX_ERRORS_SHOWN = 50

export function ScriptEditor({ run, pattern, syntax, runScript }: Props) {
  const lang = usePreferences((preferences) => preferences.lang)
  const texts = useTexts(faultTexts)
  const [applied, setApplied] = useState<Applied | null>(null)
  const kept = useUnapplied(SCRIPT_FIELD)
  const result = applied?.runScript === runScript && (kept || applied.errors.length === 0) ? applied : null
  const cleanScript = result?.errors.length === 0 ? result.text : runScript
  const { text: script = cleanScript, errors = [] } = useMemo((): Partial<UnappliedText> => {
    if (!kept || kept.runScript === runScript) return kept ?? {}
    return { text: carryOver(kept.text, kept.runScript ?? '', runScript, syntax) }
  }, [kept, runScript, syntax])
  const firstError = useReveal<HTMLLIElement>(result)

  const apply = (text: string) => {
    const validated = validateScript(text, run, pattern, lang)
    const { interventions, errors: refused } = validated
    const problems = isAllInvalid(validated)
      ? []
      : useSession.getState().applyEdit((current) => ({ ...current, interventions }))
    reportProblems(problems)
    const newScript = (useSession.getState().run ?? run).interventions.map(syntax.format).join('\n')
    const isWhole = refused.length + problems.length === 0
    keepUnapplied(SCRIPT_FIELD, isWhole ? undefined : { text, runScript: newScript, errors: refused })
    setApplied({ ...validated, runScript: newScript, text, removed: countRemoved(validated, run) })
  }
  const type = (text: string) =>
    keepUnapplied(SCRIPT_FIELD, text === cleanScript ? undefined : { text, runScript, errors })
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
        aria-invalid={errors.length > 0}
        rows={Math.min(14, Math.max(6, script.split('\n').length + 1))}
        spellCheck={false}
        value={script}
        onChange={({ target }) => type(target.value)}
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
      {errors.length > 0 && (
        <ol className={css.errors}>
          {errors.slice(0, MAX_ERRORS_SHOWN).map((error, index) => (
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
