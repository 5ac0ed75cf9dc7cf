// The `run` command: simulates one run to its end and prints a text report, a JSON report or the trace.
import { reportImpact } from '../../impact/whyReport.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import { primer } from '../../patterns/registry.ts'
import { describeStop } from '../../runs/grading/describeStop.ts'
import { writeLink } from '../../runs/links/link.ts'
import { fullTrace } from '../../runs/report/fullTrace.ts'
import { type ClaimReport, createReport, type Report, type ReportAndLimit } from '../../runs/report/report.ts'
import { loadRunnablePattern } from '../../runs/runnablePattern.ts'
import { withTimeLimitAdvice } from '../../runs/workers/machineSpeed.ts'
import { TimeLimitError } from '../../runs/workers/timeLimit.ts'
import { claimAppliesTo } from '../../sim/assumptions.ts'
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import { printTime } from '../../sim/interventions/syntax/print.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { Run } from '../../sim/run.ts'
import type { LimitReached, TraceEvent } from '../../sim/trace.ts'
import { traceLine } from '../../sim/traceText.ts'
import type { Language, LocalizedText } from '../../text/localizedText.ts'
import { type Io, printToStderr, UsageError } from '../io.ts'
import { type OptionKinds, parseOptions } from '../options.ts'
import { reserveOutputs, writeOutput } from '../outputs.ts'
import { RUN_OPTIONS, resolveRun } from '../resolveRun.ts'
import { createSimulationProgress, type SimulationProgress } from '../simulationProgress.ts'
import type { InputOf, JobName, OutputOf } from '../threads/jobs.ts'
import { createProgramPool } from '../threads/programPool.ts'
import type { ReportJob } from '../threads/reportRun.ts'
import { formatPrimer, primerToJson } from './primer.ts'
import { formatReport, formatVerdict } from './runReport.ts'

const OPTIONS: OptionKinds = {
  ...RUN_OPTIONS,
  trace: 'value',
  json: 'flag',
  expect: 'values',
}

const VERDICTS = ['violated', 'held'] as const

interface Expectation {
  readonly claim: string
  readonly verdict: (typeof VERDICTS)[number]
}

export async function run(args: readonly string[], io: Io): Promise<number> {
  const options = parseOptions(args, OPTIONS)
  const traceFile = options.value('trace')
  const json = options.flag('json')
  // Without options, the primer describes itself instead of running.
  if (args.filter((arg) => arg !== '--json').join(' ') === primer.id) {
    io.out(json ? `${JSON.stringify(await primerToJson(), null, 2)}\n` : await formatPrimer(io.language))
    return 0
  }
  if (traceFile === '-' && json)
    throw new UsageError({
      en: '“--trace -” and “--json” both write to standard output. Write the trace to a file instead.',
      fr: '« --trace - » et « --json » écrivent tous deux sur la sortie standard. Écrivez plutôt la trace dans un fichier.',
    })
  const reader = reserveOutputs({ trace: traceFile === '-' ? undefined : traceFile }, io)
  const { run: requestedRun, pattern, sourceEngine } = await resolveRun(options, reader, 'run')
  const expectations = options.values('expect').map((arg) => parseExpectation(arg, pattern, requestedRun.variant))
  const link = await writeLink(requestedRun, pattern)
  const { watch, showDuring } = createSimulationProgress(io)
  const job = { run: requestedRun, link: link.hash, sourceEngine }
  const { report, limit, trace } = await showDuring(() => simulate(job, pattern, watch))

  if (traceFile === '-') for (const chunk of traceChunks(trace)) io.out(chunk)
  else if (traceFile !== undefined) {
    const write = () => writeOutput(traceFile, traceChunks(trace), io)
    // A pipe or a device may lead to the terminal, where the progress line would mix with the trace.
    await (io.identify(traceFile) === null ? write() : showDuring(write))
  }
  if (json) io.out(`${JSON.stringify(report)}\n`)
  else if (traceFile !== '-')
    io.out(await showDuring(() => describeRun(report, requestedRun, watch(pattern), io.language)))
  for (const { text } of report.warnings ?? []) printToStderr(io, text)
  if (link.tooLong && traceFile !== '-') printToStderr(io, linkTooLongWarning)

  const code = exitCodeForClaims(report, expectations, io)
  if (!limit) return code
  printToStderr(io, describeLimitOf(limit, requestedRun, pattern))
  // A run that hit a limit exits with 2, unless a violation or an unmet expectation already gives exit code 1.
  return code === 0 ? 2 : code
}

