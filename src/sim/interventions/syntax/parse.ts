// Parses the one-line text form of interventions, such as `crash n1 at 5s`, which links, files and traces store. The
// syntax of each kind is in grammar.ts, and checkInterventions.ts validates the result against a topology. What users
// type may also be French or use display names: see typed/parseTypedLine.ts.
import type { Intervention } from '../../intervention.ts'
import { ENGINE } from '../../run.ts'
import type { ParseProblem } from './errorTexts.ts'
import * as errorTexts from './errorTexts.ts'
import { RULES } from './grammar.ts'
import { LineReader, ParseError } from './lineReader.ts'
import { findNearestWord } from './nearestWord.ts'
import { reword } from './reword.ts'

export type ParseResult =
  { readonly ok: true; readonly intervention: Intervention } | { readonly ok: false; readonly problem: ParseProblem }

/** A script's valid interventions in order, and the problems in its other lines. `line` counts from 0. */
export interface Script {
  readonly interventions: readonly Intervention[]
  readonly problems: readonly (ParseProblem & { readonly line: number })[]
}

/** The maximum length of a line, in characters. */
const LINE_LENGTH_MAX = 100_000

/** Corrections are only suggested for lines up to this length, and with at most `REPAIRS_MAX` mistakes. */
const REPAIR_LENGTH_MAX = 300
const REPAIRS_MAX = 3

/** The maximum number of lines in a script. It keeps a malicious script quick to parse and to simulate. */
const LINE_COUNT_MAX = 1_000

const KEYWORDS: readonly string[] = Object.keys(RULES)
/** A word in any language. */
const WORD = /\p{L}[\p{L}\p{N}_-]*/uy

/**
 * Parses one line, which may end in a `# comment`. Never throws. `engine` is the engine version of the run that the
 * line was saved with.
 */
export function parseLine(text: string, engine: string = ENGINE): ParseResult {
  return parseLineWith(text, (line) => readStandardLine(new LineReader(line, engine)))
}

/** Reads a line as an intervention, or returns its first error. */
type ReadLine = (text: string) => Intervention | ParseError

/** Like `parseLine`, for the syntax that `readLine` accepts. */
export function parseLineWith(text: string, readLine: ReadLine): ParseResult {
  if (text.length > LINE_LENGTH_MAX)
    return {
      ok: false,
      problem: { column: 0, length: 0, why: errorTexts.lineTooLong(LINE_LENGTH_MAX), suggestions: [] },
    }
  const result = readLine(text)
  if (!(result instanceof ParseError)) return { ok: true, intervention: result }
  const suggestions = text.length > REPAIR_LENGTH_MAX ? [] : suggestLines(text, result, readLine)
  const why = suggestions.length > 0 ? result.problem.why : result.whyWithoutSuggestion
  return { ok: false, problem: { ...result.problem, why, suggestions } }
}

/** Returns valid lines that the user may have meant. If repairing `text` gives none, it is reworded first. */
function suggestLines(text: string, error: ParseError, readLine: ReadLine): readonly string[] {
  const lines = repairLine(text, error, readLine)
  const rewordedLine = reword(text)
  if (lines.length > 0 || rewordedLine === text) return lines
  const result = readLine(rewordedLine)
  return result instanceof ParseError ? repairLine(rewordedLine, result, readLine) : [rewordedLine]
}

/** Reads a line that follows the grammar in grammar.ts. */
export function readStandardLine(reader: LineReader): Intervention | ParseError {
  try {
    const word = reader.peekName()
    const keyword = KEYWORDS.find((candidate) => candidate === word.toLowerCase())
    const rule = keyword === undefined ? undefined : RULES[keyword]
    if (!rule) return unknownKeywordError(reader)
    reader.setExample(rule.example)
    reader.takeWord(word.toLowerCase())
    const intervention = rule.read(reader)
    reader.expectEnd()
    return intervention
  } catch (error) {
    if (error instanceof ParseError) return error
    throw error
  }
}

/** Applies the suggested replacements one error at a time, and returns the resulting lines that parse. */
function repairLine(
  text: string,
  { problem, replacements }: ParseError,
  readLine: ReadLine,
  repairsLeft = REPAIRS_MAX,
): readonly string[] {
  return replacements.flatMap((replacement) => {
    const before = text.slice(0, problem.column)
    // If the replacement starts with the link connector `--`, remove the space before it, to get `n1--n2`.
    const line = `${replacement.startsWith('--') ? before.trimEnd() : before}${replacement}${text.slice(problem.column + problem.length)}`
    const result = readLine(line)
    if (!(result instanceof ParseError)) return [line]
    return repairsLeft > 1 ? repairLine(line, result, readLine, repairsLeft - 1) : []
  })
}

export function isBlankOrComment(line: string): boolean {
  return line.length <= LINE_LENGTH_MAX && new LineReader(line).atEnd()
}

/** Parses many lines, skipping blank ones and `# comments`. An invalid line does not affect the others. */
export function parseScript(text: string, parse: (line: string) => ParseResult = parseLine): Script {
  const interventions: Intervention[] = []
  const problems: (ParseProblem & { line: number })[] = []
  const lines = text.split(/\r\n|[\r\n]/, LINE_COUNT_MAX + 1)
  for (const [line, content] of lines.slice(0, LINE_COUNT_MAX).entries()) {
    if (isBlankOrComment(content)) continue
    const parsed = parse(content)
    if (parsed.ok) interventions.push(parsed.intervention)
    else problems.push({ ...parsed.problem, line })
  }
  if (lines.length > LINE_COUNT_MAX)
    problems.push({
      line: LINE_COUNT_MAX,
      column: 0,
      length: 0,
      why: errorTexts.tooManyLines(LINE_COUNT_MAX),
      suggestions: [],
    })
  return { interventions, problems }
}

function unknownKeywordError(reader: LineReader): ParseError {
  const column = reader.skipSpace()
  const word = reader.atEnd() ? '' : (reader.peek(WORD)?.[0] ?? reader.peekWord())
  const suggestion = findNearestWord(word, KEYWORDS)
  const error = { column, length: word.length, why: errorTexts.unknownKeyword(word) }
  return new ParseError(error, suggestion === undefined ? [] : [suggestion], errorTexts.unknownKeyword(word, KEYWORDS))
}
