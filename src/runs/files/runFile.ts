// Writes and reads run files. A design file is read as the default run of its design.
// Files are untrusted, so draft.ts validates every field.
import { isComposeInBraces } from '../../designer/exchange/compose/isCompose.ts'
import { loadPattern } from '../../patterns/loadPattern.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import type { DesignDocument, Run, Settings } from '../../sim/run.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { type Comparison, printComparison } from '../comparison.ts'
import { DESIGN_ID } from '../designOfRun.ts'
import { type PatternLoader, type ReadResult, type RunDraft, readDraft } from '../draft.ts'
import * as errorTexts from '../errorTexts.ts'
import { looksLikeLink } from '../links/findLinks.ts'
import { type SerializedNote, serializeNote } from '../notes.ts'
import { isPlanFile } from '../plans/isPlan.ts'
import { isProgressFile } from '../progress/isProgressFile.ts'
import * as fileErrorTexts from './fileErrorTexts.ts'
import { hasDesign, hasRunField, isJson } from './fileFormat.ts'
import { isMarkingFile } from './isMarkingFile.ts'
import { parseLenientJson } from './lenientJson.ts'

/** The largest file that is read, in characters. */
export const FILE_READ_MAX = 1_000_000
const FORMAT_VERSION = 1

/** The fields that a run file may have. Any other field is rejected, so that a typo is not silently ignored. */
const FILE_FIELDS = [
  '$schema',
  'faultline',
  'engine',
  'pattern',
  'variant',
  'parameters',
  'seed',
  'until',
  'interventions',
  'notes',
  'challenge',
  'exercise',
  'program',
  'design',
  'compare',
] as const

export type FileField = (typeof FILE_FIELDS)[number]

/** The fields of a run file, without its reference to the schema. */
export interface RunFile {
  readonly faultline: typeof FORMAT_VERSION
  readonly engine: string
  readonly pattern: string
  readonly variant: string
  readonly parameters: Settings
  readonly seed: number
  /** The length of the run, in ms. */
  readonly until: number
  /** One intervention per string, in text form. */
  readonly interventions: readonly string[]
  readonly notes?: readonly SerializedNote[]
  readonly challenge?: string
  readonly exercise?: string
  readonly program?: string
  readonly design?: DesignDocument
}

export function toRunFile(run: Run): RunFile {
  return {
    faultline: FORMAT_VERSION,
    engine: run.engine,
    pattern: run.pattern,
    variant: run.variant,
    parameters: run.parameters,
    seed: run.seed,
    until: run.until / US_PER_MS,
    interventions: run.interventions.map(printIntervention),
    ...(run.notes && { notes: run.notes.map(serializeNote) }),
    ...(run.challenge && { challenge: run.challenge }),
    ...(run.exercise && { exercise: run.exercise }),
    ...(run.program !== undefined && { program: run.program }),
    ...(run.design && { design: run.design }),
  }
}

/** Serialises a run and its optional comparison as JSON, following public/run.schema.json. */
export function writeRunFile(run: Run, comparison: Comparison | null = null): string {
  const compare = comparison && { compare: printComparison(comparison) }
  return `${JSON.stringify({ $schema: 'run.schema.json', ...toRunFile(run), ...compare }, null, 2)}\n`
}

/** Reads a run file, which may have been written by hand. Only `faultline`, and `pattern` or `design`, are required. */
export async function readRunFile(text: string, load: PatternLoader = loadPattern): Promise<ReadResult> {
  const draft = await parseAnyFormat(text)
  if ('why' in draft) return { ok: false, why: describeOtherFile(text) ?? draft.why }
  return readDraft(draft, load)
}

/** Says where another of Faultline's files opens. Returns null for any other text. */
function describeOtherFile(text: string): LocalizedText | null {
  if (isMarkingFile(text)) return errorTexts.savedMarking
  if (isPlanFile(text)) return errorTexts.planInsteadOfRun
  return isProgressFile(text) ? errorTexts.progressInsteadOfRun : null
}