async function simulate(
  job: ReportJob,
  pattern: Pattern,
  watch: SimulationProgress['watch'],
): Promise<ReportAndLimit & { trace: Iterable<TraceEvent> }> {
  const result = job.run.program === undefined ? null : await runWithinTimeLimit('reportRun', job)
  // A program is deterministic, so once it has finished on a thread, it is safe to replay it here for its trace.
  const trace = fullTrace(job.run, watch((await loadRunnablePattern(job.run)) ?? pattern))
  return { ...(result ?? createReport(job.run, pattern, trace, job.link, job.sourceEngine)), trace }
}

async function describeRun(report: Report, run: Run, pattern: Pattern, language: Language): Promise<string> {
  const impact = await (run.program === undefined ? reportImpact(run, pattern) : runWithinTimeLimit('impact', run))
  return formatReport(report, impact, run, pattern, language)
}

export async function runWithinTimeLimit<Name extends JobName>(
  name: Name,
  job: InputOf<Name>,
): Promise<OutputOf<Name>> {
  const thread = createProgramPool(name, 1)
  try {
    return await thread.run(job)
  } catch (error) {
    throw error instanceof TimeLimitError ? new UsageError(programTooSlow) : error
  } finally {
    thread.close()
  }
}

const programTooSlow = withTimeLimitAdvice({
  en: 'The run took too long, and was stopped. You can shorten it with “--until”.',
  fr: 'L’exécution a pris trop de temps et a été arrêtée. Vous pouvez la raccourcir avec « --until ».',
})

const linkTooLongWarning: LocalizedText = {
  en: 'The link is longer than 8,000 characters, so some programs may truncate it. To share this run, save the “run” field of “--json” as a file.',
  fr: 'Le lien dépasse 8 000 caractères, et certains logiciels risquent de le tronquer. Pour partager cette exécution, enregistrez dans un fichier le champ « run » produit par « --json ».',
}

function parseExpectation(arg: string, pattern: Pattern, variant: string): Expectation {
  const [, claim = '', verdict = ''] = /^([^=]*)=?(.*)$/s.exec(arg) ?? []
  const claimIds = pattern.claims.filter((candidate) => claimAppliesTo(candidate, variant)).map(({ id }) => id)
  if (!claimIds.includes(claim)) throw new UsageError(unknownName({ en: 'claim', fr: 'de propriété' }, claim, claimIds))
  const expected = VERDICTS.find((candidate) => candidate === verdict)
  if (expected) return { claim, verdict: expected }
  throw new UsageError({
    en: `“--expect” takes a claim and a verdict, which is “violated” or “held”, as in “--expect ${claim}=violated”.`,
    fr: `« --expect » attend une propriété et un verdict, « violated » ou « held », par exemple « --expect ${claim}=violated ».`,
  })
}

const LINES_PER_CHUNK = 1000

function* traceChunks(trace: Iterable<TraceEvent>): Generator<string> {
  let lines: string[] = []
  for (const event of trace) {
    lines.push(traceLine(event))
    if (lines.length < LINES_PER_CHUNK) continue
    yield `${lines.join('\n')}\n`
    lines = []
  }
  if (lines.length > 0) yield `${lines.join('\n')}\n`
}

/**
 * Prints each unmet `--expect`. Returns 1 if a claim has another verdict, or if a guaranteed claim was unexpectedly
 * violated. Otherwise, returns 2 if a claim that was expected to hold is untested or undecided.
 */
