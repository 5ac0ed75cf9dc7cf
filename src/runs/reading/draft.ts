// Turns a draft, the unvalidated contents of a link or a file, into a valid run. No value is trusted until it has been
// checked here. Only the first problem is reported.

import { BLANK_PAGE } from '../../exercises/blank-page/card.ts'
import { challengesAndTasks } from '../../pattern-api/challenge.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { challengeRun, runOfCard, situationRun } from '../../pattern-api/initialRuns.ts'
import { DefinitionError } from '../../pattern-api/role.ts'
import { formerDefaults } from '../../pattern-api/settings.ts'
import { PATTERN_NOT_LOADED, unknownPattern } from '../../patterns/loadPattern.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { expected } from '../../sim/interventions/syntax/errorTexts.ts'
import { LineReader, ParseError } from '../../sim/interventions/syntax/lineReader.ts'
import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import { printIntervention } from '../../sim/interventions/syntax/print.ts'
import { readTime } from '../../sim/interventions/syntax/quantities.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import { ENGINE, type ParameterValue, type Run } from '../../sim/run.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { type Comparison, readComparison } from '../comparison.ts'
import { DESIGN_ID, loadDesign } from '../subjects/designOfRun.ts'
import { checkRun, checkSeed, INTERVENTIONS_MAX, readParameter, withoutDefaults } from './checkRun.ts'
import * as errorTexts from './errorTexts.ts'
import type { ExerciseDraft } from './exerciseDraft.ts'
import { dropLateInterventions } from './lateInterventions.ts'
import { readNotes } from './notes.ts'
import { otherEngineOf } from './otherEngine.ts'

export type PatternLoader = (id: string) => Promise<Pattern | null>

/**
 * The result of reading a run. `otherEngine` is the engine version that made the run, if the trace may differ with
 * the current one. `comparison` is present if the link or file compares the run with a twin. `dropped`
 * lists inherited interventions that were left out because the run ends before they start. On failure, `where` is the
 * invalid field, as in `RunProblem`, or another field of the draft such as 'engine' or 'compare'. It is absent if no
 * single field is at fault.
 */
export type ReadResult =
  | {
      readonly ok: true
      readonly run: Run
      readonly otherEngine: string | null
      readonly comparison?: Comparison
      readonly dropped?: readonly Intervention[]
    }
  | { readonly ok: false; readonly why: LocalizedText; readonly where?: string }

/** The unvalidated fields of a link or a file. Omitted fields are undefined. */
export interface RunDraft {
  /**
   * The id of a pattern, or of a pattern part that has its own card. For a part, its situation supplies any omitted
   * fields.
   */
  readonly pattern: unknown
  /** The id of a situation, which supplies omitted fields. */
  readonly situation?: unknown
  /**
   * The id of the challenge that the run attempts. If `variant` is omitted, the challenge's setup supplies omitted
   * fields.
   */
  readonly challenge?: unknown
  /** The id of an exercise. If `variant` is omitted, the exercise's first scene supplies omitted fields. */
  readonly exercise?: unknown
  readonly program?: unknown
  /** A design document, from which the pattern is compiled. */
  readonly design?: unknown
  readonly engine: unknown
  readonly variant: unknown
  readonly seed: unknown
  /** A number of µs, or a string with a unit. */
  readonly until: unknown
  readonly parameters: readonly (readonly [id: string, value: unknown])[]
  /** Interventions in their text form. */
  readonly lines: readonly unknown[]
  /**
   * Interventions of the run that this draft modifies. They come before `lines`. Any that start after the end of the
   * new run are dropped.
   */
  readonly inherited?: readonly Intervention[]
  /** Notes in the format of run files. */
  readonly notes?: unknown
  /** The comparison in its text form. It is not part of the run. */
  readonly compare?: readonly string[]
}

/** Returns a run that can be simulated, or an error that says what is wrong and how to fix it. */
export async function readDraft(draft: RunDraft, load: PatternLoader): Promise<ReadResult> {
  try {
    const designSetup = await readDesignChallenge(draft)
    const { design: document = designSetup?.design } = draft
    const { pattern, design } = await readPattern({ ...draft, design: document }, load)
    const exercise = await readExercise(draft, pattern)
    const { run, dropped } = buildRun(draft, pattern, exercise, designSetup ?? readChallenge(draft, pattern))
    // An exercise may have its own parameters and defaults.
    const runPattern = exercise?.pattern ?? pattern
    const [problem] = checkRun(run, runPattern)
    if (!problem) {
      const { compare = [] } = draft
      const parsedComparison =
        runPattern.openDesign && compare.length > 0
          ? (await import('./readTwinDesign.ts')).readTwinDesign(compare, runPattern.openDesign)
          : readComparison(compare, run, runPattern)
      if ('why' in parsedComparison) return { ok: false, why: parsedComparison.why, where: 'compare' }
      const { comparison } = parsedComparison
      const parameters = withoutDefaults(runPattern, run)
      return {
        ok: true,
        run: { ...run, parameters, ...(design && { design }) },
        otherEngine: otherEngineOf(run, pattern),
        ...(comparison && { comparison }),
        ...(dropped.length > 0 && { dropped }),
      }
    }
    const { where, why } = problem
    const index = /^interventions\.(\d+)$/.exec(where)?.[1]
    if (index === undefined) return { ok: false, why, where }
    return { ok: false, why: prefixWithLine(Number(index), run, draft, why), where }
  } catch (error) {
    if (!(error instanceof DraftError)) throw error
    const { why, where } = error
    return { ok: false, why, ...(where !== undefined && { where }) }
  }
}