export async function parseAnyFormat(text: string): Promise<RunDraft | { readonly why: LocalizedText }> {
  if (text.length > FILE_READ_MAX) return { why: errorTexts.fileTooLarge }
  if (isJson(text) || !hasDesign(text)) return parseRunFile(text)
  const json = (await import('./designToJson.ts')).designToJson(text)
  return typeof json === 'string' ? parseRunFile(json) : json
}

export type Fields = Readonly<Record<string, unknown>>

/** Checks the structure of a run file, and returns its unvalidated fields. */
export function parseRunFile(text: string): RunDraft | { readonly why: LocalizedText } {
  // Text that does not even start like JSON gets a more specific message than a syntax error.
  if (!isJson(text)) return { why: describeNonJson(text) }
  const parsed = parseLenientJson(text)
  if ('why' in parsed) return parsed
  const file = asFields(parsed.value)
  if (!file) return { why: errorTexts.notARunFile }
  if (isDesignDocument(file)) return draftFromFields({ design: file })
  const { faultline: version } = file
  if (version === undefined) return { why: describeMissingVersion(file) }
  if (typeof version !== 'number' || !Number.isInteger(version) || version < FORMAT_VERSION)
    return { why: fileErrorTexts.invalidFormatVersion(version) }
  if (version > FORMAT_VERSION) return { why: errorTexts.newerFormat(version) }
  // `programs` (custom code for the nodes) gets its own error. Unlike a typo, it cannot be removed, because the run
  // would then be a different one.
  if ('programs' in file) return { why: errorTexts.unsupportedPrograms }
  const unknownField = Object.keys(file).find((field) => !FILE_FIELDS.includes(field as FileField))
  return unknownField === undefined
    ? draftFromFields(file)
    : { why: errorTexts.unknownField(unknownField, FILE_FIELDS) }
}

/** A design that lacks its version is recognised too, so that it gets the right error. */
export function isDesignDocument(file: Fields): boolean {
  return 'faultlineDesign' in file || ('components' in file && !('faultline' in file))
}

function describeNonJson(text: string): LocalizedText {
  const [firstLine = ''] = text
    .trim()
    .slice(0, 1000)
    .split(/[\r\n]/)
  if (firstLine === '') return fileErrorTexts.emptyFile
  return looksLikeLink(firstLine) ? fileErrorTexts.linkInFile : fileErrorTexts.notJsonObject(firstLine)
}

function describeMissingVersion(file: Fields): LocalizedText {
  if (asFields(file.run) && 'link' in file) return fileErrorTexts.reportAsFile
  return 'pattern' in file || 'design' in file ? fileErrorTexts.missingFormatVersion : errorTexts.notARunFile
}

export const isRunFile = (text: string): boolean =>
  (isJson(text) && (hasRunField(text) || !isComposeInBraces(text))) || hasDesign(text)

export function asFields(value: unknown): Fields | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : null
}

/** Converts the fields of a parsed run file to a draft. */
export function draftFromFields(file: Fields): RunDraft | { readonly why: LocalizedText } {
  const { pattern, engine, variant, seed, until, parameters = {}, interventions = [], notes, compare = [] } = file
  const parameterFields = asFields(parameters)
  if (!parameterFields) return { why: errorTexts.invalidParameters }
  if (!Array.isArray(interventions)) return { why: errorTexts.invalidInterventions }
  if (!Array.isArray(compare) || compare.some((line) => typeof line !== 'string'))
    return { why: fileErrorTexts.invalidCompareField }
  // A file gives a numeric length in ms, and a draft in µs.
  const untilUs = typeof until === 'number' ? Math.round(until * US_PER_MS) : until
  return {
    pattern: pattern === undefined && file.design !== undefined ? DESIGN_ID : pattern,
    engine,
    variant,
    seed,
    until: untilUs,
    notes,
    challenge: file.challenge,
    exercise: file.exercise,
    program: file.program,
    design: file.design,
    parameters: Object.entries(parameterFields),
    lines: interventions,
    compare,
  }
}