function exitCodeForClaims({ claims }: Report, expectations: readonly Expectation[], io: Io): number {
  const isExpected = (id: string, verdict: Expectation['verdict']) =>
    expectations.some((expectation) => expectation.claim === id && expectation.verdict === verdict)
  const unmetExpectations = expectations.filter(({ claim, verdict }) => findClaim(claims, claim)?.verdict !== verdict)
  for (const { claim, verdict } of unmetExpectations) {
    const actual = findClaim(claims, claim)?.verdict
    const message = {
      en: `Expected the claim “${claim}” to be “${verdict}”, but its verdict is “${actual}”.`,
      fr: `Le verdict de la propriété « ${claim} » est « ${actual} », alors que « ${verdict} » était attendu.`,
    }
    printToStderr(io, message)
  }
  const inconclusive = claims.filter(
    ({ id, untested, undecided }) => (untested || undecided !== undefined) && isExpected(id, 'held'),
  )
  for (const claim of inconclusive) printToStderr(io, describeInconclusive(claim))
  const hasUnexpectedViolation = claims.some(
    ({ id, verdict, promised }) => verdict === 'violated' && promised && !isExpected(id, 'violated'),
  )
  if (unmetExpectations.length > 0 || hasUnexpectedViolation) return 1
  return inconclusive.length > 0 ? 2 : 0
}

function describeInconclusive(claim: ClaimReport): LocalizedText {
  const reason = (language: Language) => formatVerdict(claim, language).replace(/\.?$/, '.')
  return {
    en: `Expected the claim “${claim.id}” to hold, but it is ${reason('en')}`,
    fr: `La propriété « ${claim.id} » devait être respectée, mais elle reste ${reason('fr')}`,
  }
}

function findClaim(claims: readonly ClaimReport[], id: string): ClaimReport | undefined {
  return claims.find((claim) => claim.id === id)
}

export function describeLimitOf(limit: LimitReached, run: Run, pattern: Pattern) {
  const { variant, parameters, seed, program } = run
  if (program === undefined) return describeLimit(limit)
  return describeStop(
    limit,
    run,
    pattern,
    pattern.topology(resolveSettings(pattern, variant, parameters), variant, seed),
  )
}

function describeLimit({ t, limit, node = '', detail = '' }: LimitReached): LocalizedText {
  const at = printTime(t)
  const nodeName = quote(node)
  switch (limit) {
    case 'machine':
      return {
        en: `The run stopped at ${at} because the code of node ${nodeName.en} threw an error (${detail}). Unless you wrote that code, please report it, with the run’s link.`,
        fr: `L’exécution s’est arrêtée à ${at}, car le code du nœud ${nodeName.fr} a levé une erreur (${detail}). Si ce code n’est pas le vôtre, merci de la signaler en joignant le lien de l’exécution.`,
      }
    case 'events':
      return {
        en: `The run stopped at ${at} because it produced too many events, in total or within one second. Lower the request rates, or shorten the run with “--until”.`,
        fr: `L’exécution s’est arrêtée à ${at}, car elle a produit trop d’événements, au total ou en une seconde. Réduisez les débits, ou raccourcissez-la avec « --until ».`,
      }
    case 'instant':
      return {
        en: `The run stopped at ${at} because too many events happened at the same instant. Increase the delays or lower the request rates.`,
        fr: `L’exécution s’est arrêtée à ${at}, car trop d’événements se sont produits au même instant. Augmentez les délais ou réduisez les débits.`,
      }
    case 'inFlight':
      if (node !== '')
        return {
          en: `The run stopped at ${at} because too many messages were waiting for ${nodeName.en}. End its pause or slowdown sooner, or lower the request rates.`,
          fr: `L’exécution s’est arrêtée à ${at}, car trop de messages attendaient le nœud ${nodeName.fr}. Abrégez sa pause ou son ralentissement, ou réduisez les débits.`,
        }
      return {
        en: `The run stopped at ${at} because too many messages were in flight. Lower the request rates or the latency.`,
        fr: `L’exécution s’est arrêtée à ${at}, car trop de messages étaient en transit. Réduisez les débits ou la latence.`,
      }
  }
}