/**
 * Prefixes an error with the intervention as the user wrote it, or says that the intervention came with the original
 * run.
 */
function prefixWithLine(index: number, { interventions }: Run, { lines }: RunDraft, why: LocalizedText): LocalizedText {
  // The draft's lines come last in the run, so a negative index means an inherited intervention.
  const lineIndex = index - (interventions.length - lines.length)
  if (lineIndex >= 0) return errorTexts.interventionError(lineIndex, String(lines[lineIndex]), why)
  return errorTexts.inheritedInterventionError(printIntervention(interventions[index] as Intervention), why)
}

class DraftError extends Error {
  readonly why: LocalizedText
  readonly where: string | undefined
  constructor(why: LocalizedText, where?: string) {
    super(why.en)
    this.why = why
    this.where = where
  }
}

function fail(why: LocalizedText, where?: string): never {
  throw new DraftError(why, where)
}

async function readPattern(
  draft: RunDraft,
  load: PatternLoader,
): Promise<{ readonly pattern: Pattern } & Pick<Run, 'design'>> {
  const id = requireString('pattern', draft.pattern)
  if (id === DESIGN_ID) {
    if (draft.design === undefined) fail(errorTexts.missingDesign, 'design')
    const result = await loadDesign(draft.design).catch(() => fail(PATTERN_NOT_LOADED))
    return 'why' in result ? fail(result.why, 'design') : result
  }
  if (draft.design !== undefined) fail(errorTexts.designWithPattern, 'design')
  const pattern = await load(id).catch((error) =>
    fail(error instanceof DefinitionError ? { en: error.message, fr: error.message } : PATTERN_NOT_LOADED),
  )
  return pattern ? { pattern } : fail(unknownPattern(id), 'pattern')
}

/** Returns the starting run of the challenge that the draft names, if it names one. */
function readChallenge(draft: RunDraft, pattern: Pattern): Run | undefined {
  const challenge = findById('challenge', draft.challenge, challengesAndTasks(pattern))
  return challenge && challengeRun(pattern, challenge)
}

/** The same for a design challenge, whose starting run also supplies the design if the draft has none. */
async function readDesignChallenge({ pattern, challenge }: RunDraft): Promise<Run | undefined> {
  if (pattern !== DESIGN_ID || challenge === undefined) return undefined
  const { designChallengeSetups } = await import('../subjects/designChallengeSetups.ts').catch(() =>
    fail(PATTERN_NOT_LOADED),
  )
  return findById('challenge', challenge, designChallengeSetups)?.run()
}

/** Returns null if the draft is not part of an exercise. The code for exercises is only loaded for a draft that is. */
async function readExercise(draft: RunDraft, pattern: Pattern): Promise<ExerciseDraft | null> {
  // The nodes of the blank page's pattern do nothing without a program.
  const { exercise = pattern.card.id === BLANK_PAGE.pattern ? BLANK_PAGE.id : undefined } = draft
  if (exercise === undefined && draft.program === undefined) return null
  const result = await import('./exerciseDraft.ts')
    .then(({ readExerciseDraft }) => readExerciseDraft({ ...draft, exercise }, pattern))
    .catch(() => fail(PATTERN_NOT_LOADED))
  return 'why' in result ? fail(result.why, result.where) : result
}

