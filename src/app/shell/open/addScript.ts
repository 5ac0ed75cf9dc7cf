// Adds a script of interventions, read from a chosen or dropped file, to the open run as a single edit. If any line is
// invalid, nothing is added.
import { notARunFile } from '../../../runs/files/fileErrorTexts.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useSession } from '../../../session/store.ts'
import { didYouMean } from '../../../sim/interventions/syntax/errorTexts.ts'
import { isBlankOrComment, parseScript } from '../../../sim/interventions/syntax/parse.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { lineSyntaxOf } from '../../lab/faults/script.ts'
import { faultTexts } from '../../lab/faults/texts.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'

/** Returns null on success, or an error message. */
export function addScript(script: string): LocalizedText | null {
  const { run, pattern, addInterventions, showToast } = useSession.getState()
  if (!run || !pattern) return resemblesScript(script) ? toLocalizedText((m) => m.open.noRun) : notARunFile
  const syntax = lineSyntaxOf(run, pattern, usePreferences.getState().lang)
  const lines = script
    .split(/\r\n|[\r\n]/)
    .map((line, index) => ({ text: line.trim(), number: index + 1 }))
    .filter(({ text }) => !isBlankOrComment(text))
    .map((line) => ({ ...line, parsed: syntax.parse(line.text) }))
  const interventions = lines.flatMap(({ parsed }) => ('intervention' in parsed ? [parsed.intervention] : []))
  const invalidLine = lines.find(({ parsed }) => !('intervention' in parsed))
  const hasSuggestions = lines.some(({ parsed }) => 'suggestions' in parsed && (parsed.suggestions ?? []).length > 0)
  // If no line even resembles an intervention, the file is probably not a script, so a syntax error would mislead.
  if (interventions.length === 0 && !hasSuggestions && !resemblesScript(script)) return notARunFile
  if (invalidLine && 'why' in invalidLine.parsed) {
    const { why, suggestions = [] } = invalidLine.parsed
    const hint = didYouMean(...suggestions)
    return withLineNumber(invalidLine.number, { en: why.en + hint.en, fr: why.fr + hint.fr })
  }
  const [problem] = addInterventions(...interventions)
  if (problem) {
    // `where` indexes the run's interventions with the new ones appended. If the problem is not in a new one, the index
    // is negative or NaN, and the error gets no line number.
    const index = Number(/^interventions\.(\d+)$/.exec(problem.where)?.[1]) - run.interventions.length
    return withLineNumber(lines[index]?.number, problem.why)
  }
  // Closing the dialog dismisses any toast that the edit has raised, so repeat it after the confirmation.
  const { toast } = useSession.getState()
  closeDialog()
  showToast(toLocalizedText((m) => [m.open.added(interventions.length), toast?.[m.language]].filter(Boolean).join(' ')))
  return null
}

/** True if some line is, or is close to, an intervention in the standard syntax. This does not depend on the run. */
function resemblesScript(script: string): boolean {
  const { interventions, problems } = parseScript(script)
  return interventions.length > 0 || problems.some(({ suggestions }) => suggestions.length > 0)
}

function withLineNumber(lineNumber: number | undefined, error: LocalizedText): LocalizedText {
  if (lineNumber === undefined) return error
  const prefix = toLocalizedText(({ language }) => faultTexts[language].line(lineNumber))
  return { en: `${prefix.en}: ${error.en}`, fr: `${prefix.fr}\u202f: ${error.fr}` }
}
