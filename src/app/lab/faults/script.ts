// Reads the lines that a user types against the open run, and separates the valid lines from the errors.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import { checkRun, INTERVENTIONS_MAX } from '../../../runs/reading/checkRun.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { isBlankOrComment } from '../../../sim/interventions/syntax/parse.ts'
import { printIntervention, printTime } from '../../../sim/interventions/syntax/print.ts'
import { formatTypedLine, parseTypedLine } from '../../../sim/interventions/typed/parseTypedLine.ts'
import { createVocabulary, type Vocabulary } from '../../../sim/interventions/typed/vocabulary.ts'
import type { Run } from '../../../sim/run.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'

/** Reads and writes the fault lines of one run, for a user of one language. */
export interface LineSyntax {
  /**
   * Parses one line. If the line lacks a time and `playheadUs` is given, the error suggests the same line with that time
   * added.
   */
  parse(text: string, playheadUs?: number): { readonly intervention: Intervention } | Omit<LineError, 'line' | 'text'>
  format(intervention: Intervention): string
  /** Lines that are valid in the run. */
  examples(): readonly string[]
}

export function lineSyntaxOf({ variant, parameters, seed }: Run, pattern: Pattern, lang: Language): LineSyntax {
  const topology = pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed)
  const vocabulary = createVocabulary(pattern, topology)
  const format = (intervention: Intervention) => formatTypedLine(intervention, vocabulary, lang)
  return {
    parse: (text, playheadUs) => parseWithSuggestions(text, vocabulary, lang, playheadUs),
    format,
    examples: () => vocabulary.examples.map(format),
  }
}

/** A rejected line. For a syntax error, `column` and `length` locate the problem within `text`. */
export interface LineError {
  /** The line number, counted from 0. */
  readonly line: number
  readonly text: string
  readonly why: LocalizedText
  readonly column?: number
  readonly length?: number
  /** Valid corrections, one for each plausible meaning. */
  readonly suggestions?: readonly string[]
}

export interface ValidatedScript {
  readonly interventions: readonly Intervention[]
  readonly errors: readonly LineError[]
}

/**
 * Returns true if the script has errors and no valid line. Such a script must not clear the existing faults.
 */
export function isAllInvalid({ interventions, errors }: ValidatedScript): boolean {
  return interventions.length === 0 && errors.length > 0
}

/** Counts the run's interventions that the script no longer contains. */
export function countRemoved({ interventions }: ValidatedScript, run: Run): number {
  const unmatched = interventions.map(printIntervention)
  return run.interventions.filter((intervention) => {
    const index = unmatched.indexOf(printIntervention(intervention))
    if (index >= 0) unmatched.splice(index, 1)
    return index < 0
  }).length
}

/** Returns the run's lines, followed by those that were typed into a script when the run had `formerScript`. */
export function carryOver(typed: string, formerScript: string, runScript: string, syntax: LineSyntax): string {
  const known = new Set([...formerScript.split('\n'), ...runScript.split('\n'), ''])
  const isNew = (line: string) => {
    const parsed = syntax.parse(line)
    return !known.has(line) && !('intervention' in parsed && known.has(syntax.format(parsed.intervention)))
  }
  const added = typed
    .split(/\r\n|[\r\n]/)
    .map((line) => line.trim())
    .filter(isNew)
  return [runScript, ...added].join('\n').trimStart()
}

interface ParsedLine {
  readonly line: number
  readonly text: string
  readonly intervention: Intervention
}

/** Parses and checks a whole script, skipping blank lines and comments. Valid lines are kept even if others fail. */
export function validateScript(script: string, run: Run, pattern: Pattern, lang: Language): ValidatedScript {
  const syntax = lineSyntaxOf(run, pattern, lang)
  let accepted: ParsedLine[] = []
  const errors: LineError[] = []
  for (const [line, content] of script.split(/\r\n|[\r\n]/).entries()) {
    const text = content.trim()
    if (isBlankOrComment(text)) continue
    const parsed = syntax.parse(text)
    if ('intervention' in parsed) accepted.push({ line, text, ...parsed })
    else errors.push({ line, text, ...parsed })
  }
  // Checks the lines repeatedly until no new error appears, because rejecting one line can invalidate another, such as
  // the restart after a rejected crash.
  for (;;) {
    const interventions = accepted.map(({ intervention }) => intervention)
    const problems = new Map(
      checkRun({ ...run, interventions }, pattern).map(({ where, why }) => [where, why] as const),
    )
    const newErrors = accepted.flatMap(({ line, text }, index) => {
      // Exceeding the limit is reported once for the whole script, so attach that error to each line beyond the limit.
      const tooManyError = index < INTERVENTIONS_MAX ? undefined : problems.get('interventions')
      const why = problems.get(`interventions.${index}`) ?? tooManyError
      return why ? [{ line, text, why }] : []
    })
    if (newErrors.length === 0) return { interventions, errors: errors.sort((a, b) => a.line - b.line) }
    errors.push(...newErrors)
    accepted = accepted.filter(({ line }) => !newErrors.some((error) => error.line === line))
  }
}

function parseWithSuggestions(text: string, vocabulary: Vocabulary, lang: Language, playheadUs?: number) {
  const parsed = parseTypedLine(text, vocabulary, lang)
  if (parsed.ok) return parsed
  if (playheadUs === undefined || parsed.problem.suggestions.length > 0) return parsed.problem
  // The line may be in either language, so try both words for "at".
  for (const at of ['at', 'à']) {
    const withTime = `${text.trimEnd()} ${at} ${printTime(playheadUs)}`
    const retried = parseTypedLine(withTime, vocabulary, lang)
    const suggestions = retried.ok
      ? [lang === 'en' ? withTime : formatTypedLine(retried.intervention, vocabulary, lang)]
      : retried.problem.suggestions
    if (suggestions.length > 0) return { ...parsed.problem, suggestions }
  }
  return parsed.problem
}