function buildRun(
  draft: RunDraft,
  pattern: Pattern,
  exercise: ExerciseDraft | null,
  challengeSetup: Run | undefined,
): { readonly run: Run; readonly dropped: readonly Intervention[] } {
  const { engine = ENGINE, variant, seed, until } = draft
  // Start from a challenge's or an exercise's setup only if the variant is omitted. A run that Faultline wrote always names its
  // variant, and must not get back parameters or interventions that the learner removed from the setup.
  const setup = exercise?.firstScene ?? challengeSetup
  const base = setup && variant === undefined ? setup : baseRunOf(draft, pattern)
  if (typeof engine !== 'string' || !/^[\w.-]{1,20}$/.test(engine)) fail(errorTexts.invalidEngine, 'engine')
  const engineAndVariant = { engine, variant: variant === undefined ? base.variant : requireString('variant', variant) }
  const explicit = Object.fromEntries(draft.parameters.map(([id, value]) => [id, toParameterValue(id, value, pattern)]))
  const baseParameters = engineAndVariant.variant === base.variant ? base.parameters : {}
  const untilUs = until === undefined ? base.until : toUntilUs(until)
  // The draft's own lines replace the base run's interventions, whereas they are appended to `draft.inherited`.
  const inherited = draft.inherited ?? (draft.lines.length === 0 ? base.interventions : [])
  const { kept, dropped } = dropLateInterventions(inherited, untilUs)
  const run = {
    ...engineAndVariant,
    pattern: pattern.card.id,
    // A run without an engine was written by hand, so it gets the current defaults. Spreading `explicit` first
    // preserves the order of its keys.
    parameters: { ...explicit, ...formerDefaults(pattern, engineAndVariant), ...baseParameters, ...explicit },
    seed: seed === undefined ? base.seed : toSeed(seed),
    until: untilUs,
    interventions: [...kept, ...parseLines(draft.lines, engine)],
    ...toNotes(draft.notes),
    ...(challengeSetup?.challenge && { challenge: challengeSetup.challenge }),
    ...exercise?.fields,
  }
  return { run, dropped }
}

function baseRunOf(draft: RunDraft, pattern: Pattern): Run {
  const situation = findById('situation', draft.situation, pattern.situations)
  return situation ? situationRun(pattern, situation) : runOfCard(pattern, requireString('pattern', draft.pattern))
}

const FIELD_NAMES = {
  situation: { en: 'situation', fr: 'de situation' },
  challenge: { en: 'challenge', fr: 'de défi' },
}

function findById<T extends { readonly id: string }>(
  field: keyof typeof FIELD_NAMES,
  value: unknown,
  items: readonly T[],
): T | undefined {
  if (value === undefined) return undefined
  const id = requireString(field, value)
  const ids = items.map((item) => item.id)
  return items[ids.indexOf(id)] ?? fail(unknownName(FIELD_NAMES[field], id, ids), field)
}

function requireString(field: string, value: unknown): string {
  return typeof value === 'string' ? value : fail(errorTexts.notAString(field), field)
}

function toParameterValue(id: string, value: unknown, pattern: Pattern): ParameterValue {
  if (typeof value === 'string') return readParameter(id, value, pattern)
  // Convert a number to a string for a choice parameter, because some choices look like numbers, such as a QoS level.
  const isChoice = pattern.parameters.some((parameter) => parameter.id === id && parameter.kind === 'choice')
  if (typeof value === 'number' && isChoice) return String(value)
  if (typeof value === 'number' || typeof value === 'boolean') return value
  return fail(errorTexts.invalidParameterValue(id), `parameters.${id}`)
}

function toSeed(value: unknown): number {
  // Digits in quotation marks, as in `"seed": "4"`, get a more specific message.
  if (typeof value === 'string' && /^\d{1,10}$/.test(value)) fail(errorTexts.quotedSeed(value), 'seed')
  const why = checkSeed(value)
  return why ? fail(why, 'seed') : (value as number)
}

// Converts the length of a run to µs. Returns NaN for a value of the wrong type, which `checkRun` then rejects.
function toUntilUs(value: unknown): number {
  if (typeof value === 'number') return value
  if (typeof value !== 'string') return Number.NaN
  const reader = new LineReader(value)
  reader.example = '60s'
  try {
    const us = readTime(reader, expected.duration)
    reader.expectEnd()
    return us
  } catch (error) {
    return fail(error instanceof ParseError ? error.problem.why : errorTexts.notAString('until'), 'until')
  }
}

function toNotes(value: unknown = []): Pick<Run, 'notes'> {
  const notes = readNotes(value)
  if ('why' in notes) return fail(notes.why, 'notes')
  return notes.length === 0 ? {} : { notes }
}

// Parses at most one line beyond the limit, which is enough for `checkRun` to report that there are too many.
function parseLines(lines: RunDraft['lines'], engine: string): readonly Intervention[] {
  return lines.slice(0, INTERVENTIONS_MAX + 1).map((line, index) => parseIntervention(line, index, engine))
}

function parseIntervention(line: unknown, index: number, engine: string): Intervention {
  const where = `interventions.${index}`
  if (typeof line !== 'string') return fail(errorTexts.invalidInterventions, where)
  const parsed = parseLine(line, engine)
  return parsed.ok
    ? parsed.intervention
    : fail(errorTexts.interventionError(index, line, parsed.problem.why, parsed.problem.suggestions), where)
}
